package main

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"net"
	"os"
	"time"
)

// issueCertificates creates a CA, one certificate for all members, and one for each client identity.
func (c *cluster) issueCertificates() error {
	if !c.opts.tls {
		return nil
	}
	ca, err := issue(c.path("ca"), nil, &x509.Certificate{
		Subject: pkix.Name{CommonName: "ca"}, IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	})
	if err != nil {
		return err
	}
	roots := x509.NewCertPool()
	roots.AddCert(ca.Leaf)
	// The load balancer listens on the loopback address.
	addresses := []net.IP{net.IPv4(127, 0, 0, 1)}
	for _, m := range c.members {
		addresses = append(addresses, net.ParseIP(m.host.address))
	}
	c.certificates = map[string]*tls.Config{}
	for name, commonName := range map[string]string{"member": "member", "root": "root", "app": "app", "unnamed": ""} {
		issued, err := issue(c.path(name), ca, &x509.Certificate{
			Subject:     pkix.Name{CommonName: commonName, Organization: []string{"benchmark"}},
			IPAddresses: addresses,
			DNSNames:    []string{"etcd"},
			KeyUsage:    x509.KeyUsageDigitalSignature,
			ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
		})
		if err != nil {
			return err
		}
		c.certificates[name] = &tls.Config{RootCAs: roots, Certificates: []tls.Certificate{*issued}}
	}
	return nil
}

// issue writes the files PATH.crt, PATH.key and PATH.pub. Without a CA, the certificate is self-signed.
func issue(path string, ca *tls.Certificate, template *x509.Certificate) (*tls.Certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	if ca == nil {
		ca = &tls.Certificate{Leaf: template, PrivateKey: key}
	}
	template.NotBefore, template.NotAfter = time.Now().Add(-time.Hour), time.Now().AddDate(0, 1, 0)
	certificate, certificateErr := x509.CreateCertificate(rand.Reader, template, ca.Leaf, key.Public(), ca.PrivateKey)
	private, privateErr := x509.MarshalPKCS8PrivateKey(key)
	public, publicErr := x509.MarshalPKIXPublicKey(key.Public())
	write := func(suffix, kind string, content []byte) error {
		return os.WriteFile(path+suffix, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: content}), 0o600)
	}
	err = errors.Join(certificateErr, privateErr, publicErr,
		write(".crt", "CERTIFICATE", certificate), write(".key", "PRIVATE KEY", private), write(".pub", "PUBLIC KEY", public))
	if err != nil {
		return nil, err
	}
	pair, err := tls.LoadX509KeyPair(path+".crt", path+".key")
	return &pair, err
}
