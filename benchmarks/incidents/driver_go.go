package main

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
)

// goClients names the Go clients after the members that they know.
var goClients = []string{"all", "healthy", "sick"}

// clientConfig has kube-apiserver's keepalive settings.
func (c *cluster) clientConfig(user identity, endpoints ...string) clientv3.Config {
	return clientv3.Config{
		Endpoints:            endpoints,
		TLS:                  c.certificates[user.certificate],
		Username:             user.name,
		Password:             user.password,
		DialTimeout:          requestTimeout,
		DialKeepAliveTime:    30 * time.Second,
		DialKeepAliveTimeout: 10 * time.Second,
		Logger:               zap.NewNop(),
	}
}

// reconnectWithin limits gRPC's backoff, which otherwise grows to 2 minutes.
func reconnectWithin(delay time.Duration) []grpc.DialOption {
	config := backoff.DefaultConfig
	config.BaseDelay, config.MaxDelay = min(config.BaseDelay, delay), delay
	return []grpc.DialOption{grpc.WithConnectParams(grpc.ConnectParams{Backoff: config, MinConnectTimeout: 20 * time.Second})}
}

// getRange sends a Range or a RangeStream.
func getRange(ctx context.Context, kv clientv3.KV, streamed bool, key string, opts ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	if !streamed {
		return kv.Get(ctx, key, opts...)
	}
	chunks, err := kv.GetStream(ctx, key, opts...)
	if err != nil {
		return nil, err
	}
	return clientv3.GetStreamToGetResponse(chunks)
}

type goDriver struct {
	etcd        *clientv3.Client
	rangeStream bool
	reads       atomic.Int64
}

// newGoDriver returns after each member has served the client.
func newGoDriver(c *cluster, members []*member) (*goDriver, error) {
	etcd, err := clientv3.New(c.clientConfig(c.user(), clientURLs(members)...))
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
	return &goDriver{etcd: etcd, rangeStream: c.opts.rangeStream}, nil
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
	_, err := getRange(ctx, d.etcd, d.rangeStream && d.reads.Add(1)%2 == 0, readKey)
	return err
}

func (d *goDriver) key(name string) string { return writePrefix + name }
func (d *goDriver) close()                 { d.etcd.Close() }
