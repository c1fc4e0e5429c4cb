// Package robustness lets etcd's own robustness checker judge the live cluster. The traffic, the model and
// the validations are etcd's, used as a library. The faults are ours.
//
// Run it with `cargo xtask clients robustness`, or set ETCDSCOPE to the cluster's program and run `go test -v`.
package robustness

import (
	"slices"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/traffic"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
)

// Each fault is a script that breaks something and repairs it. c2 is this program.
//
// Each group gets a new cluster. A write that has failed may take effect at any later time, and with too many
// of them in one history, the checker's search doesn't end.
var faults = map[string][]string{
	"crashes": {
		// one of the three is the leader
		"crash n1; run 2s; restart n1",
		"crash n2; run 2s; restart n2",
		"crash n3; run 2s; restart n3",
	},
	"outages": {
		"failpoint n3 walBeforeSync; run 3s; restart n3",
		"pause n2; run 3s; resume n2",
		"crash n1; crash n2; crash n3; run 1s; restart n1; restart n2; restart n3",
	},
	"partitions": {
		isolateLeader,
		"cut n1 -> n3; cut n2 -> n3; run 3s; heal",
		"cut n1 -> n2; cut n1 -> n3; run 3s; heal",
	},
	"bad links and disks": {
		"cut c2 n1; run 2s; heal",
		"cut n2 -> c2; run 2s; heal",
		// no `duplicate`: unlike TCP, it repeats the writes that a follower forwards, and they are applied twice
		"loss 10%; reorder 10%; latency 1ms 10ms; run 4s; heal; latency 0.1ms",
		"fsync n1 100ms; fsync n2 100ms; run 3s; fsync n1 1ms; fsync n2 1ms",
	},
}

// Clients still reach the old leader while the new one commits writes.
const isolateLeader = "isolate leader; run until became-leader; run 3s; heal"

func TestPutsSurviveFaults(t *testing.T)        { survivesFaults(t, traffic.EtcdPut) }
func TestLeasesSurviveFaults(t *testing.T)      { survivesFaults(t, traffic.EtcdPutDeleteLease) }
func TestKubernetesSurvivesFaults(t *testing.T) { survivesFaults(t, traffic.Kubernetes) }

func survivesFaults(t *testing.T, kind traffic.Traffic) {
	for name, group := range faults {
		t.Run(name, func(t *testing.T) {
			requireValid(t, record(t, scenario{traffic: kind, faults: group, compacts: true}))
		})
	}
}

// This is the control. If the checker accepted a broken cluster, the other tests would prove nothing.
func TestStaleReadsAreRejected(t *testing.T) {
	// A compaction has no revision of its own, so removeStaleReads couldn't tell that a read has missed one.
	h := record(t, scenario{
		flags:    []string{"--read-index=false", "--check-quorum=false"},
		traffic:  traffic.EtcdPut,
		faults:   []string{isolateLeader},
		compacts: false,
	})
	illegal := validate.Result{Status: validate.Failure, Message: "illegal"}
	require.Equal(t, illegal, judge(t, h).Linearization.Result, "the checker must reject this history")

	// The checker doesn't say why it rejects a history. If the rest is valid, the stale reads were the reason.
	t.Logf("rejected, with %d stale reads", h.removeStaleReads())
	requireValid(t, h)
}

func judge(t *testing.T, h *history) validate.RobustnessResult {
	began := time.Now()
	defer func() { t.Logf("judged in %.1f s", time.Since(began).Seconds()) }()
	return validate.ValidateAndReturnVisualize(logger(t), h.config, h.clients, h.persisted, 3*time.Minute)
}

// requireValid looks at each status, because a validation that the checker has skipped isn't an error to it.
func requireValid(t *testing.T, h *history) {
	result := judge(t, h)
	require.NoError(t, result.Error())
	require.Equal(t, validate.Success, result.Linearization.Status, "linearizability")
	require.Equal(t, validate.Success, result.Watch.Status, "watches")
	require.Equal(t, validate.Success, result.Serializable.Status, "serializable reads")
}

// removeStaleReads removes each read whose revision is older than one that a client had seen before the
// read began. It returns how many there were.
func (h *history) removeStaleReads() int {
	answered := h.answered()
	isStale := func(read porcupine.Operation) bool {
		provesStale := func(earlier porcupine.Operation) bool {
			return earlier.Return < read.Call && response(earlier).Revision > response(read).Revision
		}
		request := read.Input.(model.EtcdRequest)
		return request.IsRead() && response(read).Error == "" && slices.ContainsFunc(answered, provesStale)
	}
	for i := range h.clients {
		h.clients[i].KeyValue = slices.DeleteFunc(h.clients[i].KeyValue, isStale)
	}
	return len(answered) - len(h.answered())
}
