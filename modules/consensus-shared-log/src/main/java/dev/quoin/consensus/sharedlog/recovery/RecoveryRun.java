package dev.quoin.consensus.sharedlog.recovery;

import dev.quoin.api.consensus.LogRecovery;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.consensus.sharedlog.recovery.MemberReport.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Moves a cluster to a new log. One member, the source, starts that log from its state. Another member may follow only
 * if the source has all of its entries, so no write is erased. Each step is derived from the members' reports, so a run
 * can be repeated.
 */
public final class RecoveryRun {
    private static final int MAX_PAUSES = 60;
    private static final String RESTART = "restart all members on an empty log, and run this command again";

    private final LogRecovery tool;
    private final List<MemberReport> reports = new ArrayList<>();

    /** Prepares one run. */
    public RecoveryRun(LogRecovery tool) {
        this.tool = tool;
    }

    /**
     * Runs the recovery.
     *
     * @throws ClusterException with the operator's next step
     */
    public void run() {
        tool.members().forEach(this::survey);
        MemberReport source = chooseSource();
        requireOneLog(reports);
        List<MemberReport> waiting = reports.stream()
                .filter(each -> each.id() != source.id() && !hasLog(each))
                .toList();
        List<MemberReport> others =
                waiting.stream().filter(each -> !mayFollow(each, source)).toList();
        others.forEach(other -> tool.print(difference(source, other)));
        boolean complete = others.isEmpty() && reports.size() == tool.members().size();
        requireConsent(source, !others.isEmpty());
        if (tool.isDryRun()) {
            tool.print("dry run: the cluster would continue from member " + source.name());
            return;
        }
        // An abandoned member with the source's seed followed the same log, so that log was rewound and not recovered.
        if (!hasLog(source) || others.stream().anyMatch(other -> other.seedIndex() == source.seedIndex())) {
            reports.stream()
                    .sorted(Comparator.comparing(member -> !hasLog(member)))
                    .forEach(this::announceLoss);
        }
        waiting.forEach(this::unbind);
        if (!hasLog(source)) {
            move(source, 0, 0);
            tool.print("member " + source.name()
                    + (source.status() == Status.UNBOUND ? " continues its log" : " starts a new log") + " at index "
                    + source.applied());
        }
        List<MemberReport> joining =
                waiting.stream().filter(each -> mayFollow(each, source)).toList();
        joining.forEach(member -> join(member, awaitFollowing(source)));
        requireOneLog(reports.stream()
                .filter(each -> hasLog(each) || mayFollow(each, source))
                .map(this::awaitFollowing)
                .toList());
        conclude(source, others, complete);
    }

    private void requireConsent(MemberReport source, boolean abandonsWrites) {
        boolean abandonsMembers =
                !hasLog(source) && reports.size() < tool.members().size();
        if ((abandonsWrites || abandonsMembers) && tool.source() == 0) {
            throw refusal(
                    "no member is known to have all writes: start the unreachable members, if any, or choose the state to keep with --from=ID");
        }
        if (abandonsMembers && !tool.isOldLogDisabled()) {
            throw refusal(
                    "an unreachable member could serve from the old log and split the cluster: revoke all access to that log, and confirm with --old-log-disabled");
        }
    }

    /** Unlike the checksums, the start of a log can be compared however far the members are apart. */
    private static void requireOneLog(List<MemberReport> members) {
        long logs = members.stream()
                .filter(each -> each.status() == Status.FOLLOWING)
                .mapToLong(MemberReport::seedIndex)
                .distinct()
                .count();
        if (logs > 1) {
            throw refusal("the members use different logs: " + RESTART);
        }
    }

    private void survey(long id, String address) {
        String member = "member " + Long.toHexString(id) + " (" + address + ")";
        try {
            MemberReport report = ask(id);
            reports.add(report);
            tool.print(member + " is at index " + report.applied() + " and " + report.status().text);
        } catch (ClusterException e) {
            tool.print(member + " is unreachable: " + e.getMessage());
        }
    }

    private MemberReport ask(long id) {
        MemberReport report = MemberReport.decode(tool.call(id, MemberReport.RPC, new byte[] {1}));
        if (report.id() != id) {
            throw refusal("its peer URL belongs to member " + report.name());
        }
        return report;
    }

    private static boolean hasLog(MemberReport report) {
        return report.status() == Status.FOLLOWING || report.status() == Status.JOINING;
    }

    /** Prefers a member that has a log, because a second log would split the cluster. */
    private MemberReport chooseSource() {
        MemberReport source = reports.stream()
                .filter(each -> tool.source() == 0 || each.id() == tool.source())
                .max(Comparator.comparing((MemberReport each) -> hasLog(each) && each.applied() > 0)
                        .thenComparingLong(MemberReport::applied))
                .orElseThrow(() ->
                        refusal(tool.source() == 0 ? "no member is reachable" : "--from names no reachable member"));
        for (MemberReport other : reports) {
            boolean mayServe = other.applied() > 0 && (hasLog(other) || other.status() == Status.UNKNOWN);
            if (!hasLog(source) && mayServe) {
                throw refusal("member " + other.name() + " may still use the old log: " + RESTART);
            }
            if (hasLog(other) && other.forkWith(source) != 0) {
                tool.print(difference(source, other));
                throw refusal("the members use different logs: " + RESTART);
            }
        }
        return source;
    }

    private static String difference(MemberReport source, MemberReport other) {
        long fork = other.forkWith(source);
        if (fork != 0) {
            return "members have forked at index %d; writes since then: %d on member %s, %d on member %s"
                    .formatted(fork, source.writesFrom(fork), source.name(), other.writesFrom(fork), other.name());
        }
        return "member " + other.name()
                + (source.isPrefixOf(other) ? " is ahead of" : " has no recent checksum in common with") + " member "
                + source.name();
    }

    /** An unbound member already matches its log, and the source admits it only if they share that log. */
    private static boolean mayFollow(MemberReport member, MemberReport source) {
        return member.isPrefixOf(source)
                || (member.status() == Status.UNBOUND
                        && member.applied() <= source.applied()
                        && member.forkWith(source) == 0);
    }

    private void join(MemberReport member, MemberReport source) {
        if (member.status() == Status.UNBOUND) {
            return;
        }
        if (member.applied() > source.seedIndex()) {
            throw refusal("member " + member.name() + " cannot rejoin the log of member " + source.name()
                    + ": check its log settings, or " + RESTART);
        }
        if (member.status() != Status.WAITING) {
            move(member, source.position(), source.sum());
        }
        tool.print("member " + member.name() + " joins the new log");
    }

    /**
     * Even if all members agree, a crash may have undone a write that one of them had acknowledged. Members with a log
     * come first, because they may refuse.
     */
    private void announceLoss(MemberReport member) {
        try {
            tool.announceLoss(member.id());
        } catch (ClusterException e) {
            throw cannotMove(member, e);
        }
    }

    /** A member that stayed bound to the old log could serve from it beside the new one. */
    private void unbind(MemberReport member) {
        try {
            tool.call(member.id(), MoveRequest.UNBIND_RPC, new byte[0]);
        } catch (ClusterException e) {
            // An earlier release has no binding.
            if (e.reason() != Reason.UNSUPPORTED) {
                throw cannotMove(member, e);
            }
        }
    }

    private void move(MemberReport member, long position, int sum) {
        try {
            tool.call(
                    member.id(),
                    MoveRequest.RPC,
                    new MoveRequest(member.id(), member.applied(), position, sum).encode());
        } catch (ClusterException e) {
            throw cannotMove(member, e);
        }
    }

    private MemberReport awaitFollowing(MemberReport member) {
        for (int i = 0; i < MAX_PAUSES; i++) {
            MemberReport now = ask(member.id());
            if (now.status() == Status.FOLLOWING) {
                return now;
            }
            tool.pause();
        }
        throw refusal(
                "member " + member.name() + " has not caught up yet: check its log output, and run this command again");
    }

    private void conclude(MemberReport source, List<MemberReport> others, boolean complete) {
        others.forEach(other -> tool.print("member " + other.name()
                + " keeps its data and does not serve: remove it, and add it again with a new data directory"));
        if (!complete && tool.source() == 0) {
            throw refusal("not all members are known to match the log of member " + source.name()
                    + "; to keep another state instead, " + RESTART);
        }
        tool.print(
                complete
                        ? "all members match the log"
                        : "the cluster continues from member " + source.name()
                                + "; run this command again if an unreachable member returns");
    }

    private static ClusterException refusal(String message) {
        return new ClusterException(Reason.REJECTED, message);
    }

    private static ClusterException cannotMove(MemberReport member, ClusterException cause) {
        return refusal(
                "cannot move member " + member.name() + ": " + cause.getMessage() + "; then run this command again");
    }
}
