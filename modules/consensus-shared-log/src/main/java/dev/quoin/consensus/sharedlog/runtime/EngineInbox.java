package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.Membership;
import dev.quoin.consensus.sharedlog.record.StateEnd;

/** Messages from the apply thread to the engine thread. */
interface EngineInbox {
    /** Wakes the engine thread so that it checks the apply thread's progress. Thread-safe. */
    void wake();

    /** Runs a task on the engine thread, after that thread has checked the latest progress. Tasks are never dropped. */
    void post(Runnable task);

    /** Appends this member's durable position. Engine thread only. */
    void appendDurable(long position);

    /** Appends a snapshot request. Engine thread only. */
    void appendWanted(long request, long earlierRequests, StateEnd end);

    /** Drops a command of an earlier term. Engine thread only. */
    void outdated(long number);

    /** Completes a membership change. Engine thread only. */
    void changed(long number, Membership after, String refusal);

    /** Continues a removal; see {@link MemberChanges#survivorChosen}. Engine thread only. */
    void survivorChosen(long removed, long survivor, long term);

    /** Announces a removal again, after its term has ended. Engine thread only. */
    void voided(long number);

    /** Claims the term after the given one, unless that has already ended. Thread-safe. */
    void takeOver(long term);

    /** Appends a mark. Engine thread only. */
    void sendHeartbeat();
}
