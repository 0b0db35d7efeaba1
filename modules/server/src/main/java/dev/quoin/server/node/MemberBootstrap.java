package dev.quoin.server.node;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.Bootstrap;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.control.admission.AdmissionRules;
import dev.quoin.control.admission.Applicant;
import dev.quoin.control.admission.Applicant.State;
import dev.quoin.control.admission.Evidence;
import dev.quoin.control.admission.Verdict;
import dev.quoin.control.repair.Enrollment;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.server.config.NodeOptions;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Enrollment} of a member without usable data, and blocks until it ends.
 *
 * @param transports supplies a transport without an identity; this class closes it
 */
record MemberBootstrap(
        NodeOptions options,
        InitialMembers founders,
        Host host,
        Supplier<PeerTransport> transports,
        @Nullable AutoRepair repair) {
    private static final Logger LOG = LoggerFactory.getLogger(MemberBootstrap.class);

    /** Returns the plan for an empty data directory. */
    BootstrapPlan plan() {
        boolean existing = options.joining().existing() || (repair != null && repair.files.keptCount() > 0);
        return plan(existing ? State.EXISTING : State.NEW, null, "the data directory is empty");
    }

    BootstrapPlan plan(State state, @Nullable MemberIdentity former, String reason) {
        if (repair == null || state == State.NEW) {
            options.checkBootstrap();
        }
        String name = options.identity().name();
        List<String> urls = repair == null
                ? options.joining().cluster().texts().getOrDefault(name, List.of())
                : options.urls().advertisePeer().stream().map(URI::toString).toList();
        Applicant applicant =
                new Applicant(name, urls, founders, NodeConfigs.API_VERSION, repair != null, state, former, reason);
        return switch (await(applicant)) {
            case Verdict.Found found -> BootstrapPlan.founder(found.identity(), founders);
            case Verdict.Join(MemberIdentity identity, var others, boolean awaitsRestore) -> {
                LOG.atInfo()
                        .addKeyValue("local-member-id", Long.toHexString(identity.memberId()))
                        .addKeyValue("reason", reason)
                        .log("joining the cluster with an empty data directory");
                yield new BootstrapPlan(identity, new Bootstrap(List.of()), others, awaitsRestore);
            }
            case Verdict.Refuse(Verdict.Cause cause, String why) ->
                throw cause == Verdict.Cause.NOT_A_MEMBER ? new AutoRepair.NotStarted() : new ConfigException(why);
            case Verdict verdict -> throw new IllegalStateException("not a final verdict: " + verdict);
        };
    }

    private Verdict await(Applicant applicant) {
        if (applicant.others().isEmpty()) {
            // There is no peer to ask, and opening a transport would delay the start.
            return AdmissionRules.decide(
                    new Evidence.Empty(applicant, Evidence.Past.NONE, Map.of(), Map.of(), null, null));
        }
        CompletableFuture<?> stop = repair == null ? new CompletableFuture<>() : repair.stopSignal;
        try (PeerTransport transport = transports.get();
                Enrollment enrollment = new Enrollment(
                        host, transport, applicant, () -> repair == null ? null : repair.files.lackOfSpace())) {
            CompletableFuture.anyOf(enrollment.result(), stop).join();
            if (stop.isDone()) {
                throw new AutoRepair.NotStarted();
            }
            return enrollment.result().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
