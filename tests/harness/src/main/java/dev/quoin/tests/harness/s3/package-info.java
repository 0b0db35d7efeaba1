/** A real S3 server for tests. */
@NullMarked
package dev.quoin.tests.harness.s3;

import org.jspecify.annotations.NullMarked;
