package main

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"math"
	"net/http"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
)

// A client has its own connection, over either gRPC or JSON. It does not retry a refused request.
type client struct {
	grpc           *grpc.ClientConn
	http           *http.Transport
	address, token string
	// waited is the total time in calls, in nanoseconds. It excludes the decoding and checking of responses.
	waited atomic.Int64
}

// A stream returns the next encoded response of a call, or io.EOF. The call ends with its context.
type stream func() ([]byte, error)

func newClient(transport, address string) (*client, error) {
	if transport == "json" {
		return &client{http: &http.Transport{DisableCompression: true}, address: address}, nil
	}
	connection, err := grpc.NewClient("passthrough:///"+address, grpc.WithNoProxy(),
		grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.ForceCodec(rawCodec{}), grpc.MaxCallRecvMsgSize(math.MaxInt32)))
	if err != nil {
		return nil, err
	}
	return &client{grpc: connection}, nil
}

func (c *client) close() {
	if c.http != nil {
		c.http.CloseIdleConnections()
	} else {
		_ = c.grpc.Close()
	}
}

// call sends a request and decodes the first response, unless response is nil.
func (c *client) call(ctx context.Context, name string, request, response proto.Message) error {
	encoded, err := c.fetch(ctx, name, request)
	if err != nil || response == nil {
		return err
	}
	return c.decode(encoded, response)
}

// fetch sends a request and returns the first encoded response.
func (c *client) fetch(ctx context.Context, name string, request proto.Message) ([]byte, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	next, err := c.open(ctx, name, request)
	if err != nil {
		return nil, err
	}
	return next()
}

func (c *client) receive(next stream, response proto.Message) error {
	encoded, err := next()
	if err != nil {
		return err
	}
	return c.decode(encoded, response)
}

func (c *client) decode(encoded []byte, response proto.Message) error {
	unmarshal := proto.Unmarshal
	if c.http != nil {
		unmarshal = protojson.UnmarshalOptions{DiscardUnknown: true}.Unmarshal
	}
	err := unmarshal(encoded, response)
	return expect(err == nil, "malformed response: %v", err)
}

func (c *client) open(ctx context.Context, name string, request proto.Message) (stream, error) {
	defer c.addWait(time.Now())
	next, err := c.start(ctx, methods[name], request)
	return func() ([]byte, error) {
		defer c.addWait(time.Now())
		return next()
	}, err
}

func (c *client) addWait(since time.Time) { c.waited.Add(int64(time.Since(since))) }

func (c *client) start(ctx context.Context, m *method, request proto.Message) (stream, error) {
	m.sent.Store(true)
	if c.http != nil {
		return c.post(ctx, m, request)
	}
	if c.token != "" {
		ctx = metadata.AppendToOutgoingContext(ctx, "token", c.token)
	}
	call, err := c.grpc.NewStream(ctx, &m.StreamDesc, m.grpcPath)
	if err != nil {
		return nil, err
	}
	// After io.EOF, RecvMsg returns the status.
	if err := call.SendMsg(request); err != nil && err != io.EOF {
		return nil, err
	}
	return func() (encoded []byte, err error) {
		err = call.RecvMsg(&encoded)
		return encoded, err
	}, nil
}

func (c *client) post(ctx context.Context, m *method, message proto.Message) (stream, error) {
	body, err := protojson.MarshalOptions{UseProtoNames: true}.Marshal(message)
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, "POST", "http://"+c.address+m.jsonPath, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	if c.token != "" {
		request.Header.Set("Authorization", c.token)
	}
	response, err := c.http.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	if response.StatusCode != http.StatusOK || !m.ServerStreams {
		defer response.Body.Close()
		text, err := io.ReadAll(response.Body)
		if response.StatusCode != http.StatusOK {
			err = fmt.Errorf("HTTP %d: %s", response.StatusCode, bytes.TrimSpace(text))
		}
		return func() ([]byte, error) { return text, nil }, err
	}
	lines := bufio.NewReaderSize(response.Body, 32<<10)
	return func() ([]byte, error) {
		line, err := lines.ReadBytes('\n')
		if err != nil && (err != io.EOF || len(line) == 0) {
			return nil, err
		}
		result, found := bytes.CutPrefix(bytes.TrimSpace(line), []byte(`{"result":`))
		if !found {
			return nil, fmt.Errorf("%s", result)
		}
		return bytes.TrimSuffix(result, []byte("}")), nil
	}, nil
}

// rawCodec leaves responses encoded, because decoding all of them would take more CPU than the member uses.
type rawCodec struct{}

func (rawCodec) Name() string { return "proto" }

func (rawCodec) Marshal(request any) ([]byte, error) { return proto.Marshal(request.(proto.Message)) }

func (rawCodec) Unmarshal(encoded []byte, response any) error {
	*response.(*[]byte) = encoded
	return nil
}

// A violation is a failure that overload does not excuse, such as a wrong response.
type violation struct{ error }

func expect(holds bool, format string, arguments ...any) error {
	if holds {
		return nil
	}
	return violation{fmt.Errorf(format, arguments...)}
}
