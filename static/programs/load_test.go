package programs

import (
	"context"
	"fmt"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// load lets 64 clients put 256 bytes into 1,000 keys for a while, and returns the puts a second.
// Each client has its own connection, and waits for its answer before it sends the next put.
func (c *cluster) load(span time.Duration) float64 {
	var puts atomic.Int64
	var group sync.WaitGroup
	value, began := strings.Repeat("x", 256), time.Now()
	for n := range 64 {
		cli := connect(c.t, c.clients[n%3])
		group.Go(func() {
			defer cli.Close()
			for key := n; time.Since(began) < span; key += 64 {
				if _, err := cli.Put(context.Background(), fmt.Sprint("key/", key%1000), value); err != nil {
					c.t.Error(err)
					return
				}
				puts.Add(1)
			}
		})
	}
	group.Wait()
	return float64(puts.Load()) / time.Since(began).Seconds()
}

func BenchmarkPuts(b *testing.B) {
	b.ReportMetric(startCluster(b).load(10*time.Second), "puts/s")
}

// BenchmarkMemory prints the memory of the first process after each minute of load.
func BenchmarkMemory(b *testing.B) {
	c := startCluster(b, "--auto-compaction-mode=periodic", "--auto-compaction-retention=10s")
	var megabytes []int
	for minute := range 12 {
		rate := c.load(time.Minute)
		printed, err := exec.Command("ps", "-o", "rss=", "-p", fmt.Sprint(c.processes[0].Pid)).Output()
		must(b, err)
		kilobytes, err := strconv.Atoi(strings.TrimSpace(string(printed)))
		must(b, err)
		megabytes = append(megabytes, kilobytes/1000)
		fmt.Printf("minute %d: %d MB, at %.0f puts a second\n", minute+1, megabytes[minute], rate)
	}
	if megabytes[11] > megabytes[9]*105/100 {
		b.Error("the memory still grows after ten minutes")
	}
}
