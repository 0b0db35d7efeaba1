package dev.quoin.tests.cluster;

import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The ways in which a cluster of 3 Quoin members with default flags comes into being. */
enum Origin {
    FOUNDED,
    /** The first member founds the cluster alone, and keeps its flags, as under kubeadm. */
    GROWN,
    MIGRATED,
    RESTORED,
    FORCED,
    /** The members begin with the last distribution in {@code -Dquoin.former}. */
    UPGRADED;

    /** The {@linkplain StaleData#read value} that the cluster gets before its origin is complete. */
    static final String FIRST_VALUE = "before the origin";

    private static final int SIZE = 3;

    /** Returns all origins, or those in {@code -Dquoin.origins=grown,migrated}. */
    static Stream<Origin> selected() {
        String names = System.getProperty("quoin.origins");
        return names == null
                ? Stream.of(values())
                : Stream.of(names.toUpperCase(Locale.ROOT).split(",")).map(Origin::valueOf);
    }

    /** Starts a cluster of this origin. Skips the test if the program of its first members is missing. */
    Members start(Path directory) {
        StaleData.assumeRaft();
        Members members =
                Members.initialMembers(directory, Collections.nCopies(this == GROWN ? 1 : SIZE, firstProgram()));
        try {
            members.start();
            members.awaitRevision(StaleData.write(members.get(0), FIRST_VALUE));
            switch (this) {
                case FOUNDED -> {}
                case GROWN -> grow(members, ServerProgram.underTest());
                case MIGRATED, UPGRADED -> members.all().forEach(this::replaceProgram);
                case RESTORED -> restore(members, directory.resolve("origin.db"));
                case FORCED -> force(members);
            }
            return members;
        } catch (RuntimeException | AssertionError e) {
            members.close();
            throw e;
        }
    }

    private ServerProgram firstProgram() {
        if (this == MIGRATED) {
            Optional<Peer> etcd = Peer.findNewest();
            assumeTrue(etcd.isPresent(), Peer.missing());
            return etcd.get().server();
        }
        if (this == UPGRADED) {
            assumeFalse(UpgradeIT.PREVIOUS.isEmpty(), "-Dquoin.former names no distribution");
            return ServerProgram.quoin(UpgradeIT.PREVIOUS.getLast());
        }
        return ServerProgram.underTest();
    }

    private void replaceProgram(Member member) {
        member.stop();
        member.spec().program(ServerProgram.underTest());
        if (this == MIGRATED) {
            member.spec().flag("--import-etcd-data", "true");
        }
        member.start();
    }

    /** Adds learners that run a program, and promotes them, until the cluster has 3 voters. */
    static void grow(Members members, ServerProgram program) {
        Membership membership = new Membership(members);
        while (members.all().size() < SIZE) {
            Member learner = membership.add(true);
            members.joined(learner);
            learner.spec().program(program);
            learner.start();
            membership.promote(learner.id());
        }
    }

    private static void restore(Members members, Path snapshot) {
        String endpoint = "--endpoints=" + members.get(0).spec().ports().clientEndpoint();
        run("quoinctl", List.of(endpoint, "snapshot", "save", snapshot.toString()));
        members.all().forEach(Member::kill);
        for (Member member : members.all()) {
            member.wipe();
            List<String> words = new ArrayList<>(List.of("snapshot", "restore", snapshot.toString()));
            words.addAll(member.spec().restoreFlags());
            run("quoinutl", words);
        }
        members.start();
    }

    private static void force(Members members) {
        Member survivor = members.get(0);
        for (Member lost : members.others(survivor)) {
            lost.kill();
            members.left(lost);
        }
        survivor.stop();
        survivor.spec().flag("--force-new-cluster", "true");
        survivor.start();
        survivor.spec().without("--force-new-cluster");
        grow(members, ServerProgram.underTest());
    }

    /** Runs a program of the distribution, requires that it succeeds, and returns its output. */
    static String run(String program, List<String> arguments) {
        List<String> words = new ArrayList<>(arguments);
        words.addFirst(
                ServerProgram.underTest().executable().resolveSibling(program).toString());
        return new Command(words).run("", Eventually.TIMEOUT).expectSuccess().text();
    }
}
