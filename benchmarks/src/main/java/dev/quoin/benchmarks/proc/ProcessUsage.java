package dev.quoin.benchmarks.proc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the resource usage of one or more processes, without adding overhead to them. */
public final class ProcessUsage {
    private static final Path PROC = Path.of("/proc");
    private static final String WRITE_BYTES = "write_bytes:";

    private final List<Long> pids;
    private final boolean withChildren;

    /** Creates a reader for a running process and its descendants. */
    public ProcessUsage(long pid) {
        this(pid, true);
    }

    /** Creates a reader for a running process and, optionally, its descendants. */
    public ProcessUsage(long pid, boolean withChildren) {
        this(List.of(pid), withChildren);
    }

    /** Creates a reader for running processes and, optionally, their descendants. */
    public ProcessUsage(List<Long> pids, boolean withChildren) {
        this.pids = List.copyOf(pids);
        this.withChildren = withChildren;
    }

    /** Returns the CPU time that all threads have used so far, in user and kernel mode. */
    public long cpuNanos() throws IOException {
        long sum = 0;
        for (Path process : processes()) {
            sum += ProcStat.parse(Files.readString(process.resolve("stat"))).nanos();
        }
        return sum;
    }

    /** Returns the bytes that the processes have sent to the storage layer so far. See proc_pid_io(5). */
    public long writeBytes() throws IOException {
        long sum = 0;
        for (Path process : processes()) {
            sum += field(process.resolve("io"), WRITE_BYTES);
        }
        return sum;
    }

    /** Returns how often the live threads have gone to sleep, which is their number of voluntary context switches. */
    public long wakeUps() throws IOException {
        long sum = 0;
        for (Path process : processes()) {
            try (Stream<Path> tasks = Files.list(process.resolve("task"))) {
                sum += tasks.mapToLong(ProcessUsage::wakeUps).sum();
            }
        }
        return sum;
    }

    private static long wakeUps(Path task) {
        try {
            return field(task.resolve("status"), "voluntary_ctxt_switches:");
        } catch (IOException e) {
            // The thread exited after the directory was listed.
            return 0;
        }
    }

    static long field(Path file, String name) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line ->
                        Long.parseLong(line.substring(name.length()).trim().split(" ", 2)[0]))
                .sum();
    }

    /** Returns the current memory usage. */
    public Memory memory() throws IOException {
        Memory sum = Memory.NONE;
        for (Path process : processes()) {
            sum = sum.plus(Memory.parse(
                    Files.readAllLines(process.resolve("smaps_rollup")),
                    Files.readAllLines(process.resolve("status"))));
        }
        return sum;
    }

    /**
     * Returns whether the first JVM has mapped an AOT cache named {@code *.aot}, or empty if no process is a JVM. The
     * command line does not show this, because a JVM silently ignores a cache that does not match.
     */
    public Optional<Boolean> usesAotCache() throws IOException {
        for (Path process : processes()) {
            // File names need not be valid UTF-8.
            String maps = Files.readString(process.resolve("maps"), StandardCharsets.ISO_8859_1);
            if (maps.contains("/libjvm.so")) {
                return Optional.of(maps.contains(".aot\n") || maps.contains(".aot (deleted)\n"));
            }
        }
        return Optional.empty();
    }

    /** Returns the sum of the peak resident sizes. Unlike {@link #memory}, it does not walk the page tables. */
    public long peakResident() throws IOException {
        long sum = 0;
        for (Path process : processes()) {
            sum += Memory.kilobytes(Files.readAllLines(process.resolve("status")), "VmHWM:");
        }
        return sum;
    }

    /**
     * Resets the peak resident size that {@link #memory} reports. The new peak is the current resident size. See
     * proc_pid_clear_refs(5).
     */
    public void resetPeak() throws IOException {
        for (Path process : processes()) {
            Files.writeString(process.resolve("clear_refs"), "5\n", StandardOpenOption.WRITE);
        }
    }

    /**
     * Returns the CPU time of live threads in nanoseconds, by {@link ThreadGroups#groupOf group}. It is more precise
     * than {@link #cpuNanos}, but omits threads that have exited.
     */
    public Map<String, Long> cpuNanosByThread() throws IOException {
        Map<String, Long> sums = new TreeMap<>();
        for (Path process : processes()) {
            try (Stream<Path> tasks = Files.list(process.resolve("task"))) {
                for (Path task : tasks.toList()) {
                    addThread(task, sums);
                }
            }
        }
        return sums;
    }

    private static void addThread(Path task, Map<String, Long> sums) throws IOException {
        try {
            String name = Files.readString(task.resolve("comm")).strip();
            sums.merge(ThreadGroups.groupOf(name), exactNanos(task), Long::sum);
        } catch (IOException e) {
            // The thread exited after the directory was listed.
            return;
        }
    }

    /**
     * Returns a thread's CPU time from the scheduler statistics. If the kernel was built without those statistics, the
     * result has a resolution of only 10 ms.
     */
    private static long exactNanos(Path task) throws IOException {
        Path schedule = task.resolve("schedstat");
        return Files.exists(schedule)
                ? Long.parseLong(Files.readString(schedule).split(" ", 2)[0])
                : ProcStat.parse(Files.readString(task.resolve("stat"))).nanos();
    }

    private List<Path> processes() {
        Stream<Long> children = pids.stream()
                .filter(pid -> withChildren)
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .flatMap(ProcessHandle::descendants)
                .map(ProcessHandle::pid);
        return Stream.concat(pids.stream(), children)
                .map(id -> PROC.resolve(Long.toString(id)))
                .toList();
    }
}
