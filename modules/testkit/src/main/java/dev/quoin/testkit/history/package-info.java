/**
 * Checkers that compare the observations of clients and members with one reference, and name the violated guarantee.
 */
@NullMarked
package dev.quoin.testkit.history;

import org.jspecify.annotations.NullMarked;
