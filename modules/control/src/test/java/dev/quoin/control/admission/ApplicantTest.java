package dev.quoin.control.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.control.admission.Applicant.State;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.cluster.KnownMember;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the matching of configured and registered URLs. Here, URLs are equal if they have the same first letter. */
class ApplicantTest {
    private static boolean isEqual(List<String> one, List<String> other) {
        return one.getFirst().charAt(0) == other.getFirst().charAt(0);
    }

    @Test
    void joinsUnderEqualUrls() {
        KnownCluster list = cluster("a.set", "b.set");
        Applicant applicant =
                applicant("a", "a", false, State.EXISTING).withRegisteredUrls(List.of(list), ApplicantTest::isEqual);

        Verdict verdict = AdmissionRules.decide(
                new Evidence.Empty(applicant, Evidence.Past.NONE, Map.of("b", list), Map.of(), null, null));

        assertThat(verdict).isInstanceOfSatisfying(Verdict.Join.class, join -> {
            assertThat(join.identity().memberId()).isEqualTo("a.set".hashCode());
        });
        assertThat(applicant.others(list)).containsExactly(list.members().getLast());
    }

    @Test
    void needsNoLookupIfAnyListHasTheSameTexts() {
        Applicant applicant = applicant("a", "a", false, State.EXISTING);

        assertThat(applicant.withRegisteredUrls(List.of(cluster("a.old", "b"), cluster("a", "b")), (_, _) -> {
                    throw new AssertionError("looked up a name");
                }))
                .isSameAs(applicant);
    }

    @Test
    void keepsUrlsUnlessMembersCorrespondOneToOne() {
        Applicant ambiguous = applicant("a", "a", false, State.EXISTING);
        assertThat(ambiguous.withRegisteredUrls(List.of(cluster("a.one", "a.two")), ApplicantTest::isEqual))
                .isSameAs(ambiguous);

        Applicant twin = applicant("b.twin", "b.twin", false, State.EXISTING);
        assertThat(twin.withRegisteredUrls(List.of(cluster("b.set", "c"), cluster("b", "c")), ApplicantTest::isEqual))
                .isSameAs(twin);
    }

    @Test
    void founderKeepsTheTextsFromWhichItsIdIsDerived() {
        Applicant founder = applicant("a", "a", false, State.NEW);

        assertThat(founder.withRegisteredUrls(List.of(cluster("a.set", "b.set")), ApplicantTest::isEqual))
                .isSameAs(founder);
    }

    @Test
    void repairUsesOnlyTheAdvertisedOrTheOwnListedUrls() {
        assertThat(repairedUrls("a", "a.set", "b")).containsExactly("a.set");
        // The member was updated to its advertised URL.
        assertThat(repairedUrls("a", "a", "a.set")).containsExactly("a");
        // Another machine has this member's name, or the address of another member.
        assertThat(repairedUrls("x", "a.set", "b")).containsExactly("x");
        assertThat(repairedUrls("b.stale", "a.set", "b")).containsExactly("b.stale");
    }

    private static List<String> repairedUrls(String advertised, String... registered) {
        return applicant(advertised, "a.set", true, State.EXISTING)
                .withRegisteredUrls(List.of(cluster(registered)), ApplicantTest::isEqual)
                .peerUrls();
    }

    private static Applicant applicant(String own, String listed, boolean repairs, State state) {
        InitialMembers initial = new InitialMembers(Map.of("a", List.of(listed), "b", List.of("b")), "token");
        return new Applicant("a", List.of(own), initial, "3.7.1", repairs, state, null, "test");
    }

    private static KnownCluster cluster(String... urls) {
        List<KnownMember> members = Stream.of(urls)
                .map(url -> new KnownMember(url.hashCode(), List.of(url), url.startsWith("b"), false))
                .toList();
        return new KnownCluster(1, members, false, false);
    }
}
