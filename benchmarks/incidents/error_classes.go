package main

import (
	"regexp"
	"strings"
)

// A rewrite gives a name to the texts that match a pattern.
type rewrite struct {
	pattern *regexp.Regexp
	name    string
}

var (
	// namedClasses join the texts that different libraries have for one event. The first match counts.
	namedClasses = []rewrite{
		{regexp.MustCompile(`there is no connection available`), "there is no connection available"},
		{regexp.MustCompile(`REFUSED_STREAM|Stream refused`), "REFUSED_STREAM"},
		{regexp.MustCompile(`the access of this stream has expired`), "the access of this stream has expired"},
		{regexp.MustCompile(`etcdserver: request timed out`), "etcdserver: request timed out"},
		{regexp.MustCompile(`lease was lost|session is expired|lease not found|(^|stepped down: )context canceled$`), "lease lost"},
		{regexp.MustCompile(`(?i)deadline.?exceeded|TimeoutException|handshake timeout|i/o timeout`), "deadline exceeded"},
		{regexp.MustCompile(`(?i)\bEO[FS]\b|connection (reset|refused|dropped|lost|is closing)|no connection established|` +
			`GOAWAY|network closed|keepalive (ping )?failed|broken pipe|transport is closing`), "connection lost"},
		// npm's etcd3 reports this after several other errors, so it says nothing new about the store.
		{regexp.MustCompile(`circuit breaker is open`), ""},
	}

	serverMessage = regexp.MustCompile(`etcdserver: [^"]*`)

	variableParts = []rewrite{
		{regexp.MustCompile(`\b\d+(\.\d+){3}(:\d+)?`), "ADDRESS"},
		{regexp.MustCompile(`\b(\d+(\.\d+)? ?(ns|µs|ms|s|m|h))+\b`), "DURATION"},
		{regexp.MustCompile(`\b([0-9a-f]{8,}|\d+)\b`), "N"},
	}
)

// classify returns the class of an error's text, or "" if the error is not compared. A class does not depend on the
// library, the call, addresses, IDs or durations.
func classify(text string) string {
	for _, class := range namedClasses {
		if class.pattern.MatchString(text) {
			return class.name
		}
	}
	if message := serverMessage.FindString(text); message != "" {
		text = message
	}
	for _, part := range variableParts {
		text = part.pattern.ReplaceAllString(text, part.name)
	}
	return strings.Join(strings.Fields(text), " ")
}
