package programs

import (
	"context"
	"strconv"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// TransferWrong reads two balances and writes both. It undoes whatever was written in between.
func TransferWrong(ctx context.Context, cli *clientv3.Client, from, to string, sum int) error {
	a, b, err := read(ctx, cli, from, to)
	if err != nil {
		return err
	}
	txn := cli.Txn(brief(ctx))
	txn = txn.Then(a.add(-sum), b.add(sum))
	_, err = txn.Commit()
	return err
}

// TransferRight writes only if neither balance has changed since it was read, and otherwise starts
// again. concurrency.NewSTM does the same for any number of keys. After an error it doesn't retry,
// because a write that timed out may have happened.
func TransferRight(ctx context.Context, cli *clientv3.Client, from, to string, sum int) error {
	for ; ; pause(ctx) {
		a, b, err := read(ctx, cli, from, to)
		if err != nil {
			return err
		}
		txn := cli.Txn(brief(ctx))
		txn = txn.If(a.unchanged(), b.unchanged())
		txn = txn.Then(a.add(-sum), b.add(sum))
		done, err := txn.Commit()
		if err != nil || done.Succeeded {
			return err
		}
	}
}

// account is a key with a number, as it was read. A key that doesn't exist has 0.
type account struct {
	key         string
	balance     int
	modRevision int64
}

func (a account) add(sum int) clientv3.Op {
	return clientv3.OpPut(a.key, strconv.Itoa(a.balance+sum))
}

func (a account) unchanged() clientv3.Cmp {
	return unchanged(a.key, a.modRevision)
}

// read returns two accounts as they were at one revision.
func read(ctx context.Context, cli *clientv3.Client, from, to string) (account, account, error) {
	accounts := [2]account{{key: from}, {key: to}}
	got, err := cli.Txn(brief(ctx)).Then(clientv3.OpGet(from), clientv3.OpGet(to)).Commit()
	for i := 0; err == nil && i < len(accounts); i++ {
		for _, kv := range got.Responses[i].GetResponseRange().Kvs {
			accounts[i].modRevision = kv.ModRevision
			accounts[i].balance, err = strconv.Atoi(string(kv.Value))
		}
	}
	return accounts[0], accounts[1], err
}
