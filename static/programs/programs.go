// Package programs has six programs that use etcd, each in a wrong and a right version.
// The page shows the bodies of these functions, and the tests run them against a real etcd.
//
// Copy the functions whose names end in Right, together with the helpers that they call. Their leases
// last five seconds, so that you can watch them expire. In production, use 60: see Connect.
package programs

import (
	"context"
	"errors"
	"log"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// ErrLost means that a lock or a leadership has ended with its session.
var ErrLost = errors.New("the session has ended")

// all makes a request cover every key that begins with its key.
var all = clientv3.WithPrefix()

// Connect returns a client that notices when a connection goes silent. That takes up to
// 10 + 6 seconds, and gRPC doesn't ping more often. Until then, renewals still go to the silent
// member. A lease is renewed after a third of its TTL, so it needs a TTL well above 24 seconds
// to survive that.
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

// retry makes the calls in order, and repeats each one while etcd is unavailable. Only pass calls
// that may safely happen twice.
//
// Starting over from the first call isn't enough. A client sends its requests to the members in
// turn, even to one that is cut off, so one of any three requests in a row can fail every time.
func retry(ctx context.Context, calls ...func() error) error {
	for _, call := range calls {
		for err := call(); err != nil; err = call() {
			if ctx.Err() != nil || !isUnavailable(err) {
				return err
			}
			failed(err)
			pause(ctx)
		}
	}
	return nil
}

// isUnavailable reports whether a request may succeed at another member, or a little later.
func isUnavailable(err error) bool {
	if refusal, ok := errors.AsType[rpctypes.EtcdError](err); ok {
		return refusal.Code() == codes.Unavailable
	}
	return status.Code(err) == codes.Unavailable || errors.Is(err, context.DeadlineExceeded)
}

// newSession returns a lease of five seconds that is renewed until the session is closed.
// In production, raise both fives: see Connect.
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
