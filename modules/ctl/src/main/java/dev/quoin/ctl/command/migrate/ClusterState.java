package dev.quoin.ctl.command.migrate;

import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.text.HumanBytes;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.StatusResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of all members, and the checks that must pass before a member is migrated. */
record ClusterState(List<MemberState> members) {
    /** The number of log entries by which a member may lag. Some lag is normal while clients are writing. */
    private static final long MAX_LAG = 1000;

    private static final String KNOWN = "3\\.[567]\\..*";

    static ClusterState of(Run run) {
        MemberListRequest request =
                MemberListRequest.newBuilder().setLinearizable(true).build();
        try (Client client = run.open()) {
            List<Member> members = client.call(
                            EtcdMethods.MEMBER_LIST, request, MemberListResponse.class, run.freshLimit())
                    .getMembersList();
            return new ClusterState(
                    members.stream().map(member -> MemberState.of(run, member)).toList());
        } catch (RpcException e) {
            throw run.failure(ExitCode.ERROR, "cannot list the members", e);
        }
    }

    /**
     * Queries the same members again. Each member is contacted at its own URLs, because the endpoint that provided the
     * member list may be down.
     */
    ClusterState refresh(Run run) {
        return new ClusterState(
                members.stream().map(seen -> MemberState.of(run, seen.member())).toList());
    }

    /** Returns the next member to migrate, or null. The leader is last, because its restart is the most disruptive. */
    @Nullable
    MemberState next(Program wanted) {
        return members.stream()
                .filter(member -> !member.runs(wanted))
                .min(Comparator.comparing(MemberState::isLeader)
                        .thenComparing(member -> member.member().getName()))
                .orElse(null);
    }

    /** Returns one line for each problem that blocks the migration. */
    List<String> blockers(Run run) {
        List<String> found = new ArrayList<>();
        long committed = members.stream()
                .mapToLong(seen -> seen.status().getRaftIndex())
                .max()
                .orElse(0);
        for (MemberState seen : members) {
            StatusResponse status = seen.status();
            if (seen.program() == null) {
                found.add(seen.name() + " does not respond: " + seen.error());
                continue;
            }
            if (status.getIsLearner()) {
                found.add(seen.name() + " is a learner: promote it or remove it first");
            }
            if (!status.getVersion().matches(KNOWN)) {
                found.add(seen.name() + " serves version " + Raw.ofText(status.getVersion())
                        + ": upgrade it to 3.5, 3.6 or 3.7 first");
            }
            if (status.getDowngradeInfo().getEnabled()) {
                found.add("the cluster is being downgraded to "
                        + Raw.ofText(status.getDowngradeInfo().getTargetVersion())
                        + ": wait for the downgrade to finish, or cancel it with downgrade cancel");
            }
            status.getErrorsList().forEach(error -> found.add(seen.name() + " reports: " + Raw.ofText(error)));
            if (committed - status.getRaftAppliedIndex() > MAX_LAG) {
                found.add(seen.name() + " is " + (committed - status.getRaftAppliedIndex()) + " entries behind");
            }
        }
        if (found.isEmpty()) {
            found.addAll(MembershipComparison.blockers(run, this));
        }
        return found.isEmpty()
                ? HashComparison.blockers(run, members)
                : found.stream().distinct().toList();
    }

    /** Returns a line for each peer certificate that would prevent members from reconnecting. */
    List<String> certificateFaults() {
        return members.stream()
                .flatMap(seen -> seen.member().getPeerURLsList().stream())
                .flatMap(url -> PeerCertificate.fault(url, Instant.now()).stream())
                .toList();
    }

    /** Returns a line if an etcd member serves v2 keys, which a migration to Quoin would lose. */
    List<String> v2Faults(Run run) {
        return members.stream()
                .filter(seen -> V2Data.isServedBy(run, seen))
                .limit(1)
                .map(seen -> seen.name() + " has keys of the v2 API, which are not migrated: copy them to the v3 API"
                        + " if you need them, then add --discard-v2-keys")
                .toList();
    }

    /**
     * Returns the oldest etcd version among the members, as major.minor. A member that does not run etcd contributes
     * its storage version instead. If no member reports a known version, the result is 3.6.
     */
    String etcdVersion() {
        return members.stream()
                .map(seen -> seen.runs(Program.ETCD)
                        ? seen.status().getVersion()
                        : seen.status().getStorageVersion())
                .filter(version -> version.matches(KNOWN))
                .map(version -> version.substring(0, 3))
                .sorted()
                .findFirst()
                .orElse("3.6");
    }

    void print(Run run) {
        for (MemberState seen : members) {
            StatusResponse status = seen.status();
            Program program = seen.program();
            run.out()
                    .println("  " + seen.name() + ": "
                            + (program == null
                                    ? "does not respond"
                                    : program.text + " " + Raw.ofText(status.getVersion())
                                            + (seen.isLeader() ? ", leader" : "") + ", "
                                            + HumanBytes.format(status.getDbSize())));
        }
    }

    /** Returns a line for each etcd release whose data can diverge from Quoin's in a mixed cluster. */
    List<String> releaseFaults() {
        return members.stream()
                .filter(seen -> seen.runs(Program.ETCD))
                .flatMap(seen -> EtcdReleases.upgradeFor(seen.status().getVersion()).stream())
                .distinct()
                .map(release -> "upgrade etcd to " + release + " or later before it shares"
                        + " a cluster with Quoin. Earlier releases apply some transactions without permission or"
                        + " despite a NOSPACE alarm. Quoin refuses those, so the members' data would diverge.")
                .toList();
    }
}
