/** The conformance kit for backup archives, and an archive in memory. */
@NullMarked
package dev.quoin.testkit.archive;

import org.jspecify.annotations.NullMarked;
