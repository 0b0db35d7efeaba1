/** Histories that etcd's robustness suite records and validates. The Go program is in {@code tests/validator}. */
@NullMarked
package dev.quoin.tests.torture.validator;

import org.jspecify.annotations.NullMarked;
