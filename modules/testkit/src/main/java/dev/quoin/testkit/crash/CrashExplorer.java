package dev.quoin.testkit.crash;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Workload} in a child JVM, and suspends it before each sync, rename, deletion and truncation, and before
 * some writes. At each of these points, it builds the directories that a crash could leave, and has them verified.
 */
public final class CrashExplorer {
    /** {@code quoin-tools check} looks for these words to choose its exit code. */
    static final String NOT_CHECKED = "durability was not checked: ";

    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long MIN_FREE_MEMORY = 1L << 30;

    private final Path root;
    private final Verifier verifier;

    /** The highest acknowledged step with which each image has passed, by checksum. */
    private final Map<Long, Long> verified = new HashMap<>();

    private final Set<String> requestedFaults = new TreeSet<>();
    private final Set<String> injectedFaults = new TreeSet<>();
    private boolean asynchronousIo;
    private Set<String> ignored = Set.of();
    private @Nullable SyncRules rules;

    /** A failed recovery that invisible syncs could explain. Only kills are tried after it, as they need no sync. */
    private @Nullable Throwable inconclusive;

    /** Checks the state after a crash. */
    public interface Verifier {
        /** Fails unless this copy of the root directory is consistent and includes the acknowledged step. */
        void verify(Path copy, long acknowledged) throws Exception;
    }

    /** Creates an explorer for an existing directory. The copies are created beside it. */
    public CrashExplorer(Path root, Verifier verifier) throws IOException {
        this.root = root.toRealPath();
        this.verifier = verifier;
    }

    /** Leaves the files with these names out of the model, and so out of every copy. */
    public CrashExplorer ignoring(String... names) {
        ignored = Set.of(names);
        return this;
    }

    /**
     * Also requires that all changes are durable at each {@link Workload#returned}, and before each rename. A rename
     * does not have to wait for other entries of its own two directories.
     *
     * @param exemptions regular expressions for the changes that need no sync. A change is described as {@code name of
     *     PATH}, {@code deletion of PATH} or {@code content of PATH}, relative to the root
     */
    public CrashExplorer requiringSyncs(String... exemptions) {
        rules = new SyncRules(Stream.of(exemptions).map(Pattern::compile).toList());
        return this;
    }

    /**
     * Runs a main class that calls {@link Workload#run}. Aborts the test if syncs cannot be observed on this system.
     */
    public void run(Class<?> main, List<String> arguments) throws IOException, InterruptedException {
        runInTurn(main, List.of(arguments));
    }

    /** Runs one process after another on the same disk, so that each finds the unsynced data of the last. */
    public void runInTurn(Class<?> main, List<List<String>> runs) throws IOException, InterruptedException {
        assumeTrue("Linux".equals(System.getProperty("os.name")), NOT_CHECKED + "it needs Linux");
        try (DiskModel disk = new DiskModel(root, ignored)) {
            for (List<String> arguments : runs) {
                Process child = JavaCommand.start(
                        main,
                        arguments,
                        "--enable-native-access="
                                + Objects.requireNonNullElse(
                                        getClass().getModule().getName(), "ALL-UNNAMED"),
                        "-D" + Workload.ROOT_PROPERTY + "=" + root);
                try {
                    follow(child, disk);
                } finally {
                    child.destroyForcibly().waitFor();
                }
            }
        }
        if (inconclusive != null) {
            abort(NOT_CHECKED + "the plugin uses io_uring or AIO, whose syncs are invisible. Without them: "
                    + inconclusive);
        }
        requestedFaults.removeAll(injectedFaults);
        if (!requestedFaults.isEmpty()) {
            abort("the disk faults " + requestedFaults + " were not checked: the plugin made no call that they affect");
        }
    }

    private void follow(Process child, DiskModel disk) throws IOException {
        BufferedReader lines = child.inputReader(UTF_8);
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            Event event = Event.parse(line);
            if (event == null) {
                continue;
            }
            switch (event.kind()) {
                case DONE -> {
                    return;
                }
                case FAILED -> throw new AssertionError(event.phase());
                case UNSUPPORTED -> abort(NOT_CHECKED + event.phase());
                case ASYNCHRONOUS_IO -> asynchronousIo = true;
                case FAULT_REQUESTED -> requestedFaults.add(event.phase());
                case FAULT_INJECTED -> injectedFaults.add(event.phase());
                case WRITE_RETURNED -> disk.finishWrite(event.thread());
                case POINT, RETURN, RENAME -> tryCrashes(disk, event);
                case SYNC, SYNCHRONOUS_WRITE -> {
                    tryCrashes(disk, event);
                    disk.sync(event);
                }
                case SYNC_ALL -> {
                    tryCrashes(disk, event);
                    disk.syncAll();
                }
            }
            child.getOutputStream().write('\n');
            child.getOutputStream().flush();
        }
        throw new AssertionError("the child process has ended; its error is on standard error");
    }

    private void tryCrashes(DiskModel disk, Event event) throws IOException {
        disk.refresh();
        if (rules != null) {
            check(rules, disk, event);
        }
        if (!event.crashes()) {
            return;
        }
        for (DiskModel.Loss loss : DiskModel.Loss.values()) {
            if (inconclusive != null && loss != DiskModel.Loss.NOTHING) {
                continue;
            }
            DirectoryImage image = disk.image(loss);
            Long before = verified.put(image.checksum(), event.acknowledged());
            if (before != null && before == event.acknowledged() || passesInMemory(image, event.acknowledged())) {
                continue;
            }
            Path copy = Files.createTempDirectory(Objects.requireNonNull(root.getParent()), "crash");
            image.write(copy);
            try {
                verifier.verify(copy, event.acknowledged());
            } catch (Exception | AssertionError e) {
                if (asynchronousIo && loss != DiskModel.Loss.NOTHING) {
                    inconclusive = e;
                    verified.remove(image.checksum());
                    continue;
                }
                throw new AssertionError(
                        "After " + loss.description + ", at " + event.phase() + " (unsynced: " + disk.unsynced() + "): "
                                + (e instanceof AssertionError ? e.getMessage() : e),
                        e);
            }
            DirectoryImage.remove(copy);
        }
    }

    private void check(SyncRules required, DiskModel disk, Event event) throws IOException {
        if (event.kind() == Event.Kind.RETURN) {
            required.checkReturn(event.phase(), disk.unsynced());
        } else if (event.kind() == Event.Kind.RENAME) {
            String[] paths = event.file().split("\t", 2);
            Path to = Path.of(paths[1]);
            if (to.startsWith(root)) {
                required.checkRename(
                        event.phase(), root.relativize(Path.of(paths[0])), root.relativize(to), disk.unsynced());
            }
        }
    }

    /**
     * Verifies on tmpfs, where the syncs of a recovery take no time. A failure is no proof, because tmpfs lacks
     * features.
     */
    private boolean passesInMemory(DirectoryImage image, long acknowledged) throws IOException {
        if (!Files.isWritable(MEMORY) || MEMORY.toFile().getUsableSpace() < MIN_FREE_MEMORY) {
            return false;
        }
        Path copy = Files.createTempDirectory(MEMORY, "quoin-crash");
        try {
            image.write(copy);
            verifier.verify(copy, acknowledged);
            return true;
        } catch (Exception | AssertionError e) {
            return false;
        } finally {
            DirectoryImage.remove(copy);
        }
    }
}
