package dev.quoin.console;

import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.api.transport.Pages;
import dev.quoin.console.call.Calls;
import dev.quoin.console.node.Members;
import dev.quoin.console.web.AppFiles;
import dev.quoin.console.web.Guard;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Routes the console's paths to static files and data endpoints. */
final class ConsolePages implements Pages {
    private static final String ROOT = "/console";
    private static final String FOLDER = "/console/";

    private final AppFiles files = new AppFiles();
    private final Calls calls;
    private final Members members;
    private final @Nullable PageHandler metrics;

    ConsolePages(ClientTransportContext context, long responseBytes) {
        calls = new Calls(context, responseBytes);
        members = new Members(context, calls::page);
        metrics = context.pages().page("/metrics");
    }

    @Override
    public @Nullable PageHandler page(String path) {
        if (path.equals("/")) {
            return ConsolePages::front;
        }
        if (path.equals(ROOT)) {
            return (request, response) ->
                    response.accept(Page.of(307, "text/plain", Map.of("Location", "console/"), ""));
        }
        if (!path.startsWith(FOLDER)) {
            return null;
        }
        String rest = path.substring(FOLDER.length());
        PageHandler file = files.file(rest.isEmpty() ? "index.html" : rest);
        if (file != null) {
            return file;
        }
        PageHandler data = data(rest);
        return data == null ? null : new Guard(data);
    }

    private @Nullable PageHandler data(String path) {
        return switch (path) {
            case "who" -> ConsolePages::who;
            case "metrics" -> metrics;
            default -> {
                PageHandler call = calls.page(path);
                yield call == null ? members.page(path) : call;
            }
        };
    }

    /** Serves a link to the console, for users who know only the member's address. */
    private static void front(PageRequest request, Consumer<Page> response) {
        response.accept(
                request.method().equals("GET") || request.method().equals("HEAD")
                        ? Page.of(
                                200,
                                "text/html; charset=utf-8",
                                Map.of("X-Content-Type-Options", "nosniff"),
                                "<!doctype html>\n<title>Quoin</title>\n<p>Quoin. <a href=\"console/\">The console</a>"
                                        + " shows the cluster and its keys.</p>\n")
                        : Page.onlyAllowed("GET"));
    }

    /**
     * Responds with the browser's authentication method and user name. They come from the browser's client certificate
     * or from an authentication provider's token.
     */
    private static void who(PageRequest request, Consumer<Page> response) {
        var identity = request.client().identity().get();
        String name = URLEncoder.encode(identity.name(), StandardCharsets.UTF_8).replace("+", "%20");
        response.accept(Page.of(200, "text/plain; charset=utf-8", Guard.DATA, identity.method() + " " + name));
    }
}
