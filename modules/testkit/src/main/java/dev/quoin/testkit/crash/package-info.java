/** Finds missing and misordered syncs in a plugin that writes real files. Internal to the conformance kits. */
@NullMarked
package dev.quoin.testkit.crash;

import org.jspecify.annotations.NullMarked;
