package programs

import (
	"context"
	"sync"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// CacheWrong lists the keys once. It asks for a compacted revision for ever, and its watch stays
// silent on a member that is cut off from the others.
func CacheWrong(ctx context.Context, cli *clientv3.Client, dir string, cache *Cache) {
	list, err := cli.Get(brief(ctx), dir, all)
	if failed(err) {
		return
	}
	cache.Replace(list)
	for ; ctx.Err() == nil; pause(ctx) {
		next := clientv3.WithRev(cache.Rev() + 1)
		changes := cli.Watch(ctx, dir, all, next)
		for change := range changes {
			cache.Apply(change.Events)
		}
	}
}

// CacheRight keeps a copy of the keys under dir until ctx ends. The channel closes after a
// compaction, or when the member has lost its leader. The loop then lists the keys again.
//
// The cache is empty until the first list arrives, so wait for cache.Rev() > 0 before you serve
// from it. The whole list has to arrive within the time that brief allows. Read a large one in
// pages, with WithLimit, and with WithRev set to the revision of the first page.
func CacheRight(ctx context.Context, cli *clientv3.Client, dir string, cache *Cache) {
	for ; ctx.Err() == nil; pause(ctx) {
		list, err := cli.Get(brief(ctx), dir, all)
		if failed(err) {
			continue
		}
		cache.Replace(list)
		next := clientv3.WithRev(cache.Rev() + 1)
		led := clientv3.WithRequireLeader(ctx)
		changes := cli.Watch(led, dir, all, next)
		for change := range changes {
			failed(change.Err())
			cache.Apply(change.Events)
		}
	}
}

// Cache is a copy of some keys, as they were at one revision. The zero value is empty.
type Cache struct {
	mu       sync.RWMutex
	values   map[string]string
	revision int64
}

// Get returns the value of a key, if the key exists. While Rev is 0, it finds no key.
func (c *Cache) Get(key string) (string, bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	value, ok := c.values[key]
	return value, ok
}

// Rev returns the revision up to which the cache has every change, or 0 before the first list.
func (c *Cache) Rev() int64 {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.revision
}

// Replace drops all keys and takes those of a list, so keys that were deleted meanwhile disappear.
func (c *Cache) Replace(list *clientv3.GetResponse) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.values, c.revision = map[string]string{}, list.Header.Revision
	for _, kv := range list.Kvs {
		c.values[string(kv.Key)] = string(kv.Value)
	}
}

// Apply takes the changes that a watch has reported after Replace.
func (c *Cache) Apply(events []*clientv3.Event) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, event := range events {
		if event.Type == clientv3.EventTypeDelete {
			delete(c.values, string(event.Kv.Key))
		} else {
			c.values[string(event.Kv.Key)] = string(event.Kv.Value)
		}
		c.revision = event.Kv.ModRevision
	}
}
