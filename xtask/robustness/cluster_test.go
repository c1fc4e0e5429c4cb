package robustness

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.uber.org/zap"
	"go.uber.org/zap/zaptest"
)

// timeout ends a wait that would otherwise last forever.
const timeout = time.Minute

// cluster is a live cluster of three members, on free ports.
type cluster struct {
	t         *testing.T
	endpoints []string
	// page is the URL that takes commands and exports disks.
	page string
	// readers has a client for each member. They only read, so the history can do without them.
	readers []*clientv3.Client
}

func startCluster(t *testing.T, flags []string) *cluster {
	program := os.Getenv("ETCDSCOPE")
	require.NotEmpty(t, program, "set ETCDSCOPE to the path of etcdscope-cluster")
	// The checker replays the WAL from its first entry. A run fits into one such segment, so nothing is purged.
	process := exec.Command(program, append(flags, "--port=0", "--segment-size-bytes=4000000")...)
	process.Stderr = os.Stderr
	printed, err := process.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, process.Start())
	t.Cleanup(func() { _, _ = process.Process.Kill(), process.Wait() })

	c := &cluster{t: t}
	var endpoints, label string
	_, err = fmt.Fscan(printed, &label, &endpoints, &label, &c.page)
	require.NoError(t, err, "the cluster didn't print its addresses")
	c.endpoints = strings.Split(endpoints, ",")
	for _, endpoint := range c.endpoints {
		reader, err := clientv3.New(clientv3.Config{Endpoints: []string{endpoint}, Logger: zap.NewNop()})
		require.NoError(t, err)
		t.Cleanup(func() { reader.Close() })
		c.readers = append(c.readers, reader)
	}
	c.awaitRevision(1)
	return c
}

// run sends commands of the lab, and returns when they have ended.
func (c *cluster) run(script string) {
	c.t.Log(script)
	c.body(http.Post(c.page+"run", "text/plain", strings.NewReader(script))).Close()
}

// body returns the body of a successful answer. Any other answer fails the test.
func (c *cluster) body(answer *http.Response, err error) io.ReadCloser {
	require.NoError(c.t, err)
	if answer.StatusCode != http.StatusOK {
		defer answer.Body.Close()
		reason, _ := io.ReadAll(answer.Body)
		c.t.Fatalf("%s: %s: %s", answer.Request.URL, answer.Status, reason)
	}
	return answer.Body
}

// awaitWrites waits until every member has applied more of the traffic. The checker alone would accept
// a cluster that never recovers from a fault.
func (c *cluster) awaitWrites() {
	c.awaitRevision(c.awaitRevision(1) + 50)
}

// awaitRevision waits until every member serves reads of at least this revision, and returns the newest.
func (c *cluster) awaitRevision(wanted int64) (newest int64) {
	ctx, cancel := context.WithTimeout(c.t.Context(), timeout)
	defer cancel()
	for i, reader := range c.readers {
		for {
			read, err := reader.Get(ctx, "any")
			if err == nil && read.Header.Revision >= wanted {
				newest = max(newest, read.Header.Revision)
				break
			}
			require.NoError(c.t, ctx.Err(), "n%d never served revision %d", i+1, wanted)
			time.Sleep(100 * time.Millisecond)
		}
	}
	return newest
}

// persistedRequests exports the members' disks, and lets etcd's code read their WALs.
func (c *cluster) persistedRequests() []model.EtcdRequest {
	var dirs []string
	for i := range c.endpoints {
		dir := c.export(fmt.Sprintf("n%d", i+1))
		// the checker would skip a WAL that it can't read
		_, entries, err := report.ReadWAL(logger(c.t), dir)
		require.NoError(c.t, err)
		require.NotEmpty(c.t, entries, dir)
		dirs = append(dirs, dir)
	}
	requests, err := report.PersistedRequests(logger(c.t), dirs)
	require.NoError(c.t, err)
	return requests
}

// export downloads a member's data directory, and returns its path.
func (c *cluster) export(member string) string {
	archive := c.body(http.Get(c.page + "disk/" + member))
	defer archive.Close()
	unpack := exec.Command("tar", "-xf", "-")
	unpack.Dir = c.t.TempDir()
	unpack.Stdin = archive
	printed, err := unpack.CombinedOutput()
	require.NoError(c.t, err, "%s", printed)
	return filepath.Join(unpack.Dir, member+".etcd")
}

// logger shows the checker's complaints, which have the details of a failed validation.
func logger(t *testing.T) *zap.Logger {
	return zaptest.NewLogger(t, zaptest.Level(zap.WarnLevel))
}
