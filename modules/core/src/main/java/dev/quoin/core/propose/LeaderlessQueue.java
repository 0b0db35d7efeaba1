package dev.quoin.core.propose;

import dev.quoin.api.support.HeapAccounts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;

/**
 * Queues the commands that arrive while there is no leader, for as long as their requests are pending. Elections end
 * long before clients time out, so most queued commands are eventually applied. Thread-safe.
 */
final class LeaderlessQueue {
    private final LongPredicate isPending;
    private final long maxBytes;
    private final ArrayDeque<Command> commands = new ArrayDeque<>();
    private final AtomicLong bytes = new AtomicLong();
    private final HeapAccounts.Account account;

    /** A command and its request ID. */
    record Command(long id, byte[] encoded) {}

    /**
     * Creates an empty queue.
     *
     * @param isPending tests whether a request is still pending
     * @param maxBytes the maximum total size of the commands
     */
    LeaderlessQueue(LongPredicate isPending, long maxBytes, HeapAccounts parent) {
        this.account = parent.open("waiting-writes", bytes::get);
        this.isPending = isPending;
        this.maxBytes = maxBytes;
    }

    /** Appends a command, or returns false if the queue is full. */
    synchronized boolean add(long id, byte[] encoded) {
        // The oldest commands time out first.
        while (!commands.isEmpty() && !isPending.test(commands.getFirst().id)) {
            bytes.addAndGet(-commands.removeFirst().encoded.length);
        }
        long total = bytes.get() + encoded.length;
        if (total > maxBytes || !account.allows(total)) {
            return false;
        }
        commands.addLast(new Command(id, encoded));
        bytes.set(total);
        return true;
    }

    /** Returns the number of commands whose requests are still pending. */
    synchronized int count() {
        return (int)
                commands.stream().filter(command -> isPending.test(command.id)).count();
    }

    /** Removes and returns all commands, in order. */
    synchronized List<Command> takeAll() {
        List<Command> all = new ArrayList<>(commands);
        commands.clear();
        bytes.set(0);
        return all;
    }
}
