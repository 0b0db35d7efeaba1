/** Fixtures for tests with large data, long runs and a real Kubernetes control plane. */
package dev.quoin.tests.scale;
