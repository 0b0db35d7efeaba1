package dev.quoin.transport.v2.tree;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.RangeRequest;
import java.util.ArrayList;
import java.util.List;

/** Maps node paths to v3 keys. A key is a prefix followed by the path. */
public final class Paths {
    /** The path of the root directory. */
    static final String ROOT = "/";

    private final String prefix;

    /**
     * Creates a mapping.
     *
     * @param prefix the prefix of all keys, without a trailing slash
     */
    public Paths(String prefix) {
        this.prefix = prefix;
    }

    ByteString key(String path) {
        return ByteString.copyFromUtf8(prefix + path);
    }

    /** Returns the start of the key range of a directory's contents. */
    ByteString below(String directory) {
        return key(directory.equals(ROOT) ? ROOT : directory + "/");
    }

    /** Returns the exclusive end of the key range of a directory's contents. In ASCII, '0' follows '/'. */
    ByteString rangeEnd(String directory) {
        return key(directory.equals(ROOT) ? "0" : directory + "0");
    }

    String path(ByteString key) {
        return key.toStringUtf8().substring(prefix.length());
    }

    RangeRequest.Builder range(String path) {
        return RangeRequest.newBuilder().setKey(key(path));
    }

    RangeRequest.Builder rangeBelow(String directory) {
        return RangeRequest.newBuilder().setKey(below(directory)).setRangeEnd(rangeEnd(directory));
    }

    /** Returns a comparison that holds if a key was last written at a revision, or is missing if that is 0. */
    Compare writtenAt(String path, long revision) {
        return Compare.newBuilder()
                .setKey(key(path))
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.EQUAL)
                .setModRevision(revision)
                .build();
    }

    Compare valueIs(String path, Compare.CompareResult result, ByteString value) {
        return Compare.newBuilder()
                .setKey(key(path))
                .setTarget(Compare.CompareTarget.VALUE)
                .setResult(result)
                .setValue(value)
                .build();
    }

    /** Returns the prefixes of a path: {@code /a}, {@code /a/b}, {@code /a/b/c}. Empty for the root. */
    static List<String> steps(String path) {
        List<String> steps = new ArrayList<>();
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            steps.add(path.substring(0, slash));
        }
        if (!path.equals(ROOT)) {
            steps.add(path);
        }
        return steps;
    }

    static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? ROOT : path.substring(0, slash);
    }

    static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns true for a hidden node, which is omitted from listings and directory watches. */
    static boolean isHidden(String path) {
        return name(path).startsWith("_");
    }
}
