package main

import (
	"slices"
	"testing"
)

func TestClassifyIgnoresLibrariesAndVariableParts(t *testing.T) {
	for text, want := range map[string]string{
		`watch: {"code":14,"message":"etcdserver: no leader"}`:           "etcdserver: no leader",
		"etcdserver: request timed out, possibly due to connection lost": "etcdserver: request timed out",
		"Error: 4 DEADLINE_EXCEEDED: Deadline exceeded after 1.984s":     "deadline exceeded",
		"read tcp 10.99.0.7:4711->10.100.0.2:2379: connection reset":     "connection lost",
		"the leader stepped down: context canceled":                      "lease lost",
		"member 8e9e05c52164694d at 10.100.0.2:2379 failed after 1m2.5s": "member N at ADDRESS failed after DURATION",
		"Error: Execution prevented because the circuit breaker is open": "",
	} {
		if got := classify(text); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestErrorsMustBeGivenByEtcdOrDocumented(t *testing.T) {
	expected, err := loadExpectedErrors("../..")
	if err != nil {
		t.Fatal(err)
	}
	result := func(baseline bool, incident, text string) *trialResult {
		a := &applicationResult{Errors: map[string][]int64{text: {0}}}
		return &trialResult{Baseline: baseline, Incident: incident, Applications: []*applicationResult{a}}
	}
	const stuck = "etcdserver: this member cannot keep up with the cluster; use another member"
	baseline := result(true, "leader-killed", "new error")
	for _, c := range []struct {
		incident, text string
		findings       int
	}{
		{"follower-hung-disk", "context deadline exceeded", 0},
		{"follower-hung-disk", stuck, 0},
		{"transfer", stuck, 1},
		{"quorum-loss", "etcdserver: mvcc: required revision has been compacted", 1},
		{"leader-killed", "new error", 0},
		{"leader-frozen", "new error", 1},
	} {
		r := result(false, c.incident, c.text)
		expected.judge([]*trialResult{r})
		expected.judge([]*trialResult{r, baseline})
		if got := r.Applications[0].Findings; len(got) != c.findings {
			t.Errorf("%s in %s: got %v, want %d findings", c.text, c.incident, got, c.findings)
		}
	}
	if got := expected.unlisted([]*trialResult{baseline}); !slices.Equal(got, []string{"killed: new error"}) {
		t.Errorf("got the unlisted errors %q", got)
	}
}

func TestRestartMayCostOnlyTheLeasesOfThatMembersOwnClients(t *testing.T) {
	expected, err := loadExpectedErrors("../..")
	if err != nil {
		t.Fatal(err)
	}
	for layout, findings := range map[string]int{layoutSick: 0, layoutLeader: 0, layoutAll: 1, layoutHealthy: 1} {
		a := &applicationResult{Layout: layout, Errors: map[string][]int64{"the lease was lost": {0}}}
		expected.judge([]*trialResult{{Incident: "follower-restart", Applications: []*applicationResult{a}}})
		if len(a.Findings) != findings {
			t.Errorf("%s: got %v, want %d findings", layout, a.Findings, findings)
		}
	}
}

func TestOnlyAnExternalUsersWatchMayEndWithItsToken(t *testing.T) {
	expected, err := loadExpectedErrors("../..")
	if err != nil {
		t.Fatal(err)
	}
	const text = "EtcdException: auth: the access of this stream has expired or was revoked"
	for _, auth := range authMethods {
		a := &applicationResult{Errors: map[string][]int64{text: {0}}}
		expected.judge([]*trialResult{{Incident: "transfer", Auth: auth, Applications: []*applicationResult{a}}})
		if accepted := len(a.Findings) == 0; accepted != (auth == authExternal) {
			t.Errorf("%s: got the findings %v", auth, a.Findings)
		}
	}
}
