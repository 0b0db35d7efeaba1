package dev.quoin.archive.s3;

import dev.quoin.api.auth.Trust;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.support.HostNameTrust;
import dev.quoin.api.support.Pem;
import dev.quoin.api.transport.UrlAuthority;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/** The validated settings, from which a client is built. */
final class S3Settings {
    /**
     * Some servers close a connection without notice after a failed conditional write. A request may then fail on each
     * of the JDK's 5 idle connections, and on one more for each concurrent write that is rejected.
     */
    private static final int ATTEMPTS = 16;

    /** The smallest part that S3 accepts. */
    private static final int PART_BYTES = 5 << 20;

    /** S3 allows 10,000 parts. Doubling their size at this interval allows objects of 300 GiB. */
    private static final int PARTS_PER_SIZE = 2000;

    /** Cloudflare R2 requires parts of equal size. This size allows objects of 156 GiB. */
    private static final int R2_PART_BYTES = 16 << 20;

    private final ConfigValues config;
    private final @Nullable URI endpoint;
    private final TrustManager @Nullable [] trust;

    S3Settings(ConfigValues config) {
        this.config = config;
        this.endpoint =
                config.optionalText("endpoint").map(S3Settings::endpoint).orElse(null);
        this.trust = config.optionalText("ca-file").map(S3Settings::trust).orElse(null);
        if (config.isGiven("access-key-id") != config.isGiven("secret-access-key")) {
            throw new ConfigException("--s3-access-key-id and --s3-secret-access-key must be given together");
        }
    }

    private static URI endpoint(String text) {
        try {
            URI url = new URI(text);
            if (!UrlAuthority.host(url).isEmpty()
                    && !url.getRawAuthority().contains("@")
                    && text.matches("https?://.*")) {
                return url;
            }

        } catch (URISyntaxException e) {
            // Reported below.
        }
        // The value is not repeated, because it may contain a password.
        throw new ConfigException(
                "invalid value for --s3-endpoint: expected https://HOST[:PORT] or http://HOST[:PORT]");
    }

    private static TrustManager[] trust(String file) {
        try {
            return new TrustManager[] {new HostNameTrust(Trust.in(Pem.certificates(Files.readAllBytes(Path.of(file)))))
            };
        } catch (CertificateException e) {
            throw new ConfigException("--s3-ca-file " + file + ": " + e.getMessage());
        } catch (IOException e) {
            throw new ConfigException("cannot read --s3-ca-file " + file + ": " + e);
        }
    }

    /** Returns the size of the part of an upload that follows the given number of parts. */
    int partBytes(int sent) {
        if (config.isGiven("part-size")) {
            return Math.toIntExact(config.number("part-size"));
        }
        return isIn("r2.cloudflarestorage.com") ? R2_PART_BYTES : PART_BYTES << (sent / PARTS_PER_SIZE);
    }

    Duration timeout() {
        return config.duration("timeout");
    }

    /** Returns the timeout for the upload of a part. It grows with the part, so that no part needs a faster network. */
    Duration partTimeout(int bytes) {
        return timeout().multipliedBy(Math.max(1, Math.ceilDiv(bytes, PART_BYTES)));
    }

    private boolean isIn(String domain) {
        return endpoint != null
                && UrlAuthority.host(endpoint).toLowerCase(Locale.ROOT).endsWith("." + domain);
    }

    /** Builds a client. Loading the SDK's classes takes about 1 s. */
    S3Client client() {
        Duration timeout = timeout();
        URI server = endpoint != null ? endpoint : amazon("s3");
        UrlConnectionHttpClient.Builder http = http(server, timeout);
        HostAlias alias = server.getHost() == null ? new HostAlias(server) : null;
        TrustManager[] authorities = trust;
        if (authorities != null) {
            http.tlsTrustManagersProvider(() -> authorities);
        }
        // Many S3-compatible servers reject the SDK's optional checksums and chunked encoding. Every object has its
        // own checksum. Bucket.send decides when to send the header Expect.
        S3ClientBuilder client = S3Client.builder()
                .region(Region.of(region()))
                .forcePathStyle(config.flag("path-style") || alias != null)
                .serviceConfiguration(
                        service -> service.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .overrideConfiguration(calls -> calls.apiCallTimeout(timeout)
                        .retryStrategy(retries())
                        .executionInterceptors(alias == null ? List.of() : List.of(alias)));
        if (endpoint != null) {
            client.endpointOverride(alias == null ? endpoint : alias.placeholder());
        }
        AwsCredentialsProvider keys = config.isGiven("access-key-id")
                ? StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(config.text("access-key-id"), config.text("secret-access-key")))
                : EnvironmentVariableCredentialsProvider.create();
        if (config.flag("google") || isIn("googleapis.com")) {
            // The SDK does not close a client that it is given, but this one holds no resources.
            return client.httpClient(new GooglePreconditions(http.build(), keys))
                    .credentialsProvider(keys)
                    .build();
        }
        client.httpClientBuilder(http);
        if (config.isGiven("access-key-id")) {
            client.credentialsProvider(keys);
        } else if (System.getenv("AWS_WEB_IDENTITY_TOKEN_FILE") != null) {
            client.credentialsProvider(AwsCredentialsProviderChain.of(keys, webIdentity(timeout)));
        }
        return client.build();
    }

    /**
     * Disables the SDK's circuit breaker, which counts a rejected conditional write as a failure and then stops all
     * retries. The timeout of the call still limits them.
     */
    private static RetryStrategy retries() {
        return AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .circuitBreakerEnabled(false)
                .maxAttempts(ATTEMPTS)
                .backoffStrategy(BackoffStrategy.exponentialDelay(Duration.ofMillis(20), Duration.ofMillis(150)))
                .build();
    }

    /**
     * Builds the STS client explicitly. The SDK's default chain would look up an HTTP client with ServiceLoader, which
     * its synthetic module descriptor does not allow.
     */
    private AwsCredentialsProvider webIdentity(Duration timeout) {
        String custom = System.getenv().getOrDefault("AWS_ENDPOINT_URL_STS", "");
        URI server = custom.isEmpty() ? amazon("sts") : URI.create(custom);
        StsClient sts = StsClient.builder()
                .httpClientBuilder(http(server, timeout))
                .region(Region.of(region()))
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .build();
        return StsWebIdentityTokenFileCredentialsProvider.builder()
                .stsClient(sts)
                .build();
    }

    private static UrlConnectionHttpClient.Builder http(URI server, Duration timeout) {
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder()
                .proxyConfiguration(new Proxies(System.getenv()).of(server))
                .connectionTimeout(timeout.dividedBy(3))
                .socketTimeout(timeout);
        return "https".equals(server.getScheme())
                ? http.tlsTrustManagersProvider(() -> new TrustManager[] {HostNameTrust.system()})
                : http;
    }

    /** Returns the usual URL of a service. It only selects the proxy, because the SDK finds the endpoint itself. */
    private URI amazon(String service) {
        return URI.create("https://" + service + "." + region() + ".amazonaws.com");
    }

    String region() {
        return config.optionalText("region")
                .or(() -> Optional.ofNullable(System.getenv("AWS_REGION")))
                .orElse("us-east-1");
    }
}
