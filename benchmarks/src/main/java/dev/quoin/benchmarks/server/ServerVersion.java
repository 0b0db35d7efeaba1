package dev.quoin.benchmarks.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Asks an executable for its version. */
public final class ServerVersion {
    /** A backend in the output of {@code quoin plugins}: its name, its version and its indented details. */
    private static final Pattern BACKEND = Pattern.compile("(?m)^backend +(\\S+) +(\\S+).*\\n((?: .*\\n)*)");

    private ServerVersion() {}

    /** Returns the server version lines of the {@code --version} output, joined with commas. */
    public static String of(ServerSpec spec) throws IOException {
        String versions = output(spec, List.of("--version"))
                .lines()
                .filter(line -> line.contains("Version:") && !line.startsWith("Go "))
                .collect(Collectors.joining(", "));
        return versions.isEmpty() ? "says no version" : versions;
    }

    /** Like {@link #of}, but adds the name and version of the backend plugin if the server is Quoin's launcher. */
    public static String withBackend(ServerSpec spec) throws IOException {
        if (!spec.executable().endsWith("quoin")) {
            return of(spec);
        }
        List<String> arguments = new ArrayList<>(List.of("plugins"));
        spec.flags().stream().filter(flag -> flag.startsWith("--plugin-dir=")).forEach(arguments::add);
        boolean isChosen = spec.flags().stream().anyMatch(flag -> flag.startsWith("--backend"));
        return of(spec)
                + BACKEND.matcher(output(spec, arguments))
                        .results()
                        .filter(backend -> isChosen
                                ? spec.flags().contains("--backend=" + backend.group(1))
                                : backend.group(3).contains("state: default"))
                        .map(backend -> ", backend " + backend.group(1) + " " + backend.group(2))
                        .findFirst()
                        .orElse("");
    }

    private static String output(ServerSpec spec, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(arguments);
        command.addFirst(spec.executable().toString());
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
