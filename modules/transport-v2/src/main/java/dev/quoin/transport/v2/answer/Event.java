package dev.quoin.transport.v2.answer;

import org.jspecify.annotations.Nullable;

/**
 * The result of an action on a node.
 *
 * @param action etcd's name for the action
 * @param before the previous node, or null if there was none
 * @param index the store index after the action
 */
public record Event(String action, ShownNode node, @Nullable ShownNode before, long index) {
    /** Returns true if the response status is 201 Created. */
    boolean isCreated() {
        return action.equals("create") || action.equals("set") && before == null;
    }
}
