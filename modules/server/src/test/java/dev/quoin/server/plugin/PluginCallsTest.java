package dev.quoin.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Agent;
import dev.quoin.server.host.ThreadHost;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Tests calls into plugins. A plugin's libraries use the thread's context class loader to find their classes and
 * resources.
 */
class PluginCallsTest {
    @Test
    void setsAndRestoresContextClassLoader() throws Exception {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader plugins = new URLClassLoader(new URL[0])) {
            assertThat(PluginCalls.in(plugins, () -> Thread.currentThread().getContextClassLoader()))
                    .isSameAs(plugins);
            assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(before);
        }
    }

    @Test
    void agentAlwaysUsesPluginClassLoader() throws Exception {
        try (URLClassLoader plugins = new URLClassLoader(new URL[0])) {
            CompletableFuture<ClassLoader> seen = new CompletableFuture<>();
            try (Agent agent = new PluginHost(new ThreadHost(), plugins).startAgent("plugin", 1, () -> {})) {
                agent.offer(() -> seen.complete(Thread.currentThread().getContextClassLoader()));
            }
            assertThat(seen.join()).isSameAs(plugins);
        }
    }
}
