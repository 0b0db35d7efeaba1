package dev.quoin.transport.v2;

import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import dev.quoin.transport.v2.answer.Event;
import dev.quoin.transport.v2.answer.V2Error;
import dev.quoin.transport.v2.answer.V2Responses;
import dev.quoin.transport.v2.api.Api;
import dev.quoin.transport.v2.tree.Changes;
import dev.quoin.transport.v2.tree.Paths;
import dev.quoin.transport.v2.tree.Tree;
import dev.quoin.transport.v2.tree.Watching;
import dev.quoin.transport.v2.tree.WriteRequest;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves {@code /v2/keys}. Validates the form fields in etcd's order, and executes the request. */
final class KeysPage {
    private static final List<String> FLAGS =
            List.of("recursive", "sorted", "wait", "dir", "quorum", "stream", "noValueOnSuccess");

    private final Tree tree;
    private final Changes changes;
    private final Watching watching;
    private final Counts counts;

    KeysPage(String prefix, Counts counts) {
        Paths paths = new Paths(prefix);
        this.tree = new Tree(paths);
        this.changes = new Changes(tree, paths);
        this.watching = new Watching(paths);
        this.counts = counts;
    }

    /** Returns a handler that passes the response headers of a watch to {@code head} before it waits. */
    V2Pages.BlockingHandler sendingHeadTo(Consumer<Page> head) {
        return (request, rest, api) -> response(request, rest, api, head);
    }

    private Page response(PageRequest request, String rest, Api api, Consumer<Page> head) {
        String path = rest.endsWith("/") ? rest.substring(0, rest.length() - 1) : rest;
        Form form = new Form(request);
        WriteRequest writeRequest = writeRequest(request.method(), path.isEmpty() ? "/" : path, form);
        boolean bare = form.flag("noValueOnSuccess");
        return switch (request.method()) {
            case "GET", "HEAD" -> get(api, writeRequest, form, head);
            case "PUT" -> page(api, action(writeRequest), bare, () -> changes.put(api, writeRequest));
            case "POST" -> page(api, "create", bare, () -> changes.append(api, writeRequest));
            case "DELETE" ->
                page(
                        api,
                        writeRequest.compares() ? "compareAndDelete" : "delete",
                        false,
                        () -> changes.delete(api, writeRequest));
            default -> Page.onlyAllowed("HEAD,GET,PUT,POST,DELETE");
        };
    }

    private static WriteRequest writeRequest(String method, String path, Form form) {
        long prevIndex = form.number("prevIndex", V2Error.INDEX_NOT_A_NUMBER);
        form.number("waitIndex", V2Error.INDEX_NOT_A_NUMBER);
        FLAGS.forEach(form::flag);
        if (form.flag("wait") && !method.equals("GET")) {
            throw V2Error.request(V2Error.INVALID_FIELD, "\"wait\" can only be used with GET requests");
        }
        if (form.has("prevValue") && form.text("prevValue").isEmpty()) {
            throw V2Error.request(V2Error.PREV_VALUE_REQUIRED, "\"prevValue\" cannot be empty");
        }
        Long ttl = form.text("ttl").isEmpty() ? null : Long.valueOf(form.number("ttl", V2Error.TTL_NOT_A_NUMBER));
        Boolean exists =
                form.has("prevExist") ? Boolean.valueOf(form.flag("prevExist", "invalid value for prevExist")) : null;
        return new WriteRequest(
                path,
                form.text("value"),
                form.flag("dir"),
                form.flag("recursive"),
                ttl,
                refresh(form, ttl),
                form.text("prevValue"),
                prevIndex,
                exists);
    }

    private static boolean refresh(Form form, @Nullable Long ttl) {
        boolean refresh = form.flag("refresh", "invalid value for refresh");
        if (refresh && !form.text("value").isEmpty()) {
            throw V2Error.request(V2Error.REFRESH_VALUE, "A value was provided on a refresh");
        }
        if (refresh && ttl == null) {
            throw V2Error.request(V2Error.REFRESH_TTL_REQUIRED, "No TTL value set");
        }
        return refresh;
    }

    private Page get(Api api, WriteRequest writeRequest, Form form, Consumer<Page> head) {
        if (!form.flag("wait")) {
            return page(
                    api,
                    "get",
                    false,
                    () -> tree.get(api, writeRequest.path(), writeRequest.recursive(), form.flag("quorum")));
        }
        if (form.flag("stream")) {
            throw V2Error.request(
                    V2Error.INVALID_FIELD, "\"stream\" is not supported: repeat the request with \"waitIndex\"");
        }
        counts.watching(1);
        try {
            long since = form.number("waitIndex", V2Error.INDEX_NOT_A_NUMBER);
            V2Responses.Raft raft = raft(api);
            LongConsumer started = index -> head.accept(V2Responses.nothing(index, raft));
            Event event = watching.next(api, writeRequest.path(), writeRequest.recursive(), since, started);
            return event == null ? V2Responses.nothing(since, raft) : V2Responses.watched(event, raft, api::reserve);
        } finally {
            counts.watching(-1);
        }
    }

    private static String action(WriteRequest writeRequest) {
        Boolean exists = writeRequest.prevExist();
        return exists != null && !exists
                ? "create"
                : writeRequest.compares() ? "compareAndSwap" : exists == null ? "set" : "update";
    }

    private Page page(Api api, String action, boolean bare, Supplier<Event> work) {
        boolean succeeded = false;
        try {
            Event event = work.get();
            succeeded = true;
            return V2Responses.event(event, raft(api), bare, api::reserve);
        } finally {
            counts.count(action, succeeded);
        }
    }

    /**
     * Returns the Raft index and term for the response headers. Clients expect these headers, but the values need not
     * be exact.
     */
    private static V2Responses.Raft raft(Api api) {
        StatusResponse status =
                api.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance(), StatusResponse.class);
        return new V2Responses.Raft(
                Long.toHexString(status.getHeader().getClusterId()), status.getRaftIndex(), status.getRaftTerm());
    }
}
