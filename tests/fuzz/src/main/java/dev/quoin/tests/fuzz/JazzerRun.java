package dev.quoin.tests.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs one fuzzer in a JVM of its own, and reports the result. */
final class JazzerRun {
    private static final int MAX_INPUT_BYTES = 16 << 10;
    private static final int MAX_FINDINGS = 10;
    private static final int HANG_SECONDS = 30;

    /** The time for startup, and for reading the corpus of earlier runs. */
    private static final Duration GRACE = Duration.ofMinutes(5);

    /** A progress line of libFuzzer, with the number of executions and of covered edges. */
    private static final Pattern PROGRESS = Pattern.compile("^#(\\d+)\\s+\\w+\\s+cov: (\\d+)");

    /** Jazzer's injection detectors. Our parsers feed none of these interpreters, and the hooks slow every run. */
    private static final String DISABLED_HOOKS = Stream.of(
                    "ClojureLangHooks",
                    "Deserialization",
                    "ExpressionLanguageInjection",
                    "FilePathTraversal",
                    "LdapInjection",
                    "NamingContextLookup",
                    "ReflectiveCall",
                    "RegexInjection",
                    "RegexRoadblocks",
                    "ScriptEngineInjection",
                    "SqlInjection",
                    "TemplateInjection",
                    "UnsafeSanitizer",
                    "XPathInjection",
                    "XmlParserSsrfGuidance")
            .map(name -> "com.code_intelligence.jazzer.sanitizers." + name)
            .collect(Collectors.joining(":"));

    private final Fuzzer fuzzer;
    private final Path module;
    private final Path corpus;
    private final Path directory;
    private final Path log;

    JazzerRun(Fuzzer fuzzer, Path module) throws IOException {
        this.fuzzer = fuzzer;
        this.module = module;
        Path home = module.toAbsolutePath().resolve("target/fuzz").resolve(fuzzer.toString());
        corpus = Files.createDirectories(home.resolve("corpus"));
        directory = Files.createTempDirectory(home, "run-");
        log = directory.resolve("jazzer.log");
    }

    /** Returns true if the fuzzer ran for the whole time without a finding. */
    boolean run(Duration time, PrintStream out) throws Exception {
        writeSeeds();
        Process jazzer = new ProcessBuilder(command(time))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(jazzer::destroyForcibly));
        if (!jazzer.waitFor(time.plus(GRACE))) {
            jazzer.destroyForcibly().waitFor();
        }
        return report(jazzer.exitValue(), out);
    }

    private void writeSeeds() throws Exception {
        List<byte[]> seeds = new ArrayList<>(fuzzer.target().seeds());
        for (Path finding : fuzzer.pastFindings(module)) {
            seeds.add(Files.readAllBytes(finding));
        }
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(corpus.resolve("seed-" + i), seeds.get(i));
        }
    }

    private List<String> command(Duration time) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx1g",
                "-ea:dev.quoin...",
                "-XX:+UseSerialGC",
                "-XX:-OmitStackTraceInFastThrow",
                "-XX:+EnableDynamicAgentLoading",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + JazzerEntry.class.getName(),
                "--target_args=" + fuzzer.name(),
                "--instrumentation_includes=dev.quoin.**:com.google.gson.stream.**:io.netty.handler.codec.**",
                "--instrumentation_excludes=dev.quoin.protocol.**:dev.quoin.testkit.**:dev.quoin.tests.**",
                "--custom_hook_includes=dev.quoin.**",
                "--custom_hook_excludes=dev.quoin.protocol.**:dev.quoin.testkit.**",
                "--disabled_hooks=" + DISABLED_HOOKS,
                "--keep_going=" + MAX_FINDINGS,
                "--reproducer_path=" + directory,
                "-artifact_prefix=" + directory + File.separator,
                "-max_total_time=" + time.toSeconds(),
                "-max_len=" + MAX_INPUT_BYTES,
                "-timeout=" + HANG_SECONDS,
                corpus.toString());
    }

    private boolean report(int status, PrintStream out) throws IOException {
        List<MatchResult> progress;
        try (Stream<String> lines = Files.lines(log, ISO_8859_1)) {
            progress = lines.flatMap(line -> PROGRESS.matcher(line).results()).toList();
        }
        List<Path> findings = Fuzzer.filesIn(directory).stream()
                .filter(file -> file.getFileName().toString().matches("(crash|timeout|oom)-.*"))
                .toList();
        if (!progress.isEmpty()) {
            out.printf(
                    "%-10s %10s executions, %5s edges covered (%s at the start), %d findings%n",
                    fuzzer,
                    progress.getLast().group(1),
                    progress.getLast().group(2),
                    progress.getFirst().group(2),
                    findings.size());
        }
        findings.forEach(file -> out.println("  ./quoin fuzz " + fuzzer + " --replay " + file));
        boolean passed = status == 0 && findings.isEmpty() && !progress.isEmpty();
        if (!passed) {
            out.println(fuzzer + ": failed; Jazzer exited with status " + status + ", and its output is in " + log);
        }
        return passed;
    }
}
