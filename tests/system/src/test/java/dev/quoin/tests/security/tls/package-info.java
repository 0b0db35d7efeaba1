/** Tests of TLS on all ports: certificate validation and rotation. */
package dev.quoin.tests.security.tls;
