package programs

import (
	"context"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// oldest makes a request return the key that was created first.
var oldest = clientv3.WithFirstCreate()

// QueueWrong takes a job by deleting it. Two workers can read the same job, and both deletes succeed.
func QueueWrong(ctx context.Context, cli *clientv3.Client, dir string, work func(job []byte)) {
	for ctx.Err() == nil {
		jobs, err := cli.Get(brief(ctx), dir, oldest...)
		if failed(err) || len(jobs.Kvs) == 0 {
			pause(ctx)
			continue
		}
		job, key := jobs.Kvs[0], string(jobs.Kvs[0].Key)
		take := clientv3.OpDelete(key)
		_, err = cli.Do(brief(ctx), take)
		if failed(err) {
			pause(ctx)
		} else {
			work(job.Value)
		}
	}
}

// QueueRight works on the jobs under dir until ctx ends. No job is done twice, but a job is lost if
// its worker crashes or never gets the answer to its claim.
//
// Keep the queue short. To find the oldest job, etcd reads and sorts all of them. With 200,000 jobs
// that can take longer than brief allows, and then the queue never drains.
func QueueRight(ctx context.Context, cli *clientv3.Client, dir string, work func(job []byte)) {
	for ctx.Err() == nil {
		jobs, err := cli.Get(brief(ctx), dir, oldest...)
		if failed(err) || len(jobs.Kvs) == 0 {
			pause(ctx)
			continue
		}
		job, key := jobs.Kvs[0], string(jobs.Kvs[0].Key)
		take := clientv3.OpDelete(key)
		free := unchanged(key, job.ModRevision)
		txn := cli.Txn(brief(ctx)).If(free)
		done, err := txn.Then(take).Commit()
		if failed(err) {
			pause(ctx)
		} else if done.Succeeded {
			work(job.Value)
		}
	}
}
