package dev.quoin.api.transport;

import org.jspecify.annotations.Nullable;

/** The operational HTTP endpoints, such as {@code /health}, that are served alongside the API. Thread-safe. */
@FunctionalInterface
public interface Pages {
    /** No pages. */
    Pages NONE = path -> null;

    /** Returns the handler of a path, or null when there is no such page. */
    @Nullable
    PageHandler page(String path);

    /** Returns pages that try these pages first and fall back to {@code others}. */
    default Pages or(Pages others) {
        Pages first = this;
        // Use an anonymous class instead of a lambda. The AOT cache cannot hold a lambda if the lambda's interface
        // declares constants.
        return new Pages() {
            @Override
            public @Nullable PageHandler page(String path) {
                PageHandler own = first.page(path);
                return own == null ? others.page(path) : own;
            }
        };
    }
}
