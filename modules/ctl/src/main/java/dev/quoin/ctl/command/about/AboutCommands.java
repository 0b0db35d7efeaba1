package dev.quoin.ctl.command.about;

import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.Help;
import dev.quoin.ctl.run.Groups;

/** The {@code version}, {@code options} and {@code help} commands. */
public final class AboutCommands {
    private static final String VERSION = System.getProperty("quoin.ctl.etcd", "3.7.5");

    private AboutCommands() {}

    public static Command version() {
        return new Command("version", "", "Prints the version")
                .in(Groups.UTILITY)
                .does(arguments -> {
                    System.out.println("etcdctl version: " + VERSION);
                    System.out.println("API version: " + VERSION.substring(0, VERSION.lastIndexOf('.')));
                    String own = System.getProperty("quoin.ctl.version", "");
                    if (!own.isEmpty() && !arguments.program().equals("etcdctl")) {
                        System.out.println("Quoin version: " + own);
                    }
                });
    }

    public static Command options(Command root) {
        return new Command("options", "", "Prints the global flags")
                .in(Groups.UTILITY)
                .does(arguments -> {
                    System.out.println("The following options can be passed to any command:\n");
                    System.out.print(Help.flags(root.globalFlags()));
                });
    }

    public static Command help(Command root) {
        return new Command("help", "[command]", "Prints the help of a command")
                .in(Groups.UTILITY)
                .does(arguments -> Help.print(root, arguments.program(), arguments.words()));
    }
}
