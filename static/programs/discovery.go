package programs

import (
	"context"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// DiscoveryWrong registers a service once. If the lease is lost, the service stays invisible.
func DiscoveryWrong(ctx context.Context, cli *clientv3.Client, key, addr string) {
	l, err := cli.Grant(brief(ctx), 5)
	if failed(err) {
		return
	}
	ttl := clientv3.WithLease(l.ID)
	_, err = cli.Put(brief(ctx), key, addr, ttl)
	if failed(err) {
		return
	}
	alive, err := cli.KeepAlive(ctx, l.ID)
	if failed(err) {
		return
	}
	for range alive {
	}
	cli.Revoke(brief(cli.Ctx()), l.ID)
}

// DiscoveryRight keeps a service registered until ctx ends. The channel closes when the lease is
// lost, and the loop then gets a new one. If Revoke fails, the lease expires by itself.
//
// With a TTL of five seconds, one silent member can make the key come and go until the client has
// dropped that connection. In production, use a longer TTL: see Connect.
func DiscoveryRight(ctx context.Context, cli *clientv3.Client, key, addr string) {
	for ; ctx.Err() == nil; pause(ctx) {
		l, err := cli.Grant(brief(ctx), 5)
		if failed(err) {
			continue
		}
		ttl := clientv3.WithLease(l.ID)
		_, err = cli.Put(brief(ctx), key, addr, ttl)
		if failed(err) {
			continue
		}
		alive, err := cli.KeepAlive(ctx, l.ID)
		if failed(err) {
			continue
		}
		for range alive {
		}
		cli.Revoke(brief(cli.Ctx()), l.ID)
	}
}

// Caller calls the services that it finds under a prefix, in turn. A busy caller would keep the
// list in a cache, as CacheRight does.
func Caller(ctx context.Context, cli *clientv3.Client, prefix string, call func(addr string)) {
	for calls := 0; ctx.Err() == nil; pause(ctx) {
		list, err := cli.Get(brief(ctx), prefix, all)
		if failed(err) || len(list.Kvs) == 0 {
			continue
		}
		call(string(list.Kvs[calls%len(list.Kvs)].Value))
		calls++
	}
}
