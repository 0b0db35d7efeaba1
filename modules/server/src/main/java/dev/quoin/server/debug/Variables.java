package dev.quoin.server.debug;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.api.transport.Page;
import dev.quoin.server.log.Json;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the {@code /debug/vars} page, with the same keys as in etcd. */
final class Variables {
    private Variables() {}

    static Page page(ConsensusStatus status, long memberId) {
        Map<String, Object> variables = new LinkedHashMap<>();
        variables.put("cmdline", arguments());
        variables.put("memstats", memory());
        variables.put("raft.status", consensus(status, memberId));
        StringBuilder out = new StringBuilder();
        Json.value(out, variables);
        return Page.of(
                200,
                "application/json; charset=utf-8",
                Map.of(),
                out.append('\n').toString());
    }

    /** Returns the operator's arguments, without the launcher's JVM options and main class. */
    private static List<String> arguments() {
        List<String> all = commandLine();
        List<String> shown = new ArrayList<>(List.of("quoin"));
        shown.addAll(all.subList(Math.min(all.size(), all.indexOf("--module") + 2), all.size()));
        return shown;
    }

    /**
     * Returns the arguments of this process, read from /proc if possible. On Linux, Java's own API returns no arguments
     * if the command line exceeds 4 KiB, and the module path alone may be that long.
     */
    private static List<String> commandLine() {
        try {
            byte[] line = Files.readAllBytes(Path.of("/proc/self/cmdline"));
            List<String> words = List.of(new String(line, StandardCharsets.UTF_8).split("\0", -1));
            return words.subList(1, words.size() - 1);
        } catch (IOException e) {
            return ProcessHandle.current().info().arguments().map(List::of).orElse(List.of());
        }
    }

    private static Map<String, Object> memory() {
        Runtime runtime = Runtime.getRuntime();
        Map<String, Object> memory = new LinkedHashMap<>();
        memory.put("HeapAlloc", runtime.totalMemory() - runtime.freeMemory());
        memory.put("HeapSys", runtime.totalMemory());
        memory.put("HeapMax", runtime.maxMemory());
        long collections = 0;
        long millis = 0;
        for (var collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            collections += collector.getCollectionCount();
            millis += collector.getCollectionTime();
        }
        memory.put("NumGC", collections);
        memory.put("PauseTotalNs", millis * 1_000_000);
        return memory;
    }

    private static Map<String, Object> consensus(ConsensusStatus status, long memberId) {
        Map<String, Object> raft = new LinkedHashMap<>();
        raft.put("id", Long.toHexString(memberId));
        raft.put("term", status.term());
        raft.put("commit", status.commitIndex());
        raft.put("lead", Long.toHexString(status.leaderId()));
        raft.put("raftState", status.leader() ? "StateLeader" : "StateFollower");
        raft.put("applied", status.appliedIndex());
        Map<String, Object> progress = new LinkedHashMap<>();
        status.matchIndex().forEach((member, match) -> progress.put(Long.toHexString(member), Map.of("match", match)));
        raft.put("progress", progress);
        return raft;
    }
}
