package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	authNone        = "none"
	authCertificate = "certificate"
	authSimple      = "simple"
	authJWT         = "jwt"
	authExternal    = "external"

	// password is also that of the user ann in the test directory of examples/auth-ldap.
	password = "open-sesame"
)

var authMethods = []string{authCertificate, authSimple, authJWT, authExternal}

// authOf gives each incident every method in four consecutive seeds or rounds.
func (o *options) authOf(in incident, round int) string {
	i := slices.IndexFunc(applicationIncidents, func(other incident) bool { return other.name == in.name })
	return cmp.Or(o.auth, authMethods[(o.seed%len(authMethods)+i+round-1)%len(authMethods)])
}

// An identity has the name of a client certificate, and optionally a login.
type identity struct{ certificate, name, password string }

var administrator = identity{certificate: "root"}

// user returns the identity of the measured clients.
func (c *cluster) user() identity {
	if c.auth == authCertificate {
		return identity{certificate: "app"}
	}
	return c.passwordUser()
}

// passwordUser has a certificate without a common name, so only a token can identify the user.
func (c *cluster) passwordUser() identity {
	switch c.auth {
	case authNone:
		return identity{certificate: "unnamed"}
	case authExternal:
		return identity{"unnamed", "ann", password}
	}
	return identity{"unnamed", "app", password}
}

// driverEnvironment passes the user to a program in the directory drivers.
func (c *cluster) driverEnvironment() []string {
	user, certificate := c.user(), ""
	if c.opts.tls {
		certificate = c.path(user.certificate)
	}
	return append(os.Environ(), "DRIVER_CA="+c.path("ca.crt"), "DRIVER_CERTIFICATE="+certificate,
		"DRIVER_USER="+user.name, "DRIVER_PASSWORD="+user.password)
}

func (c *cluster) securityFlags() (flags []string) {
	if !c.opts.tls {
		return nil
	}
	for _, prefix := range []string{"--", "--peer-"} {
		flags = append(flags, prefix+"client-cert-auth=true", prefix+"trusted-ca-file="+c.path("ca.crt"),
			prefix+"cert-file="+c.path("member.crt"), prefix+"key-file="+c.path("member.key"))
	}
	flags = append(flags, "--bcrypt-cost=4", fmt.Sprintf("--auth-token-ttl=%.0f", c.opts.tokenTTL.Seconds()))
	switch c.auth {
	case authJWT:
		flags = append(flags, fmt.Sprintf("--auth-token=jwt,sign-method=ES256,pub-key=%s,priv-key=%s,ttl=%v",
			c.path("member.pub"), c.path("member.key"), c.opts.tokenTTL))
	case authExternal:
		flags = append(flags, "--plugin-dir="+driverFile("target/plugins"), "--auth=tls,ldap",
			"--ldap-url=ldap://127.0.0.1", "--ldap-users=ou=people,o=test", "--ldap-groups=ou=groups,o=test")
	}
	return flags
}

const directoryConfiguration = `include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
loglevel 0
database ldif
suffix o=test
directory %q
`

// startDirectory starts an LDAP server on the loopback address of each member, if the cluster has external users.
func (c *cluster) startDirectory() error {
	if c.auth != authExternal {
		return nil
	}
	file, data := c.path("slapd.conf"), c.path("ldap")
	err := errors.Join(
		os.WriteFile(file, fmt.Appendf(nil, directoryConfiguration, data), 0o600),
		shell(`mkdir "$1"; slapd -Tadd -f "$2" -l "$3"`,
			data, file, repositoryFile("examples/auth-ldap/src/test/resources/directory.ldif")))
	for _, m := range c.members {
		if err == nil {
			_, err = c.spawn("slapd", exec.Command("nsenter", "--net="+m.host.namespace,
				"prlimit", "--nofile=1024", "slapd", "-d", "0", "-f", file, "-h", "ldap://127.0.0.1"))
		}
	}
	return err
}

func errorOf[T any](_ T, err error) error { return err }

func (c *cluster) enableUsers() error {
	if c.auth == authNone {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), readyTimeout)
	defer cancel()
	admin, role := c.leader.admin, "app"
	if c.auth == authExternal {
		role = "ldap:dev"
	}
	err := errors.Join(
		errorOf(admin.UserAdd(ctx, "root", password)),
		errorOf(admin.UserGrantRole(ctx, "root", "root")),
		errorOf(admin.RoleAdd(ctx, role)),
		errorOf(admin.RoleGrantPermission(ctx, role, "/", "0", clientv3.PermissionType(clientv3.PermReadWrite))),
		errorOf(admin.UserAdd(ctx, "app", password)),
		errorOf(admin.UserGrantRole(ctx, "app", role)),
		errorOf(admin.AuthEnable(ctx)))
	if err != nil {
		return fmt.Errorf("cannot enable users: %w", err)
	}
	return c.heal()
}
