package dev.quoin.benchmarks.cluster;

import dev.quoin.benchmarks.cluster.RecordedBytes.Alphabet;
import dev.quoin.benchmarks.cluster.RecordedBytes.Place;
import dev.quoin.benchmarks.cluster.RecordedBytes.Scope;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

/**
 * The objects that {@code benchmarks/bench record-objects} has read from an API server's store. A template is the list
 * of one object's versions. A pod template has {@link #POD_VERSIONS} versions, followed by the pod's events.
 *
 * <p>The resource is a gzip stream of three lists of templates: pods, Nodes and Leases. Every list starts with its
 * length, and numbers are big-endian with 4 bytes unless noted. A version is a key and a value. Each of those is a list
 * of bytes and a list of places. A place is its offset, its length (1 byte), its scope (1 byte), its alphabet (1 byte)
 * and its field ID.
 */
record Recording(List<List<Version>> pods, List<List<Version>> nodes, List<List<Version>> leases) {
    /** Created, bound, starting, connected to the network, ready, marked for deletion, and terminated. */
    static final int POD_VERSIONS = 7;

    /** The index of the version that a pod has for most of its life. */
    static final int READY = 4;

    private static final String RESOURCE = "objects.bin.gz";

    record Version(RecordedBytes key, RecordedBytes value) {}

    @FunctionalInterface
    private interface Element<T> {
        T read() throws IOException;
    }

    static Recording read() throws IOException {
        InputStream resource = Recording.class.getResourceAsStream(RESOURCE);
        if (resource == null) {
            throw new IOException(RESOURCE + " is missing: run benchmarks/bench record-objects, and build again");
        }
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(new GZIPInputStream(resource)))) {
            return new Recording(templates(in), templates(in), templates(in));
        }
    }

    /** Returns the mean size of one version's value over all templates. */
    static double meanBytes(List<List<Version>> templates, int version) {
        return templates.stream()
                .mapToInt(template -> template.get(version).value().bytes().length)
                .average()
                .orElseThrow();
    }

    private static List<List<Version>> templates(DataInputStream in) throws IOException {
        Element<List<Version>> template = () -> list(in, () -> new Version(bytes(in), bytes(in)));
        return list(in, template);
    }

    private static RecordedBytes bytes(DataInputStream in) throws IOException {
        return new RecordedBytes(in.readNBytes(in.readInt()), list(in, () -> place(in)));
    }

    private static Place place(DataInputStream in) throws IOException {
        return new Place(
                in.readInt(),
                in.readUnsignedByte(),
                Scope.values()[in.readUnsignedByte()],
                Alphabet.values()[in.readUnsignedByte()],
                in.readInt());
    }

    private static <T> List<T> list(DataInputStream in, Element<T> element) throws IOException {
        List<T> list = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            list.add(element.read());
        }
        return list;
    }
}
