package dev.quoin.testkit.cluster;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.rpc.AuthStatusResponse;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.LeaseLeasesResponse;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import java.time.Duration;
import java.util.List;

/** Compares the members of a quiet cluster with the log, with each other, and with themselves after a restart. */
final class FinalComparison {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final RangeRequest ALL_KEYS = RangeRequest.newBuilder()
            .setKey(ByteString.copyFrom(new byte[1]))
            .setRangeEnd(ByteString.copyFrom(new byte[1]))
            .build();

    private final World world;
    private final Roster roster;
    private final Liveness calls;

    FinalComparison(World world, Roster roster) {
        this.world = world;
        this.roster = roster;
        this.calls = new Liveness(world, "all faults are removed");
    }

    /** Runs the comparison. All members must have applied the whole log. */
    void run() {
        for (ClusterMember member : roster.members()) {
            try (var state = member.running().openState()) {
                long digest = StateDigest.of(state, world.factory.replicatedTables());
                world.checks.states.state(member.name(), world.checks.ledger.lastIndex(), digest);
            }
        }
        roster.members().forEach(member -> read(member, true));
        // As in etcd, a learner serves only serializable reads.
        List<ClusterMember> voters = roster.members().stream()
                .filter(member -> roster.voters().contains(member.id()))
                .toList();
        for (ClusterMember member : voters) {
            read(member, false);
            world.checks.states.hash(
                    member.name(), call(member, EtcdMethods.MAINTENANCE_HASH_KV).as(HashKVResponse.parser()));
        }
        voters.stream().filter(member -> member.hasInstalled).findFirst().ifPresent(this::compareWithRestart);
        // A recorded violation is thrown only at the next step of the simulation.
        world.simulation.runFor(Duration.ofMillis(1));
    }

    private void read(ClusterMember member, boolean serializable) {
        long began = serializable ? member.seenRevision() : world.checks.operations.begin();
        RangeRequest request =
                ALL_KEYS.toBuilder().setSerializable(serializable).build();
        world.checks.operations.range(
                began,
                request,
                calls.await(member, EtcdMethods.KV_RANGE, request).as(RangeResponse.parser()));
    }

    /** Checks that a snapshot has left the same state in memory as a start on the same store does. */
    private void compareWithRestart(ClusterMember member) {
        List<Long> voters = List.copyOf(roster.voters());
        String installed = describe(member);
        String installedMembers = describeMembers(member);
        member.stop();
        roster.start(member);
        world.simulation.runUntil(member.name() + " is ready again", member::isReady, TIMEOUT);
        requireEqual(member, installed, describe(member));
        String restartedMembers = describeMembers(member);
        // An automatic repair may promote its learner in the meantime.
        if (voters.equals(roster.voters())) {
            requireEqual(member, installedMembers, restartedMembers);
        }
    }

    private void requireEqual(ClusterMember member, String installed, String restarted) {
        world.checks.require(
                installed.equals(restarted),
                () -> member.name() + " differs after a snapshot and after a restart: " + installed + "; " + restarted);
    }

    /** Describes what a member derives from its store. With authentication, each call also needs a working token. */
    private String describe(ClusterMember member) {
        return Checks.oneLine(List.of(
                call(member, EtcdMethods.AUTH_STATUS).as(AuthStatusResponse.parser()).toBuilder()
                        .clearHeader(),
                call(member, EtcdMethods.LEASE_LEASES)
                        .as(LeaseLeasesResponse.parser())
                        .getLeasesList(),
                call(member, EtcdMethods.QUOTAS_LIST).as(QuotaListResponse.parser()).getQuotasList().stream()
                        .map(quota -> List.of(quota.getRule(), quota.getUsedKeys(), quota.getUsedBytes()))
                        .toList()));
    }

    private String describeMembers(ClusterMember member) {
        return Checks.oneLine(call(member, EtcdMethods.MEMBER_LIST)
                .as(MemberListResponse.parser())
                .getMembersList());
    }

    private Reply call(ClusterMember member, EtcdMethods method) {
        return calls.await(member, method, method.request());
    }
}
