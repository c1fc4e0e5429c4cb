//go:build unix

package programs

import (
	"context"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	// victim is the member that holds the programs' streams, and then fails for good.
	victim = 2
	// watchers is how many it has before the fault: a cache, two candidates, and two waiters for a lock.
	watchers = 5
	// settling is how long a client may need to notice a fault. Only progress after that counts.
	settling = 20 * time.Second
	// patience limits each wait for progress.
	patience = 90 * time.Second
	// overlap is how long an old leader may go on: the TTL, and the client's next look at its deadline.
	overlap = 7 * time.Second
)

var faults = map[string]func(*cluster){
	"killed":  func(c *cluster) { must(c.t, c.processes[victim].Kill()) },
	"silent":  func(c *cluster) { must(c.t, c.processes[victim].Signal(syscall.SIGSTOP)) },
	"cut-off": func(c *cluster) { c.isolate(victim) },
}

// Each function starts copies of a right program. Its result waits for their progress after the fault.
var trials = map[string]func(*trial) func() bool{
	"discovery": tryDiscovery,
	"cache":     tryCache,
	"election":  tryElection,
	"lock":      tryLock,
	"queue":     tryQueue,
	"transfer":  tryTransfer,
}

// trial is one program with one fault.
type trial struct {
	*cluster
	ctx context.Context
	// healthy ends with the fault.
	healthy  context.Context
	pinned   []*clientv3.Client
	isUnsafe atomic.Bool
}

// TestFaults prints the cells of the table that `cargo xtask programs` compares with the simulator's.
func TestFaults(t *testing.T) {
	for name, fault := range faults {
		for role, leader := range map[string]int{"leader": victim, "follower": 0} {
			t.Run(name+" "+role, func(t *testing.T) {
				t.Parallel()
				tryAll(t, name+" "+role, leader, fault)
			})
		}
	}
}

func tryAll(t *testing.T, column string, leader int, fault func(*cluster)) {
	c := startCluster(t)
	healthy, endHealth := context.WithCancel(t.Context())
	defer endHealth()
	var pinned []*clientv3.Client
	var judges []func()
	for name, start := range trials {
		it := &trial{cluster: c, ctx: t.Context(), healthy: healthy}
		progresses := start(it)
		pinned = append(pinned, it.pinned...)
		judges = append(judges, func() {
			verdict := "ok"
			if !progresses() {
				verdict = "stuck"
			}
			if it.isUnsafe.Load() {
				verdict = "unsafe"
			}
			fmt.Printf("cell: %s, %s: %s\n", name, column, verdict)
			if verdict != "ok" {
				t.Errorf("%s is %s", name, verdict)
			}
		})
	}
	until(t, "the watches", func() bool { return c.hasWatchers(victim, watchers) })
	for _, cli := range pinned {
		cli.SetEndpoints(c.clients[:]...)
	}
	c.makeLeader(leader)
	fault(c)
	endHealth()
	time.Sleep(settling)
	if _, err := connect(t, c.clients[victim]).Get(brief(t.Context()), "ready"); err == nil {
		t.Fatal("the member still works")
	}
	var group sync.WaitGroup
	for _, judge := range judges {
		group.Go(judge)
	}
	group.Wait()
}

func (c *cluster) makeLeader(member int) {
	// only the leader accepts MoveLeader, and this client asks the members in turn
	cli := connect(c.t, c.clients[:]...)
	until(c.t, "the leader to move", func() bool {
		status, err := cli.Status(brief(cli.Ctx()), c.clients[member])
		if err != nil || status.Leader == status.Header.MemberId {
			return err == nil
		}
		_, _ = cli.MoveLeader(brief(cli.Ctx()), status.Header.MemberId)
		return false
	})
}

// pin returns a client that only knows the victim until just before the fault. Each copy of a program
// gets its own, because another copy's requests would change which member gets the next one.
func (it *trial) pin() *clientv3.Client {
	cli := connect(it.t, it.clients[victim])
	it.pinned = append(it.pinned, cli)
	return cli
}

func (it *trial) require(isSafe bool) {
	if !isSafe {
		it.isUnsafe.Store(true)
	}
}

// repeat calls a function in the background until the trial ends.
func (it *trial) repeat(call func()) {
	go func() {
		for ; it.ctx.Err() == nil; pause(it.ctx) {
			call()
		}
	}()
}

// number reads a key at a healthy member. A key that doesn't exist has revision 0.
func (it *trial) number(key string) account {
	for ; it.ctx.Err() == nil; pause(it.ctx) {
		if found, _, err := read(it.ctx, it.admin, key, key); err == nil {
			return found
		}
	}
	return account{}
}

// grows reports whether a count goes up three more times.
func grows(count *atomic.Int64) bool {
	goal := count.Load() + 3
	return happens(patience, func() bool { return count.Load() >= goal })
}

// A running service stays registered for two TTLs, and one that has stopped disappears.
func tryDiscovery(it *trial) func() bool {
	go DiscoveryRight(it.ctx, it.pin(), "web/running", "1")
	go DiscoveryRight(it.healthy, it.pin(), "web/stopped", "2")
	revision := func(name string) int64 { return it.number("web/" + name).modRevision }
	until(it.t, "both services", func() bool { return revision("running") > 0 && revision("stopped") > 0 })
	return func() bool {
		it.require(happens(patience, func() bool { return revision("stopped") == 0 }))
		return happens(patience, func() bool {
			before := revision("running")
			time.Sleep(10 * time.Second)
			return before > 0 && revision("running") == before
		})
	}
}

// The cache gets a new value, and never goes back to an earlier revision.
func tryCache(it *trial) func() bool {
	var cache Cache
	var newest int64
	go CacheRight(it.ctx, it.pin(), "config/", &cache)
	it.repeat(func() {
		_, _ = it.admin.Put(brief(it.ctx), "config/tick", "")
		revision := cache.Rev()
		it.require(revision >= newest)
		newest = revision
	})
	return func() bool {
		it.put("config/mode", "fast")
		return happens(patience, has(&cache, "fast"))
	}
}

// One election's leader stops at the fault, and the other's tries to go on. Both elections have a
// leader afterwards, and an old leader stops soon after a new one has begun.
func tryElection(it *trial) func() bool {
	elect := func(name string, first context.Context) *atomic.Int64 {
		var calls atomic.Int64
		var mu sync.Mutex
		var newest int64
		var since time.Time
		lead := func(e *concurrency.Election) {
			mu.Lock()
			defer mu.Unlock()
			if e.Rev() > newest {
				newest, since = e.Rev(), time.Now()
			}
			it.require(e.Rev() == newest || time.Since(since) < overlap)
			calls.Add(1)
		}
		go ElectionRight(first, it.pin(), name, "first", lead)
		until(it.t, "the first to lead", func() bool { return calls.Load() > 0 })
		go ElectionRight(it.ctx, it.pin(), name, "second", lead)
		return &calls
	}
	handed, kept := elect("handed", it.healthy), elect("kept", it.ctx)
	return func() bool { return grows(handed) && grows(kept) }
}

// Three copies count under a lock, and a fourth has a lock to itself. Each gets its turns, and no
// number is confirmed twice. The first holders work until the fault.
func tryLock(it *trial) func() bool {
	var turns [4]atomic.Int64
	var confirmed sync.Map
	for i, name := range []string{"shared", "shared", "shared", "alone"} {
		cli := it.pin()
		it.repeat(func() {
			var next string
			err := LockRight(it.ctx, cli, name, name+"-count", func() string {
				next = strconv.Itoa(it.number(name+"-count").balance + 1)
				<-it.healthy.Done()
				return next
			})
			if err == nil {
				_, isTwice := confirmed.LoadOrStore(name+next, true)
				it.require(!isTwice)
				turns[i].Add(1)
			}
		})
	}
	return func() bool { return grows(&turns[0]) && grows(&turns[1]) && grows(&turns[2]) && grows(&turns[3]) }
}

// Two workers keep taking jobs, and no job is done twice.
func tryQueue(it *trial) func() bool {
	var added, taken atomic.Int64
	var done sync.Map
	it.repeat(func() {
		job := fmt.Sprint(added.Add(1))
		_, _ = it.admin.Put(brief(it.ctx), "jobs/"+job, job)
	})
	for range 2 {
		go QueueRight(it.ctx, it.pin(), "jobs/", func(job []byte) {
			_, isTwice := done.LoadOrStore(string(job), true)
			it.require(!isTwice)
			taken.Add(1)
		})
	}
	return func() bool { return grows(&taken) }
}

// Two clients keep moving money. Every confirmed transfer arrives, and no more arrive than were begun.
func tryTransfer(it *trial) func() bool {
	var begun, confirmed atomic.Int64
	for range 2 {
		cli := it.pin()
		it.repeat(func() {
			begun.Add(1)
			if TransferRight(it.ctx, cli, "bank/ann", "bank/bob", 1) == nil {
				confirmed.Add(1)
			}
		})
	}
	return func() bool {
		hasGrown := grows(&confirmed)
		least := confirmed.Load()
		arrived := int64(it.number("bank/bob").balance)
		it.require(least <= arrived && arrived <= begun.Load())
		return hasGrown
	}
}
