package programs

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func TestMain(m *testing.M) {
	log.SetOutput(io.Discard)
	os.Exit(m.Run())
}

// cluster is three members on loopback. ETCD names the program of real ones, or ETCDSCOPE that of simulated ones.
type cluster struct {
	t       testing.TB
	clients [3]string
	// isolated is the peer URL of the member that can't reach the others.
	isolated atomic.Value
	admin    *clientv3.Client
	// page is where a simulated cluster takes commands.
	page string
	// processes are the real members, or the one simulator.
	processes []*os.Process
}

func startCluster(t testing.TB, flags ...string) *cluster {
	c := &cluster{t: t}
	if program := os.Getenv("ETCDSCOPE"); program != "" {
		c.startSimulated(program, append(flags, strings.Fields(os.Getenv("ETCDSCOPE_FLAGS"))...))
	} else {
		c.startReal(flags)
	}
	// the last member is the one that a test may isolate
	c.admin = connect(t, c.clients[:2]...)
	c.put("ready", "yes")
	return c
}

func (c *cluster) start(process *exec.Cmd) {
	process.Env = []string{}
	must(c.t, process.Start())
	c.t.Cleanup(func() { _, _ = process.Process.Kill(), process.Wait() })
	c.processes = append(c.processes, process.Process)
}

func (c *cluster) startSimulated(program string, flags []string) {
	process := exec.Command(program, append(flags, "--port=0")...)
	printed, err := process.StdoutPipe()
	must(c.t, err)
	c.start(process)
	var endpoints string
	_, err = fmt.Fscanf(printed, "endpoints: %s\npage: %s\n", &endpoints, &c.page)
	must(c.t, err)
	copy(c.clients[:], strings.Split(endpoints, ","))
}

func (c *cluster) startReal(flags []string) {
	t := c.t
	c.isolated.Store("none")
	var listens, peers, initial [3]string
	for i := range peers {
		listens[i], c.clients[i] = freeAddress(t), freeAddress(t)
		var own atomic.Value
		// a member names its own URL in the first request of each connection
		peers[i] = "http://" + proxy(t, listens[i], func(first []byte) bool {
			url := c.isolated.Load().(string)
			return url == own.Load() || bytes.Contains(first, []byte("X-Peerurls: "+url+"\r\n"))
		})
		own.Store(peers[i])
		initial[i] = fmt.Sprintf("n%d=%s", i+1, peers[i])
	}
	for i := range peers {
		etcd := exec.Command(os.Getenv("ETCD"), fmt.Sprintf("--name=n%d", i+1), "--data-dir="+t.TempDir(),
			"--listen-peer-urls=http://"+listens[i], "--initial-advertise-peer-urls="+peers[i],
			"--listen-client-urls=http://"+c.clients[i], "--advertise-client-urls=http://"+c.clients[i],
			"--initial-cluster="+strings.Join(initial[:], ","))
		etcd.Args = append(etcd.Args, flags...)
		c.start(etcd)
	}
}

// put writes a key as soon as the cluster can, and returns the revision.
func (c *cluster) put(key, value string) (revision int64) {
	until(c.t, "a write", func() bool {
		done, err := c.admin.Put(brief(context.Background()), key, value)
		if err == nil {
			revision = done.Header.Revision
		}
		return err == nil
	})
	return revision
}

// values returns the values under a prefix, the oldest key first.
func (c *cluster) values(prefix string) (values []string) {
	oldestFirst := clientv3.WithSort(clientv3.SortByCreateRevision, clientv3.SortAscend)
	list, err := c.admin.Get(brief(context.Background()), prefix, all, oldestFirst)
	must(c.t, err)
	for _, kv := range list.Kvs {
		values = append(values, string(kv.Value))
	}
	return values
}

// client returns a client whose links are silent while cut is true.
func (c *cluster) client(cut *atomic.Bool) *clientv3.Client {
	var endpoints []string
	for _, address := range c.clients {
		endpoints = append(endpoints, proxy(c.t, address, func([]byte) bool { return cut.Load() }))
	}
	return connect(c.t, endpoints...)
}

func (c *cluster) isolate(member int) {
	if c.page != "" {
		answer, err := http.Post(c.page+"run", "", strings.NewReader(fmt.Sprintf("isolate n%d", member+1)))
		must(c.t, err)
		must(c.t, answer.Body.Close())
		return
	}
	list, err := c.admin.MemberList(brief(context.Background()))
	must(c.t, err)
	for _, it := range list.Members {
		if it.Name == fmt.Sprintf("n%d", member+1) {
			c.isolated.Store(it.PeerURLs[0])
		}
	}
}

// proxy passes connections on to target, and returns its own address. It holds their bytes back
// while isCut is true, as a broken cable does. isCut gets the first bytes that the caller sent.
func proxy(t testing.TB, target string, isCut func(first []byte) bool) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	var isOver atomic.Bool
	t.Cleanup(func() { isOver.Store(true); listener.Close() })
	serve := func(caller net.Conn) {
		defer caller.Close()
		first := make([]byte, 4096)
		n, _ := caller.Read(first)
		first = first[:n]
		server, err := net.Dial("tcp", target)
		if err != nil {
			return
		}
		defer server.Close()
		wait := func() {
			for isCut(first) && !isOver.Load() {
				time.Sleep(10 * time.Millisecond)
			}
		}
		go func() {
			_, _ = io.Copy(gate{server, wait}, io.MultiReader(bytes.NewReader(first), caller))
			wait()
			server.Close()
		}()
		_, _ = io.Copy(gate{caller, wait}, server)
		wait()
	}
	go func() {
		for caller, err := listener.Accept(); err == nil; caller, err = listener.Accept() {
			go serve(caller)
		}
	}()
	return listener.Addr().String()
}

// gate waits before each write.
type gate struct {
	to   io.Writer
	wait func()
}

func (g gate) Write(data []byte) (int, error) {
	g.wait()
	return g.to.Write(data)
}

func connect(t testing.TB, endpoints ...string) *clientv3.Client {
	cli, err := Connect(endpoints...)
	must(t, err)
	t.Cleanup(func() { cli.Close() })
	return cli
}

func freeAddress(t testing.TB) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer listener.Close()
	return listener.Addr().String()
}

// together runs two copies of a function, and returns when both have ended.
func together(run func(copy int)) {
	var group sync.WaitGroup
	for copy := range 2 {
		group.Go(func() { run(copy) })
	}
	group.Wait()
}

// happens reports whether a condition comes true within a span.
func happens(span time.Duration, holds func() bool) bool {
	for end := time.Now().Add(span); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		if holds() {
			return true
		}
	}
	return false
}

func until(t testing.TB, what string, holds func() bool) {
	t.Helper()
	if !happens(time.Minute, holds) {
		t.Fatalf("waited in vain for %s", what)
	}
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
