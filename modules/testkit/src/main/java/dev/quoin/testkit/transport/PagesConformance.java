package dev.quoin.testkit.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.api.transport.Pages;
import dev.quoin.api.transport.PagesProvider;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * The conformance kit for plugins that add HTTP pages. Extend it, and supply the provider and the path of one of its
 * pages. That page must not call any API method. {@code docs/spi/http-endpoints.md} states the rules.
 */
public abstract class PagesConformance {
    private static final long PATIENCE_SECONDS = 30;

    /** Tasks submitted to the connection's event loop. */
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    private final BlockingQueue<Page> answers = new LinkedBlockingQueue<>();

    /** Constructor for subclasses. */
    protected PagesConformance() {}

    /** Returns the provider under test. */
    protected abstract PagesProvider provider();

    /** Returns the path of a page that responds to {@code GET} with status 200. */
    protected abstract String path();

    private Pages pages() {
        return provider().pages(config(), context());
    }

    private ConfigValues config() {
        return provider().configSpec().read(Map.of());
    }

    private static ClientTransportContext context() {
        return new ClientTransportContext(
                List.of(), new TestApi(), new TransportHarness.ByToken(), TransportHarness.LIMITS);
    }

    /** A plugin must not claim the paths of the operational pages or of other plugins. */
    @Test
    void leavesOtherPathsToOthers() {
        for (String path : List.of("/health", "/metrics", "/version", "/v3/kv/range", "/no/such/page")) {
            assertThat(pages().page(path)).as(path).isNull();
        }
    }

    /** The event loop runs nothing else during {@code serve}, so a handler that waits for the loop deadlocks. */
    @Test
    void answersOnceWithoutHoldingTheLoop() throws InterruptedException {
        PageHandler handler = Objects.requireNonNull(pages().page(path()), path());
        assertThat(handler.maxBodyBytes()).isNotNegative();
        PageRequest request = new PageRequest("GET", path(), Map.of(), name -> null, tasks::add);
        handler.serve(request, answers::add);
        awaitOneResponse();
        answers.clear();
        BlockingQueue<Page> heads = new LinkedBlockingQueue<>();
        handler.serveInParts(request, heads::add, answers::add);
        awaitOneResponse();
        assertThat(heads).hasSizeLessThan(2).allMatch(head -> head.status() == 200);
    }

    private void awaitOneResponse() throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (answers.isEmpty() && System.nanoTime() < end) {
            Runnable task = tasks.poll(1, TimeUnit.MILLISECONDS);
            if (task != null) {
                task.run();
            }
        }
        assertThat(answers).singleElement().extracting(Page::status).isEqualTo(200);
    }

    @Test
    void doesNotListen() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> provider().open(config(), context()))
                .withMessageContaining("--transport=" + provider().name())
                .withMessageContaining("HTTP");
    }
}
