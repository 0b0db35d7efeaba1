package com.example.greeting;

import dev.quoin.api.transport.PagesProvider;
import dev.quoin.testkit.transport.PagesConformance;

/** Runs the published conformance kit on the plugin. */
final class GreetingPagesTest extends PagesConformance {
    @Override
    protected PagesProvider provider() {
        return new GreetingPagesProvider();
    }

    @Override
    protected String path() {
        return GreetingPagesProvider.PATH;
    }
}
