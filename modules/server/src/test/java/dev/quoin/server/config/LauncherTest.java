package dev.quoin.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.server.config.NodeOptions.Chosen;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the launcher script's parts in isolation. */
class LauncherTest {
    private static final Path PARTS =
            Path.of("../../distribution/src/assembly/launcher").toAbsolutePath().normalize();
    private static final long MEBI = 1 << 20;

    @TempDir
    private Path dir;

    @BeforeEach
    void writeDefaults() throws IOException {
        write("lib/defaults", "backend=rocksdb\nconsensus=raft\ntransport=grpc,http\npeer-transport=grpc\n");
    }

    private void write(String name, String text) throws IOException {
        Path file = dir.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** Sources the parts in order and returns the value of a shell expression. */
    private String run(String parts, String print, Map<String, String> variables, String... arguments)
            throws IOException, InterruptedException {
        String script = "for part in " + parts + "; do . \"$launcher/$part\"; done; printf '%s' " + print;
        List<String> command = new ArrayList<>(List.of("sh", "-euc", script, "sh"));
        command.addAll(List.of(arguments));
        ProcessBuilder shell = new ProcessBuilder(command).redirectErrorStream(true);
        shell.environment().clear();
        shell.environment().putAll(Map.of("home", dir.toString(), "system", dir.toString(), "role", "member"));
        shell.environment().put("launcher", PARTS.toString());
        shell.environment().putAll(variables);
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip().replaceAll(" +", " ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--name=m1 | | rocksdb raft grpc http grpc tls",
                "--backend=lmdb | | lmdb raft grpc http grpc tls",
                "--backend lmdb | mapdb | lmdb raft grpc http grpc tls",
                "-backend lmdb -transport=grpc | | lmdb raft grpc grpc tls",
                "--name=m1 | mapdb | mapdb raft grpc http grpc tls",
                "--auth=oidc,tls --transport='grpc, http' | | rocksdb raft grpc http grpc oidc tls",
                "--log=folder --consensus=shared-log | | rocksdb shared-log folder grpc http grpc tls",
            })
    void pluginsAreChosenByFlagsThenVariables(String flags, String variable, String chosen) throws Exception {
        List<String> words = Stream.of(flags.replace("', '", ",").split(" (?=-)|(?<=-backend) "))
                .map(word -> word.replace("'", ""))
                .toList();
        Map<String, String> variables = variable == null ? Map.of() : Map.of("QUOIN_BACKEND", variable);
        assertThat(run("choose", "\"$chosen\"", variables, words.toArray(String[]::new)))
                .isEqualTo(chosen);
    }

    /** The script reads the file line by line; the node reads it as YAML. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "backend: lmdb\nmemory: 300MiB\n",
                "backend: 'lmdb' # a comment\nmemory: \"1GiB\"\n",
                "\"backend\": mapdb\n'memory' : 512MiB\n",
                "transport: [grpc]\nmemory: 2GB\n",
                "transport: [ \"grpc\", 'http' ]\nmemory: 300000000\n",
                "transport: grpc,http\nname: m1\n\n#memory: 1GiB\n",
                "\uFEFFmemory: 512MiB\r\nbackend: lmdb\r\n",
                "memory: 512Mi\nbackend: lmdb\n",
                "backend:    lmdb\nmemory:    256 MiB\n",
                "# a comment\rbackend: lmdb\rmemory: 512MiB\r",
                "# *\r\nbackend: lmdb\rmemory: 512MiB\t# a comment\n",
                "{\n  \"memory\": \"512MiB\",\n  \"backend\": \"lmdb\"\n}\n",
                "{\"name\":\"m1\",\"memory\":\"512MiB\"}",
                "{}\n",
            })
    void scriptAndNodeParseFileIdentically(String text) throws Exception {
        write("quoin.yaml", text);
        String flag = "--config-file=" + dir.resolve("quoin.yaml");
        Settings settings = Settings.read(List.of(flag), Map.of(), NodeKeys.spec(), List.of());
        Chosen plugins = NodeOptions.of(settings.node()).plugins();
        List<String> chosen = new ArrayList<>(List.of(plugins.backend(), plugins.consensus()));
        chosen.addAll(plugins.transports());
        chosen.addAll(List.of(plugins.peerTransport(), "tls"));
        assertThat(run("choose", "\"$chosen\"", Map.of(), flag)).isEqualTo(String.join(" ", chosen));
        if (settings.node().isGiven(NodeKeys.MEMORY)) {
            assertThat(run("choose memory", "\"$budget\"", Map.of(), flag))
                    .isEqualTo(Long.toString(settings.node().number(NodeKeys.MEMORY)));
        }
    }

    /**
     * The columns are the memory setting, the resulting budget, and its split into heap, store, messages, responses,
     * records and JVM overhead. Sizes are in MiB.
     */
    @ParameterizedTest
    @CsvSource({
        "192MiB, 192, 72 24 12 12 0 72",
        "224MiB, 224, 84 28 20 20 0 72",
        "100MiB, 100, 72 24 12 12 0 72",
        "1GiB, 1024, 256 128 284 284 0 72",
        "2GiB, 2048, 320 960 348 348 0 72",
        "9GiB, 9216, 768 6784 796 796 0 72",
    })
    void theBudgetIsSplit(String memory, long budget, String split) throws Exception {
        String parts =
                run("memory", "\"$budget $heap $store $messages $answers $records $jvm\"", Map.of("memory", memory));
        assertThat(Stream.of(parts.split(" ")).map(bytes -> Long.toString(Long.parseLong(bytes) / MEBI)))
                .containsExactly((budget + " " + split).split(" "));
    }

    /** Sizes are in MiB. The inner cgroup may have a higher limit than its parent. */
    @ParameterizedTest
    @CsvSource({
        "131072, max, max, 4480",
        "65536, max, max, 2432",
        "16384, max, max, 1408",
        "2560, max, max, 1280",
        "65536, 2048, max, 1024",
        "1024, max, max, 896",
        "65536, 4096, max, 2048",
        "65536, 512, max, 448",
        "65536, 8192, 4096, 2048",
    })
    void derivesDefaultBudgetFromMachineMemory(long machine, String inner, String outer, long budget) throws Exception {
        write("proc/meminfo", "MemTotal:       " + machine * 1024 + " kB\n");
        write("proc/self/cgroup", "0::/outer/inner\n");
        write("sys/fs/cgroup/outer/memory.max", bytes(outer));
        write("sys/fs/cgroup/outer/inner/memory.max", bytes(inner));
        assertThat(run("memory", "\"$budget\"", Map.of("memory", ""))).isEqualTo(Long.toString(budget * MEBI));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0::/pod/app | pod/app/cpu.max | 50000 100000 | true",
                "0::/pod/app | pod/cpu.max | 25000 100000 | true",
                "0::/pod/app | pod/app/cpu.max | 60000 100000 | false",
                "0::/pod/app | pod/app/cpu.max | max 100000 | false",
                "3:cpu,cpuacct:/pod | cpu/pod/cpu.cfs_quota_us | 25000 | true",
                "3:cpu,cpuacct:/pod | cpu/pod/cpu.cfs_quota_us | -1 | false",
            })
    void lowCpuLimitDisablesC2(String group, String file, String limit, boolean disabled) throws Exception {
        write("proc/self/cgroup", group + "\n");
        write("sys/fs/cgroup/" + file, limit + "\n");
        write("sys/fs/cgroup/cpu/pod/cpu.cfs_period_us", "100000\n");
        write("lib/jvm.options", "");
        write("lib/shipped-plugins", "");
        assertThat(javaOptions("QUOIN_MEMORY", "1GiB").contains("TieredStopAtLevel=1"))
                .isEqualTo(disabled);
        // A count of 2 would double the JVM's own choice, and a count of 1 is invalid if a plugin enables C2.
        assertThat(javaOptions("QUOIN_MEMORY", "256MiB").contains("CICompilerCount=2"))
                .isNotEqualTo(disabled);
        assertThat(javaOptions("QUOIN_MEMORY", "256MiB")).doesNotContain("CICompilerCount=1");
        assertThat(javaOptions("QUOIN_MAKE_CACHE", "record")).containsOnlyOnce("TieredStopAtLevel");
        assertThat(javaOptions("JAVA_TOOL_OPTIONS", "-XX:-TieredCompilation")).doesNotContain("TieredStopAtLevel");
    }

    /** The machine has 16 GiB, so the default budget is 1,408 MiB with a heap of 256 MiB. Sizes are in MiB. */
    @ParameterizedTest
    @CsvSource({
        ",,, max, unlimited, 13184",
        ",,, 4096, unlimited, 1856",
        ",,, 256, unlimited, 84",
        "1GiB,,, max, unlimited, 341",
        ",,, 1024, unlimited, 330",
        "256MiB,,, max, unlimited, 96",
        ", -XX:+UseG1GC,, max, unlimited, 256",
        ", -XX:+UseContainerSupport -XX:+PrintGC,, max, unlimited, 13184",
        ", -Xms512m,, max, unlimited, 512",
        ", -XX:InitialHeapSize=1g, utl, max, unlimited, 1024",
        ",, utl, max, unlimited, 256",
        ",,, max, 8000000000, 256",
    })
    void heapGrowsByMarginOrToMemoryLimit(
            String memory, String options, String command, String limit, String addresses, long maximum)
            throws Exception {
        write("proc/meminfo", "MemTotal:       16777216 kB\n");
        write("proc/self/cgroup", "0::/\n");
        write(
                "proc/self/limits",
                "Max address space         %1$s            %1$s            bytes\n".formatted(addresses));
        write("sys/fs/cgroup/memory.max", bytes(limit));
        write("lib/jvm.options", "");
        write("lib/shipped-plugins", "raft\nrocksdb\n");
        Map<String, String> variables = Map.of(
                "QUOIN_MEMORY", Objects.toString(memory, ""),
                "QUOIN_JAVA_OPTS", Objects.toString(options, ""),
                "command", Objects.toString(command, ""));
        assertThat(run("choose memory jars given-options plugin-files module-path java-options", "\"$*\"", variables))
                .contains("-Xmx" + maximum * MEBI + " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "JAVA_OPTS", "QUOIN_JAVA_OPTS"})
    void findsCollectorOptionsInEveryVariable(String variable) throws Exception {
        write("lib/jvm.options", "");
        write("lib/shipped-plugins", "raft\n");
        write("options", "# -XX:+DisableExplicitGC\r\n\"-XX:+UseZGC\"\r\n");
        assertThat(javaOptions(variable, "-Da=b")).contains("UseSerialGC", "soft-limit");
        assertThat(javaOptions(variable, "-XX:+DisableExplicitGC"))
                .contains("UseSerialGC")
                .doesNotContain("soft-limit");
        assertThat(javaOptions(variable, "-XX:+UseG1GC")).doesNotContain("UseSerialGC", "soft-limit");
        assertThat(javaOptions(variable, "-XX:VMOptionsFile=" + dir + "/options"))
                .doesNotContain("UseSerialGC");
    }

    @ParameterizedTest
    @CsvSource({
        "tool, QUOIN_JAVA_OPTS, -Xlog:gc, false, false",
        "tool, JAVA_TOOL_OPTIONS, -Xlog:gc*:stdout -verbose:gc, false, false",
        "tool, JAVA_OPTS, -XX:+PrintGCDetails -XX:+PrintCommandLineFlags, false, false",
        "tool, QUOIN_JAVA_OPTS, -Xlog:gc:stderr, false, true",
        "member, QUOIN_JAVA_OPTS, -Xlog:gc, true, false",
    })
    void jvmOfToolLeavesStandardOutputToResult(
            String role, String variable, String options, boolean onOutput, boolean onError) throws Exception {
        Map<String, String> variables = Map.of("role", role, variable, options, "jdk", System.getProperty("java.home"));
        String java = "\"$(\"$jdk/bin/java\" $opts -version 2>\"$home/errors\")\"";
        String output = run("environment given-options", java, variables);
        String errors = Files.readString(dir.resolve("errors"));
        assertThat(errors).contains("Runtime Environment");
        assertThat(!output.isEmpty()).as(output).isEqualTo(onOutput);
        assertThat(errors.contains("[gc")).as(errors).isEqualTo(onError);
    }

    @Test
    void pluginExtendsLibraryPath() throws Exception {
        write("lib/jvm.options", "");
        write("lib/shipped-plugins", "");
        write("lib/native/bundled.so", "");
        write("plugins/vendor/jvm.options", "-Djava.library.path=/vendor\n");
        assertThat(javaOptions("JAVA_OPTS", ""))
                .containsOnlyOnce("-Djava.library.path=")
                .contains(dir + "/lib/native:/vendor ");
    }

    @Test
    void pluginThatIsNotChosenGetsItsLibrariesAndOptions() throws Exception {
        write("lib/jvm.options", "");
        write("lib/shipped-plugins", "rocksdb\nlmdb\n");
        write("plugins/lmdb/native/lmdb.so", "");
        write("plugins/lmdb/jvm.options", "-Dlmdb=true\n");
        assertThat(javaOptions("JAVA_OPTS", "")).contains("=" + dir + "/plugins/lmdb/native ", "-Dlmdb=true");
    }

    private String javaOptions(String variable, String value) throws Exception {
        return run(
                "choose memory jars given-options plugin-files module-path java-options",
                "\"$*\"",
                Map.of(variable, value, "command", ""));
    }

    private static String bytes(String mebibytes) {
        return (mebibytes.equals("max") ? mebibytes : Long.toString(Long.parseLong(mebibytes) * MEBI)) + "\n";
    }

    /** Options are passed to java in order, and the last one wins. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1GiB | | -Xmx357564416 | all=1073741824,heap=268435456",
                "1GiB | -Xmx400m | -Xmx400m | heap=419430400",
                "256MiB | | -XX:TieredStopAtLevel=1 | all=268435456",
                "1GiB | -XX:+UseZGC | -XX:+UseZGC | heap=268435456",
            })
    void operatorJvmOptionsTakePrecedence(String memory, String options, String last, String told) throws Exception {
        write("lib/jvm.options", "# a comment\n-Dshipped=true\n");
        write("lib/shipped-plugins", "raft\nrocksdb\n");
        Map<String, String> variables =
                Map.of("QUOIN_JAVA_OPTS", options == null ? "" : options, "QUOIN_MEMORY", memory, "command", "");
        String java = run(
                "choose memory jars given-options plugin-files module-path java-options",
                "\"$*\"",
                variables,
                "--name=m1");
        assertThat(java).contains("-Dshipped=true", told).endsWith("dev.quoin.server.Main --name=m1");
        String kind = last.substring(0, last.startsWith("-Xmx") ? 4 : last.length());
        assertThat(java.substring(java.lastIndexOf(kind))).startsWith(last);
    }

    @ParameterizedTest
    @CsvSource({"25, true", "25.0.3, true", "28-ea, false", "250, false"})
    void passesInterpreterOptionOnlyToSupportingJava(String version, boolean given) throws Exception {
        write("lib/shipped-plugins", "raft\n");
        write("lib/jvm.options", "");
        write("plugins/raft/raft.jar", "");
        write("lib/aot/raft.aot", "");
        write("jdk/release", "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"" + version + "\"\n");
        Map<String, String> variables = Map.of("java", dir + "/jdk/bin/java", "command", "");
        String java =
                run("choose memory jars given-options plugin-files module-path java-options", "\"$*\"", variables);
        assertThat(java).contains("-XX:AOTCache=", "-XX:-AOTAdapterCaching");
        assertThat(java.contains("Tier0ProfileDelayFactor")).isEqualTo(given);
    }

    @ParameterizedTest
    @CsvSource({"raft, '', 10000", "raft, utl, 100000", "other, '', 100000"})
    void shortensProfilingOnlyIfTheCacheDelaysIt(String cache, String command, int calls) throws Exception {
        write("lib/shipped-plugins", "raft\n");
        write("lib/jvm.options", "");
        write("plugins/raft/raft.jar", "");
        write("lib/aot/" + cache + ".aot", "");
        Map<String, String> variables = Map.of("java", dir + "/jdk/bin/java", "command", command);
        assertThat(run("choose memory jars given-options plugin-files module-path java-options", "\"$*\"", variables))
                .contains("-XX:Tier4InvocationThreshold=" + calls + " ");
    }

    @ParameterizedTest
    @CsvSource({
        // default backend, selected backend, caches, role, QUOIN_MAKE_CACHE, cache, backends in layers
        "rocksdb, rocksdb, rocksdb, member, '', rocksdb, ''",
        "rocksdb, lmdb, rocksdb, member, '', rocksdb, lmdb",
        "rocksdb, '\"mapdb\" ', rocksdb, member, '', rocksdb, mapdb",
        "lmdb, mapdb, lmdb, member, '', lmdb, mapdb",
        "rocksdb, lmdb, rocksdb lmdb, member, '', lmdb, ''",
        "rocksdb, lmdb, mapdb, member, '', lmdb, ''",
        "rocksdb, lmdb, rocksdb, tool, '', lmdb, ''",
        "rocksdb, lmdb, rocksdb, member, create, lmdb, ''",
        "rocksdb, rocksdb, rocksdb, member, record, rocksdb, 'lmdb,mapdb'",
    })
    void backendWithoutCacheUsesThatOfDefaultBackend(
            String usual, String selected, String caches, String role, String making, String cache, String layers)
            throws Exception {
        write("lib/defaults", "backend=" + usual + "\nconsensus=raft\n");
        write("lib/shipped-plugins", "raft\nrocksdb\nlmdb\nmapdb\n");
        write("lib/jvm.options", "");
        for (String name : List.of("raft", "rocksdb", "lmdb", "mapdb")) {
            write("plugins/" + name + "/native/library", "");
        }
        for (String name : caches.split(" ")) {
            write("lib/aot/raft+" + name + ".aot", "");
        }

        String printed = run(
                "choose jars given-options plugin-files module-path",
                "\"$cache;$boot;$layers;$native\"",
                Map.of("command", "", "role", role, "QUOIN_MAKE_CACHE", making),
                "--backend=" + selected);

        assertThat(printed)
                .startsWith("raft+" + cache + ";raft," + cache + ";" + layers + ";")
                .contains("plugins/" + selected.replaceAll("\\W", "") + "/native");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LANG", "LC_ALL"})
    void sortsJarsBytewiseAndRestoresLocale(String variable) throws Exception {
        for (String file : List.of("ab.jar", "a-c.jar", "Z.jar", "jvm.options", "training/driver.jar")) {
            write("lib/" + file, "");
        }
        write("lib/shipped-plugins", "raft\nrocksdb\nlmdb\n");
        write("plugins/raft/raft.jar", "");
        write("plugins/rocksdb/jvm.options", "");
        write("plugins/lmdb/lmdb.jar", "");
        String printed = run(
                "choose jars given-options plugin-files module-path",
                "\"$path ${LC_ALL-none}\"",
                Map.of(variable, "C.UTF-8", "command", ""));
        assertThat(printed.replace("/proc/self/fd/9/", "").replace(dir + "/", ""))
                .isEqualTo("lib/Z.jar:lib/a-c.jar:lib/ab.jar:plugins/raft/raft.jar "
                        + (variable.equals("LC_ALL") ? "C.UTF-8" : "none"));
    }
}
