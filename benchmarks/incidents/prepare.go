package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

func driverFile(name string) string { return filepath.Join(os.Getenv("INCIDENTS_DRIVERS"), name) }

func repositoryFile(name string) string { return driverFile(filepath.Join("../../..", name)) }

// prepare downloads and builds the libraries and the plugin that the options need, because the sandbox has no network.
func prepare(opts *options) error {
	var steps [][]string
	for _, name := range opts.clients {
		if name == "jetcd" || name == "etcd3" {
			steps = append(steps, []string{name})
		}
	}
	external := opts.auth == authExternal
	for round := 1; round <= opts.rounds; round++ {
		for _, in := range opts.incidents {
			external = external || opts.authOf(in, round) == authExternal
		}
	}
	if i := slices.IndexFunc(opts.stores, func(s store) bool { return len(s.quoinPrograms) > 0 }); external && i >= 0 {
		if _, err := exec.LookPath("slapd"); err != nil {
			return fmt.Errorf("external users require Debian's slapd; install it, or set --auth: %w", err)
		}
		steps = append(steps, []string{"ldap", opts.stores[i].quoinPrograms[0]})
	}
	for _, step := range steps {
		command := exec.Command(driverFile("prepare"), step...)
		command.Stdout, command.Stderr = os.Stderr, os.Stderr
		if err := command.Run(); err != nil {
			return fmt.Errorf("cannot prepare %s: %w", step[0], err)
		}
	}
	return nil
}
