package dev.quoin.tests.torture.traffic;

import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.tests.torture.cluster.Incarnation;
import dev.quoin.tests.torture.cluster.Journal;
import io.grpc.Status;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The error of a call. A write that failed may still take effect. */
final class CallFailed extends RuntimeException {
    private static final Set<Status.Code> TRANSIENT = EnumSet.of(
            Status.Code.UNAVAILABLE,
            Status.Code.DEADLINE_EXCEEDED,
            Status.Code.CANCELLED,
            Status.Code.RESOURCE_EXHAUSTED);

    private final Status status;

    CallFailed(String member, Status status) {
        super(member + ": " + status.getCode() + ": " + status.getDescription(), null, false, false);
        this.status = status;
    }

    /**
     * Wraps an error, and reports a violation unless the error is transient or expected, or the process may fail.
     * Errors with a cause come from the client's own transport. The errors of etcd members are not checked.
     */
    static CallFailed checked(
            Incarnation process, EtcdMethods method, Status status, List<String> expected, Journal journal) {
        CallFailed failure = new CallFailed(process.toString(), status);
        boolean allowed = TRANSIENT.contains(originalCode(method, status))
                || status.getCause() != null
                || process.mayFail()
                || process.isEtcd()
                || process.asksForLogin(status.getDescription())
                || failure.is(EtcdError.NOT_SUPPORTED_FOR_LEARNER)
                || isRefusedDefragmentation(process, method, status)
                || expected.contains(String.valueOf(status.getDescription()));
        journal.require(allowed, () -> method + " failed with an unexpected error on " + failure.getMessage());
        return failure;
    }

    /** A defragmentation needs free space. As in etcd, its error has the code UNKNOWN. */
    private static boolean isRefusedDefragmentation(Incarnation process, EtcdMethods method, Status status) {
        return method == EtcdMethods.MAINTENANCE_DEFRAGMENT
                && process.mayLackSpace()
                && String.valueOf(status.getDescription()).contains("No space left on device");
    }

    /** As in etcd, the Lock and Election services pass on the errors of their inner calls with the code UNKNOWN. */
    private static Status.Code originalCode(EtcdMethods method, Status status) {
        boolean wrapped = method.name().startsWith("LOCK_") || method.name().startsWith("ELECTION_");
        return Stream.of(EtcdError.values())
                .filter(error -> wrapped && error.text().equals(status.getDescription()))
                .map(error -> Status.fromCodeValue(error.code()).getCode())
                .findFirst()
                .orElse(status.getCode());
    }

    /** Returns true if the deadline has passed. A member that notices it first cancels the call. */
    boolean isTimeout() {
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED || status.getCode() == Status.Code.CANCELLED;
    }

    boolean is(EtcdError error) {
        return error.text().equals(status.getDescription());
    }
}
