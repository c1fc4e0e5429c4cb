package robustness

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/tests/v3/robustness/client"
	"go.etcd.io/etcd/tests/v3/robustness/identity"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/traffic"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
	"go.uber.org/zap"
	"golang.org/x/time/rate"
)

func init() {
	// With the checker's 200 ms, nearly every request would time out on a busy machine.
	traffic.RequestTimeout = time.Second
}

// scenario is a cluster, what its clients do, and what goes wrong meanwhile.
type scenario struct {
	flags    []string
	traffic  traffic.Traffic
	faults   []string
	compacts bool
}

// history is what the checker judges: what each client saw, and the requests in the members' WALs.
type history struct {
	config    validate.Config
	clients   []report.ClientReport
	persisted []model.EtcdRequest
}

// record plays a scenario on a new cluster.
func record(t *testing.T, s scenario) *history {
	c := startCluster(t, s.flags)
	clients := client.NewSet(identity.NewIDProvider(), time.Now())
	defer clients.Close()
	require.NoError(t, traffic.CheckEmptyDatabaseAtStart(t.Context(), zap.NewNop(), c.endpoints, clients))

	watchUntil := watchMembers(t, c, clients)
	stopTraffic := startTraffic(t, c, clients, s)
	c.awaitWrites()
	for _, fault := range s.faults {
		c.run(fault)
		c.awaitWrites()
	}
	stopTraffic()
	watchUntil(writeLast(t, c, clients))

	h := &history{
		config:    validate.Config{ExpectRevisionUnique: s.traffic.ExpectUniqueRevision()},
		clients:   clients.Reports(),
		persisted: c.persistedRequests(),
	}
	span := time.Since(clients.BaseTime())
	requests := traffic.CalculateStats(h.clients, 0, span)
	events := traffic.CalculateWatchStats(h.clients, 0, span).Events
	t.Logf("%d requests answered, %d failed, %d in the WAL, %d watch events",
		requests.Successes, requests.Failures, len(h.persisted), events)
	// a validation with nothing to look at would succeed
	require.Positive(t, events, "no watcher got an event")
	require.True(t, slices.ContainsFunc(h.answered(), readsThePast), "no client read an earlier revision")
	return h
}

// watchMembers watches all keys on each member. The returned function waits until all have reached a revision.
func watchMembers(t *testing.T, c *cluster, clients *client.ClientSet) (watchUntil func(revision int64)) {
	last := make(chan int64, 2)
	// The watchers retry until they have their revision, even after a test has failed. They start with revision 1.
	t.Cleanup(func() { last <- 1 })
	ended := make(chan error, 1)
	go func() {
		ended <- client.CollectClusterWatchEvents(t.Context(), client.CollectClusterWatchEventsParam{
			Lg:              zap.NewNop(),
			Endpoints:       c.endpoints,
			MaxRevisionChan: last,
			ClientSet:       clients,
		})
	}()
	return func(revision int64) {
		last <- revision
		select {
		case err := <-ended:
			require.NoError(t, err)
		case <-time.After(timeout):
			t.Fatalf("a watcher never reached revision %d", revision)
		}
	}
}

// startTraffic starts the clients that read, write, watch and compact. The returned function ends them.
func startTraffic(t *testing.T, c *cluster, clients *client.ClientSet, s scenario) (stop func()) {
	var group sync.WaitGroup
	finish := make(chan struct{})
	// The checker tries the orders of concurrent requests, so each further client multiplies its work.
	profile := traffic.KeyValueVeryLow
	profile.MemberClientCount = 3
	profile.ClusterClientCount = 1
	watchers := traffic.WatchDefault
	watchers.MemberClientCount = 3
	watchers.ClusterClientCount = 1
	requests := traffic.RunTrafficLoopParam{
		QPSLimiter:                         rate.NewLimiter(rate.Limit(profile.MaximalQPS), profile.BurstableQPS),
		IDs:                                clients.IdentityProvider(),
		LeaseIDStorage:                     identity.NewLeaseIDStorage(),
		NonUniqueRequestConcurrencyLimiter: traffic.NewConcurrencyLimiter(profile.MaxNonUniqueRequestConcurrency),
		KeyStore:                           traffic.NewKeyStore(10, "key"),
		Storage:                            traffic.NewKubernetesStorage(),
		Finish:                             finish,
	}
	watches := traffic.RunWatchLoopParam{
		Config:     watchers,
		QPSLimiter: requests.QPSLimiter,
		KeyStore:   requests.KeyStore,
		Storage:    requests.Storage,
		Finish:     finish,
		Logger:     zap.NewNop(),
	}
	ctx, cancel := context.WithCancel(t.Context())
	t.Cleanup(cancel)
	require.NoError(t, traffic.SimulateKeyValueTraffic(ctx, &group, &profile, c.endpoints, clients, s.traffic, requests))
	require.NoError(t, traffic.SimulateWatchTraffic(ctx, &group, &watchers, c.endpoints, clients, s.traffic, watches))
	if s.compacts {
		profile := traffic.Compaction{Period: time.Second}
		loop := traffic.RunCompactLoopParam{Period: profile.Period, Finish: finish}
		require.NoError(t, traffic.SimulateCompactionTraffic(ctx, &group, &profile, c.endpoints, clients, s.traffic, loop))
	}
	return func() {
		close(finish)
		// A compaction has no deadline, so its client would wait forever for an answer that the cluster has lost.
		giveUp := time.AfterFunc(timeout, cancel)
		group.Wait()
		require.True(t, giveUp.Stop(), "a request got neither an answer nor an error")
	}
}

// writeLast ends the history with a write that succeeds, as the checker requires, and returns its revision.
func writeLast(t *testing.T, c *cluster, clients *client.ClientSet) int64 {
	// a write whose client has given up may still be on its way
	c.run("run 1s")
	writer, err := clients.NewClient(c.endpoints)
	require.NoError(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	put, err := writer.Put(ctx, "last", "write")
	require.NoError(t, err)
	return put.Header.Revision
}

// answered returns all clients' operations, without those that failed.
func (h *history) answered() (operations []porcupine.Operation) {
	for _, seen := range h.clients {
		operations = append(operations, seen.KeyValue...)
	}
	return slices.DeleteFunc(operations, func(it porcupine.Operation) bool { return response(it).Error != "" })
}

func response(operation porcupine.Operation) model.MaybeEtcdResponse {
	return operation.Output.(model.MaybeEtcdResponse)
}

// readsThePast reports whether an operation names a revision. The checker calls such reads serializable.
func readsThePast(operation porcupine.Operation) bool {
	request := operation.Input.(model.EtcdRequest)
	return request.Type == model.Range && request.Range.Revision != 0
}
