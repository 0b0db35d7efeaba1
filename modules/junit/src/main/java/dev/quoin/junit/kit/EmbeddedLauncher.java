package dev.quoin.junit.kit;

import dev.quoin.api.Provider;
import dev.quoin.embedded.QuoinServer;
import dev.quoin.testkit.node.LaunchedNode;
import dev.quoin.testkit.node.NodeLauncher;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Starts nodes in this process. */
public final class EmbeddedLauncher implements NodeLauncher {
    /** Creates a launcher. The service loader calls this constructor. */
    public EmbeddedLauncher() {}

    private record Launched(QuoinServer server) implements LaunchedNode {
        @Override
        public URI clientUrl() {
            return server.clientUrl();
        }

        @Override
        public void close() {
            server.close();
        }
    }

    @Override
    public LaunchedNode start(Path dataFolder, Provider plugin, List<String> flags, Set<String> users) {
        QuoinServer.Builder builder =
                QuoinServer.builder().dataFolder(dataFolder).plugin(plugin).flags(flags.toArray(String[]::new));
        users.forEach(user -> builder.user(user, ""));
        return new Launched(builder.start());
    }
}
