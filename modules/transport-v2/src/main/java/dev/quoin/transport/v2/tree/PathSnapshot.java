package dev.quoin.transport.v2.tree;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.transport.v2.answer.V2Error;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a path and its ancestor directories at one revision.
 *
 * @param steps the ancestor paths from the top down, then the path itself
 * @param nodes the existing nodes at the paths in {@code steps}, keyed by path
 * @param values the stored values at those paths, including values without a v2 header
 */
record PathSnapshot(
        Paths paths,
        String path,
        List<String> steps,
        Map<String, Node> nodes,
        Map<String, ByteString> values,
        long revision) {
    /** Returns the node at the path, or null if there is none. */
    @Nullable
    Node self() {
        return nodes.get(path);
    }

    /**
     * Returns the node at the path. The node must exist.
     *
     * @throws V2Error if the node or an ancestor is missing, or if an ancestor is not a directory. The error names the
     *     topmost path that has such a problem
     */
    Node existing() {
        for (String step : steps) {
            Node node = nodes.get(step);
            if (node == null) {
                throw new V2Error(V2Error.KEY_NOT_FOUND, step, revision);
            }
            if (step.equals(path)) {
                return node;
            }
            requireDir(node);
        }
        throw new V2Error(V2Error.ROOT_READ_ONLY, Paths.ROOT, revision);
    }

    /**
     * Checks that all existing ancestors are directories.
     *
     * @throws V2Error for an ancestor that is a file
     */
    void requireDirsAbove() {
        for (String step : steps.subList(0, steps.size() - 1)) {
            Node node = nodes.get(step);
            if (node != null) {
                requireDir(node);
            }
        }
    }

    private void requireDir(Node node) {
        if (!node.isDir()) {
            throw new V2Error(V2Error.NOT_DIR, node.path(), revision);
        }
    }

    /** Returns the ancestors that do not exist. */
    List<String> missingAbove() {
        return steps.subList(0, steps.size() - 1).stream()
                .filter(step -> !nodes.containsKey(step))
                .toList();
    }

    /**
     * Returns the lease of the ancestor whose TTL ends first.
     *
     * @param restricted true to ignore the directories below the first one that inherits a lease
     */
    Lease inheritedLease(boolean restricted) {
        Lease first = Lease.NONE;
        for (String step : steps.subList(0, steps.size() - 1)) {
            Node node = nodes.get(step);
            if (restricted && node != null && node.lease() != 0 && !node.entry().ownsLease()) {
                break;
            }
            if (node != null && node.entry().ownsLease() && node.entry().expires() < first.expires()) {
                first = new Lease(node.lease(), node.entry().expires());
            }
        }
        return first;
    }

    /**
     * Returns transaction comparisons that are true if neither the node nor any ancestor has changed since this
     * snapshot. The node's own comparison comes last.
     *
     * @throws V2Error if the path is occupied by a key without a v2 header
     */
    List<Compare> unchanged() {
        return steps.stream().map(this::unchanged).toList();
    }

    private Compare unchanged(String step) {
        ByteString value = values.get(step);
        if (value == null) {
            return paths.writtenAt(step, 0);
        }
        Node node = nodes.get(step);
        if (node == null) {
            throw new V2Error(V2Error.RAFT_INTERNAL, step + " is a v3 key without a v2 header", revision);
        }
        // An ancestor is compared by its header, because each POST stores its directory again.
        return step.equals(path) || !node.entry().value().isEmpty()
                ? paths.writtenAt(step, node.revision())
                : paths.valueIs(step, Compare.CompareResult.EQUAL, value);
    }
}
