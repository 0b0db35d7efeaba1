package dev.quoin.tests.released;

import dev.quoin.cli.command.Command;
import dev.quoin.server.assemble.Assembly;
import dev.quoin.server.plugin.PluginCatalog;
import dev.quoin.server.utl.Utl;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The commands of the tools, by the tool's name. */
public final class CommandTrees {
    private CommandTrees() {}

    public static Map<String, Command> all() throws ReflectiveOperationException {
        PluginCatalog plugins = PluginCatalog.ofProgram(CommandTrees.class.getClassLoader(), List.of(), Map.of());
        return Map.of(
                "quoin assemble", Assembly.command(Path.of(""), null, System.out),
                "quoinctl", quoinctl(),
                "quoinutl", Utl.commands(plugins, System.out));
    }

    /** Uses reflection, because quoinctl's command tree is not public. */
    private static Command quoinctl() throws ReflectiveOperationException {
        Method root = Class.forName("dev.quoin.ctl.Commands").getDeclaredMethod("root", String.class);
        root.setAccessible(true);
        return (Command) root.invoke(null, "quoinctl");
    }
}
