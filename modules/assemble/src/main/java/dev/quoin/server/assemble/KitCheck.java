package dev.quoin.server.assemble;

import dev.quoin.api.config.ConfigException;
import dev.quoin.server.plugin.PluginWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs {@code quoin-tools check} on third-party plugins.
 *
 * @param options further options of that command
 * @param allowUnchecked whether to continue if no test failed, but a kit could not run
 */
record KitCheck(String tools, List<String> options, boolean allowUnchecked) {
    private static final int INCOMPLETE = 3;

    /** Checks the plugins on the source distribution, because the kits need parts that a recipe may omit. */
    void run(Path home, List<Part> plugins, Path scratch) throws IOException {
        Path directory = Files.createDirectory(scratch.resolve("plugins"));
        NewTree copies = new NewTree(home, scratch, false);
        for (Part plugin : plugins) {
            copies.copy(plugin.path(), directory.resolve(plugin.dir()), false);
        }
        List<String> command = new ArrayList<>(List.of(tools, "--server=" + home, "check", directory.toString()));
        command.addAll(options);
        int status =
                new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue();
        if (status == INCOMPLETE && allowUnchecked) {
            PluginWarnings.add("the plugins were checked only in part: see \"Not checked\" in the report");
        } else if (status == INCOMPLETE) {
            throw new ConfigException(
                    "the plugins were checked only in part: pass the options that the report names with --check-option, or add --allow-unchecked");
        } else if (status != 0) {
            throw new ConfigException("the check of the plugins failed, so nothing was assembled");
        }
    }
}
