package dev.quoin.consensus.raft.wal;

import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.testkit.host.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Shared fixtures for the log tests. */
final class Logs {
    static final Path DIRECTORY = Path.of("/member/raft");
    static final MemberIdentity IDENTITY = new MemberIdentity(0xc1, 0x11);

    /** Options under which a few entries fill a segment and almost none are cached. */
    static final LogOptions SMALL = new LogOptions(4096, 1024, 200, 1);

    private Logs() {}

    static SimDisk disk(long seed) {
        SimDisk disk = new SimDisk(new SplittableRandom(seed));
        try {
            disk.createDirectories(DIRECTORY);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        disk.settle();
        return disk;
    }

    static LogStore open(SimDisk disk) {
        return LogStore.open(disk, DIRECTORY, IDENTITY, SMALL);
    }

    static List<Path> segments(SimDisk disk) {
        try {
            return disk.list(DIRECTORY);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    static Entry entry(long term, long index, String data) {
        return new Entry(term, index, EntryType.NORMAL, data.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    /** Returns entries of random types with random data of random size, sometimes empty, sometimes all zeros. */
    static List<Entry> entries(RandomGenerator random, long term, long from, int count) {
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            byte[] data = new byte[random.nextInt(4) == 0 ? random.nextInt(1500) : random.nextInt(60)];
            if (random.nextInt(8) != 0) {
                random.nextBytes(data);
            }
            EntryType type = EntryType.ofCode(random.nextInt(10) == 0 ? random.nextInt(3) : 0);
            entries.add(new Entry(term, from + i, type, data));
        }
        return entries;
    }

    static List<Entry> all(LogStore log) {
        List<Entry> all = new ArrayList<>();
        for (long next = log.firstIndex(); next <= log.lastIndex(); next = log.firstIndex() + all.size()) {
            all.addAll(log.entries(next, log.lastIndex() + 1, 700));
        }
        return all;
    }

    /** Formats an entry for comparison by content, because entries compare their data by identity. */
    static String text(Entry entry) {
        return entry.index() + "/" + entry.term() + "/" + entry.type().code() + "/"
                + java.util.HexFormat.of().formatHex(entry.data());
    }

    static List<String> texts(List<Entry> entries) {
        return entries.stream().map(Logs::text).toList();
    }
}
