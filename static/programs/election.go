package programs

import (
	"context"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// ElectionWrong goes on leading after its session has ended.
func ElectionWrong(ctx context.Context, cli *clientv3.Client, name, me string, lead func(*concurrency.Election)) error {
	s, err := newSession(ctx, cli)
	if err != nil {
		return err
	}
	defer s.Close()
	e := concurrency.NewElection(s, name)
	if err = e.Campaign(ctx, me); err == nil {
		err = e.Proclaim(brief(ctx), me)
	}
	for err == nil {
		select {
		case <-time.After(time.Second):
			lead(e)
		case <-ctx.Done():
			return e.Resign(brief(cli.Ctx()))
		}
	}
	return err
}

// ElectionRight calls lead once a second while it's the leader, and campaigns again whenever it has
// lost its session. When ctx ends, it closes the session, so the next candidate takes over at once.
//
// Campaign waits on a watch. Without WithRequireLeader, that watch stays silent on a member that is
// cut off, and this candidate blocks all later ones. Proclaim fails if the session ended during the
// wait, which Campaign doesn't notice.
//
// A client learns of its session's end a little later than etcd does, and a paused one much
// later. So lead must make its writes to etcd depend on e.Key() and e.Rev(), as LockRight does
// with its lock.
func ElectionRight(ctx context.Context, cli *clientv3.Client, name, me string, lead func(*concurrency.Election)) {
	for ; ctx.Err() == nil; pause(ctx) {
		s, err := newSession(ctx, cli)
		if failed(err) {
			continue
		}
		led := clientv3.WithRequireLeader(ctx)
		e := concurrency.NewElection(s, name)
		err = retry(ctx,
			func() error { return e.Campaign(led, me) },
			func() error { return e.Proclaim(brief(led), me) })
		for !failed(err) {
			select {
			case <-time.After(time.Second):
				lead(e)
			case <-s.Done():
				err = ErrLost
			case <-ctx.Done():
				err = ctx.Err()
			}
		}
		s.Close()
	}
}
