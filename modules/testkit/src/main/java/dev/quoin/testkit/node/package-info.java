/**
 * Starts real nodes for the conformance kits, because a plugin that passes a kit must also work in a node. The kits do
 * not depend on the core, so a separate artifact provides the {@link dev.quoin.testkit.node.NodeLauncher}.
 */
@NullMarked
package dev.quoin.testkit.node;

import org.jspecify.annotations.NullMarked;
