/** A backup archive in an S3 bucket. A plugin module: it provides a service and exports nothing. */
@SuppressWarnings("module") // the name ends in a digit because it names Amazon S3
module dev.quoin.archive.s3 {
    requires static org.jspecify;
    requires dev.quoin.api;
    requires software.amazon.awssdk.auth;
    requires software.amazon.awssdk.awscore;
    requires software.amazon.awssdk.core;
    requires software.amazon.awssdk.http;
    requires software.amazon.awssdk.http.urlconnection;
    requires software.amazon.awssdk.identity.spi;
    requires software.amazon.awssdk.regions;
    requires software.amazon.awssdk.retries;
    requires software.amazon.awssdk.retries.api;
    requires software.amazon.awssdk.services.s3;
    requires software.amazon.awssdk.services.sts;
    requires software.amazon.awssdk.utils;
    // The SDK has no module descriptors, so the following line requires the JDK module that it needs.
    requires java.xml;

    provides dev.quoin.api.archive.ArchiveProvider with
            dev.quoin.archive.s3.S3ArchiveProvider;
}
