package com.example.greeting;

import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.api.transport.Pages;
import dev.quoin.api.transport.PagesProvider;
import java.util.function.Consumer;

/** Serves a page with a greeting. */
public final class GreetingPagesProvider implements PagesProvider {
    static final String PATH = "/greeting";

    /** Constructor for the service loader. */
    public GreetingPagesProvider() {}

    @Override
    public String name() {
        return "greeting";
    }

    @Override
    public String description() {
        return "A page that greets.";
    }

    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.none();
    }

    @Override
    public Pages pages(ConfigValues config, ClientTransportContext context) {
        PageHandler greeting = GreetingPagesProvider::greet;
        return path -> path.equals(PATH) ? greeting : null;
    }

    private static void greet(PageRequest request, Consumer<Page> answer) {
        answer.accept(Page.text("hello\n"));
    }
}
