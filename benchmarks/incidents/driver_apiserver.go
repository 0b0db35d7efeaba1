package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"syscall"
)

const configMaps = "/api/v1/namespaces/default/configmaps"

// An apiServer creates and gets ConfigMaps through a kube-apiserver.
type apiServer struct {
	process    *process
	client     *http.Client
	url, token string
}

func startAPIServer(c *cluster) (driver, error) {
	return newAPIServer(c, "apiserver", c.members)
}

func newAPIServer(c *cluster, name string, members []*member) (*apiServer, error) {
	port := newPort()
	// The server signs its own certificate, and is reachable only in the sandbox.
	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, ForceAttemptHTTP2: true}
	a := &apiServer{client: &http.Client{Transport: transport}, url: "https://127.0.0.1:" + port, token: rand.Text()}
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return nil, err
	}
	keyText := pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)})
	err = errors.Join(
		os.WriteFile(c.path(name+"-sa.key"), keyText, 0o600),
		os.WriteFile(c.path(name+"-tokens.csv"), []byte(a.token+",admin,admin,system:masters\n"), 0o600))
	if err != nil {
		return nil, err
	}
	command := exec.Command("kube-apiserver",
		"--etcd-servers="+strings.Join(clientURLs(members), ","),
		// Compaction would leave free pages in etcd's file, which hide a full volume.
		"--etcd-compaction-interval=0",
		"--bind-address=127.0.0.1",
		"--advertise-address=127.0.0.1",
		// The reconciler rejects a loopback address.
		"--endpoint-reconciler-type=none",
		"--secure-port="+port,
		"--cert-dir="+c.path(name+"-certificates"),
		"--token-auth-file="+c.path(name+"-tokens.csv"),
		"--service-account-issuer=https://127.0.0.1",
		"--service-account-key-file="+c.path(name+"-sa.key"),
		"--service-account-signing-key-file="+c.path(name+"-sa.key"),
		"--service-cluster-ip-range=10.96.0.0/16")
	if c.opts.tls {
		command.Args = append(command.Args, "--etcd-cafile="+c.path("ca.crt"),
			"--etcd-certfile="+c.path("root.crt"), "--etcd-keyfile="+c.path("root.key"))
	}
	a.process, err = c.spawn(name, command)
	if err != nil {
		return nil, err
	}
	err = a.process.await(func(ctx context.Context) error {
		if err := a.send(ctx, http.MethodGet, "/readyz", "", nil); err != nil || a.read(ctx) == nil {
			return err
		}
		return a.write(ctx, "read")
	})
	if err != nil {
		a.close()
		return nil, err
	}
	return a, nil
}

func (a *apiServer) send(ctx context.Context, method, path, body string, result any) error {
	request, err := http.NewRequestWithContext(ctx, method, a.url+path, strings.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer "+a.token)
	request.Header.Set("Content-Type", "application/json")
	if method == http.MethodPatch {
		request.Header.Set("Content-Type", "application/merge-patch+json")
	}
	response, err := a.client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if response.StatusCode >= http.StatusMultipleChoices {
		return fmt.Errorf("%s: %s", response.Status, bytes.TrimSpace(text))
	}
	if err != nil || result == nil {
		return err
	}
	return json.Unmarshal(text, result)
}

func (a *apiServer) write(ctx context.Context, name string) error {
	return a.send(ctx, http.MethodPost, configMaps,
		fmt.Sprintf(`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":%q}}`, name), nil)
}

// read passes no resource version, so the API server reads from the store.
func (a *apiServer) read(ctx context.Context) error {
	return a.send(ctx, http.MethodGet, configMaps+"/read", "", nil)
}

func (a *apiServer) key(name string) string { return "/registry/configmaps/default/" + name }
func (a *apiServer) close()                 { a.process.stop(syscall.SIGKILL) }
