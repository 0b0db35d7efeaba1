package dev.quoin.tests.deployment.manual;

import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Simulates {@code systemctl} for one machine. Each service is configured only by its environment file. */
final class Services implements AutoCloseable {
    private static final int TAIL_LINES = 8;

    private final PathMapper pathMapper;
    private final String machine;
    private final Map<String, BackgroundCommand> running = new LinkedHashMap<>();

    Services(PathMapper pathMapper, String machine) {
        this.pathMapper = pathMapper;
        this.machine = machine;
    }

    void control(String action, String service) throws IOException {
        BackgroundCommand previous = running.remove(service);
        if (previous != null) {
            previous.end();
        }
        switch (action) {
            case "start", "restart" -> running.put(service, start(service));
            case "stop" -> {
                // The service was already stopped above.
            }
            default -> throw new IllegalArgumentException("systemctl " + action);
        }
    }

    private BackgroundCommand start(String service) throws IOException {
        Path root = pathMapper.root(machine);
        boolean etcd = service.equals("etcd");
        Path program = etcd ? Peer.require().etcd() : root.resolve("opt/quoin/bin/quoin");
        Path settings = root.resolve(etcd ? "etc/default/etcd" : "etc/quoin/member.env");
        // Map the values that came from shell variables too, so that commands and the service agree.
        Files.writeString(settings, pathMapper.on(machine, Files.readString(settings)));
        Command command = new Command(List.of(program.toString()));
        for (String line : Files.readAllLines(settings)) {
            String[] variable = line.split("=", 2);
            command.with(variable[0], variable[1].replaceAll("^\"|\"$", ""));
        }
        return command.background();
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
        running.values().forEach(BackgroundCommand::close);
    }
}
