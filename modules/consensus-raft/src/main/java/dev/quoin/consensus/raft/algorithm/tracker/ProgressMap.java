package dev.quoin.consensus.raft.algorithm.tracker;

import dev.quoin.consensus.raft.algorithm.quorum.IdSet;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The progress of each member, in ascending ID order. It is stored in arrays, which are fastest for so few members.
 * Speed matters because every message looks up a member, and every append iterates over all members.
 */
public final class ProgressMap {
    private IdSet ids = IdSet.EMPTY;
    private Progress[] values = new Progress[0];

    /** Returns the number of members. */
    public int size() {
        return values.length;
    }

    /** Returns the id at a position. */
    public long idAt(int position) {
        return ids.get(position);
    }

    /** Returns the progress at a position. */
    public Progress at(int position) {
        return values[position];
    }

    /** Returns a member's progress, or null if the ID is not a member. */
    public @Nullable Progress get(long id) {
        int position = ids.indexOf(id);
        return position < 0 ? null : values[position];
    }

    /** Adds a member, or replaces its progress. */
    public void put(long id, Progress progress) {
        if (!ids.contains(id)) {
            ids = ids.with(id);
            int at = ids.indexOf(id);
            Progress[] grown = Arrays.copyOf(values, ids.size());
            System.arraycopy(values, at, grown, at + 1, values.length - at);
            values = grown;
        }
        values[ids.indexOf(id)] = progress;
    }

    /** Removes a member. */
    public void remove(long id) {
        int at = ids.indexOf(id);
        if (at < 0) {
            return;
        }
        ids = ids.without(id);
        Progress[] rest = Arrays.copyOf(values, ids.size());
        System.arraycopy(values, at + 1, rest, at, rest.length - at);
        values = rest;
    }

    /** Returns a copy for a configuration change to modify. The copy replaces this map if the change succeeds. */
    public ProgressMap successor() {
        return map(Progress::successor);
    }

    /** Returns an independent copy for inspection. */
    public ProgressMap copy() {
        return map(Progress::copy);
    }

    private ProgressMap map(Function<Progress, Progress> each) {
        ProgressMap result = new ProgressMap();
        result.ids = ids;
        result.values = Arrays.stream(values).map(each).toArray(Progress[]::new);
        return result;
    }

    /** Returns one line per member. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < values.length; i++) {
            text.append(Long.toUnsignedString(ids.get(i)))
                    .append(": ")
                    .append(values[i])
                    .append('\n');
        }
        return text.toString();
    }
}
