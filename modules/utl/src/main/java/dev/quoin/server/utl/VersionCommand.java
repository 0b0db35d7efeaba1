package dev.quoin.server.utl;

import dev.quoin.cli.command.Command;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code version}: prints the etcd version whose files these tools read and write. */
final class VersionCommand {
    private VersionCommand() {}

    /** Ignores extra arguments, as etcdutl does. */
    static Command command(ToolContext with) {
        return new Command("version", "", "Shows the version.").does(arguments -> FileWork.done(() -> run(with.out())));
    }

    private static void run(PrintStream out) throws IOException {
        String etcd = line("version.txt");
        out.println("etcdutl version: " + etcd);
        out.println("API version: " + etcd.substring(0, etcd.lastIndexOf('.')));
        if (!ExitStyle.isEtcds()) {
            out.println("Quoin version: " + line("quoin-version.txt"));
        }
    }

    /** Returns the text after the colon in a file's first line. */
    private static String line(String file) throws IOException {
        Path path = Path.of(System.getProperty("quoin.home", "."), "lib", file);
        return Files.readAllLines(path).getFirst().replaceFirst(".*: ", "");
    }
}
