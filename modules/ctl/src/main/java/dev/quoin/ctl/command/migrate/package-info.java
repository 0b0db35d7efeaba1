/** Migrates the members of a running cluster from etcd to Quoin and back. */
@NullMarked
package dev.quoin.ctl.command.migrate;

import org.jspecify.annotations.NullMarked;
