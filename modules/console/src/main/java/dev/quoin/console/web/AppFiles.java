package dev.quoin.console.web;

import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Serves the console's static files from this plugin's jar. Each file is read once. Thread-safe. */
public final class AppFiles {
    private static final Pattern NAME = Pattern.compile("([A-Za-z0-9-]+/)*[A-Za-z0-9-]+(\\.[a-z]+)+");
    private static final Map<String, String> TYPES = Map.of(
            "css", "text/css; charset=utf-8",
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "json", "application/json",
            "svg", "image/svg+xml");

    /**
     * The content security policy. The page may load resources only from this member, even if a displayed key or value
     * contains markup.
     */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'; trusted-types lit-html";

    private static final Map<String, String> HEADERS = Map.of(
            // After an upgrade of the member, a browser must not mix old files with new ones.
            "Cache-Control", "no-cache",
            "Content-Security-Policy", POLICY,
            "Cross-Origin-Opener-Policy", "same-origin",
            "Cross-Origin-Resource-Policy", "same-origin",
            "Referrer-Policy", "no-referrer",
            "X-Content-Type-Options", "nosniff",
            "X-Frame-Options", "DENY");

    private final Map<String, Page> known = new ConcurrentHashMap<>();

    /** Returns the handler for a file, or null if there is no such file. */
    public @Nullable PageHandler file(String name) {
        return NAME.matcher(name).matches() && AppFiles.class.getResource("app/" + name) != null
                ? (request, response) -> serve(name, request, response)
                : null;
    }

    private void serve(String name, PageRequest request, Consumer<Page> response) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            response.accept(Page.onlyAllowed("GET"));
            return;
        }
        Page page = known.get(name);
        if (page != null) {
            response.accept(page);
        } else {
            Thread.ofVirtual().name("console-file").start(() -> response.accept(read(name)));
        }
    }

    private Page read(String name) {
        try (InputStream file = AppFiles.class.getResourceAsStream("app/" + name)) {
            if (file == null) {
                return Page.error(404, "404 page not found");
            }
            String type = TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain; charset=utf-8");
            Page page = new Page(200, type, HEADERS, file.readAllBytes());
            known.put(name, page);
            return page;
        } catch (IOException e) {
            return Page.error(500, "cannot read " + name + ": " + e.getMessage());
        }
    }
}
