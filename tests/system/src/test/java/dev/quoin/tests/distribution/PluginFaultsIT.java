package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a broken plugin produces a one-line error with the jar name and a remedy. Prints a table of the errors.
 */
class PluginFaultsIT {
    private static final List<String> TABLE = new ArrayList<>();
    private static final String SERVICE = "META-INF/services/dev.quoin.api.storage.StorageBackendProvider";
    private static final String MODULE = """
            module com.example.treemap {
                requires dev.quoin.api;
                provides dev.quoin.api.storage.StorageBackendProvider with com.example.treemap.TreeMapProvider;
            }
            """;

    @TempDir
    private Path directory;

    private Tree tree;

    @BeforeEach
    void copy() throws IOException {
        tree = Tree.copyTo(directory.resolve("quoin"));
    }

    @AfterEach
    void unlink() throws IOException {
        Tree.unlink(directory);
    }

    @AfterAll
    static void print() {
        System.out.println("| fault | line |\n|---|---|");
        TABLE.forEach(System.out::println);
    }

    @Test
    void reportsMissingModule() throws Exception {
        Path library = PluginBuild.in(directory)
                .source("com/example/library/Library.java")
                .text("module-info.java", "module com.example.library { exports com.example.library; }")
                .jar(directory.resolve("library.jar"));
        treemap("motto", "motto")
                .against(library)
                .text("module-info.java", MODULE.replace("requires", "requires com.example.library;\n requires"))
                .jar(tree.plugin("treemap.jar"));
        expect(
                "missing module",
                "Module com.example.library not found",
                "add the jar that contains it to the plugin's directory");
    }

    @Test
    void reportsDuplicateName() throws Exception {
        treemap("\"treemap\"", "\"rocksdb\"").text("module-info.java", MODULE).jar(tree.plugin("treemap.jar"));
        expect("duplicate name", "two plugins provide backend \"rocksdb\"", "remove one");
    }

    @Test
    void reportsNewerApi() throws Exception {
        treemap("motto", "motto").forApi("9.1").text("module-info.java", MODULE).jar(tree.plugin("treemap.jar"));
        expect("api too new", "it was built for version 9.1 of the API", "use a newer Quoin");
    }

    @Test
    void reportsOlderApi() throws Exception {
        treemap("motto", "motto").forApi("0.0").text("module-info.java", MODULE).jar(tree.plugin("treemap.jar"));
        expect("api too old", "it was built for version 0.0 of the API", "use a newer version of the plugin");
    }

    @Test
    void reportsIncompatibleProvider() throws Exception {
        PluginBuild.in(directory)
                .source("com/example/treemap/TreeMapBackend.java")
                .source("com/example/treemap/TreeMapCursor.java")
                .source(
                        "com/example/treemap/TreeMapProvider.java",
                        ", StorageBackendContext context",
                        "",
                        "context.tables().size()",
                        "9")
                .text("dev/quoin/api/storage/StorageBackendProvider.java", """
                        package dev.quoin.api.storage;

                        public interface StorageBackendProvider extends dev.quoin.api.Provider {
                            java.util.Set<StorageCapability> capabilities();

                            StorageBackend open(dev.quoin.api.config.ConfigValues config);
                        }
                        """)
                .text(SERVICE, "com.example.treemap.TreeMapProvider\n")
                .jar(tree.plugin("treemap.jar"));
        expect("other methods", "it lacks the method open of", "use a version of the plugin that was built for it");
    }

    /**
     * The provider is compatible, but the store that it creates is not. The problem is therefore detected only when the
     * store is used.
     */
    @Test
    void reportsIncompatibleStore() throws Exception {
        PluginBuild.in(directory)
                .source("com/example/treemap/TreeMapBackend.java", "long appliedIndex()", "long lastIndex()")
                .source("com/example/treemap/TreeMapCursor.java")
                .source("com/example/treemap/TreeMapProvider.java")
                .text("dev/quoin/api/storage/StorageBackend.java", """
                        package dev.quoin.api.storage;

                        public interface StorageBackend extends AutoCloseable {
                            ReadView openView();

                            WriteTxn begin();

                            long lastIndex();

                            long durableIndex();

                            long sync();

                            StorageStats stats();

                            void checkpoint(java.nio.file.Path target);

                            void reclaim();

                            void close();
                        }
                        """)
                .text(SERVICE, "com.example.treemap.TreeMapProvider\n")
                .jar(tree.plugin("treemap.jar"));
        expect("store with other methods", "appliedIndex", "use a version of the plugin that was built for it");
    }

    @Test
    void reportsProviderException() throws Exception {
        treemap("return \"treemap\";", "throw new IllegalStateException(\"no licence\");")
                .text("module-info.java", MODULE)
                .jar(tree.plugin("treemap.jar"));
        expect("provider throws", "it failed with java.lang.IllegalStateException: no licence", "remove it");
    }

    @Test
    void reportsExceptionDuringOpen() throws Exception {
        treemap(
                        "return new TreeMapBackend",
                        "if (true) throw new NullPointerException(\"disk\"); return new TreeMapBackend")
                .text("module-info.java", MODULE)
                .jar(tree.plugin("treemap.jar"));
        expect("backend throws", "it failed with java.lang.NullPointerException: disk", "remove it");
    }

    @Test
    void reportsMissingNativeLibrary() throws Exception {
        treemap("return new TreeMapBackend", "System.loadLibrary(\"treemap\"); return new TreeMapBackend")
                .text("module-info.java", MODULE)
                .jar(tree.plugin("treemap.jar"));
        expect("native library", "no treemap in java.library.path", "put one for Linux");
    }

    @Test
    void reportsDuplicateLibrary() throws Exception {
        treemap("motto", "motto").text("module-info.java", MODULE).jar(tree.plugin("treemap/treemap.jar"));
        for (String version : List.of("1.0", "1.1")) {
            PluginBuild.in(directory)
                    .source("com/example/library/Library.java")
                    .jar(tree.plugin("treemap/library-" + version + ".jar"));
        }
        expect("two versions of a library", "module library is in two jars", "remove one");
    }

    private PluginBuild treemap(String word, String other) {
        return PluginBuild.in(directory)
                .source("com/example/treemap/TreeMapBackend.java")
                .source("com/example/treemap/TreeMapCursor.java")
                .source("com/example/treemap/TreeMapProvider.java", word, other);
    }

    private void expect(String fault, String reason, String cure) throws Exception {
        Path data = directory.resolve("data");
        Outcome outcome = Outcome.of(tree.command(
                "--backend=treemap",
                "--data-dir=" + data,
                "--listen-client-urls=http://127.0.0.1:0",
                "--advertise-client-urls=http://127.0.0.1:2379",
                "--listen-peer-urls=http://127.0.0.1:0"));
        assertThat(outcome.messages()).as(outcome.toString()).hasSize(1);
        String line = outcome.messages().getFirst();
        TABLE.add("| " + fault + " | `" + line.replace(tree.home() + "/", "") + "` |");
        assertThat(line).contains(tree.plugin("treemap").toString(), reason, cure);
        assertThat(outcome.exitCode()).isEqualTo(1);
    }
}
