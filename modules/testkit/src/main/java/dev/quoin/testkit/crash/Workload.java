package dev.quoin.testkit.crash;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The child's side of a {@link CrashExplorer}: runs a script against a plugin, and reports its file operations.
 *
 * <p>Every intercepted call needs this object's monitor, and a report holds it until the parent responds. No sync can
 * therefore start while the parent copies the files.
 */
public final class Workload {
    static final String ROOT_PROPERTY = "quoin.kit.root";

    private static final int PAGE = 4096;
    private static final int AT_FDCWD = -100;
    private static final int MS_SYNC = 4;
    private static final int EIO = 5;
    private static final int ENOSPC = 28;
    private static final int EDQUOT = 122;

    private final Path root = Path.of(System.getProperty(ROOT_PROPERTY));
    private final PrintStream events = new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);
    private final BufferedReader responses = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    private final AtomicLong acknowledged = new AtomicLong();

    /** The synchronous writes that may still be running, by thread. The kernel does not report their return. */
    private final Map<Integer, WriteCall> runningWrites = new HashMap<>();

    private String phase = "open";
    private Duration syncDelay = Duration.ZERO;
    private int writes;
    private boolean crashes = true;
    private Fault fault = Fault.NONE;
    private int callsBeforeFault;
    private boolean once;

    /** A failure of the disk under the observed directory. */
    public enum Fault {
        /** All calls succeed. */
        NONE,
        /** Writes fail with {@code ENOSPC}. */
        FULL,
        /** Syncs and synchronous writes fail with {@code EIO}. */
        SYNC_ERROR,
        /** The process ends instead of syncing. */
        KILL,
        /** Writes fail with {@code EDQUOT}. */
        QUOTA
    }

    /** The operations to observe. */
    public interface Script {
        /** Creates the provider and uses it. Threads that the provider has started earlier are not observed. */
        void run(Workload workload) throws Exception;
    }

    private Workload() {}

    /** Runs a script, and ends the process. */
    public static void run(Script script) {
        Workload workload = new Workload();
        try {
            Seccomp.install(workload::intercept);
        } catch (UnsupportedOperationException | IllegalCallerException e) {
            workload.exit(Event.Kind.UNSUPPORTED, String.valueOf(e.getMessage()));
        }
        try {
            script.run(workload);
            workload.exit(Event.Kind.DONE, "");
        } catch (Throwable e) {
            workload.exit(Event.Kind.FAILED, workload.phase + ": " + e);
        }
    }

    private synchronized void exit(Event.Kind kind, String reason) {
        Set.copyOf(runningWrites.keySet()).forEach(this::finishWrite);
        phase = reason;
        report(kind);
        Runtime.getRuntime().halt(0);
    }

    /** Names the operation that follows, and tries crashes before it. */
    public synchronized void begin(String operation) {
        begin(operation, Event.Kind.POINT);
    }

    private synchronized void begin(String operation, Event.Kind kind) {
        phase = operation;
        crashes = true;
        writes = 0;
        report(kind);
    }

    /** Tries no crashes until the next operation begins or this one returns. Syncs are still tracked. */
    public synchronized void skipCrashes() {
        crashes = false;
    }

    /** Records that the plugin has reported all steps up to this one as durable. Does not block. */
    public void acknowledge(long step) {
        acknowledged.accumulateAndGet(step, Math::max);
    }

    /** Acknowledges a step, and tries crashes before the plugin can sync anything else. */
    public void returned(long step) {
        acknowledge(step);
        begin("the return from " + phase, Event.Kind.RETURN);
    }

    /** Delays each sync, so that an acknowledgment that does not wait for the sync overtakes it. */
    public synchronized void delaySyncs(Duration delay) {
        syncDelay = delay;
    }

    /** Lets a number of the affected calls succeed, and fails all later ones. */
    public synchronized void inject(Fault next, int successes) {
        fault = next;
        callsBeforeFault = successes;
        once = false;
        if (next != Fault.NONE) {
            reportFault(Event.Kind.FAULT_REQUESTED);
        }
    }

    /** Like {@link #inject}, but fails only one call. Later failures could hide that the plugin ignored this one. */
    public synchronized void injectOnce(Fault next, int successes) {
        inject(next, successes);
        once = true;
    }

    private boolean fails(Fault kind) {
        if (fault != kind || callsBeforeFault-- > 0) {
            return false;
        }
        reportFault(Event.Kind.FAULT_INJECTED);
        if (once) {
            fault = Fault.NONE;
        }
        return true;
    }

    private synchronized int intercept(Syscall call, int thread, long[] arguments) throws IOException {
        finishWrite(thread);
        Path process = Path.of("/proc", Integer.toString(thread));
        Path file = process.resolve("fd/" + (int) arguments[0]);
        return switch (call) {
            case WRITE, PWRITE, WRITEV, PWRITEV, PWRITEV2, SENDFILE ->
                isObserved(file) ? write(call, thread, file, arguments) : 0;
            case FSYNC, FDATASYNC -> isObserved(file) ? sync(thread, file, 0, Long.MAX_VALUE) : 0;
            case MSYNC ->
                (arguments[2] & MS_SYNC) == 0
                        ? 0
                        : syncMapping(
                                thread, process, arguments[0], arguments[0] + Math.ceilDiv(arguments[1], PAGE) * PAGE);
            case SYNC -> proceedAfter(Event.Kind.SYNC_ALL);
            case SYNCFS -> !isOnObservedVolume(file) ? 0 : syncFails() ? EIO : proceedAfter(Event.Kind.SYNC_ALL);
            case RENAME -> rename(process, AT_FDCWD, arguments[0], AT_FDCWD, arguments[1]);
            case RENAMEAT, RENAMEAT2 ->
                rename(process, (int) arguments[0], arguments[1], (int) arguments[2], arguments[3]);
            case FTRUNCATE, UNLINK, UNLINKAT -> proceedAfter(Event.Kind.POINT);
            case IO_SETUP, IO_URING_SETUP -> proceedAfter(Event.Kind.ASYNCHRONOUS_IO);
        };
    }

    private int proceedAfter(Event.Kind kind) {
        report(kind);
        return 0;
    }

    private int rename(Path process, int fromDirectory, long from, int toDirectory, long to) throws IOException {
        String paths = path(process, fromDirectory, from) + "\t" + path(process, toDirectory, to);
        send(new Event(Event.Kind.RENAME, crashes, acknowledged.get(), phase, 0, 0, 0, paths.replaceAll("\\R", " ")));
        return 0;
    }

    /** Reads a path argument from the memory of the suspended thread. */
    private static String path(Path process, int directory, long address) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (RandomAccessFile memory =
                new RandomAccessFile(process.resolve("mem").toFile(), "r")) {
            memory.seek(address);
            for (int next = memory.read(); next > 0; next = memory.read()) {
                bytes.write(next);
            }
        }
        String name = bytes.toString(UTF_8);
        return name.startsWith("/")
                ? name
                : Files.readSymbolicLink(process.resolve(directory == AT_FDCWD ? "cwd" : "fd/" + directory)) + "/"
                        + name;
    }

    private boolean isObserved(Path descriptor) throws IOException {
        try {
            return Files.readSymbolicLink(descriptor).startsWith(root);
        } catch (NoSuchFileException closed) {
            return false;
        }
    }

    private boolean isOnObservedVolume(Path descriptor) throws IOException {
        try {
            return Files.getAttribute(descriptor, "unix:dev").equals(Files.getAttribute(root, "unix:dev"));
        } catch (NoSuchFileException closed) {
            return false;
        }
    }

    private int write(Syscall call, int thread, Path file, long[] arguments) throws IOException {
        if (fails(Fault.FULL)) {
            return ENOSPC;
        }
        if (fails(Fault.QUOTA)) {
            return EDQUOT;
        }
        WriteCall write = WriteCall.decode(call, thread, file, arguments);
        if (write.synchronous()) {
            if (syncFails()) {
                return EIO;
            }
            LockSupport.parkNanos(syncDelay.toNanos());
            report(Event.Kind.SYNCHRONOUS_WRITE, thread, write.offset(), write.end(), file);
            runningWrites.put(thread, write);
            return 0;
        }
        Map.copyOf(runningWrites).forEach((writer, earlier) -> {
            if (earlier.overlaps(write)) {
                finishWrite(writer);
            }
        });
        if (Integer.bitCount(++writes) == 1 && Integer.numberOfTrailingZeros(writes) % 2 == 1) {
            // Writes 2, 8, 32 and so on sample an operation of any size.
            report(Event.Kind.POINT);
        }
        return 0;
    }

    private void finishWrite(int thread) {
        if (runningWrites.remove(thread) != null) {
            report(Event.Kind.WRITE_RETURNED, thread, 0, 0, root);
        }
    }

    private boolean syncFails() {
        if (fails(Fault.KILL)) {
            exit(Event.Kind.DONE, "");
        }
        return fails(Fault.SYNC_ERROR);
    }

    private int sync(int thread, Path file, long offset, long end) {
        if (syncFails()) {
            return EIO;
        }
        LockSupport.parkNanos(syncDelay.toNanos());
        report(Event.Kind.SYNC, thread, offset, end, file);
        return 0;
    }

    private int syncMapping(int thread, Path process, long from, long to) throws IOException {
        int error = 0;
        for (String line : Files.readAllLines(process.resolve("maps"))) {
            // The fields are addresses, permissions, offset, device, inode and path.
            String[] fields = line.split(" +", 6);
            if (fields.length == 6 && Path.of(fields[5]).startsWith(root) && Files.exists(Path.of(fields[5]))) {
                String[] addresses = fields[0].split("-");
                long start = Long.parseLong(addresses[0], 16);
                long end = Long.parseLong(addresses[1], 16);
                long shift = Long.parseLong(fields[2], 16) - start;
                if (start < to && from < end) {
                    error |= sync(thread, Path.of(fields[5]), Math.max(from, start) + shift, Math.min(to, end) + shift);
                }
            }
        }
        return error;
    }

    private void report(Event.Kind kind) {
        report(kind, 0, 0, 0, root);
    }

    private void report(Event.Kind kind, int thread, long offset, long end, Path file) {
        send(new Event(kind, crashes, acknowledged.get(), phase, thread, offset, end, file.toString()));
    }

    private void reportFault(Event.Kind kind) {
        send(new Event(kind, false, 0, fault.name(), 0, 0, 0, ""));
    }

    private void send(Event event) {
        events.print(event.format() + "\n");
        try {
            if (responses.readLine() == null) {
                // The parent has exited.
                Runtime.getRuntime().halt(1);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
