package dev.quoin.backend.support.sealed;

import java.util.TreeMap;

/** Holds the current state and counts the readers of each state. Thread-safe. */
final class States {
    private final TreeMap<Long, Integer> readers = new TreeMap<>();
    private State present;

    States(State present) {
        this.present = present;
    }

    synchronized State present() {
        return present;
    }

    synchronized State acquire() {
        readers.merge(present.sequence(), 1, Integer::sum);
        return present;
    }

    synchronized void release(State read) {
        readers.computeIfPresent(read.sequence(), (sequence, count) -> count == 1 ? null : count - 1);
    }

    synchronized void publish(State next) {
        present = next;
    }

    /**
     * Returns the sequence number of the oldest state that a current or future reader can use. A page can be deleted if
     * all states that contain the page are older than the returned state.
     */
    synchronized long oldest() {
        return readers.isEmpty() ? present.sequence() : readers.firstKey();
    }
}
