package dev.quoin.testkit.crash;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.TestAbortedException;

/** Runs small scripts that claim to have stored the text "abc" durably. */
@Tag("full")
@Tag("gate")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CrashExplorerTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "synchronous writes, passed",
        "swallowed write error, failed: After a power loss",
        "kill at a synchronous write, passed",
        "fault without a call, aborted: the disk faults [FULL] were not checked",
        "buffered write before, failed: After a power loss",
        "buffered write after, failed: After a power loss",
        "buffered overwrite by another thread, failed: After a power loss",
        "AIO without a sync, aborted: durability was not checked",
        "AIO without a write, failed: After a kill",
        "link to the outside, aborted: durability was not checked",
        "links, passed"
    })
    void judgesScript(String script, String verdict) throws Exception {
        Path root = Files.createDirectory(directory.resolve("disk"));
        Files.createFile(root.resolve("data"));
        String result = "passed";
        try {
            new CrashExplorer(root, (copy, acknowledged) -> {
                        if (acknowledged > 0) {
                            assertThat(copy.resolve("data")).hasContent("abc");
                            if (script.equals("links")) {
                                assertLinks(copy);
                            }
                        }
                    })
                    .run(Child.class, List.of(script));
        } catch (TestAbortedException e) {
            result = "aborted: " + String.valueOf(e.getMessage()).replace("Assumption failed: ", "");
            assumeFalse(result.contains("needs Linux") || result.contains("seccomp"), result);
        } catch (AssertionError e) {
            result = "failed: " + e.getMessage();
        }
        assertThat(result).startsWith(verdict);
    }

    @Test
    void imageKeepsLinks() throws IOException {
        Path root = Files.createDirectory(directory.resolve("disk"));
        Files.createFile(root.resolve("data"));
        createLinks(root);
        DirectoryImage.read(root).write(directory.resolve("copy"));
        assertLinks(directory.resolve("copy"));
    }

    private static void createLinks(Path root) throws IOException {
        Files.createSymbolicLink(root.resolve("owner"), Path.of("host:1"));
        Files.createSymbolicLink(root.resolve("current"), root.resolve("data"));
    }

    private static void assertLinks(Path copy) throws IOException {
        assertThat(Files.readSymbolicLink(copy.resolve("owner"))).hasToString("host:1");
        assertThat(copy.resolve("current").toRealPath())
                .isEqualTo(copy.resolve("data").toRealPath());
    }

    static final class Child {
        private Child() {}

        public static void main(String[] arguments) {
            Workload.run(workload -> {
                run(arguments[0], workload, Path.of(System.getProperty(Workload.ROOT_PROPERTY)));
                workload.returned(1);
            });
        }

        private static void run(String script, Workload workload, Path root) throws Exception {
            Path data = root.resolve("data");
            switch (script) {
                case "synchronous writes" -> {
                    try (FileChannel file = FileChannel.open(data, WRITE, DSYNC)) {
                        file.write(new ByteBuffer[] {UTF_8.encode("?"), UTF_8.encode("b")});
                        file.write(UTF_8.encode("a"), 0);
                    }
                    Files.writeString(data, "c", APPEND, DSYNC);
                }
                case "swallowed write error" -> {
                    workload.inject(Workload.Fault.SYNC_ERROR, 0);
                    try {
                        Files.writeString(data, "abc", DSYNC);
                    } catch (IOException e) {
                        // This is the bug that the explorer must find.
                    }
                }
                case "kill at a synchronous write" -> {
                    workload.inject(Workload.Fault.KILL, 0);
                    Files.writeString(data, "not killed", DSYNC);
                }
                case "fault without a call" -> {
                    Files.writeString(data, "abc", DSYNC);
                    workload.inject(Workload.Fault.FULL, 0);
                }
                case "buffered write before" -> {
                    Files.writeString(data, "?bc");
                    Files.writeString(data, "a", DSYNC);
                }
                case "buffered write after" -> {
                    Files.writeString(data, "a", DSYNC);
                    Files.writeString(data, "bc", APPEND);
                }
                case "buffered overwrite by another thread" -> {
                    Files.writeString(data, "???", DSYNC);
                    FutureTask<Path> write = new FutureTask<>(() -> Files.writeString(data, "abc", WRITE));
                    new Thread(write).start();
                    write.get();
                }
                case "AIO without a sync" -> {
                    setUpAio();
                    Files.writeString(data, "abc");
                }
                case "AIO without a write" -> setUpAio();
                case "link to the outside" ->
                    Files.createSymbolicLink(root.resolve("wal"), Files.createFile(root.resolveSibling("wal")));
                case "links" -> {
                    Files.writeString(data, "abc", DSYNC);
                    createLinks(root);
                    try (FileChannel entries = FileChannel.open(root)) {
                        entries.force(true);
                    }
                }
                default -> throw new IllegalArgumentException(script);
            }
        }

        /** The kernel rejects the arguments, but the explorer has seen the call by then. */
        @SuppressWarnings("restricted") // the JDK has no API for AIO
        private static void setUpAio() {
            Linker linker = Linker.nativeLinker();
            try {
                linker.downcallHandle(
                                linker.defaultLookup().findOrThrow("syscall"),
                                FunctionDescriptor.ofVoid(JAVA_LONG, JAVA_LONG, JAVA_LONG),
                                Linker.Option.firstVariadicArg(1))
                        .invokeExact((long) Syscall.IO_SETUP.number, 0L, 0L);
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
