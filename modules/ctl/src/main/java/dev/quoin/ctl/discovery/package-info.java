/**
 * The client for etcd's v3 discovery protocol, in which the members of a new cluster find each other through an
 * existing cluster.
 */
@NullMarked
package dev.quoin.ctl.discovery;

import org.jspecify.annotations.NullMarked;
