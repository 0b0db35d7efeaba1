/** A backup archive in an S3 bucket, on the AWS SDK with the JDK's HTTP client. */
@NullMarked
package dev.quoin.archive.s3;

import org.jspecify.annotations.NullMarked;
