// Command requests compares Quoin with etcd on generated requests. See "Crowds", "Range shapes", "Methods" and
// "Aging" in benchmarks/README.md.
package main

import (
	"context"
	"errors"
	"flag"
	"log"
	"os"
	"os/signal"
	"syscall"
)

const (
	exitWorse      = 1
	exitIncomplete = 2
)

func main() {
	log.SetFlags(0)
	commands := map[string]func(context.Context, *options) (passed bool, err error){
		"aging":   compareAging,
		"crowds":  compareCrowds,
		"methods": compareMethods,
		"ranges":  compareRanges,
	}
	if len(os.Args) < 2 || commands[os.Args[1]] == nil {
		log.Print("run benchmarks/bench with aging, crowds, methods or ranges")
		os.Exit(exitIncomplete)
	}
	log.SetPrefix(os.Args[1] + ": ")
	// A signal cancels the requests, so that the members are stopped and their directories are deleted.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	signal.Ignore(syscall.SIGPIPE)
	passed := false
	opts, err := parseOptions(os.Args[1], os.Args[2:])
	if err == nil {
		passed, err = commands[os.Args[1]](ctx, opts)
	}
	switch {
	case errors.Is(err, flag.ErrHelp):
	case err != nil:
		log.Print(err)
		os.Exit(exitIncomplete)
	case !passed:
		os.Exit(exitWorse)
	}
}
