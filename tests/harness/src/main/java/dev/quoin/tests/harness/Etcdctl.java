package dev.quoin.tests.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs etcd's command-line client against one or more members. */
public final class Etcdctl {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Peer peer;
    private final String endpoints;

    public Etcdctl(Peer peer, Ports ports) {
        this(peer, ports.clientEndpoint());
    }

    /** @param endpoints comma-separated client endpoints */
    public Etcdctl(Peer peer, String endpoints) {
        this.peer = peer;
        this.endpoints = endpoints;
    }

    /** Runs a command to completion. */
    public CommandResult run(String... words) {
        return run(List.of(words), "");
    }

    /** Runs a command with the given standard input. */
    public CommandResult run(List<String> words, String input) {
        return command(words).run(input, TIMEOUT);
    }

    /** Starts a command that runs until it is stopped. */
    public BackgroundCommand background(List<String> words) {
        return command(words).background();
    }

    private Command command(List<String> words) {
        List<String> all = new ArrayList<>();
        all.add(peer.etcdctl().toString());
        all.add("--endpoints=" + endpoints);
        all.addAll(words);
        return new Command(all).with("ETCDCTL_API", "3");
    }
}
