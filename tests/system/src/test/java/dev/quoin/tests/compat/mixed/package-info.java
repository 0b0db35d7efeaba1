/** Tests mixed etcd and Quoin clusters: joining, leadership, and migrating members while clients write. */
package dev.quoin.tests.compat.mixed;
