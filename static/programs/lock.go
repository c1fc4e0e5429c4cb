package programs

import (
	"context"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// LockWrong writes without checking that it still holds the lock.
func LockWrong(ctx context.Context, cli *clientv3.Client, name, key string, work func() string) error {
	s, err := newSession(ctx, cli)
	if err != nil {
		return err
	}
	defer s.Close()
	m := concurrency.NewMutex(s, name)
	if err = m.Lock(ctx); err != nil {
		return err
	}
	put := clientv3.OpPut(key, work())
	_, err = cli.Do(brief(ctx), put)
	return err
}

// LockRight does a piece of work under a lock. etcd only accepts the result if the lock is still
// held. Closing the session revokes its lease, which releases the lock.
// Without WithRequireLeader, Lock would wait forever on a member that is cut off.
//
// After an error, pause and call LockRight again. A write that timed out may have happened, even if
// the error is ErrLost, so work must begin by reading what is already done.
func LockRight(ctx context.Context, cli *clientv3.Client, name, key string, work func() string) error {
	s, err := newSession(ctx, cli)
	if err != nil {
		return err
	}
	defer s.Close()
	m := concurrency.NewMutex(s, name)
	led := clientv3.WithRequireLeader(ctx)
	lock := func() error { return m.Lock(led) }
	if err = retry(ctx, lock); err != nil {
		return err
	}
	put := clientv3.OpPut(key, work())
	return retry(ctx, func() error {
		txn := cli.Txn(brief(led)).If(m.IsOwner())
		done, err := txn.Then(put).Commit()
		if err == nil && !done.Succeeded {
			return ErrLost
		}
		return err
	})
}
