/** Tests the requests with which kube-apiserver stores its objects. */
package dev.quoin.tests.compat.kubernetes;
