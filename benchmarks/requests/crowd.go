package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"

	"google.golang.org/protobuf/proto"
)

// A crowd is the clients of one case. After its first failure, further steps do nothing.
type crowd struct {
	ctx    context.Context
	member *member
	// prefix is unique to the case.
	prefix string
	size   int
	all    []*client
	err    error
	// variant distinguishes the next burst from others with the same name.
	variant string
	// meter measures each burst, unless it is nil.
	meter *meter
	// sequential makes the clients take turns in each burst.
	sequential bool
}

// bySize chooses a value for a crowd of 1, up to 50, or more clients.
func (c *crowd) bySize(one, fifty, thousand int) int {
	switch {
	case c.size == 1:
		return one
	case c.size <= 50:
		return fifty
	}
	return thousand
}

// with names the variant of the next burst.
func (c *crowd) with(variant string) *crowd {
	c.variant = variant
	return c
}

func (c *crowd) key(i int) []byte { return fmt.Appendf(nil, "%s%04d", c.prefix, i) }

// burst runs a step on all clients at once, and waits for them.
func (c *crowd) burst(name string, step func(i int, own *client) error) {
	if c.err != nil {
		return
	}
	if c.variant != "" {
		name, c.variant = name+", "+c.variant, ""
	}
	if c.meter != nil {
		defer c.meter.begin(name, c.size)()
	}
	failures := make([]error, c.size)
	start := make(chan struct{})
	var running sync.WaitGroup
	for i, own := range c.all {
		if c.sequential {
			failures[i] = step(i, own)
			continue
		}
		running.Go(func() {
			<-start
			failures[i] = step(i, own)
		})
	}
	close(start)
	running.Wait()
	if failures = slices.DeleteFunc(failures, func(err error) bool { return err == nil }); len(failures) > 0 {
		worst := max(0, slices.IndexFunc(failures, func(err error) bool { return errors.As(err, &violation{}) }))
		c.err = fmt.Errorf("%s failed for %d of %d clients: %w", name, len(failures), c.size, failures[worst])
	}
}

// send is a burst of one RPC. An error that contains one of the accepted texts counts as served.
func (c *crowd) send(method string, request func(i int) proto.Message, accepted ...string) {
	c.burst(method, func(i int, own *client) error {
		err := own.call(c.ctx, method, request(i), nil)
		if err != nil && slices.ContainsFunc(accepted, func(text string) bool { return strings.Contains(err.Error(), text) }) {
			return nil
		}
		return err
	})
}

func same(request proto.Message) func(int) proto.Message {
	return func(int) proto.Message { return request }
}

// ask is a burst of one RPC whose responses must satisfy a condition.
func ask[R any](c *crowd, method string, request func(i int) proto.Message, isRight func(i int, response *R) bool) {
	c.burst(method, func(i int, own *client) error {
		response := new(R)
		if err := own.call(c.ctx, method, request(i), any(response).(proto.Message)); err != nil {
			return err
		}
		return expect(isRight(i, response), "wrong response")
	})
}

// askSame is like ask, for long responses that are equal for all clients.
func askSame[R any](c *crowd, method string, request proto.Message, isRight func(response *R) bool) {
	c.fetchSame(method, request, func(own *client, encoded []byte) error {
		response := new(R)
		return cmp.Or(own.decode(encoded, any(response).(proto.Message)), expect(isRight(response), "wrong response"))
	})
}

func (c *crowd) fetchSame(method string, request proto.Message, check func(own *client, encoded []byte) error) {
	var checked memo[error]
	c.burst(method, func(_ int, own *client) error {
		response, err := own.fetch(c.ctx, method, request)
		if err != nil {
			return err
		}
		return checked.get(func() error { return check(own, response) }, response)
	})
}

// admin sends one request from a client outside the crowd.
func (c *crowd) admin(method string, request, response proto.Message) {
	if c.err == nil {
		if err := c.member.admin.call(c.ctx, method, request, response); err != nil {
			c.err = fmt.Errorf("a single %s failed: %w", method, err)
		}
	}
}

func (c *crowd) fail(err error) { c.err = cmp.Or(c.err, err) }

// dataset loads keys with random values, once for each member. It returns nil after a failure.
func (c *crowd) dataset(keys, valueBytes int) *dataset {
	prefix := fmt.Sprintf("/data/%dx%d/", keys, valueBytes)
	return c.loadOnce(prefix, func() (*dataset, error) { return c.load(prefix, keys, valueBytes) })
}

func (c *crowd) loadOnce(name string, load func() (*dataset, error)) *dataset {
	if c.member.datasets[name] == nil && c.err == nil {
		c.member.datasets[name], c.err = load()
	}
	return c.member.datasets[name]
}

func (c *crowd) load(prefix string, keys, valueBytes int) (*dataset, error) {
	return load(c.ctx, c.member.admin, keys, func(i int, version int64) ([]byte, []byte) {
		return fmt.Appendf(nil, "%s%06d", prefix, i), randomValue(2*i+int(version), valueBytes)
	})
}

var randomBytes = func() []byte {
	pool := make([]byte, 16<<20)
	_, _ = rand.NewChaCha8([32]byte{}).Read(pool)
	return pool
}()

// randomValue returns shared bytes, which the caller must not change.
func randomValue(seed, size int) []byte {
	return randomBytes[seed*1_000_003%(len(randomBytes)-size):][:size]
}

// A memo computes a result only once for equal responses, which keeps the clients light.
type memo[T any] struct{ results sync.Map }

func (m *memo[T]) get(compute func() T, messages ...[]byte) T {
	var checksum uint32
	for _, message := range messages {
		checksum = crc32.Update(checksum, crc32.IEEETable, message)
	}
	result, _ := m.results.LoadOrStore(checksum, sync.OnceValue(compute))
	return result.(func() T)()
}

// download is a burst of a streaming RPC that ends by itself.
func (c *crowd) download(method string, request proto.Message, check func(own *client, messages [][]byte) error) {
	var checked memo[error]
	c.burst(method, func(_ int, own *client) error {
		var messages [][]byte
		next, err := own.open(c.ctx, method, request)
		for err == nil {
			var message []byte
			if message, err = next(); err == io.EOF {
				return checked.get(func() error { return check(own, messages) }, messages...)
			}
			messages = append(messages, message)
		}
		return err
	})
}
