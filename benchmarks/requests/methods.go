package main

import (
	"fmt"
	"sync/atomic"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
	"google.golang.org/genproto/googleapis/api/annotations"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"
)

type method struct {
	grpc.StreamDesc
	grpcPath, jsonPath string
	// sent lets a complete run prove that it has covered every RPC.
	sent atomic.Bool
}

// methods has every RPC in etcd's schema, by its name without the service.
var methods = func() map[string]*method {
	all := map[string]*method{}
	for _, message := range []proto.Message{&pb.PutRequest{}, &v3lockpb.LockRequest{}, &v3electionpb.LeaderRequest{}} {
		services := message.ProtoReflect().Descriptor().ParentFile().Services()
		for i := range services.Len() {
			service := services.Get(i)
			for j := range service.Methods().Len() {
				rpc := service.Methods().Get(j)
				all[string(rpc.Name())] = &method{
					StreamDesc: grpc.StreamDesc{ClientStreams: rpc.IsStreamingClient(), ServerStreams: rpc.IsStreamingServer()},
					grpcPath:   "/" + string(service.FullName()) + "/" + string(rpc.Name()),
					jsonPath:   proto.GetExtension(rpc.Options(), annotations.E_Http).(*annotations.HttpRule).GetPost(),
				}
			}
		}
	}
	return all
}()

// checkAllSent returns an error if an RPC was never sent.
func checkAllSent() error {
	for name, m := range methods {
		if !m.sent.Load() {
			return fmt.Errorf("no case sent %s", name)
		}
	}
	return nil
}
