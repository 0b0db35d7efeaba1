package dev.quoin.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrlEqualityTest {
    private static final Map<String, String> HOSTS = Map.of(
            "pod-1", "192.0.2.1",
            "pod-1.set", "2001:db8::1 192.0.2.1",
            "pod-2", "192.0.2.2",
            "localhost", "127.0.0.1");

    private final List<String> lookups = new ArrayList<>();
    private final UrlEquality equality = new UrlEquality(this::resolve, Duration.ZERO);

    private InetAddress[] resolve(String host) throws UnknownHostException {
        lookups.add(host);
        try {
            return Stream.of(HOSTS.getOrDefault(host, host).split(" "))
                    .map(InetAddress::ofLiteral)
                    .toArray(InetAddress[]::new);
        } catch (IllegalArgumentException e) {
            throw new UnknownHostException(host + ": Name or service not known");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "http://pod-1:1, http://pod-1.set:1, true",
        "http://192.0.2.1:1, http://pod-1.set:1, true",
        "http://[2001:db8:0:0:0:0:0:1]:1, http://pod-1.set:1, true",
        "http://[::1]:1, http://[0:0:0:0:0:0:0:1]:1, true",
        "http://pod-1:1 http://pod-2:1, http://192.0.2.2:1 http://192.0.2.1:1, true",
        "http://pod-1:1, http://pod-2:1, false",
        "http://pod-1:1, http://pod-1.set:2, false",
        "http://pod-1:1, https://pod-1.set:1, false",
        "http://pod-1:1, http://pod-1:1 http://pod-1.set:1, false",
        "http://pod-1:1 http://pod-2:1, http://pod-1:1 http://pod-1.set:1, false",
        "http://localhost:1, http://127.0.0.1:1, false",
        "http://unknown:1, http://other:1, false",
        "unix://pod-1:1, unix://pod-1.set:1, false"
    })
    void comparesSchemePortAndAddress(String one, String other, boolean expected) {
        assertThat(equality.areEqual(urls(one), urls(other))).isEqualTo(expected);
        assertThat(equality.areEqual(urls(other), urls(one))).isEqualTo(expected);
    }

    @Test
    void needsNoLookupIfTheTextDecides() {
        assertThat(equality.areEqual(urls("http://a:1 http://b:1"), urls("http://b:1 http://a:1")))
                .isTrue();
        assertThat(equality.areEqual(urls("http://a:1"), urls("http://b:2"))).isFalse();
        assertThat(lookups).isEmpty();
    }

    @Test
    void waitsForRecordToAppear() {
        UrlEquality retrying =
                new UrlEquality(host -> resolve(lookups.isEmpty() ? "not yet" : host), Duration.ofHours(1));

        assertThat(retrying.areEqual(urls("http://pod-1:1"), urls("http://pod-1.set:1")))
                .isTrue();
        assertThat(retrying.lookupFailures()).isEmpty();
    }

    @Test
    void refusalNamesFailedLookup() {
        InitialCluster cluster = InitialCluster.parse("m=http://pod-1.other:1", "token");

        assertThatThrownBy(() -> cluster.checkNew("m", urls("http://pod-1:1"), equality))
                .hasMessageEndingWith("(DNS lookup failed: pod-1.other: Name or service not known)");
    }

    private static List<URI> urls(String text) {
        return Stream.of(text.split(" ")).map(URI::create).toList();
    }
}
