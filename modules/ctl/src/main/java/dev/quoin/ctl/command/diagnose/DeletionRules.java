package dev.quoin.ctl.command.diagnose;

import static dev.quoin.ctl.command.cost.Display.number;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.cost.CostRow;
import dev.quoin.protocol.cost.KeyDeletion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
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
            return first().getPrefix();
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

        /** Without a count from before, only one revision or several falling minutes prove a loss. */
        boolean hasShrunk() {
            return before() - after() >= Math.max(MIN_LOST_KEYS, LOST_SHARE * before())
                    && (first().hasKeysBefore() || isOneRevision() || parts.size() > 1 || after() == 0);
        }

        boolean contains(Episode other) {
            return !isOneRevision()
                    && other.prefix().startsWith(prefix())
                    && slices.stream()
                            .anyMatch(slice -> slice.startMillis()
                                    == other.slices.getFirst().startMillis());
        }
    }

    private DeletionRules(Timeline timeline) {
        this.timeline = timeline;
    }

    static List<Symptom> find(Timeline timeline) {
        DeletionRules rules = new DeletionRules(timeline);
        List<Episode> shrunk =
                rules.episodes().stream().filter(Episode::hasShrunk).toList();
        return distinct(shrunk.stream()
                        .filter(episode -> !rules.isExpected(episode) && !isRoutine(episode, shrunk))
                        .toList())
                .stream()
                .flatMap(episode -> rules.symptoms(episode).stream())
                .toList();
    }

    private List<Episode> episodes() {
        List<Episode> episodes = new ArrayList<>();
        Map<ByteString, Episode> falling = new HashMap<>();
        // A member that catches up, or replays its log, records deletions that are already known.
        long known = 0;
        for (Slice slice : timeline.slices()) {
            Map<ByteString, Episode> continued = new HashMap<>();
            for (KeyDeletion deletion : newDeletions(slice, known)) {
                known = Math.max(known, deletion.getFirstRevision());
                Episode episode = deletion.getRevisions() == 1 ? null : falling.get(deletion.getPrefix());
                // A minute in which new keys have replaced the deleted ones is not part of a loss.
                if (episode == null || 2 * (episode.after() - deletion.getKeysAfter()) < deletion.getKeys()) {
                    episode = new Episode(new ArrayList<>(), new ArrayList<>());
                    episodes.add(episode);
                }
                episode.slices.add(slice);
                episode.parts.add(deletion);
                if (deletion.getRevisions() > 1) {
                    continued.put(deletion.getPrefix(), episode);
                }
            }
            falling = continued;
        }
        return episodes;
    }

    /** Returns the deletions of the member that has applied the most in a minute. */
    private static List<KeyDeletion> newDeletions(Slice slice, long knownRevision) {
        return slice.minutes().stream()
                .map(minute -> minute.vitals().getDeletionsList().stream()
                        .filter(deletion -> deletion.getFirstRevision() > knownRevision)
                        .toList())
                .max(Comparator.comparingLong(deletions ->
                        deletions.stream().mapToLong(KeyDeletion::getKeys).sum()))
                .orElseThrow();
    }

    /** A directory's sums include its subdirectories and its large revisions, so each loss must be reported once. */
    private static List<Episode> distinct(List<Episode> episodes) {
        List<Episode> kept = new ArrayList<>();
        for (Episode episode : episodes.stream()
                .sorted(Comparator.comparing((Episode each) -> !each.isOneRevision())
                        .thenComparingInt(each -> -each.prefix().size()))
                .toList()) {
            List<Episode> inside = kept.stream().filter(episode::contains).toList();
            long unexplained = episode.before()
                    - episode.after()
                    - inside.stream().mapToLong(Episode::keys).sum();
            if (inside.isEmpty() || unexplained >= Math.max(MIN_LOST_KEYS, (1 - EXPLAINED_SHARE) * episode.keys())) {
                // A few single requests stay, because they can be reverted exactly.
                kept.removeAll(inside.stream()
                        .filter(part -> inside.size() > FEW_REVISIONS || !part.isOneRevision())
                        .toList());
                kept.add(episode);
            }
        }
        return kept;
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
        // A row has only the revision of its largest deletion.
        if (episode.isOneRevision() && (!exact.isEmpty() || episode.first().getLease() != 0)) {
            return exact;
        }
        return 2 * nearby.sum(CostRow::getDeletedKeys) >= episode.keys() ? nearby : rows.where(_ -> false);
    }

    private static boolean isByLeases(Episode episode, Rows deleters) {
        // One revision ends only one lease.
        return deleters.isEmpty()
                && (!episode.isOneRevision() || episode.first().getLease() != 0)
                && episode.sum(KeyDeletion::getLeasedKeys) >= EXPLAINED_SHARE * episode.keys();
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
                    + (episode.first().getLease() != 0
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
        if (revision - 1 < timeline.slices().getLast().newest().getCompactedRevision()) {
            next = "Revision " + (revision - 1)
                    + " is compacted. Restore the keys from a backup, such as with revert --backup-url.";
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
