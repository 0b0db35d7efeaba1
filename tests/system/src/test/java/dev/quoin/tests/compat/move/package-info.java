/** Tests the migration of snapshots and data directories from etcd to Quoin and back. */
package dev.quoin.tests.compat.move;
