package programs

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// recovery is how long a program gets to repair the damage after a fault.
const recovery = 15 * time.Second

// pair runs both versions with the same fault, each on a new cluster. Only the wrong one may fail.
func pair[F any](t *testing.T, wrong, right F, fails func(context.Context, *cluster, F) bool) {
	for name, version := range map[string]F{"wrong": wrong, "right": right} {
		t.Run(name, func(t *testing.T) {
			ctx := t.Context()
			if got := fails(ctx, startCluster(t), version); got != (name == "wrong") {
				t.Fatalf("failed: %v", got)
			}
		})
	}
}

func TestDiscoveryAfterACutThatOutlastsTheLease(t *testing.T) {
	type version = func(context.Context, *clientv3.Client, string, string)
	pair(t, DiscoveryWrong, DiscoveryRight, func(ctx context.Context, c *cluster, run version) bool {
		var cut, called atomic.Bool
		go run(ctx, c.client(&cut), "web/a", "10.0.0.1")
		until(c.t, "the key", func() bool { return len(c.values("web/")) == 1 })
		cut.Store(true)
		time.Sleep(8 * time.Second)
		until(c.t, "the lease to expire", func() bool { return len(c.values("web/")) == 0 })
		cut.Store(false)
		go Caller(ctx, c.admin, "web/", func(string) { called.Store(true) })
		return !happens(recovery, called.Load)
	})
}

type cacheVersion = func(context.Context, *clientv3.Client, string, *Cache)

func has(cache *Cache, mode string) func() bool {
	return func() bool { value, _ := cache.Get("config/mode"); return value == mode }
}

// isWatched reports whether a member has a watcher.
func (c *cluster) isWatched(member int) bool {
	return c.hasWatchers(member, 1)
}

func (c *cluster) hasWatchers(member, count int) bool {
	answer, err := http.Get("http://" + c.clients[member] + "/metrics")
	must(c.t, err)
	defer answer.Body.Close()
	text, _ := io.ReadAll(answer.Body)
	return strings.Contains(string(text), fmt.Sprintf("\netcd_debugging_mvcc_watcher_total %d\n", count))
}

func TestCacheAfterACutAndACompaction(t *testing.T) {
	pair(t, CacheWrong, CacheRight, func(ctx context.Context, c *cluster, run cacheVersion) bool {
		var cut atomic.Bool
		var cache Cache
		c.put("config/mode", "slow")
		go run(ctx, c.client(&cut), "config/", &cache)
		until(c.t, "the watch", func() bool { return slices.ContainsFunc([]int{0, 1, 2}, c.isWatched) })
		cut.Store(true)
		time.Sleep(18 * time.Second)
		c.put("config/mode", "safe")
		_, err := c.admin.Compact(ctx, c.put("config/mode", "fast"))
		must(c.t, err)
		cut.Store(false)
		return !happens(recovery, has(&cache, "fast"))
	})
}

func TestCacheOnAMemberThatIsCutOff(t *testing.T) {
	pair(t, CacheWrong, CacheRight, func(ctx context.Context, c *cluster, run cacheVersion) bool {
		var cache Cache
		c.put("config/mode", "slow")
		cli := connect(c.t, c.clients[2])
		go run(ctx, cli, "config/", &cache)
		until(c.t, "the watch", func() bool { return c.isWatched(2) })
		cli.SetEndpoints(c.clients[:]...)
		c.isolate(2)
		c.put("config/mode", "fast")
		return !happens(recovery, has(&cache, "fast"))
	})
}

func TestElectionWhileTheLeaderIsCutOff(t *testing.T) {
	type version = func(context.Context, *clientv3.Client, string, string, func(*concurrency.Election))
	wrong := func(ctx context.Context, cli *clientv3.Client, name, me string, lead func(*concurrency.Election)) {
		failed(ElectionWrong(ctx, cli, name, me, lead))
	}
	pair(t, wrong, ElectionRight, func(ctx context.Context, c *cluster, run version) bool {
		var cut atomic.Bool
		var first, second atomic.Int64
		go run(ctx, c.client(&cut), "boss", "first", func(*concurrency.Election) { first.Add(1) })
		until(c.t, "the first to lead", func() bool { return first.Load() > 0 })
		go run(ctx, c.admin, "boss", "second", func(*concurrency.Election) { second.Add(1) })
		cut.Store(true)
		until(c.t, "the second to lead for a while", func() bool { return second.Load() >= 3 })
		before := first.Load()
		return happens(3*time.Second, func() bool { return first.Load() > before })
	})
}

// To etcd, a process that neither works nor sends anything is a paused one.
func TestLockWhileItsHolderIsPaused(t *testing.T) {
	type version = func(context.Context, *clientv3.Client, string, string, func() string) error
	pair(t, LockWrong, LockRight, func(ctx context.Context, c *cluster, run version) bool {
		var cut atomic.Bool
		err := run(ctx, c.client(&cut), "lock", "report", func() string {
			cut.Store(true)
			defer cut.Store(false)
			must(c.t, run(ctx, c.admin, "lock", "report", func() string { return "second" }))
			return "first"
		})
		if err != ErrLost {
			must(c.t, err)
		}
		return c.values("report")[0] == "first"
	})
}

func TestQueueWithTwoWorkers(t *testing.T) {
	type version = func(context.Context, *clientv3.Client, string, func([]byte))
	pair(t, QueueWrong, QueueRight, func(ctx context.Context, c *cluster, run version) bool {
		const jobs = 20
		for n := range jobs {
			c.put(fmt.Sprint("jobs/", n), fmt.Sprint(n))
		}
		var done sync.Map
		var once, twice atomic.Int64
		go together(func(int) {
			run(ctx, c.admin, "jobs/", func(job []byte) {
				if _, wasDone := done.LoadOrStore(string(job), true); wasDone {
					twice.Add(1)
				} else {
					once.Add(1)
				}
			})
		})
		until(c.t, "all jobs", func() bool { return once.Load() == jobs })
		return twice.Load() > 0
	})
}

func TestTwoTransfersAtOnce(t *testing.T) {
	type version = func(context.Context, *clientv3.Client, string, string, int) error
	pair(t, TransferWrong, TransferRight, func(ctx context.Context, c *cluster, run version) bool {
		c.put("bank/ann", "100")
		for range 5 {
			together(func(int) {
				if err := run(ctx, c.admin, "bank/ann", "bank/bob", 10); err != nil {
					c.t.Error(err)
				}
			})
		}
		return !slices.Equal(c.values("bank/"), []string{"0", "100"})
	})
}
