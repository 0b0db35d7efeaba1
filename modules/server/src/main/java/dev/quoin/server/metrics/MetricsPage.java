package dev.quoin.server.metrics;

import dev.quoin.api.host.Agent;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The {@code /metrics} page. It is rendered on a dedicated thread, because there are many metrics and some read the
 * store.
 */
public final class MetricsPage implements PageHandler {
    private final Exposition exposition;
    private final Agent agent;

    /** Creates a page that is rendered on the given agent. */
    public MetricsPage(Exposition exposition, Agent agent) {
        this.exposition = exposition;
        this.agent = agent;
    }

    @Override
    public void serve(PageRequest request, Consumer<Page> response) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            response.accept(Page.onlyAllowed("GET"));
            return;
        }
        String accept = request.headers().apply("accept");
        if (!agent.offer(() -> response.accept(page(accept)))) {
            response.accept(Page.error(503, "too many pending metrics requests"));
        }
    }

    private Page page(@Nullable String accept) {
        Exposition.Rendered rendered = exposition.render(accept);
        return new Page(200, rendered.contentType(), Map.of(), rendered.bytes());
    }
}
