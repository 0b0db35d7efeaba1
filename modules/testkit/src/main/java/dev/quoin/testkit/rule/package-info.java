/** Names the rule of the contract that a failed conformance test checks. */
@NullMarked
package dev.quoin.testkit.rule;

import org.jspecify.annotations.NullMarked;
