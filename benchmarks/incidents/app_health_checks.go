package main

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"
)

// checkInterval is the time between two checks of one kind, from all addresses together.
const checkInterval = 100 * time.Millisecond

var errAbandoned = errors.New("the handshake was abandoned")

// A source is the address of a client, with the endpoints that the client knows.
type source struct {
	host      *net.Dialer
	endpoints []string
}

// A sourceList has the sources of a trial's applications. It is safe for concurrent use.
type sourceList struct {
	mutex   sync.Mutex // guards sources
	sources []source
}

func (l *sourceList) add(host *net.Dialer, endpoints []string) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.sources = append(l.sources, source{host, endpoints})
}

// pick rotates over the sources, and over the endpoints of each. The list must not be empty.
func (l *sourceList) pick(turn int) (*net.Dialer, string) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	s := l.sources[turn%len(l.sources)]
	return s.host, s.endpoints[turn/len(l.sources)%len(s.endpoints)]
}

// startHealthChecks sends checks from the addresses of the other applications, which must not notice them.
func startHealthChecks(t *trial, name string) error {
	// The programs in the directory drivers and the API servers use the default address.
	t.sources.add(&net.Dialer{}, t.endpoints[layoutAll])
	t.startChecker(name+"-abandoned", t.cluster.abandonHandshake)
	t.startChecker(name+"-https", func(ctx context.Context, host *net.Dialer, url string) error {
		return errorOf(t.cluster.getReadiness(ctx, host, url))
	})
	return nil
}

// startChecker reports only successes, because the checks of a sick member are expected to fail.
func (t *trial) startChecker(name string, check func(context.Context, *net.Dialer, string) error) {
	p, turn := t.track(name, layoutAll), 0
	go every(t.ctx, checkInterval, func() {
		host, url := t.sources.pick(turn)
		turn++
		go func() {
			ctx, cancel := context.WithTimeout(t.ctx, healthInterval)
			defer cancel()
			if check(ctx, host, url) == nil {
				p.report(nil)
			}
		}()
	})
}

// getReadiness returns the HTTP status of /readyz. It uses a new connection.
func (c *cluster) getReadiness(ctx context.Context, host *net.Dialer, url string) (int, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url+"/readyz", nil)
	if err != nil {
		return 0, err
	}
	transport := &http.Transport{
		TLSClientConfig:     c.certificates["unnamed"].Clone(),
		DialContext:         host.DialContext,
		TLSHandshakeTimeout: callTimeout,
		DisableKeepAlives:   true,
	}
	response, err := transport.RoundTrip(request)
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	_, err = io.Copy(io.Discard, response.Body)
	return response.StatusCode, err
}

// A writeOnlyConnection makes a TLS client stop after its ClientHello.
type writeOnlyConnection struct{ net.Conn }

func (writeOnlyConnection) Read([]byte) (int, error) { return 0, errAbandoned }

// abandonHandshake sends a ClientHello, and closes the connection.
func (c *cluster) abandonHandshake(ctx context.Context, host *net.Dialer, url string) error {
	connection, err := host.DialContext(ctx, "tcp", strings.TrimPrefix(url, "https://"))
	if err != nil {
		return err
	}
	defer connection.Close()
	config := c.certificates["unnamed"].Clone()
	config.ServerName = "etcd"
	if err := tls.Client(writeOnlyConnection{connection}, config).HandshakeContext(ctx); !errors.Is(err, errAbandoned) {
		return err
	}
	return nil
}
