package dev.quoin.consensus.raft.wal;

import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import java.util.ArrayList;
import java.util.List;

/** Models the states that a log may have after a crash, from the last synced state to the last written one. */
final class LogModel {
    private final List<State> possible = new ArrayList<>();
    private final List<HardState> hardStates = new ArrayList<>();

    /**
     * One possible state.
     *
     * @param start the index before the first entry
     */
    record State(long start, List<String> entries) {
        long last() {
            return start + entries.size();
        }
    }

    LogModel() {
        possible.add(new State(0, List.of()));
        hardStates.add(HardState.EMPTY);
    }

    State latest() {
        return possible.getLast();
    }

    HardState latestHardState() {
        return hardStates.getLast();
    }

    /**
     * Records an appended batch. Each entry adds a possible state, because a crash may cut the batch after any entry.
     */
    void append(List<Entry> batch, HardState state) {
        for (Entry entry : batch) {
            State now = latest();
            List<String> entries = new ArrayList<>(now.entries.subList(0, (int) (entry.index() - now.start - 1)));
            entries.add(Logs.text(entry));
            possible.add(new State(now.start, List.copyOf(entries)));
        }
        hardStates.add(state);
    }

    void compact(long upTo) {
        State now = latest();
        possible.add(new State(upTo, now.entries.subList((int) (upTo - now.start), now.entries.size())));
    }

    void install(long index) {
        possible.add(new State(index, List.of()));
    }

    /** Marks all writes as durable. */
    void synced() {
        possible.subList(0, possible.size() - 1).clear();
        hardStates.subList(0, hardStates.size() - 1).clear();
    }

    /** Returns true if a crash could have left the given state. If so, that state becomes the only possible one. */
    boolean accepts(State found, HardState foundHard) {
        boolean known = hardStates.stream()
                .anyMatch(given -> given.term() == foundHard.term() && given.vote() == foundHard.vote());
        if (!possible.contains(found)
                || !known
                || foundHard.commit() > latestHardState().commit()
                || foundHard.commit() > found.last()) {
            return false;
        }
        possible.clear();
        possible.add(found);
        hardStates.clear();
        hardStates.add(foundHard);
        return true;
    }

    @Override
    public String toString() {
        return "one of " + possible + " and " + hardStates;
    }
}
