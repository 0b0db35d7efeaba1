package dev.quoin.tools.kit;

import dev.quoin.api.Provider;
import dev.quoin.testkit.node.LaunchedNode;
import dev.quoin.testkit.node.NodeLauncher;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Starts the kits' members from the server archive. */
public final class ServerLauncher implements NodeLauncher {
    private record Member(Process process, URI clientUrl) implements LaunchedNode {
        @Override
        public void close() {
            process.toHandle().destroy();
            process.onExit().join();
        }
    }

    @Override
    public LaunchedNode start(Path dataFolder, Provider plugin, List<String> flags, Set<String> users) {
        try {
            URI url = freeUrl();
            List<String> command = new ArrayList<>(List.of(
                    Subject.property("server") + "/bin/quoin",
                    "--plugin-dir=" + Subject.property("plugins"),
                    "--data-dir=" + dataFolder,
                    "--listen-client-urls=" + url,
                    "--advertise-client-urls=" + url,
                    // A distribution's default engine may keep its log in a real service.
                    "--consensus=raft",
                    "--peer-transport=none",
                    "--log-level=info"));
            command.addAll(flags);
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            BufferedReader log = process.inputReader();
            awaitReady(log);
            Thread.ofPlatform().daemon().start(() -> log.lines().forEach(System.err::println));
            Member member = new Member(process, url);
            try {
                if (!users.isEmpty()) {
                    MemberUsers.create(url, users);
                }
            } catch (RuntimeException e) {
                member.close();
                throw e;
            }
            return member;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitReady(BufferedReader log) throws IOException {
        String last = "";
        for (String line = log.readLine(); line != null; line = log.readLine()) {
            System.err.println(line);
            if (line.contains("ready to serve client requests")) {
                return;
            }
            last = line.startsWith("\t") ? last : line;
        }
        throw new AssertionError("the member exited during startup: " + last);
    }

    private static URI freeUrl() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return URI.create("http://127.0.0.1:" + socket.getLocalPort());
        }
    }
}
