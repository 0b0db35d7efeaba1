package dev.quoin.training;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the training workload. The recorded node bootstraps a three-member cluster. It then acts as the leader, as a
 * follower, and finally as the only member. One process must take every role, because the JVM cannot merge recordings.
 * The workload skips any protocol that the node does not serve.
 *
 * @param flags the flags that select plugins
 * @param transports the names of the selected client transports
 */
record Training(Workspace work, List<String> flags, String transports) {
    /**
     * Enough rounds for the JVM to compile the hot paths and record their profiles. Tests may set fewer, which is
     * enough to load the classes.
     */
    private static final int ROUNDS = Integer.parseInt(System.getenv().getOrDefault("_QUOIN_TRAINING_ROUNDS", "400"));

    /**
     * The maximum time to wait for an idle node to release memory. A node normally releases memory 4 to 6 seconds after
     * the workload ends. A node that got little CPU time never does.
     */
    private static final Duration QUIET = Duration.ofSeconds(8);

    void run(boolean peers, boolean withTls) throws IOException {
        // The training client needs the libraries in plugins/grpc and plugins/tls.
        boolean speaksGrpc = transports.contains("grpc") && work.has("plugins/grpc");
        Tls tls = withTls && speaksGrpc && work.has("plugins/tls") ? Tls.create(work.newFolder()) : null;
        ClusterBootstrap founding = new ClusterBootstrap(work, flags, tls);
        List<Member> members = peers ? founding.three() : founding.one();
        Member recorded = members.getFirst();
        if (speaksGrpc) {
            askOverGrpc(members);
        }
        if (transports.contains("http")) {
            JsonRequests.ask(recorded, ROUNDS);
        }
        long quietSince = System.nanoTime();
        int printed = recorded.child().output().length();
        cacheQuoinctl(recorded);
        PollingWait.await(
                QUIET.minusNanos(System.nanoTime() - quietSince),
                () -> recorded.child().output().indexOf("System.gc()", printed) >= 0);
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
        GrpcRequests.ask(members.getFirst(), ROUNDS / 2);
        GrpcRequests.ask(members.getFirst().cleartext(), ROUNDS / 2);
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
        roles.removeAllExcept(recorded);
    }

    private void cacheQuoinctl(Member node) {
        boolean responds = transports.contains("grpc");
        // If the node does not serve gRPC, quoinctl's calls fail, and quoinctl loads fewer classes. In that case, do
        // not replace an existing cache that was made with successful calls.
        if (!work.has("lib/ctl") || (!responds && work.has("plugins/grpc") && work.has("lib/aot/quoinctl.aot"))) {
            return;
        }
        // Explicit endpoints also stop quoinctl from using a stored context.
        String timeout = "--command-timeout=" + (responds ? "60s" : "200ms");
        List<String> arguments = new ArrayList<>(List.of("--endpoints=" + Member.HOST + ":" + node.port(), timeout));
        Tls tls = node.tls();
        if (tls != null) {
            arguments.addAll(List.of("--endpoints=" + Member.tlsUrl(node.tlsPort()), timeout, "--dial-timeout=60s"));
            arguments.addAll(tls.clientFlags());
        }
        try {
            work.start("quoinctl", arguments, Workspace.RECORD).awaitSuccess();
            work.start("quoinctl", List.of(), Workspace.CREATE).awaitSuccess();
        } catch (IOException e) {
            work.warn("quoinctl did not run; it starts without an AOT cache", e);
        }
    }
}
