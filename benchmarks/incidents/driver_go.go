package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

// goClients names the Go clients after the members that they know.
var goClients = []string{"all", "healthy", "sick"}

// connect returns a client with kube-apiserver's keepalive settings. It does not wait for a connection.
func connect(members []*member, dialOptions ...grpc.DialOption) (*clientv3.Client, error) {
	return clientv3.New(clientv3.Config{
		Endpoints:            clientURLs(members),
		DialKeepAliveTime:    30 * time.Second,
		DialKeepAliveTimeout: 10 * time.Second,
		DialOptions:          dialOptions,
		Logger:               zap.NewNop(),
	})
}

type goDriver struct {
	etcd *clientv3.Client
}

// newGoDriver returns after each member has served the client.
func newGoDriver(members []*member) (*goDriver, error) {
	etcd, err := connect(members)
	if err != nil {
		return nil, err
	}
	responded := map[uint64]bool{}
	err = poll(readyTimeout, func(ctx context.Context) error {
		response, err := etcd.Get(ctx, readKey)
		if err != nil {
			return err
		}
		responded[response.Header.MemberId] = true
		if len(responded) < len(members) {
			return fmt.Errorf("only %d of %d members serve a new client", len(responded), len(members))
		}
		return nil
	})
	if err != nil {
		etcd.Close()
		return nil, err
	}
	return &goDriver{etcd}, nil
}

// write puts the key in both branches, so a second application raises its version to 2.
func (d *goDriver) write(ctx context.Context, name string) error {
	key := d.key(name)
	_, err := d.etcd.Txn(ctx).
		If(clientv3.Compare(clientv3.ModRevision(key), "=", 0)).
		Then(clientv3.OpPut(key, "first")).
		Else(clientv3.OpPut(key, "again")).
		Commit()
	return err
}

func (d *goDriver) read(ctx context.Context) error {
	_, err := d.etcd.Get(ctx, readKey)
	return err
}

func (d *goDriver) key(name string) string { return writePrefix + name }
func (d *goDriver) close()                 { d.etcd.Close() }
