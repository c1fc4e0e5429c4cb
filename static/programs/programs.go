// Package programs has six programs that use etcd, each in a wrong and a right version.
// The page shows the bodies of these functions, and the tests run them against a real etcd.
//
// Copy the functions whose names end in Right, together with the helpers that they call.
package programs

import (
	"context"
	"errors"
	"log"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// ErrLost means that a lock or a leadership has ended with its session.
var ErrLost = errors.New("the session has ended")

// all makes a request cover every key that begins with its key.
var all = clientv3.WithPrefix()

// Connect returns a client that notices when a connection goes silent.
func Connect(endpoints ...string) (*clientv3.Client, error) {
	return clientv3.New(clientv3.Config{
		Endpoints:            endpoints,
		DialTimeout:          2 * time.Second,
		DialKeepAliveTime:    10 * time.Second,
		DialKeepAliveTimeout: 6 * time.Second,
	})
}

// brief returns a context for one request. Without a timeout, a request waits for as long as etcd can't be reached.
func brief(ctx context.Context) context.Context {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	context.AfterFunc(ctx, cancel)
	return ctx
}

// pause waits before the next attempt, so that a cluster in trouble isn't flooded.
func pause(ctx context.Context) {
	select {
	case <-ctx.Done():
	case <-time.After(500 * time.Millisecond):
	}
}

// failed logs an error, and reports whether there was one.
func failed(err error) bool {
	if err != nil {
		log.Print("etcd: ", err)
	}
	return err != nil
}

// newSession returns a lease of five seconds that is renewed until the session is closed.
func newSession(ctx context.Context, cli *clientv3.Client) (*concurrency.Session, error) {
	l, err := cli.Grant(brief(ctx), 5)
	if err != nil {
		return nil, err
	}
	return concurrency.NewSession(cli, concurrency.WithLease(l.ID), concurrency.WithTTL(5))
}

// unchanged is the condition that no client has written or deleted a key since it was read.
func unchanged(key string, modRevision int64) clientv3.Cmp {
	return clientv3.Compare(clientv3.ModRevision(key), "=", modRevision)
}
