package dev.quoin.tests.torture.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmMember;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmResponse;
import dev.quoin.protocol.rpc.AuthEnableRequest;
import dev.quoin.protocol.rpc.AuthUserAddRequest;
import dev.quoin.protocol.rpc.AuthUserGrantRoleRequest;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberListRequest;
import dev.quoin.protocol.rpc.MemberListResponse;
import dev.quoin.protocol.rpc.MemberPromoteRequest;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.tests.torture.machine.Shell;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Follows the manual's procedures for repairing, adding and removing members. Each step is retried until it succeeds or
 * the run ends, because other faults may be active. The caller sets the time limit. One procedure runs at a time.
 */
public final class Operator {
    private static final List<String> CLONE_REFUSALS = List.of("another process is already running as member");
    private static final List<String> WIPE_REFUSALS = List.of(
            "has already been bootstrapped",
            "names no other member to repair it from",
            // A member that once joined may have an outdated --initial-cluster.
            "error validating peerURLs",
            "the shared log holds only recent writes");

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
    private static final int FATAL_EXIT_CODE = 3;

    /** The exit codes after an error at startup, and after a fatal error of a running member. */
    private static final List<Integer> ERROR_EXIT_CODES = List.of(1, 3);

    private final Cluster cluster;
    private final Journal journal;
    private volatile String progress = "";

    private enum Joining {
        VOTER(""),
        LEARNER(" as a learner, and promoted it"),
        REPLICA(" as a read replica");

        private final String description;

        Joining(String description) {
            this.description = description;
        }
    }

    public Operator(Cluster cluster, Journal journal) {
        this.cluster = cluster;
        this.journal = journal;
    }

    /** Describes the current step and its last error. */
    public String progress() {
        return progress;
    }

    /** Adds the user {@code root} to a new cluster, and enables authentication. */
    public void enableAuthentication() {
        String root = RootToken.USER;
        setUp(
                EtcdMethods.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName(root)
                        .setPassword(RootToken.PASSWORD)
                        .build());
        setUp(
                EtcdMethods.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(root)
                        .setRole(root)
                        .build());
        setUp(EtcdMethods.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
        journal.event("enabled authentication");
    }

    private void setUp(EtcdMethods method, Message request) {
        List<String> alreadyDone = List.of(EtcdError.USER_ALREADY_EXIST.text(), EtcdError.USER_EMPTY.text());
        retry("call " + method, () -> {
            try {
                process(any(cluster.members()))
                        .call(Incarnation.ANONYMOUS, Incarnation.TIMEOUT, method, request, Message.class);
            } catch (StatusRuntimeException e) {
                if (!alreadyDone.contains(String.valueOf(e.getStatus().getDescription()))) {
                    throw e;
                }
            }
        });
    }

    /** Adds learners and promotes them, one at a time, until the cluster has its size. */
    public void addMissingVoters() {
        while (cluster.lacksVoters()) {
            Member joining = cluster.spare();
            add(joining, cluster.members(), Joining.LEARNER);
            cluster.addedVoter(joining);
        }
    }

    /** Adds the read replicas, one at a time. */
    public void addReplicas() {
        for (Member replica : cluster.replicaMachines()) {
            replica.flag("--read-replica", "true");
            add(replica, cluster.members(), Joining.REPLICA);
            cluster.addedReplica(replica);
        }
    }

    /**
     * Repairs a member whose files were damaged, as "Replace a lost disk" describes. A member that still runs is
     * replaced too, because damage that it has not read yet could later coincide with another fault.
     */
    public void repair(Member damaged) {
        retry("wait for " + damaged + " to serve or exit", () -> {
            if (!damaged.hasExited()) {
                // A hash reads all keys and their history.
                read(damaged);
                call(damaged, EtcdMethods.MAINTENANCE_HASH_KV, HashKVRequest.getDefaultInstance());
            }
        });
        if (damaged.hasExited()) {
            boolean namesFile =
                    damaged.log().tail().contains(damaged.dataDirectory().toString());
            journal.require(
                    ERROR_EXIT_CODES.contains(damaged.exitCode()) && namesFile,
                    () -> "a member with damaged files must exit with code 1 or 3 and name the file, but "
                            + damaged.describeExit());
            journal.count("damaged members that exited", 1);
        } else {
            journal.count("damaged members that kept serving", 1);
        }
        replace(damaged);
    }

    /** Waits until a member or its clone has exited, and then replaces the member. */
    public void resolveClone(Member original, Member copy) {
        progress = "see " + original + " or its clone on " + copy + " exit";
        while (!original.hasExited() && !copy.hasExited()) {
            journal.sleep(RETRY_INTERVAL);
        }
        requireExpectedExit(original, CLONE_REFUSALS);
        requireExpectedExit(copy, CLONE_REFUSALS);
        journal.count(original.hasExited() ? "cloned members that exited" : "clones that exited", 1);
        copy.kill();
        replace(original);
    }

    /** Waits until a member of a shared log that has restarted without data serves or exits, and then replaces it. */
    public void resolveWipe(Member wiped) {
        awaitExitOrService(wiped);
        requireExpectedExit(wiped, WIPE_REFUSALS);
        journal.count(wiped.hasExited() ? "wiped members that exited" : "wiped members that served", 1);
        replace(wiped);
    }

    /**
     * Waits until a Raft member that has restarted without data has repaired itself, or replaces it after it has been
     * refused. A sole founder is refused even with automatic repair.
     */
    public void resolveRaftWipe(Member wiped) {
        if (cluster.repairsItself() && !wiped.foundsAlone()) {
            superviseUntilVoting(wiped);
        } else {
            awaitExitOrService(wiped);
        }
        if (!wiped.hasExited()) {
            journal.require(cluster.repairsItself(), () -> wiped + " has lost its data, but serves");
            journal.count("automatic repairs of wiped directories", 1);
            keep(wiped);
            return;
        }
        requireRefusalOfWiped(wiped);
        restart(wiped);
        awaitExitOrService(wiped);
        requireRefusalOfWiped(wiped);
        journal.count("wiped members that exited", 1);
        replace(wiped);
    }

    private void requireRefusalOfWiped(Member wiped) {
        journal.require(
                wiped.hasExited() && !wiped.hasLogged("ready to serve client requests"),
                () -> wiped + " has lost its data, but has served:\n" + wiped.lastOutput());
        requireExpectedExit(wiped, WIPE_REFUSALS);
    }

    /**
     * Waits until each member with another history has exited, also after a restart, and replaces those members. With
     * automatic repair, a member may serve instead, and the caller checks that it has a new ID.
     */
    public void resolveDivergence(List<Member> diverged) {
        List<Member> refused = new ArrayList<>();
        for (Member member : diverged) {
            awaitExitOrService(member);
            if (member.hasExited()) {
                requireRefusalOfDiverged(member);
                restart(member);
                awaitExitOrService(member);
                requireRefusalOfDiverged(member);
                journal.count("diverged members that exited", 1);
                refused.add(member);
            } else {
                journal.require(cluster.repairsItself(), () -> member + " has another history, but serves");
                journal.count("diverged members that repaired themselves", 1);
                keep(member);
            }
        }
        replace(refused);
    }

    private void requireRefusalOfDiverged(Member member) {
        journal.require(
                member.hasExitedAsDiverged(),
                () -> member + " has another history, but has not exited with \"" + Member.DIVERGED_ERROR
                        + "\". Its last output:\n" + member.lastOutput());
        journal.require(
                Files.exists(member.dataDirectory().resolve("member/identity")),
                () -> member + " has diverged, and has not kept its files");
    }

    /** With automatic repair, a fatal error is no final exit, because the next process asks for the repair. */
    private void awaitExitOrService(Member member) {
        retry("wait for " + member + " to serve or exit", () -> {
            if (cluster.repairsItself() && member.hasExited() && member.exitCode() == FATAL_EXIT_CODE) {
                restart(member);
            }
            if (!member.hasExited()) {
                read(member);
            }
        });
    }

    private static void restart(Member member) {
        member.kill();
        member.start();
    }

    /** Treats a member that has repaired itself as healthy again, and deletes the files that it has moved aside. */
    private static void keep(Member repaired) {
        Shell.run("rm -rf \"$1\"/damaged-*", repaired.dataDirectory());
        repaired.setMayFail(false);
    }

    private void requireExpectedExit(Member member, List<String> messages) {
        journal.require(
                !member.hasExited() || messages.stream().anyMatch(member::hasLogged),
                () -> "expected one of the messages " + messages + ", but " + member.describeExit());
    }

    private void replace(Member member) {
        replace(List.of(member));
    }

    /** Removes all before it adds any, because a cluster adds no voter while another one is down. */
    private void replace(List<Member> lost) {
        lost.forEach(Member::kill);
        List<Member> others = new ArrayList<>(cluster.members());
        others.removeAll(lost);
        lost.forEach(member -> remove(member, others));
        for (Member member : lost) {
            add(member, others, Joining.VOTER);
            others.add(member);
        }
    }

    /** Lists the current members in a member's flags, as the manual recommends for automatic repair. */
    public void updateInitialCluster(Member member) {
        member.setInitialCluster(cluster.servers());
    }

    /**
     * Waits until a member with damaged files has repaired itself, and changes no membership. A member that has not
     * noticed the damage loses its data directory instead, because the damage could later coincide with another fault.
     */
    public void awaitAutomaticRepair(Member damaged) {
        superviseUntilVoting(damaged);
        // The first repair keeps its files here. They are deleted below, so every repair is the first.
        Path kept = damaged.dataDirectory().resolve("damaged-1");
        if (Files.exists(kept)) {
            journal.count("automatic repairs of damaged files", 1);
        } else {
            wipeAndRestart(damaged);
            superviseUntilVoting(damaged);
        }
        keep(damaged);
    }

    /** Restarts a member after each fatal error, as a service manager does, until it serves as a voter. */
    private void superviseUntilVoting(Member member) {
        retry("wait for the automatic repair of " + member, () -> {
            if (member.hasExited() && member.exitCode() == FATAL_EXIT_CODE) {
                restart(member);
            } else if (member.hasExited()) {
                // A damaged encryption header cannot be told from a wrong key, so it needs an operator.
                journal.require(cluster.isEncrypted(), () -> "with automatic repair, " + member.describeExit());
                wipeAndRestart(member);
            }
            // A learner refuses both requests. A hash reads all keys and their history.
            read(member);
            call(member, EtcdMethods.MAINTENANCE_HASH_KV, HashKVRequest.getDefaultInstance());
        });
    }

    private void wipeAndRestart(Member member) {
        member.kill();
        member.wipe();
        journal.count("automatic repairs of wiped directories", 1);
        member.start();
    }

    /**
     * Adds a member on the spare machine, and then removes another member. The caller must call {@link #retire}
     * afterwards. This method does not touch the process of the leaving member, so other faults can.
     */
    public void addAndRemove(Member leaving, boolean asLearner) {
        Member joining = cluster.spare();
        List<Member> old = cluster.members();
        add(joining, old, asLearner ? Joining.LEARNER : Joining.VOTER);
        leaving.setMayFail(true);
        List<Member> remaining = without(old, leaving);
        remaining.add(joining);
        remove(leaving, remaining);
    }

    /** Makes the machine of a removed member the spare one. */
    public void retire(Member removed) {
        removed.kill();
        cluster.replaced(removed, cluster.spare());
    }

    private void add(Member joining, List<Member> others, Joining role) {
        joining.wipe();
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addPeerURLs(joining.peerUrl())
                .setIsLearner(role != Joining.VOTER)
                .build();
        retry("add " + joining, () -> {
            if (find(joining, others).isEmpty()) {
                call(any(others), EtcdMethods.MEMBER_ADD, request);
            }
        });
        List<Member> all = new ArrayList<>(others);
        all.addAll(cluster.replicas());
        all.add(joining);
        cluster.upgrade(joining);
        joining.setInitialCluster(all);
        joining.flag("--initial-cluster-state", "existing");
        // Like etcd, a new member exits if it cannot reach the cluster. Its service manager then starts it again.
        joining.setMayFail(true);
        joining.start();
        retry("start " + joining, () -> {
            if (joining.hasExited()) {
                journal.event("starting " + joining + " again, after exit code " + joining.exitCode());
                restart(joining);
            }
            find(joining, others)
                    .filter(found -> found.getIsLearner() && role == Joining.LEARNER)
                    .ifPresent(learner -> promote(learner.getID(), others));
            read(joining);
        });
        joining.setMayFail(false);
        journal.event("added " + joining + role.description);
    }

    private static void promote(long id, List<Member> others) {
        call(
                any(others),
                EtcdMethods.MEMBER_PROMOTE,
                MemberPromoteRequest.newBuilder().setID(id).build());
    }

    private void remove(Member leaving, List<Member> others) {
        retry(
                "remove " + leaving,
                () -> find(leaving, others)
                        .ifPresent(found -> call(
                                any(others),
                                EtcdMethods.MEMBER_REMOVE,
                                MemberRemoveRequest.newBuilder()
                                        .setID(found.getID())
                                        .build())));
        retry("disarm the alarms of " + leaving, () -> disarmAlarmsOfRemovedMembers(any(others)));
        journal.event("removed " + leaving);
    }

    private static void disarmAlarmsOfRemovedMembers(Member via) {
        AlarmResponse active =
                (AlarmResponse) call(via, EtcdMethods.MAINTENANCE_ALARM, AlarmRequest.getDefaultInstance());
        MemberListResponse members = list(via);
        for (AlarmMember alarm : active.getAlarmsList()) {
            if (members.getMembersList().stream().noneMatch(member -> member.getID() == alarm.getMemberID())) {
                AlarmRequest disarm = AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setMemberID(alarm.getMemberID())
                        .setAlarm(alarm.getAlarm())
                        .build();
                call(via, EtcdMethods.MAINTENANCE_ALARM, disarm);
            }
        }
    }

    /** Finds a member by its peer URL. Its ID changes whenever it is replaced. */
    private static Optional<dev.quoin.protocol.rpc.Member> find(Member wanted, List<Member> others) {
        return list(any(others)).getMembersList().stream()
                .filter(member -> member.getPeerURLsList().contains(wanted.peerUrl()))
                .findFirst();
    }

    private static MemberListResponse list(Member via) {
        return (MemberListResponse) call(
                via,
                EtcdMethods.MEMBER_LIST,
                MemberListRequest.newBuilder().setLinearizable(true).build());
    }

    private static void read(Member member) {
        call(
                member,
                EtcdMethods.KV_RANGE,
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("health"))
                        .build());
    }

    private static Message call(Member member, EtcdMethods method, Message request) {
        return process(member).call(method, request, Message.class);
    }

    private static Incarnation process(Member member) {
        return member.process()
                .orElseThrow(Status.UNAVAILABLE.withDescription(member + " is stopped")::asRuntimeException);
    }

    private void retry(String step, Runnable attempt) {
        progress = step;
        while (true) {
            try {
                attempt.run();
                return;
            } catch (StatusRuntimeException e) {
                progress = step + ": " + e.getMessage();
                journal.history("operator: " + progress);
                journal.sleep(RETRY_INTERVAL);
            }
        }
    }

    private static Member any(List<Member> members) {
        return members.get(ThreadLocalRandom.current().nextInt(members.size()));
    }

    private static List<Member> without(List<Member> members, Member excluded) {
        List<Member> rest = new ArrayList<>(members);
        rest.remove(excluded);
        return rest;
    }
}
