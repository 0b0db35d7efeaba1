package dev.quoin.benchmarks.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.benchmarks.cluster.ClusterState.Replacement;
import dev.quoin.benchmarks.cluster.RecordedBytes.Alphabet;
import dev.quoin.benchmarks.cluster.RecordedBytes.Place;
import dev.quoin.benchmarks.cluster.RecordedBytes.Scope;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the stamping of recorded objects. */
class ClusterStateTest {
    private static final Pattern UID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Rates RATES = Rates.of(100, 20_000);

    private static Recording recording;

    private final ClusterState state = new ClusterState(recording, RATES, false);

    @BeforeAll
    static void readRecording() throws IOException {
        recording = Recording.read();
    }

    @Test
    void overwritesOnlyPlacesAndSharesFieldsWithinTheirScope() {
        RecordedBytes recorded = new RecordedBytes(
                "app=aaaaaaaa uid=0000-0000 aaaaaaaa".getBytes(ISO_8859_1),
                List.of(
                        new Place(4, 8, Scope.DEPLOYMENT, Alphabet.LOWER, 1),
                        new Place(17, 9, Scope.INSTANCE, Alphabet.HEX, 2),
                        new Place(27, 8, Scope.DEPLOYMENT, Alphabet.LOWER, 1)));
        String pod = new String(recorded.stamp(new Identity(0, 1, 0, 1, 0)), ISO_8859_1);
        String sibling = new String(recorded.stamp(new Identity(0, 1, 0, 2, 0)), ISO_8859_1);
        String stranger = new String(recorded.stamp(new Identity(0, 2, 0, 3, 0)), ISO_8859_1);

        assertThat(List.of(pod, sibling, stranger))
                .doesNotHaveDuplicates()
                .allMatch(text -> text.matches("app=([a-z]{8}) uid=[0-9a-f]{4}-[0-9a-f]{4} \\1"));
        assertThat(sibling).startsWith(pod.substring(0, 12));
        assertThat(stranger).doesNotStartWith(pod.substring(0, 12));
    }

    @Test
    void recordsVariedPodsOfAboutTenKilobytes() {
        assertThat(recording.pods()).hasSizeGreaterThanOrEqualTo(50).allMatch(template -> template.size() == 7 + 4);
        assertThat(Recording.meanBytes(recording.pods(), Recording.READY)).isBetween(9_000.0, 11_500.0);
        assertThat(Recording.meanBytes(recording.nodes(), 0)).isBetween(8_000.0, 12_000.0);
        assertThat(Recording.meanBytes(recording.leases(), 0)).isBetween(400.0, 700.0);
    }

    @Test
    void givesEveryPodItsOwnKeyInManyNamespacesAndDeployments() {
        Set<String> keys = IntStream.range(0, RATES.pods())
                .mapToObj(slot -> {
                    state.firstPod(slot).stored().accept(2);
                    return state.podKey(slot).toStringUtf8();
                })
                .collect(Collectors.toSet());

        assertThat(keys)
                .hasSize(RATES.pods())
                .allMatch(Pattern.compile("/registry/pods/team-[a-z]{8}/[a-z]+-[a-z]+-\\w{10}-\\w{5}")
                        .asMatchPredicate());
        assertThat(keys.stream().map(key -> key.split("/")[3]).distinct()).hasSize(40);
        assertThat(keys.stream().map(key -> key.substring(0, key.length() - 5)).distinct())
                .hasSize(20 * (100 + 10 + 1));
    }

    @Test
    void keepsIdentityAcrossVersionsAndRemovesTheOldPod() {
        Write old = state.firstPod(0);
        old.stored().accept(2);
        Replacement replacement = state.nextReplacement();
        Write created = replacement.step(0);
        Write ready = replacement.step(Recording.READY);
        Write removed = replacement.step(ClusterState.POD_WRITES - 1);

        assertThat(key(ready)).isEqualTo(key(created)).isNotEqualTo(key(old));
        assertThat(value(ready)).contains(name(ready)).doesNotContain(name(old));
        assertThat(uids(ready)).isEqualTo(uids(created)).isNotEqualTo(uids(old));
        assertThat(value(replacement.event(1))).contains(name(ready));
        assertThat(key(removed)).isEqualTo(key(old));
        assertThat(removed.expectedRevision()).isEqualTo(2);
        assertThat(value(removed)).isEmpty();
    }

    @Test
    void changesOnlyTimestampsWhenRenewingLease() {
        List<Write> writes = IntStream.rangeClosed(0, RATES.nodes())
                .mapToObj(_ -> state.leases.next())
                .toList();
        String first = value(writes.getFirst());
        String renewed = value(writes.getLast());

        assertThat(key(writes.getLast())).isEqualTo(key(writes.getFirst()));
        assertThat(name(writes.getFirst())).isEqualTo(name(state.nodes.next()));
        assertThat(renewed).hasSameSizeAs(first);
        assertThat(IntStream.range(0, first.length())
                        .filter(i -> first.charAt(i) != renewed.charAt(i))
                        .count())
                .isBetween(1L, 15L);
    }

    @Test
    void incompressibleValuesKeepKeysAndSizes() {
        Write recorded = state.firstPod(7);
        Write random = new ClusterState(recording, RATES, true).firstPod(7);

        assertThat(key(random)).isEqualTo(key(recorded));
        assertThat(value(recorded)).startsWith("k8s");
        assertThat(value(random)).hasSameSizeAs(value(recorded)).doesNotContain(name(recorded));
    }

    private static String key(Write write) {
        return write.key().toStringUtf8();
    }

    private static String name(Write write) {
        return key(write).substring(key(write).lastIndexOf('/') + 1);
    }

    private static String value(Write write) {
        return write.value().toString(ISO_8859_1);
    }

    private static Set<String> uids(Write write) {
        return UID.matcher(value(write)).results().map(MatchResult::group).collect(Collectors.toSet());
    }
}
