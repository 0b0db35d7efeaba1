package dev.quoin.node.start;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.consensus.Bootstrap;
import dev.quoin.api.host.Host;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.control.admission.AdmissionRules;
import dev.quoin.control.admission.Applicant;
import dev.quoin.control.admission.Evidence;
import dev.quoin.control.admission.Verdict;
import dev.quoin.control.repair.Enrollment;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Obtains the ID of a member without usable data. Close it before the member opens its own peer transport. */
public final class Admission implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Admission.class);

    private final Applicant applicant;
    private final CompletableFuture<Verdict> result;
    private @Nullable PeerTransport transport;
    private @Nullable Enrollment enrollment;

    /**
     * Starts to ask the applicant's peers, if it has any.
     *
     * @param transports supplies a transport without an identity; this class closes it
     * @param repair the state of automatic repair, or null if it is off
     * @param equal compares lists of peer URLs whose texts differ; it may block
     */
    public Admission(
            Applicant applicant,
            Host host,
            Supplier<PeerTransport> transports,
            @Nullable RepairState repair,
            BiPredicate<List<String>, List<String>> equal) {
        this.applicant = applicant;
        if (applicant.others().isEmpty()) {
            // There is no peer to ask, and opening a transport would delay the start.
            result = CompletableFuture.completedFuture(AdmissionRules.decide(
                    new Evidence.Empty(applicant, Evidence.Past.NONE, Map.of(), Map.of(), null, null)));
            return;
        }
        transport = transports.get();
        try {
            enrollment = new Enrollment(
                    host, transport, applicant, () -> repair == null ? null : repair.files.lackOfSpace(), equal);
            result = enrollment.result();
        } catch (RuntimeException | Error e) {
            transport.close();
            throw e;
        }
    }

    /** Returns the final verdict. Fails if the peer port cannot be bound. */
    public CompletableFuture<Verdict> result() {
        return result;
    }

    /**
     * Returns the plan, after {@link #result} has completed.
     *
     * @throws NotStartedException if an operator has removed this member
     * @throws ConfigException if the member is refused for another reason
     */
    public BootstrapPlan plan() {
        return switch (result.join()) {
            case Verdict.Found found -> BootstrapPlan.founder(found.identity(), applicant.initial());
            case Verdict.Join(MemberIdentity identity, var others, boolean awaitsRestore) -> {
                LOG.atInfo()
                        .addKeyValue("local-member-id", Long.toHexString(identity.memberId()))
                        .addKeyValue("reason", applicant.reason())
                        .log("joining the cluster with an empty data directory");
                yield new BootstrapPlan(identity, new Bootstrap(List.of()), others, awaitsRestore);
            }
            case Verdict.Refuse(Verdict.Cause cause, String why) ->
                throw cause == Verdict.Cause.NOT_A_MEMBER ? new NotStartedException() : new ConfigException(why);
            case Verdict verdict -> throw new IllegalStateException("not a final verdict: " + verdict);
        };
    }

    @Override
    public void close() {
        try (PeerTransport _ = transport) {
            if (enrollment != null) {
                enrollment.close();
            }
        }
    }
}
