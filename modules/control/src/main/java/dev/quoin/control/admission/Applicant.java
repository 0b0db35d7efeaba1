package dev.quoin.control.admission;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.core.cluster.KnownCluster;
import dev.quoin.core.cluster.KnownMember;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A process that has no usable data and needs a member ID.
 *
 * @param initial the members in {@code --initial-cluster}
 * @param repairs whether automatic repair is enabled
 * @param former the identity in the process's data directory, or null if there is none or it cannot be read
 * @param reason one line that describes the state, for the logs
 */
public record Applicant(
        String name,
        List<String> peerUrls,
        InitialMembers initial,
        String apiVersion,
        boolean repairs,
        State state,
        @Nullable MemberIdentity former,
        String reason) {
    /** The reasons for needing an ID. */
    public enum State {
        /** The data directory shows no trace of a member, and the process is configured to found a cluster. */
        NEW,
        /** The cluster exists: the process is configured to join it, or has lost its data. */
        EXISTING,
        /** The data is intact, but its member has been removed, by an operator or by a repair. */
        REMOVED
    }

    /** Returns the other members in {@code --initial-cluster}. */
    public List<KnownMember> others() {
        return initial.members().stream()
                .filter(member -> !member.getName().equals(name))
                .map(KnownMember::of)
                .toList();
    }

    /** Returns the listed members that have other peer URLs than this process. */
    public List<KnownMember> others(KnownCluster list) {
        return list.members().stream().filter(member -> !isAt(member, peerUrls)).toList();
    }

    /**
     * Replaces configured URLs with equal ones that the cluster has registered, so that the rules can compare texts.
     * The same text always takes precedence, and an ambiguous URL is not replaced.
     *
     * @param equal compares lists of URLs whose texts differ; it may block
     */
    public Applicant withRegisteredUrls(Collection<KnownCluster> lists, BiPredicate<List<String>, List<String>> equal) {
        Map<String, List<String>> configured = new TreeMap<>();
        initial.members().forEach(member -> configured.put(member.getName(), member.getPeerURLsList()));
        if (repairs) {
            // A repair replaces a member, so only the process's own entry qualifies. With a stale DNS record, the
            // URL of any other member could have this process's address.
            List<String> listed = configured.getOrDefault(name, peerUrls);
            return !isRegistered(lists, peerUrls) && isRegistered(lists, listed) && equal.test(peerUrls, listed)
                    ? new Applicant(name, listed, initial, apiVersion, true, state, former, reason)
                    : this;
        }
        // A founder derives its ID from the configured text. A list that matches as text needs no lookup.
        if (state == State.NEW || lists.stream().anyMatch(list -> respell(list, configured, (_, _) -> false) != null)) {
            return this;
        }
        Map<String, List<String>> respelled = lists.stream()
                .map(list -> respell(list, configured, equal))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        // A joining member uses no ID of the initial cluster, so the token does not matter.
        return respelled == null
                ? this
                : new Applicant(
                        name,
                        respelled.getOrDefault(name, peerUrls),
                        new InitialMembers(respelled, ""),
                        apiVersion,
                        false,
                        state,
                        former,
                        reason);
    }

    /** Returns the registered URLs by configured name, or null unless the members correspond one to one. */
    private static @Nullable Map<String, List<String>> respell(
            KnownCluster list, Map<String, List<String>> configured, BiPredicate<List<String>, List<String>> equal) {
        if (list.members().size() != configured.size()) {
            return null;
        }
        List<KnownMember> candidates = unmatched(list, configured);
        Map<String, List<String>> respelled = new TreeMap<>(configured);
        for (Map.Entry<String, List<String>> entry : configured.entrySet()) {
            if (!isRegistered(List.of(list), entry.getValue())) {
                List<KnownMember> matches = candidates.stream()
                        .filter(member -> equal.test(entry.getValue(), member.peerUrls()))
                        .toList();
                if (matches.size() != 1) {
                    return null;
                }
                respelled.put(entry.getKey(), matches.getFirst().peerUrls());
            }
        }
        return unmatched(list, respelled).isEmpty() ? respelled : null;
    }

    private static List<KnownMember> unmatched(KnownCluster list, Map<String, List<String>> configured) {
        return list.members().stream()
                .filter(member -> configured.values().stream().noneMatch(urls -> isAt(member, urls)))
                .toList();
    }

    private static boolean isRegistered(Collection<KnownCluster> lists, List<String> urls) {
        return lists.stream().flatMap(list -> list.members().stream()).anyMatch(member -> isAt(member, urls));
    }

    @Nullable
    KnownMember self(KnownCluster list) {
        return list.members().stream()
                .filter(member -> isAt(member, peerUrls))
                .findFirst()
                .orElse(null);
    }

    static boolean isAt(KnownMember member, List<String> urls) {
        return Set.copyOf(member.peerUrls()).equals(Set.copyOf(urls));
    }
}
