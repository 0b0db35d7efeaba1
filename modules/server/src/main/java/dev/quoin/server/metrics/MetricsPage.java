package dev.quoin.server.metrics;

import dev.quoin.api.host.Agent;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code /metrics} page. It is rendered on a dedicated thread, because there are many metrics and some read the
 * store.
 */
public final class MetricsPage implements PageHandler {
    /** Matches gzip in an {@code Accept-Encoding} header, unless its weight is zero. */
    private static final Pattern GZIP = Pattern.compile("(?i)(^|,)\\s*gzip\\s*(,|$|;(?!\\s*q=0(\\.0*)?\\s*(,|$)))");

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
        String encodings = request.headers().apply("accept-encoding");
        if (!agent.offer(() -> response.accept(page(accept, encodings)))) {
            response.accept(Page.error(503, "too many pending metrics requests"));
        }
    }

    private Page page(@Nullable String accept, @Nullable String encodings) {
        Exposition.Rendered rendered = exposition.render(accept);
        return encodings != null && GZIP.matcher(encodings).find()
                ? new Page(200, rendered.contentType(), Map.of("Content-Encoding", "gzip"), gzip(rendered.bytes()))
                : new Page(200, rendered.contentType(), Map.of(), rendered.bytes());
    }

    private static byte[] gzip(byte[] plain) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(plain);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return compressed.toByteArray();
    }
}
