package dev.quoin.ctl.discovery;

import dev.quoin.cli.command.Arguments;
import dev.quoin.cli.command.Command;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.ParseException;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.client.TlsException;
import dev.quoin.ctl.run.ConfigReader;
import dev.quoin.ctl.run.Global;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.spi.ToolProvider;

/**
 * Registers a starting member with a discovery service. The server runs this tool inside the server process, and
 * therefore needs no client code of its own.
 *
 * <p>The arguments are the global flags of {@code quoinctl}, the discovery token, the hexadecimal member ID, and the
 * member's {@code name=url}. The tool prints the cluster's members in the format of {@code --initial-cluster}.
 */
public final class DiscoveryTool implements ToolProvider {
    /** The name that the server uses to look up this tool. */
    private static final String NAME = "quoin-discovery";

    @Override
    public String name() {
        return NAME;
    }

    /** Blocks until all members have registered. Returns 0, or prints an error line to {@code err} and returns 1. */
    @Override
    public int run(PrintWriter out, PrintWriter err, String... words) {
        try {
            out.print(join(words));
            return 0;
        } catch (RpcException | TlsException | DiscoveryException | ParseException | ExitException e) {
            err.print(Raw.text(String.valueOf(e.getMessage())));
            return 1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        } finally {
            out.flush();
            err.flush();
            Client.stopAll();
        }
    }

    private static String join(String... words)
            throws ParseException, RpcException, TlsException, DiscoveryException, InterruptedException {
        Command command = new Command(NAME, "", "").inheritedFlags(Global.flags());
        Arguments arguments = Arguments.read(
                command, NAME, Arrays.stream(words).map(Raw::ofText).toList());
        arguments.expect(3, 3, "expected a token, an id and a member");
        try (Client client = Client.open(ConfigReader.read(arguments.flags()))) {
            Registry registry =
                    new Registry(client, arguments.word(0), arguments.flags().duration("command-timeout"));
            return Raw.text(new Registration(registry, arguments.word(1), arguments.word(2)).join());
        }
    }
}
