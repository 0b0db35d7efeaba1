package main

import (
	"errors"
	"fmt"
	"io"
	"net"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"
)

const (
	// staleRead makes every range request serializable, so a member that lags behind responds with old data.
	staleRead = "stale-read"
	// lostEvent drops the second response with events of each watch.
	lostEvent = "lost-event"
)

// proxies puts a gRPC proxy with a planted bug in front of each member. The proxies last until the process exits.
type proxies struct {
	bug      string
	byMember map[string]string
}

func newProxies(bug string) *proxies {
	return &proxies{bug: bug, byMember: map[string]string{}}
}

// endpoints returns the endpoints for the clients of a comma-separated list of members. Without a bug, clients connect
// to the members directly.
func (p *proxies) endpoints(members string) ([]string, error) {
	endpoints := strings.Split(members, ",")
	if p.bug == "" {
		return endpoints, nil
	}
	for i, member := range endpoints {
		if p.byMember[member] == "" {
			address, err := startProxy(member, p.bug)
			if err != nil {
				return nil, err
			}
			p.byMember[member] = address
		}
		endpoints[i] = p.byMember[member]
	}
	return endpoints, nil
}

func startProxy(member, bug string) (string, error) {
	if bug != staleRead && bug != lostEvent {
		return "", fmt.Errorf("unknown bug %q", bug)
	}
	conn, err := grpc.NewClient("passthrough:///"+member, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		return "", err
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	server := grpc.NewServer(grpc.UnknownServiceHandler(func(_ any, call grpc.ServerStream) error {
		return forward(call, conn, bug)
	}))
	go server.Serve(listener)
	return listener.Addr().String(), nil
}

// forward relays one call. An Empty message stands for any other, because it keeps the fields that it does not know.
func forward(call grpc.ServerStream, conn *grpc.ClientConn, bug string) error {
	method, _ := grpc.MethodFromServerStream(call)
	headers, _ := metadata.FromIncomingContext(call.Context())
	member, err := conn.NewStream(metadata.NewOutgoingContext(call.Context(), headers),
		&grpc.StreamDesc{ClientStreams: true, ServerStreams: true}, method, grpc.WaitForReady(true))
	if err != nil {
		return err
	}
	go func() {
		// Errors reach the client through the responses.
		defer member.CloseSend()
		if bug == staleRead && method == pb.KV_Range_FullMethodName {
			relay(call, member, &pb.RangeRequest{}, func(request *pb.RangeRequest) bool {
				request.Serializable = true
				return true
			})
		} else {
			relay(call, member, &emptypb.Empty{}, nil)
		}
	}()
	if bug == lostEvent && method == pb.Watch_Watch_FullMethodName {
		return relay(member, call, &pb.WatchResponse{}, dropSecondEvents())
	}
	return relay(member, call, &emptypb.Empty{}, nil)
}

// dropSecondEvents returns the filter for one watch stream. It spares lastKey, because the recording waits for it.
func dropSecondEvents() func(*pb.WatchResponse) bool {
	responses := map[int64]int{}
	return func(response *pb.WatchResponse) bool {
		if len(response.Events) == 0 || string(response.Events[len(response.Events)-1].Kv.Key) == lastKey {
			return true
		}
		responses[response.WatchId]++
		return responses[response.WatchId] != 2
	}
}

type stream interface {
	SendMsg(any) error
	RecvMsg(any) error
}

// relay copies messages of the prototype's type. The optional filter may change a message, or return false to drop it.
func relay[M proto.Message](from, to stream, prototype M, filter func(M) bool) error {
	for {
		message := proto.Clone(prototype).(M)
		if err := from.RecvMsg(message); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		if filter == nil || filter(message) {
			if err := to.SendMsg(message); err != nil {
				return err
			}
		}
	}
}
