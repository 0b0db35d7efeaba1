/** The client for etcd's v3 discovery, in which the members of a new cluster find each other through another one. */
@NullMarked
package dev.quoin.ctl.discovery;

import org.jspecify.annotations.NullMarked;
