package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.consensus.sharedlog.order.History;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.order.StateChecksums;
import dev.quoin.consensus.sharedlog.recovery.MemberReport;
import dev.quoin.consensus.sharedlog.recovery.MemberReport.Status;
import dev.quoin.consensus.sharedlog.recovery.MoveRequest;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the RPCs of the recovery command. Runs on the apply thread. */
record RecoveryHandler(MemberIdentity identity, LogFeeder feeder, LogInput input, StateChecksums checksums) {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryHandler.class);

    void called(String method, byte[] request, Completion<byte[]> response) {
        if (method.equals(MemberReport.RPC)) {
            Status status = status();
            response.done(report(status == Status.UNBOUND && request.length == 0 ? Status.JOINING : status)
                    .encode());
            return;
        }
        if (method.equals(MoveRequest.UNBIND_RPC)) {
            if (status() == Status.FOLLOWING) {
                refuse(response, "it follows a log again");
            } else {
                feeder.binding().unbind(() -> response.done(new byte[0]));
            }
            return;
        }
        MoveRequest move = MoveRequest.decode(request);
        if (move == null || move.member() != identity.memberId() || move.position() < 0) {
            refuse(response, "the request is malformed");
        } else if ((status() == Status.WAITING || status() == Status.UNBOUND)
                && move.position() == 0
                && move.applied() == feeder.progress().applied()) {
            // The member is already reading its log, and has found nothing that contradicts its state.
            feeder.binding().bind();
            response.done(new byte[0]);
        } else if (mayMove(move, response)) {
            if (move.position() == 0) {
                start(move, response);
            } else {
                join(move, response);
            }
        }
    }

    private MemberReport report(Status status) {
        Progress now = feeder.progress();
        int[] sums = new int[(int) Math.min(now.applied(), StateChecksums.SIZE)];
        Arrays.setAll(sums, back -> checksums.flagged(now.applied() - back));
        return new MemberReport(
                identity, status, now.applied(), now.numbering().index(), now.position(), now.sum(), sums);
    }

    private Status status() {
        if (feeder.continuity().isMismatched()) {
            // After a restart, the state is on disk, and no append for the old log is in flight.
            return feeder.continuity().hasFollowed() ? Status.NEEDS_RESTART : Status.MISMATCHED;
        }
        if (!input.outage().message().isEmpty()) {
            return Status.UNKNOWN;
        }
        if (feeder.transfer().isWaiting()) {
            return Status.JOINING;
        }
        if (!feeder.progress().numbering().isKnown()) {
            return feeder.binding().mayOnlyJoin() ? Status.WAITING : Status.JOINING;
        }
        if (input.isInDoubt()) {
            return Status.UNKNOWN;
        }
        return feeder.binding().isBound() ? Status.FOLLOWING : Status.UNBOUND;
    }

    private boolean mayMove(MoveRequest move, Completion<byte[]> response) {
        boolean may = status() == Status.MISMATCHED && feeder.progress().applied() == move.applied();
        if (!may) {
            refuse(
                    response,
                    move.position() == 0 ? "restart all members on an empty log" : "restart it on the new log");
        }
        return may;
    }

    /** A log is empty if it ends before position 1. */
    private void start(MoveRequest move, Completion<byte[]> response) {
        input.probe(
                1, batch -> refuse(response, "its log is not empty: restart all members on an empty log"), cause -> {
                    if (cause.reason() == Reason.CORRUPT) {
                        leave(move, response);
                    } else {
                        response.failed(cause);
                    }
                });
    }

    private void join(MoveRequest move, Completion<byte[]> response) {
        String otherLog = "it does not see the new log: check its log settings";
        input.probe(
                move.position() - 1,
                batch -> {
                    if (History.startsWith(batch, move.position(), move.sum())) {
                        leave(move, response);
                    } else {
                        refuse(response, otherLog);
                    }
                },
                cause -> refuse(response, otherLog));
    }

    private void leave(MoveRequest move, Completion<byte[]> response) {
        if (mayMove(move, response)) {
            LOG.atWarn()
                    .addKeyValue("index", move.applied())
                    .log("moving to a new shared log at the operator's request");
            feeder.leaveLog(move.position() != 0);
            response.done(new byte[0]);
        }
    }

    private static void refuse(Completion<byte[]> response, String why) {
        response.failed(new ClusterException(Reason.REJECTED, why));
    }
}
