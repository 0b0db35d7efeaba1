package dev.quoin.tests.deployment.manual;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Simulates systemd for one machine. A service is configured only by its unit file and drop-ins. */
final class Services implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final int TAIL_LINES = 8;

    private final PathMapper pathMapper;
    private final String machine;
    private final Map<String, BackgroundCommand> running = new LinkedHashMap<>();
    private final Set<String> enabled = new LinkedHashSet<>();

    Services(PathMapper pathMapper, String machine) {
        this.pathMapper = pathMapper;
        this.machine = machine;
    }

    /** Runs {@code systemctl} with these arguments, and throws an {@link AssertionError} if it would fail. */
    void control(List<String> arguments) throws IOException {
        String service = arguments.getLast();
        boolean now = arguments.contains("--now");
        boolean block = !arguments.contains("--no-block");
        switch (arguments.getFirst()) {
            case "start" -> start(service, block);
            case "stop" -> stop(service);
            case "restart" -> {
                stop(service);
                start(service, block);
            }
            case "enable" -> {
                enabled.add(service);
                if (now) {
                    start(service, block);
                }
            }
            case "disable" -> {
                enabled.remove(service);
                if (now) {
                    stop(service);
                }
            }
            case "daemon-reload" -> {
                // Unit files are read at each start.
            }
            default -> throw new IllegalArgumentException("systemctl " + arguments);
        }
    }

    /** Kills all services, as a power failure does. */
    void powerOff() {
        for (BackgroundCommand service : running.values()) {
            Optional<ProcessHandle> process = ProcessHandle.of(service.pid())
                    .filter(handle -> handle.parent().equals(Optional.of(ProcessHandle.current())));
            service.close();
            process.ifPresent(handle -> handle.onExit().join());
        }
        running.clear();
    }

    /** Starts the enabled services, and returns their names. */
    Set<String> boot() throws IOException {
        for (String service : enabled) {
            start(service, false);
        }
        return Set.copyOf(enabled);
    }

    private void stop(String service) {
        BackgroundCommand previous = running.remove(service);
        if (previous != null) {
            previous.end();
        }
    }

    private void start(String service, boolean block) throws IOException {
        if (!running.containsKey(service)) {
            running.put(service, command(service).background());
        }
        if (block && values(service, "Type").contains("notify")) {
            // Both programs log this line when they notify systemd.
            try {
                running.get(service)
                        .errors()
                        .awaitLine(line -> line.contains("ready to serve client requests"), START_TIMEOUT, "readiness");
            } catch (AssertionError e) {
                stop(service);
                throw e;
            }
        }
    }

    private Command command(String service) throws IOException {
        Command command = new Command(List.of(
                pathMapper.on(machine, values(service, "ExecStart").getFirst()).split(" ")));
        for (String line : values(service, "Environment")) {
            String[] variable = line.split("=", 2);
            command.with(variable[0], pathMapper.on(machine, variable[1]));
        }
        for (String name : values(service, "EnvironmentFile")) {
            boolean optional = name.startsWith("-");
            Path file = Path.of(pathMapper.on(machine, optional ? name.substring(1) : name));
            if (optional && !Files.exists(file)) {
                continue;
            }
            // The file may contain values that were expanded from shell variables and are not mapped yet. Map them, so
            // that the service uses the same addresses and paths as the commands.
            Files.writeString(file, pathMapper.on(machine, Files.readString(file)));
            for (String line : Files.readAllLines(file)) {
                String[] variable = line.split("=", 2);
                command.with(variable[0], variable[1].replaceAll("^\"|\"$", ""));
            }
        }
        return command;
    }

    /**
     * Returns the values of a unit's key. The administrator's unit takes precedence over that of a package. Drop-ins
     * add values, and an empty value discards the earlier ones.
     */
    private List<String> values(String service, String key) throws IOException {
        Path own = pathMapper.root(machine).resolve("etc/systemd/system/" + service + ".service");
        Path packaged = pathMapper.root(machine).resolve("usr/lib/systemd/system/" + service + ".service");
        List<String> lines = new ArrayList<>(Files.readAllLines(Files.exists(own) ? own : packaged));
        Path dropIns = Path.of(own + ".d");
        if (Files.isDirectory(dropIns)) {
            try (Stream<Path> files = Files.list(dropIns)) {
                for (Path file : files.sorted().toList()) {
                    lines.addAll(Files.readAllLines(file));
                }
            }
        }
        return lines.stream()
                .skip(lines.lastIndexOf(key + "=") + 1L)
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1))
                .toList();
    }

    /** Returns the tail of each service's log, for failure messages. */
    String logTail() {
        StringBuilder words = new StringBuilder();
        running.forEach((name, service) -> {
            List<String> log = service.errors().soFar();
            words.append(name).append(" on ").append(machine).append(":\n  ");
            words.append(String.join("\n  ", log.subList(Math.max(0, log.size() - TAIL_LINES), log.size())));
            words.append('\n');
        });
        return words.toString();
    }

    @Override
    public void close() {
        powerOff();
    }
}
