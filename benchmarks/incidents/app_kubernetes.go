package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"time"
)

const (
	deployments = "/apis/apps/v1/namespaces/default/deployments"
	deployment  = `{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web"},"spec":{"replicas":0,
		"selector":{"matchLabels":{"app":"web"}},
		"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"name":"web","image":"web"}]}}}}`
	kubeconfig = `{"apiVersion":"v1","kind":"Config","current-context":"local",
		"clusters":[{"name":"local","cluster":{"server":%q,"insecure-skip-tls-verify":true}}],
		"users":[{"name":"local","user":{"token":%q}}],
		"contexts":[{"name":"local","context":{"cluster":"local","user":"local"}}]}`
	// managerBackoff is the kubelet's first delay before it restarts a container.
	managerBackoff = 10 * time.Second

	reconcilePollInterval = 500 * time.Millisecond
)

// startControlPlane starts two nodes in kubeadm's layout: each manager knows one API server, which knows one member.
// The sick member's manager is elected first. The user works through the healthy member's API server.
func startControlPlane(t *trial, name string) error {
	sick, err := newAPIServer(t.cluster, "apiserver-sick", []*member{t.sick})
	if err != nil {
		return err
	}
	if err := startManager(t, "manager-sick", sick); err != nil {
		return err
	}
	healthy, err := newAPIServer(t.cluster, "apiserver-healthy", []*member{t.healthy})
	if err != nil {
		return err
	}
	if err := healthy.send(t.ctx, http.MethodPost, deployments, deployment, nil); err != nil {
		return err
	}
	p, change := t.track(name, layoutLeader), 0
	go every(t.ctx, retryInterval, func() {
		change++
		p.report(healthy.reconcile(t.ctx, change))
	})
	if !p.await(time.Time{}, time.Now().Add(readyTimeout)) {
		return errors.New("the first controller manager does not work")
	}
	return startManager(t, "manager-healthy", healthy)
}

// startManager restarts the manager, which exits when it loses its leadership.
func startManager(t *trial, name string, server *apiServer) error {
	program, err := exec.LookPath("kube-controller-manager")
	if err != nil {
		return err
	}
	file := t.cluster.path(name + ".json")
	if err := os.WriteFile(file, fmt.Appendf(nil, kubeconfig, server.url, server.token), 0o600); err != nil {
		return err
	}
	go every(t.ctx, managerBackoff, func() {
		command := exec.CommandContext(t.ctx, program, "--kubeconfig="+file, "--secure-port=0",
			"--controllers=deployment,replicaset")
		if manager, err := startProcess(command, t.cluster.logFile(name)); err == nil {
			<-manager.exited
		}
	})
	return nil
}

// reconcile changes the Deployment, and waits until its controller has processed the change.
func (a *apiServer) reconcile(ctx context.Context, change int) error {
	method, body := http.MethodPatch, fmt.Sprintf(`{"spec":{"revisionHistoryLimit":%d}}`, 100+change)
	for {
		var state struct {
			Metadata struct{ Generation int }
			Status   struct{ ObservedGeneration int }
		}
		call, cancel := context.WithTimeout(ctx, callTimeout)
		err := a.send(call, method, deployments+"/web", body, &state)
		cancel()
		if err != nil || state.Status.ObservedGeneration >= state.Metadata.Generation {
			return err
		}
		method, body = http.MethodGet, ""
		time.Sleep(reconcilePollInterval)
	}
}
