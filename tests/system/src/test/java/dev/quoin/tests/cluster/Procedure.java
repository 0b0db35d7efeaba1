package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** The procedures of the manual that read or change a member's files. Each one asserts its effect. */
enum Procedure {
    ONLINE_SNAPSHOT(Procedure::onlineSnapshot),
    OFFLINE_SNAPSHOT(Procedure::offlineSnapshot),
    BACKUP(Procedure::backup),
    EXPORT_AND_IMPORT(Procedure::exportAndImport),
    CHANGE_BACKEND(Procedure::changeBackend),
    DEFRAGMENT(Procedure::defragment),
    OFFLINE_DEFRAGMENT(Procedure::offlineDefragment),
    ENCRYPTION(Procedure::encryption),
    REPLACE_DISK(Procedure::replaceDisk),
    QUORUM_LOSS(Procedure::quorumLoss);

    private static final int GARBAGE_VERSIONS = 40;
    private static final int GARBAGE_VALUE_BYTES = 500_000;

    @SuppressWarnings("ImmutableEnumChecker") // the steps are static methods
    private final Steps steps;

    private interface Steps {
        void run(ProcedureRun run) throws IOException;
    }

    Procedure(Steps steps) {
        this.steps = steps;
    }

    void run(ProcedureRun run) throws IOException {
        steps.run(run);
    }

    private static void onlineSnapshot(ProcedureRun run) {
        Member member = run.member();
        MemberState state = MemberState.of(member);
        Path file = run.file("snapshot.db");
        if (run.storage().encrypted()) {
            run.ctl(member, "snapshot", "save", file.toString(), "--encrypt-with=" + run.keyFile());
        } else {
            run.ctl(member, "snapshot", "save", file.toString());
        }
        member.kill();
        run.requireEncryptedAsConfigured(file);

        Member restored = run.restore("snapshot", "restore", file.toString());
        state.requireBumpedOn(restored);
        run.requireInService(restored);
    }

    /** The member is killed, so its last writes are only in its log. */
    private static void offlineSnapshot(ProcedureRun run) {
        Member member = run.member();
        MemberState state = MemberState.of(member);
        member.kill();
        Path file = run.file("snapshot.db");
        run.utl("snapshot", "save", file.toString(), dataDir(member));
        run.requireEncryptedAsConfigured(file);
        restoreWithHistory(run, state, "snapshot", "restore", file.toString());
    }

    /** The base has the store's data, and the segments have a later write. */
    private static void backup(ProcedureRun run) {
        Member member = run.member();
        member.stop();
        BackupArchive archive = BackupArchive.in(run.file("backup"));
        archive.enable(member.spec()).flag("--backup-interval", "100ms");
        member.start();
        BackupArchive.awaitCurrent(member.spec());
        try (MemberClient client = member.client()) {
            client.put("after the base", "value");
        }
        MemberState state = MemberState.of(member);
        BackupArchive.awaitCurrent(member.spec());
        member.kill();

        String url = "--backup-url=" + archive.url();
        run.utlWithVariables("backup", "verify", url);
        restoreWithHistory(run, state, "backup", "restore", url);
        Path file = run.file("snapshot.db");
        run.utlWithVariables("backup", "save", file.toString(), url);
        run.requireEncryptedAsConfigured(file);
        restoreWithHistory(run, state, "snapshot", "restore", file.toString());
    }

    private static void restoreWithHistory(
            ProcedureRun run, MemberState state, String command, String action, String source) {
        Member restored = run.restore(command, action, source, "--bump-revision=0");
        state.requireOn(restored);
        run.requireInService(restored);
    }

    /** Imports etcd's directory with the tool, and then in place at the member's start. */
    private static void exportAndImport(ProcedureRun run) {
        assumeTrue(Peer.findNewest().isPresent(), Peer.missing());
        Peer etcd = Peer.findNewest().orElseThrow();
        Member member = run.member();
        MemberState state = MemberState.of(member);
        member.stop();
        Path exported = run.file("etcd");
        run.utl("export", dataDir(member), "--to-etcd=" + exported, "--plaintext", "--etcd-version=" + etcd.version());
        start(member, etcd.server(), exported);
        state.requireOn(member);
        member.stop();

        Path imported = run.file("imported");
        run.utl(
                "import",
                "--from-etcd=" + exported,
                "--data-dir=" + imported,
                "--backend=" + run.storage().backend());
        start(member, ServerProgram.underTest(), imported);
        state.requireOn(member);
        run.requireInService(member);

        member.spec().flag("--import-etcd-data", "true");
        start(member, ServerProgram.underTest(), exported);
        state.requireOn(member);
        run.requireInService(member);
    }

    private static void changeBackend(ProcedureRun run) {
        Member member = run.member();
        MemberState state = MemberState.of(member);
        for (Storage next : List.of(run.storage().onNextBackend(), run.storage())) {
            member.stop();
            Path copy = run.file(next.backend());
            run.utl(
                    "migrate",
                    "--from-dir=" + member.spec().dataDir(),
                    "--to-dir=" + copy,
                    "--to-backend=" + next.backend());
            run.change(member, next);
            start(member, member.spec().program(), copy);
            state.requireOn(member);
        }
        run.requireInService(member);
    }

    private static void defragment(ProcedureRun run) {
        freesSpace(run, member -> run.ctl(member, "defrag", "--cluster"));
    }

    private static void offlineDefragment(ProcedureRun run) {
        freesSpace(run, member -> {
            member.stop();
            run.utl("defrag", dataDir(member));
        });
    }

    /** No write follows the compaction, as during a {@code NOSPACE} alarm. The log keeps deleted values for longer. */
    private static void freesSpace(ProcedureRun run, Consumer<Member> defragment) {
        Member member = run.member();
        ByteString secret = run.bytes(64);
        try (MemberClient client = member.client()) {
            client.put(ProcedureRun.text("old/small"), secret);
            for (int i = 0; i < GARBAGE_VERSIONS; i++) {
                client.put(ProcedureRun.text("old/large"), secret.concat(run.bytes(GARBAGE_VALUE_BYTES)));
            }
        }
        // The restart moves the values from memory to the store's files.
        restart(member);
        Path store = member.spec().dataDir().resolve("member/store");
        long before = ProcedureRun.size(store);
        assertThat(ProcedureRun.filesWith(secret, store).isEmpty())
                .isEqualTo(run.storage().encrypted());
        long revision;
        try (MemberClient client = member.client()) {
            revision = ProcedureRun.delete(client, "old/", "old0");
        }
        run.ctl(member, "compaction", "--physical", Long.toString(revision));
        MemberState state = MemberState.of(member);

        defragment.accept(member);
        assertThat(before - ProcedureRun.size(store))
                .as("freed bytes of %d", before)
                .isGreaterThan(GARBAGE_VERSIONS * GARBAGE_VALUE_BYTES * 9L / 10);
        assertThat(ProcedureRun.filesWith(secret, store))
                .as("files with the deleted value")
                .isEmpty();
        member.kill();
        member.start();
        state.requireOn(member);
        run.requireInService(member);
    }

    /** Enables encryption if it is off, rotates the key, and disables encryption. */
    private static void encryption(ProcedureRun run) throws IOException {
        Member member = run.member();
        MemberState state = MemberState.of(member);
        Path files = member.spec().dataDir();
        if (!run.storage().encrypted()) {
            run.change(member, run.storage().withEncryption(true));
            restart(member);
            state.requireOn(member);
            run.requireEncryptedAsConfigured(files);
        }

        run.writeKeys("second", "first");
        restart(member);
        Eventually.until("the end of the rotation", () -> member.timesLogged("finished re-encrypting") > 0);
        run.writeKeys("second");
        restart(member);
        state.requireOn(member);
        run.requireEncryptedAsConfigured(files);

        member.spec().flag("--encryption", "false");
        restart(member);
        member.spec().without("--encryption");
        run.change(member, run.storage().withEncryption(false));
        restart(member);
        state.requireOn(member);
        run.requireInService(member);
    }

    /** The members keep a short log, so that the new one needs a snapshot. */
    private static void replaceDisk(ProcedureRun run) {
        Members members = run.cluster(3)
                .each(spec -> spec.flag("--snapshot-count", "10")
                        .flag("--snapshot-catchup-entries", "10")
                        .flag("--raft-segment-bytes", "64KiB"))
                .start();
        run.fill(members.leader());
        Member lost = members.others(members.leader()).getFirst();
        MemberState state = MemberState.of(lost);
        long id = lost.id();
        lost.kill();
        lost.wipe();
        new Membership(members).remove(id);
        members.left(lost);

        Member added = add(run, members);
        state.requireOn(added);
        run.requireInService(added);
    }

    private static void quorumLoss(ProcedureRun run) {
        Members members = run.cluster(2).start();
        Member survivor = members.get(0);
        Member lost = members.get(1);
        run.fill(survivor);
        MemberState state = MemberState.of(survivor);
        members.all().forEach(Member::kill);
        members.left(lost);
        survivor.spec().flag("--force-new-cluster", "true");
        survivor.start();
        state.requireContentOn(survivor);

        Member added = add(run, members);
        MemberState.of(survivor).requireOn(added);
        run.requireInService(added);
    }

    private static Member add(ProcedureRun run, Members members) {
        Member added = new Membership(members).add(false);
        run.configure(added.spec());
        members.joined(added);
        added.start();
        return added;
    }

    private static String dataDir(Member member) {
        return "--data-dir=" + member.spec().dataDir();
    }

    private static void start(Member member, ServerProgram program, Path dataDir) {
        member.spec().program(program).flag("--data-dir", dataDir.toString());
        member.start();
    }

    private static void restart(Member member) {
        member.stop();
        member.start();
    }
}
