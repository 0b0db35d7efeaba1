package dev.quoin.consensus.raft.algorithm.confchange;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A membership change. It takes effect when it is applied, not when it is proposed or appended.
 *
 * @param transition whether the change goes through a joint configuration
 * @param changes the changes to individual members; empty to leave a joint configuration
 * @param context opaque data that is passed to the state machine with the change
 */
public record ConfChange(Transition transition, List<SingleChange> changes, byte[] context) {
    private static final byte[] NO_CONTEXT = new byte[0];

    public ConfChange {
        changes = List.copyOf(changes);
    }

    /** Creates a membership change. It uses a joint configuration if more than one single change is given. */
    public static ConfChange of(SingleChange... changes) {
        return new ConfChange(Transition.AUTO, List.of(changes), NO_CONTEXT);
    }

    /** Creates the change that leaves a joint configuration. */
    public static ConfChange leave() {
        return new ConfChange(Transition.AUTO, List.of(), NO_CONTEXT);
    }

    /** Returns true if this leaves a joint configuration. */
    public boolean leavesJoint() {
        return transition == Transition.AUTO && changes.isEmpty();
    }

    /** Returns true if this enters a joint configuration. */
    public boolean entersJoint() {
        return transition != Transition.AUTO || changes.size() > 1;
    }

    /** Returns true if this enters a joint configuration that the leader leaves automatically. */
    public boolean autoLeave() {
        return entersJoint() && transition != Transition.JOINT_EXPLICIT;
    }

    /** Returns etcd's short form, such as {@code v1 r2}. */
    public String shortForm() {
        return changes.stream().map(SingleChange::toString).collect(Collectors.joining(" "));
    }

    @Override
    public String toString() {
        String suffix = context.length == 0 ? "" : ", context " + new String(context, StandardCharsets.UTF_8);
        return "[" + shortForm() + "] (" + transition + suffix + ")";
    }

    /** Returns true if this change does nothing but remove the only voter of a configuration. */
    public boolean removesLastVoterOf(ConfState config) {
        return config.voters().size() == 1
                && changes.equals(List.of(
                        new SingleChange(ChangeType.REMOVE_NODE, config.voters().get(0))));
    }
}
