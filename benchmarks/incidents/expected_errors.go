package main

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const (
	etcdErrorsFile    = "benchmarks/incidents/etcd-errors.txt"
	compatibilityFile = "docs/compatibility.md"
	unexpectedKind    = "unexpected"
	// onlyThatMember limits a row of the table to the clients that know only the sick member.
	onlyThatMember = "for a client of only that member"
	// onlyExternalUsers marks a row that applies to every incident, but only to the users that etcd does not have.
	onlyExternalUsers = "for an external user"
)

var (
	differencesTable = regexp.MustCompile(`(?s)<!-- incident errors:.*<!-- end of incident errors -->`)
	differenceRow    = regexp.MustCompile("(?m)^\\| `([^`]+)` \\|([^|]*)\\|([^|]*)\\|$")
	codeSpan         = regexp.MustCompile("`([^`]+)`")
)

// An occurrence is an error class in an incident, or in a kind of incident.
type occurrence struct{ incident, class string }

// expectedErrors has the errors of etcd and Quoin's documented differences, for each kind of incident.
type expectedErrors struct {
	etcd, documented, documentedIfSick map[occurrence]bool
	documentedIfExternal               []string
}

func loadExpectedErrors(repository string) (*expectedErrors, error) {
	e := &expectedErrors{map[occurrence]bool{}, map[occurrence]bool{}, map[occurrence]bool{}, nil}
	list, err := os.ReadFile(filepath.Join(repository, etcdErrorsFile))
	if err != nil {
		return nil, err
	}
	for line := range strings.Lines(string(list)) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		kind, class, _ := strings.Cut(line, ": ")
		if !isIncidentKind(kind) || class == "" {
			return nil, fmt.Errorf("%s: the line %q is not KIND: CLASS", etcdErrorsFile, line)
		}
		e.etcd[occurrence{kind, class}] = true
	}
	document, err := os.ReadFile(filepath.Join(repository, compatibilityFile))
	if err != nil {
		return nil, err
	}
	table := differencesTable.FindString(string(document))
	if table == "" {
		return nil, fmt.Errorf("%s lacks the table of errors during incidents", compatibilityFile)
	}
	for _, row := range differenceRow.FindAllStringSubmatch(table, -1) {
		if strings.TrimSpace(row[3]) == "" {
			return nil, fmt.Errorf("%s gives no reason for %q", compatibilityFile, row[1])
		}
		if strings.Contains(row[2], onlyExternalUsers) {
			e.documentedIfExternal = append(e.documentedIfExternal, classify(row[1]))
		}
		documented := e.documented
		if strings.Contains(row[2], onlyThatMember) {
			documented = e.documentedIfSick
		}
		for _, kind := range codeSpan.FindAllStringSubmatch(row[2], -1) {
			if !isIncidentKind(kind[1]) {
				return nil, fmt.Errorf("%s names the unknown kind of incident %q", compatibilityFile, kind[1])
			}
			documented[occurrence{kind[1], classify(row[1])}] = true
		}
	}
	return e, nil
}

func isIncidentKind(kind string) bool {
	return slices.ContainsFunc(applicationIncidents, func(in incident) bool { return in.kind() == kind })
}

// errorClasses maps each class of the application's errors to one of its texts.
func (r *applicationResult) errorClasses() map[string]string {
	classes := map[string]string{}
	for _, text := range slices.Sorted(maps.Keys(r.Errors)) {
		if class := classify(text); class != "" {
			classes[class] = text
		}
	}
	return classes
}

// baselineErrors returns the errors that etcd has given in each incident.
func baselineErrors(results []*trialResult) map[occurrence]bool {
	given := map[occurrence]bool{}
	for _, r := range results {
		for _, a := range r.Applications {
			for class := range a.errorClasses() {
				if r.Baseline {
					given[occurrence{r.Incident, class}] = true
				}
			}
		}
	}
	return given
}

// judge replaces the earlier findings of unexpected errors, because a later run of etcd can explain them.
func (e *expectedErrors) judge(results []*trialResult) {
	given := baselineErrors(results)
	for _, r := range results {
		// etcd cannot run a PostgreSQL failover, so there is nothing to compare with.
		if r.Baseline || r.Incident == postgresFailover {
			continue
		}
		for _, a := range r.Applications {
			a.Findings = slices.DeleteFunc(a.Findings, func(f finding) bool { return f.Kind == unexpectedKind })
			classes := a.errorClasses()
			for _, class := range slices.Sorted(maps.Keys(classes)) {
				inKind := occurrence{kindOf(r.Incident), class}
				if !given[occurrence{r.Incident, class}] && !e.etcd[inKind] && !e.isDocumented(inKind, a.Layout, r.Auth) {
					a.findf(unexpectedKind, "etcd does not give the error %q, and %s does not list it; an example is: %s",
						class, compatibilityFile, classes[class])
				}
			}
		}
	}
}

func (e *expectedErrors) isDocumented(o occurrence, layout, auth string) bool {
	return e.documented[o] || e.documentedIfSick[o] && (layout == layoutSick || layout == layoutLeader) ||
		auth == authExternal && slices.Contains(e.documentedIfExternal, o.class)
}

// unlisted returns the lines that etcd's list of errors lacks.
func (e *expectedErrors) unlisted(results []*trialResult) []string {
	lines := map[string]bool{}
	for given := range baselineErrors(results) {
		if kind := kindOf(given.incident); !e.etcd[occurrence{kind, given.class}] {
			lines[kind+": "+given.class] = true
		}
	}
	return slices.Sorted(maps.Keys(lines))
}
