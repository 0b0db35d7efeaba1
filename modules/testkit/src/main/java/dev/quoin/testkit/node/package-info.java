/**
 * Real nodes for the conformance kits: a plugin that passes a kit must also be able to run a node. The kits do not
 * depend on the core; an artifact that does provides a {@link dev.quoin.testkit.node.NodeLauncher}.
 */
@NullMarked
package dev.quoin.testkit.node;

import org.jspecify.annotations.NullMarked;
