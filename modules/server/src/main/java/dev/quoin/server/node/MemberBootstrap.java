package dev.quoin.server.node;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.control.admission.Applicant;
import dev.quoin.control.admission.Applicant.State;
import dev.quoin.control.admission.Verdict;
import dev.quoin.core.cluster.InitialMembers;
import dev.quoin.node.start.Admission;
import dev.quoin.node.start.BootstrapPlan;
import dev.quoin.node.start.NotStartedException;
import dev.quoin.node.start.RepairState;
import dev.quoin.node.start.StartOptions;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.config.StartWait;
import dev.quoin.server.config.UrlEquality;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link Admission} of a member without usable data, and blocks until it ends.
 *
 * @param transports supplies a transport without an identity; this class closes it
 */
record MemberBootstrap(
        NodeOptions options,
        InitialMembers founders,
        Host host,
        Supplier<PeerTransport> transports,
        @Nullable AutoRepair repair) {
    StartOptions startOptions() {
        return NodeConfigs.start(options, founders);
    }

    /** Returns the plan for an empty data directory. */
    BootstrapPlan plan() {
        return plan(startOptions().withoutData(repairState()));
    }

    BootstrapPlan plan(Applicant applicant) {
        return StartWait.until(() -> attempt(applicant, UrlEquality.retrying()));
    }

    private BootstrapPlan attempt(Applicant applicant, UrlEquality equality) {
        if (repair == null || applicant.state() == State.NEW) {
            try {
                options.checkBootstrap(equality);
            } catch (ConfigException e) {
                throw equality.lookupFailures().isEmpty()
                        ? e
                        : new StartWait.NotYetException(String.valueOf(e.getMessage()));
            }
        }
        // A member without peers does not wait, so a signal need not interrupt it.
        CompletableFuture<?> stop =
                repair == null || applicant.others().isEmpty() ? new CompletableFuture<>() : repair.stopSignal;
        Admission admission = new Admission(applicant, host, transports, repairState(), equality::areEqualTexts);
        try (admission) {
            CompletableFuture.anyOf(admission.result(), stop).join();
            if (stop.isDone()) {
                throw new NotStartedException();
            }
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
        // URLs that could not be resolved are not known to differ.
        if (admission.result().join() instanceof Verdict.Refuse(Verdict.Cause cause, String reason)
                && cause == Verdict.Cause.OTHER_MEMBERS
                && !equality.lookupFailures().isEmpty()) {
            throw new StartWait.NotYetException(reason + equality.lookupFailures());
        }
        return admission.plan();
    }

    private @Nullable RepairState repairState() {
        return repair == null ? null : repair.state;
    }
}
