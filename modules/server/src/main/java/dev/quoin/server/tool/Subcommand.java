package dev.quoin.server.tool;

import dev.quoin.api.config.ConfigException;
import dev.quoin.server.plugin.PluginCatalog;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;

/** A subcommand of {@code quoin}. It is a service, because its module depends on the server. */
public interface Subcommand {
    /** Returns the word that follows {@code quoin} on the command line. */
    String name();

    /** Runs the subcommand of the distribution in {@code home}. */
    void run(List<String> arguments, Path home, PluginCatalog plugins, PrintStream out);

    /**
     * Returns the named subcommand.
     *
     * @throws ConfigException if its module is not on the module path
     */
    static Subcommand load(String name) {
        for (Subcommand command : ServiceLoader.load(Subcommand.class)) {
            if (command.name().equals(name)) {
                return command;
            }
        }
        throw new ConfigException("the jar quoin-" + name + " is missing from lib/: install Quoin again");
    }
}
