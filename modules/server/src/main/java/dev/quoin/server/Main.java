package dev.quoin.server;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.storage.StorageException;
import dev.quoin.cli.print.StandardOutput;
import dev.quoin.server.config.DistributionDefaults;
import dev.quoin.server.config.FlagTable;
import dev.quoin.server.config.Help;
import dev.quoin.server.config.HelpWanted;
import dev.quoin.server.config.NativeText;
import dev.quoin.server.config.Settings;
import dev.quoin.server.config.UsageException;
import dev.quoin.server.log.UrlPasswords;
import dev.quoin.server.node.ConfigCommand;
import dev.quoin.server.node.NodeProcess;
import dev.quoin.server.node.RecoverLogCommand;
import dev.quoin.server.node.StartSettings;
import dev.quoin.server.plugin.BackendTraining;
import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.plugin.PluginDirectories;
import dev.quoin.server.plugin.PluginWarnings;
import dev.quoin.server.plugin.PluginsCommand;
import dev.quoin.server.tool.Subcommand;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The entry point that {@code bin/quoin} starts. */
public final class Main {
    private static final int USAGE = 2;
    private static final int FAILED = 1;

    private Main() {}

    /** Runs a node or a subcommand. */
    public static void main(String[] arguments) {
        try {
            run(List.of(arguments));
        } catch (UsageException e) {
            end(e.getMessage(), USAGE);
        } catch (ConfigException | StorageException | ClusterException e) {
            end(e.getMessage(), FAILED);
        } catch (InvalidPathException e) {
            end(NativeText.describe(e), FAILED);
        }
    }

    private static void run(List<String> arguments) {
        NativeText.check(arguments, System.getenv());
        Path home = Path.of(System.getProperty("quoin.home", "."));
        PluginCatalog plugins = PluginCatalog.open(home, PluginCatalog.names(System.getProperty("quoin.boot", "")));
        // The launcher keeps these selected plugins off the module path, so that the AOT cache stays valid.
        for (String name : PluginCatalog.names(System.getProperty("quoin.layers", ""))) {
            plugins.load(name);
            BackendTraining.runIfRecording(plugins, name);
        }
        if (!arguments.isEmpty()
                && command(arguments.getFirst(), arguments.subList(1, arguments.size()), plugins, home)) {
            return;
        }
        Settings settings = StartSettings.read(arguments, System.getenv(), plugins);
        if (settings.help() != HelpWanted.NONE) {
            plugins.complete();
            FlagTable table =
                    StartSettings.read(arguments, System.getenv(), plugins).table();
            out().print(Help.of(table, asEtcd() ? HelpWanted.ALL : settings.help()));
            Map<String, String> defaults = DistributionDefaults.settings(plugins.defaults());
            if (!defaults.isEmpty()) {
                out().println("\nThis distribution replaces these defaults:");
                defaults.forEach((flag, value) -> out().println("  --" + flag + "=" + value));
            }
            return;
        }
        nameProcess();
        NodeProcess.run(settings, plugins);
    }

    /** Replaces the process name {@code java}, which {@code pgrep}, {@code ps -C} and {@code top} use. */
    private static void nameProcess() {
        try (FileOutputStream name = new FileOutputStream("/proc/self/comm")) {
            name.write((asEtcd() ? "etcd" : "quoin").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            // Only Linux has this file, and the member works under any name.
        }
    }

    /**
     * Returns true if the program was invoked as {@code etcd}. The help then lists every flag, because scripts expect
     * that of {@code etcd --help}.
     */
    private static boolean asEtcd() {
        return System.getProperty("quoin.called", "").equals("etcd");
    }

    /** Runs the named subcommand. Returns false if there is no such subcommand. */
    private static boolean command(String name, List<String> arguments, PluginCatalog plugins, Path home) {
        List<String> words = PluginDirectories.withoutFlag(arguments);
        Runnable command = switch (name) {
            case "plugins" -> () -> PluginsCommand.run(words, plugins, home, out());
            case "config" -> () -> ConfigCommand.run(arguments, System.getenv(), plugins, out());
            case "recover-log" -> () -> RecoverLogCommand.run(arguments, System.getenv(), plugins, out());
            case "assemble", "utl" -> () -> Subcommand.load(name).run(words, home, plugins, out());
            default -> null;
        };
        if (command == null) {
            return false;
        }
        PluginWarnings.sendTo(warning -> report("warning: " + warning));
        command.run();
        return true;
    }

    private static PrintStream out() {
        return new PrintStream(new StandardOutput(asEtcd()), true, StandardCharsets.UTF_8);
    }

    private static void report(@Nullable String message) {
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8)
                .println(UrlPasswords.hide("quoin: " + message));
    }

    private static void end(@Nullable String message, int code) {
        report(message);
        System.exit(code);
    }
}
