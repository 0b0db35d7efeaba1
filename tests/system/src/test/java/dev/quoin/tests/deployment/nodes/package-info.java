/** Runs the manual's procedures on real kubeadm nodes. See {@code tests/nodes/README.md}. */
package dev.quoin.tests.deployment.nodes;
