package dev.quoin.training;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * The course of a training. The recorded node founds a cluster of three, leads, follows, and is left alone: one process
 * has to play every role, because Java cannot merge records. Protocols that the node does not serve are left out.
 *
 * @param flags those that choose plugins
 * @param transports the names of the chosen client transports
 */
record Training(Workspace work, List<String> flags, String transports) {
    /** Often enough for java to compile what a node does all the time, and to remember that it is warm. */
    private static final int ROUNDS = 400;

    /** A node gives memory back four to six seconds after its load; one that got little processor time never does. */
    private static final Duration QUIET = Duration.ofSeconds(8);

    void run(boolean peers) throws IOException {
        Founding founding = new Founding(work, flags);
        List<Member> members = peers ? founding.three() : founding.one();
        Member recorded = members.getFirst();
        // The client's HTTP/2 lies in that folder.
        if (transports.contains("grpc") && work.has("plugins/grpc")) {
            askOverGrpc(members);
        }
        if (transports.contains("http")) {
            JsonRequests.ask(recorded, ROUNDS);
        }
        long quietSince = System.nanoTime();
        cacheQuoinctl(recorded);
        Patience.await(
                QUIET.minusNanos(System.nanoTime() - quietSince),
                () -> recorded.child().output().contains("System.gc()"));
        recorded.child().stop();
        work.killAll();
        work.start("quoin", flags, Workspace.CREATE).awaitSuccess();
    }

    private void askOverGrpc(List<Member> members) throws IOException {
        if (members.size() > 1) {
            try {
                askInEachRole(members);
            } catch (IOException e) {
                work.warn("the AOT cache lacks some classes for clusters", e);
            }
        }
        GrpcRequests.ask(members.getFirst(), ROUNDS);
    }

    private static void askInEachRole(List<Member> members) throws IOException {
        Member recorded = members.getFirst();
        Member other = members.get(1);
        Roles roles = new Roles(members);
        roles.makeLeader(recorded);
        GrpcRequests.ask(recorded, ROUNDS / 2);
        GrpcRequests.ask(other, ROUNDS / 2);
        roles.makeLeader(other);
        GrpcRequests.ask(recorded, ROUNDS);
        roles.makeLeader(recorded);
        roles.leaveAlone(recorded);
    }

    private void cacheQuoinctl(Member node) {
        boolean answers = transports.contains("grpc");
        // Calls that fail load fewer classes, so they replace no cache that was made with answers.
        if (!work.has("lib/ctl") || (!answers && work.has("plugins/grpc") && work.has("lib/aot/quoinctl.aot"))) {
            return;
        }
        // Given endpoints also keep quoinctl from its stored contexts.
        List<String> arguments = List.of(
                "--endpoints=" + Member.HOST + ":" + node.port(), "--command-timeout=" + (answers ? "60s" : "200ms"));
        try {
            work.start("quoinctl", arguments, Workspace.RECORD).awaitSuccess();
            work.start("quoinctl", List.of(), Workspace.CREATE).awaitSuccess();
        } catch (IOException e) {
            work.warn("quoinctl did not run; it starts without an AOT cache", e);
        }
    }
}
