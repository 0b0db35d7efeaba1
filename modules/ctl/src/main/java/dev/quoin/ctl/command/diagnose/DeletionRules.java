package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.cost.Display.number;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.cost.KeyDeletion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Finds deletions that have shrunk a prefix. */
final class DeletionRules {
    private static final int MIN_LOST_KEYS = 50;
    private static final double LOST_SHARE = 0.3;

    /** If this share of the keys was just created, the prefix holds work that is being done. */
    private static final double YOUNG_SHARE = 0.1;

    /** Up to this many requests are findings of their own, instead of one finding for their directory. */
    private static final int FEW_REVISIONS = 3;

    private static final double EXPLAINED_SHARE = 0.8;

    /** A prefix that is refilled and emptied this often is cleaned up routinely. */
    private static final int ROUTINE = 3;

    private final Timeline timeline;

    /** The deletions of one revision, or those of consecutive minutes below a prefix. */
    private record Episode(List<Slice> slices, List<KeyDeletion> parts) {
        KeyDeletion first() {
            return parts.getFirst();
        }

        ByteString prefix() {
            return parts.stream()
                    .map(KeyDeletion::getPrefix)
                    .min(Comparator.comparingInt(ByteString::size))
                    .orElseThrow();
        }

        long sum(ToLongFunction<KeyDeletion> measure) {
            return parts.stream().mapToLong(measure).sum();
        }

        long keys() {
            return sum(KeyDeletion::getKeys);
        }

        boolean isOneRevision() {
            return sum(KeyDeletion::getRevisions) == 1;
        }

        long after() {
            return parts.getLast().getKeysAfter();
        }

        /** Without a count, assumes that no key was created meanwhile. */
        long before() {
            return first().hasKeysBefore() ? first().getKeysBefore() : first().getKeysAfter() + first().getKeys();
        }
    }

    private DeletionRules(Timeline timeline) {
        this.timeline = timeline;
    }

    static List<Symptom> find(Timeline timeline) {
        DeletionRules rules = new DeletionRules(timeline);
        List<Episode> shrunk =
                rules.episodes().stream().filter(DeletionRules::hasShrunk).toList();
        return shrunk.stream()
                .filter(episode -> !rules.isExpected(episode) && !isRoutine(episode, shrunk))
                .flatMap(episode -> rules.symptoms(episode).stream())
                .toList();
    }

    private List<Episode> episodes() {
        List<Episode> episodes = new ArrayList<>();
        // A member that catches up, or replays its log, records deletions that are already known.
        long known = 0;
        for (Slice slice : timeline.slices()) {
            long seen = known;
            for (KeyDeletion deletion : distinct(slice, seen)) {
                known = Math.max(known, deletion.getFirstRevision());
                Episode continued = episodes.stream()
                        .filter(episode -> continues(episode, slice, deletion))
                        .findAny()
                        .orElseGet(() -> {
                            episodes.add(new Episode(new ArrayList<>(), new ArrayList<>()));
                            return episodes.getLast();
                        });
                continued.slices.add(slice);
                continued.parts.add(deletion);
            }
        }
        return episodes;
    }

    private static boolean continues(Episode episode, Slice slice, KeyDeletion deletion) {
        return deletion.getRevisions() > 1
                && !episode.isOneRevision()
                && episode.slices.getLast().startMillis() == slice.startMillis() - Slice.MINUTE_MILLIS
                && (deletion.getPrefix().startsWith(episode.prefix())
                        || episode.prefix().startsWith(deletion.getPrefix()));
    }

    /** Returns the deletions of a minute, with each key in only one of them. */
    private static List<KeyDeletion> distinct(Slice slice, long knownRevision) {
        List<KeyDeletion> all = slice.minutes().stream()
                .map(minute -> minute.vitals().getDeletionsList().stream()
                        .filter(deletion -> deletion.getFirstRevision() > knownRevision)
                        .toList())
                .max(Comparator.comparingLong(deletions ->
                        deletions.stream().mapToLong(KeyDeletion::getKeys).sum()))
                .orElseThrow();
        List<KeyDeletion> kept = new ArrayList<>();
        // Narrow groups come first. A wider one replaces them, unless they are few and explain it.
        for (KeyDeletion group : all.stream()
                .sorted(Comparator.comparing((KeyDeletion each) -> each.getRevisions() > 1)
                        .thenComparing(each -> -each.getPrefix().size()))
                .toList()) {
            List<KeyDeletion> inside = kept.stream()
                    .filter(part -> group.getRevisions() > 1 && part.getPrefix().startsWith(group.getPrefix()))
                    .toList();
            long explained = inside.stream().mapToLong(KeyDeletion::getKeys).sum();
            boolean isExplained = inside.size() <= FEW_REVISIONS && explained >= EXPLAINED_SHARE * group.getKeys();
            boolean hidesALoss = inside.size() <= FEW_REVISIONS
                    && inside.stream().anyMatch(part -> part.getRevisions() == 1 || hasShrunk(part))
                    && !(hasShrunk(group) && inside.size() > 1);
            if (!isExplained && !hidesALoss) {
                kept.removeAll(inside);
                kept.add(group);
            }
        }
        return kept;
    }

    private static boolean hasShrunk(KeyDeletion deletion) {
        return deletion.getYoungKeys() < YOUNG_SHARE * deletion.getKeys()
                && hasShrunk(new Episode(List.of(), List.of(deletion)));
    }

    private static boolean hasShrunk(Episode episode) {
        return episode.before() - episode.after() >= Math.max(MIN_LOST_KEYS, LOST_SHARE * episode.before())
                && (episode.first().hasKeysBefore()
                        || episode.isOneRevision()
                        || episode.after() == 0
                        || isFallingSteadily(episode));
    }

    /** Returns true if the later minutes of an episode show the loss that its first minute was too small to count. */
    private static boolean isFallingSteadily(Episode episode) {
        return 2 * (episode.first().getKeysAfter() - episode.after())
                        >= episode.keys() - episode.first().getKeys()
                && episode.parts.size() > 1;
    }

    private boolean isExpected(Episode episode) {
        boolean hasOneLease = episode.first().getLease() != 0 && episode.parts.size() == 1;
        Rows deleters = deleters(episode);
        // An API server deletes objects one by one, and lets events expire. Kubernetes has decided both.
        if (Advice.isKubernetes(episode.prefix())) {
            return !episode.isOneRevision() || hasOneLease;
        }
        if (episode.isOneRevision()) {
            return false;
        }
        if (episode.sum(KeyDeletion::getYoungKeys) >= YOUNG_SHARE * episode.keys()) {
            return true;
        }
        // Many leases that were never renewed, or were revoked, have ended as their clients asked.
        return isByLeases(episode, deleters)
                && (2 * calls(episode.slices, "LeaseRevoke") >= episode.sum(KeyDeletion::getRevisions)
                        || renewalsBefore(episode) < episode.sum(KeyDeletion::getRevisions));
    }

    private double renewalsBefore(Episode episode) {
        Slice first = episode.slices.getFirst();
        String user = episode.first().getLeaseUser();
        return Stream.of(-2, -1, 0)
                .flatMap(step -> timeline.offset(first, step).stream())
                .mapToDouble(slice -> slice.rows()
                        .where(row -> row.getMethod().equals("LeaseKeepAlive")
                                && (user.isEmpty() || row.getUser().equals(user)))
                        .sum(CostRow::getCalls))
                .sum();
    }

    private static double calls(List<Slice> slices, String method) {
        return slices.stream()
                .mapToDouble(slice -> slice.rows()
                        .where(row -> row.getMethod().equals(method))
                        .sum(CostRow::getCalls))
                .sum();
    }

    private static boolean isRoutine(Episode episode, List<Episode> all) {
        return all.stream()
                        .filter(other -> other.prefix().equals(episode.prefix())
                                && 2 * other.keys() >= episode.keys()
                                && other.keys() <= 2 * episode.keys())
                        .count()
                >= ROUTINE;
    }

    /**
     * Returns the rows whose calls have deleted the keys. The deletions and the calls are cut at different instants.
     */
    private Rows deleters(Episode episode) {
        Slice first = episode.slices.getFirst();
        Rows rows = new Rows(
                Stream.concat(
                                timeline.offset(first, -1).stream().filter(_ -> episode.isOneRevision()),
                                episode.slices.stream())
                        .flatMap(slice -> slice.rows().list().stream())
                        .filter(row -> row.getDeletedKeys() > 0)
                        .toList(),
                first.rows().seconds());
        Rows exact =
                rows.where(row -> row.getDeleteRevision() == episode.first().getFirstRevision());
        Rows nearby = rows.overlapping(episode.prefix()).heaviest(Party::owner, CostRow::getDeletedKeys);
        if (episode.isOneRevision()) {
            return exact;
        }
        return 2 * nearby.sum(CostRow::getDeletedKeys) >= episode.keys() ? nearby : rows.where(_ -> false);
    }

    private static boolean isByLeases(Episode episode, Rows deleters) {
        return deleters.isEmpty() && episode.sum(KeyDeletion::getLeasedKeys) >= EXPLAINED_SHARE * episode.keys();
    }

    /** Returns the owner of the first lease, which only the member that has granted it knows. */
    private static Optional<Party> leaseOwner(Episode episode) {
        return episode.slices.getFirst().minutes().stream()
                .flatMap(minute -> minute.vitals().getDeletionsList().stream())
                .filter(deletion -> deletion.getPrefix().equals(episode.first().getPrefix())
                        && !deletion.getLeaseClient().isEmpty())
                .map(deletion -> new Party(deletion.getLeaseUser(), deletion.getLeaseClient()))
                .findFirst();
    }

    private List<Symptom> symptoms(Episode episode) {
        Rows deleters = deleters(episode);
        ByteString prefix = episode.prefix();
        Slice slice = episode.slices.getFirst();
        long revision = episode.first().getFirstRevision();
        String keys = number((double) episode.keys()) + " keys" + Rows.under(prefix);
        String counts = " The prefix went from " + number((double) episode.before()) + " to "
                + number((double) episode.after()) + " keys.";
        String diff = Advice.onPrefix(slice, "diff", prefix, " " + (revision - 1), "");
        String kind = "mass-deletion";
        Party party;
        String summary;
        String evidence;
        String next = diff;
        if (isByLeases(episode, deleters)) {
            Optional<Party> owner = leaseOwner(episode);
            kind = "vanished-keys";
            party = owner.orElse(new Party("", ""));
            summary = keys + " were deleted, because "
                    + (episode.isOneRevision()
                            ? "lease " + Long.toHexString(episode.first().getLease())
                            : number((double) episode.sum(KeyDeletion::getRevisions)) + " leases")
                    + owner.map(each -> " of " + each.describe()).orElse("") + " ended.";
            evidence = "At " + slice.time() + ", the first keys were deleted at revision " + revision + "." + counts
                    + " A lease ends when its client revokes it or stops renewing it.";
        } else {
            party = Party.of(deleters, CostRow::getDeletedKeys);
            summary = "A mass deletion of " + keys + (deleters.isEmpty() ? "" : " by " + party.describe()) + ".";
            evidence = "At " + slice.time() + ", "
                    + (episode.isOneRevision()
                            ? "one request deleted them at revision " + revision
                            : number((double) episode.sum(KeyDeletion::getRevisions))
                                    + " requests began to delete them at revision " + revision)
                    + "." + counts + (deleters.isEmpty() ? " No asked member has recorded the client." : "");
            // Between the first of several requests and a key's own deletion, the key may have changed.
            if (episode.isOneRevision()) {
                next = Advice.onPrefix(
                        slice, "revert", prefix, "", " --to-revision=" + (revision - 1) + " --only-deleted --dry-run");
            }
        }
        Map<String, String> subject = party.subject(prefix);
        subject.put("revision", Long.toString(revision));
        return repeat(episode, kind, subject, summary, evidence, next);
    }

    private static List<Symptom> repeat(
            Episode episode, String kind, Map<String, String> subject, String summary, String evidence, String next) {
        return episode.slices.stream()
                .map(slice -> new Symptom(kind, subject, slice.startMillis(), 0, summary, evidence, _ -> next))
                .toList();
    }
}
