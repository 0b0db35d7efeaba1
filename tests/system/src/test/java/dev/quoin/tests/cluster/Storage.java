package dev.quoin.tests.cluster;

import java.util.List;
import java.util.stream.Stream;

/** The way in which a member stores its data. */
record Storage(String backend, boolean encrypted) {
    /** The default is first. */
    static final List<String> BACKENDS = List.of("rocksdb", "lmdb", "mapdb");

    static List<Storage> all() {
        return BACKENDS.stream()
                .flatMap(backend -> Stream.of(new Storage(backend, false), new Storage(backend, true)))
                .toList();
    }

    Storage onNextBackend() {
        return new Storage(BACKENDS.get((BACKENDS.indexOf(backend) + 1) % BACKENDS.size()), encrypted);
    }

    Storage withEncryption(boolean on) {
        return new Storage(backend, on);
    }

    @Override
    public String toString() {
        return backend + (encrypted ? " encrypted" : " plain");
    }
}
