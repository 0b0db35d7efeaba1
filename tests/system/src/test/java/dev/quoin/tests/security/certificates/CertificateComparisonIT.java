package dev.quoin.tests.security.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Seeds;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.security.certificates.TlsMembers.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Gives the same generated certificates to Quoin and etcd in each role, and expects the same decisions. The system
 * properties have the prefix {@code quoin.certificates}:
 *
 * <ul>
 *   <li>{@code cases}: the number of cases for clients and inbound peers
 *   <li>{@code sample}: the number of random cases for the roles that start a JVM for each
 *   <li>{@code distribution}: another Quoin distribution to compare
 *   <li>{@code seed}
 * </ul>
 */
class CertificateComparisonIT {
    private static final long SEED = Seeds.of("quoin.certificates.seed");
    private static final int CASES = Integer.getInteger("quoin.certificates.cases", 240);
    private static final int SAMPLE = Integer.getInteger("quoin.certificates.sample", 10);
    private static final String TOOL_SUCCESS = "\"header\"";
    private static final Pattern TOOL_RESULT = Pattern.compile(TOOL_SUCCESS + "|tls: |x509: |TLS handshake|^Error");

    @TempDir
    private static Path directory;

    private static Peer etcd;
    private static ServerProgram quoin;
    private static CertificateCase plain;
    private static List<CertificateCase> cases;

    private final List<String> differences = new ArrayList<>();
    private final List<Boolean> decisionsOfEtcd = new ArrayList<>();

    @BeforeAll
    static void generate() throws IOException {
        assumeTrue(Peer.findNewest().isPresent(), Peer.missing());
        etcd = Peer.findNewest().orElseThrow();
        String other = System.getProperty("quoin.certificates.distribution");
        quoin = other == null ? ServerProgram.underTest() : ServerProgram.quoin(Path.of(other));
        plain = CertificateCase.of(directory);
        cases = CertificateCase.generate(directory, SEED, CASES);
    }

    /** The cases are divided between the two TLS libraries, by the key type of their CA. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void admitsTheSameClientsAndPeers(boolean javaTls) throws IOException {
        List<CertificateCase> group = group(CASES, javaTls);
        try (TlsMembers theirs = single(etcd.server(), group);
                TlsMembers ours = single(quoin, group).flag("--net-native-tls", String.valueOf(!javaTls))) {
            theirs.start();
            ours.start();
            for (CertificateCase one : group) {
                for (Port port : Port.values()) {
                    boolean admitted = ours.admits(port, one);
                    // The documented fallback to Java's TLS takes one failed connection. Both libraries must reject.
                    boolean expected = theirs.admits(port, one);
                    if (!admitted && (!expected || one.hierarchy().leaf.needsJavaTls())) {
                        admitted = ours.admits(port, one);
                    }
                    compare("from " + port, one, expected, admitted);
                }
            }
        }
        assertNoDifferences();
    }

    /** etcd serves any renewal. Quoin must serve those that work with etcdctl, and keep the others from its peers. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loadsTheRenewalsThatWorkOnEtcd(boolean javaTls) throws IOException {
        List<CertificateCase> group = group(Trait.values().length, javaTls);
        try (TlsMembers theirs = single(etcd.server(), group);
                TlsMembers ours = single(quoin, group).flag("--net-native-tls", String.valueOf(!javaTls))) {
            theirs.start();
            ours.start();
            for (CertificateCase one : group) {
                // With TLS 1.2, curl refuses some server certificates that Go accepts.
                theirs.renew(plain);
                boolean admitted = theirs.admits(Port.CLIENT, one);
                theirs.renew(one);
                ours.renew(one);
                boolean works = admitted && connects(theirs, etcd.etcdctl(), one, true);
                compare("renewed PEER", one, works, ours.presents(Port.PEER, plain, one));
                if (works) {
                    compare("renewed CLIENT", one, true, ours.presents(Port.CLIENT, plain, one));
                } else {
                    if (!ours.admits(Port.CLIENT, plain) || !ours.admits(Port.PEER, plain)) {
                        differences.add("a port is unusable after " + one);
                    }
                    // A member does not log the same refusal twice in a row.
                    ours.renew(plain);
                }
            }
        }
        assertNoDifferences();
    }

    @Test
    void formsTheSameClustersAtStartup() throws IOException {
        for (CertificateCase one : sample(Trait.OTHER_HOST, Trait.TRUSTED_LEAF)) {
            boolean expected;
            try (TlsMembers theirs = new TlsMembers(etcd.server(), directory, 2, one, List.of(one))) {
                expected = theirs.formCluster();
            }
            try (TlsMembers ours = new TlsMembers(quoin, directory, 2, one, List.of(one))) {

                compare("config --check", one, expected, ours.check("--strict").exitCode() == 0);
                compare("cluster", one, expected, ours.formCluster());
            }
        }
        assertNoDifferences();
    }

    /** Both tools verify the certificate on an etcd member, and present the same one to it. */
    @Test
    void toolsConnectToTheSameServers() throws IOException {
        for (CertificateCase one : sample(
                Trait.OTHER_HOST,
                Trait.HOST_IN_COMMON_NAME,
                Trait.UPPER_CASE_HOST,
                Trait.CLIENT_ONLY,
                Trait.TRUSTED_LEAF)) {
            try (TlsMembers server = new TlsMembers(etcd.server(), directory, 1, plain, List.of(one))) {
                server.flag("--tls-max-version", "TLS" + one.tlsVersion()).start();
                server.renew(one);
                // Without --debug, etcdctl reports a failed handshake only after its timeout.
                compare(
                        "tool",
                        one,
                        connects(server, etcd.etcdctl(), one, true),
                        connects(server, quoin.executable().resolveSibling("quoinctl"), one, false));
            }
        }
        assertNoDifferences();
    }

    private static boolean connects(TlsMembers server, Path tool, CertificateCase one, boolean debug) {
        Command get = server.tool(
                tool, one, "get", "key", "-w=json", "--debug=" + debug, "--dial-timeout=10s", "--command-timeout=10s");
        try (BackgroundCommand running =
                get.through(List.of("sh", "-c", "exec \"$0\" \"$@\" 2>&1")).background()) {
            return running.output()
                    .awaitLine(TOOL_RESULT.asPredicate(), TlsMembers.TIMEOUT, "a result")
                    .contains(TOOL_SUCCESS);
        }
    }

    /** Returns the results of common recipes, cases with the given traits, and random cases. */
    private static List<CertificateCase> sample(Trait... traits) throws IOException {
        List<CertificateCase> sample = new ArrayList<>();
        for (Trait trait : Stream.concat(
                        Stream.of(Trait.ROOT_BEFORE_INTERMEDIATE, Trait.RSA_ENCIPHERMENT_ONLY, Trait.REISSUED_CA),
                        Stream.of(traits))
                .toList()) {
            sample.add(CertificateCase.of(directory, trait));
        }
        new Random(SEED + traits.length)
                .ints(SAMPLE, 0, cases.size())
                .mapToObj(cases::get)
                .forEach(sample::add);
        return sample;
    }

    private static List<CertificateCase> group(int first, boolean javaTls) {
        return cases.stream()
                .limit(first)
                .filter(one -> one.hierarchy().trusted.keyType.isUnusual() == javaTls)
                .toList();
    }

    private static TlsMembers single(ServerProgram program, List<CertificateCase> trusted) throws IOException {
        return new TlsMembers(
                program,
                directory,
                1,
                plain,
                Stream.concat(Stream.of(plain), trusted.stream()).toList());
    }

    private void compare(String role, CertificateCase one, boolean etcdAccepts, boolean quoinAccepts) {
        decisionsOfEtcd.add(etcdAccepts);
        if (etcdAccepts != quoinAccepts) {
            differences.add(role + ": only " + (etcdAccepts ? "etcd" : "Quoin") + " accepts " + one);
        }
    }

    private void assertNoDifferences() {
        System.out.printf(
                "seed %d: etcd accepted %d of %d%n",
                SEED, Collections.frequency(decisionsOfEtcd, true), decisionsOfEtcd.size());
        assertThat(differences)
                .withFailMessage("seed %d:%n%s", SEED, String.join("\n", differences))
                .isEmpty();
        assertThat(decisionsOfEtcd).contains(true, false);
    }
}
