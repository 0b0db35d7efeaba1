package dev.quoin.tests.compat.api;

import java.util.function.Consumer;

/**
 * A fixed sequence of requests.
 *
 * @param name the topic
 * @param since the oldest minor version of etcd 3 that supports all of the requests
 * @param talk sends the requests
 */
record Scenario(String name, int since, Consumer<Conversation> talk) {

    Scenario(String name, Consumer<Conversation> talk) {
        this(name, 5, talk);
    }
}
