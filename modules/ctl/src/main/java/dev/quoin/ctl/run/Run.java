package dev.quoin.ctl.run;

import dev.quoin.cli.command.Arguments;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.cli.command.Flags;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.ClientConfig;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.client.TlsException;
import dev.quoin.ctl.print.Printer;
import java.io.PrintStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The context of one command invocation: its arguments, cluster connection and output streams. */
public final class Run {
    private final Arguments arguments;
    private @Nullable Deadline limit;
    private @Nullable ClientConfig config;

    /** Creates the context. Flags that are not on the command line come from the environment or a stored context. */
    public Run(Arguments arguments) {
        this.arguments = arguments;
        Environment.apply(arguments);
        StoredContext.apply(arguments);
        if (flags().on("debug")) {
            Environment.show(arguments, System.err);
        }
    }

    /** An operation that calls a cluster. */
    @FunctionalInterface
    public interface Work {
        void run(Client client) throws RpcException;
    }

    /** Opens a client and runs the operation. If a call fails, the command exits with the given code. */
    public void with(int failureCode, Work work) {
        try (Client client = open()) {
            work.run(client);
        } catch (RpcException e) {
            throw failure(failureCode, "", e);
        }
    }

    /** Opens a client for the endpoints in the flags. */
    public Client open() {
        return open(config());
    }

    /** Opens a client. On failure, the command exits with the same code as etcdctl. */
    public Client open(ClientConfig config) {
        try {
            return Client.open(config);
        } catch (TlsException e) {
            throw ExitException.badArguments(String.valueOf(e.getMessage()));
        } catch (RpcException e) {
            throw failure(ExitCode.BAD_CONNECTION, "", e);
        }
    }

    /** Opens a client for one member, with the login of a client for its cluster. */
    public static Client openAt(Client cluster, List<String> endpoints) {
        try {
            return cluster.openAt(endpoints);
        } catch (TlsException e) {
            throw ExitException.badArguments(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the exception that ends the command after a failed call. */
    public ExitException failure(int code, String before, RpcException failure) {
        String text = before.isEmpty() ? failure.text() : before + " (" + failure.text() + ")";
        return ExitException.of(code, isEtcdctl() ? text : text + Hints.after(failure, config()));
    }

    /** Returns true if the tool was invoked as etcdctl. In that case, it must print only what etcdctl would print. */
    public boolean isEtcdctl() {
        return arguments.program().equals("etcdctl");
    }

    /** Returns the client configuration. The first call may prompt for a password. */
    public synchronized ClientConfig config() {
        ClientConfig known = config;
        if (known == null) {
            known = ConfigReader.read(flags());
            config = known;
        }
        return known;
    }

    /** Returns the values of {@code --endpoints}, unmodified. */
    public List<String> endpoints() {
        return flags().texts("endpoints");
    }

    public Flags flags() {
        return arguments.flags();
    }

    public Arguments arguments() {
        return arguments;
    }

    /**
     * Returns the deadline that the calls of this invocation share. It starts on first use, so that prompts, input and
     * the client's startup do not count.
     */
    public synchronized Deadline limit() {
        if (limit == null) {
            limit = freshLimit();
        }
        return limit;
    }

    /** Returns a new deadline of {@code --command-timeout} from now. */
    public Deadline freshLimit() {
        return Deadline.in(flags().duration("command-timeout"));
    }

    public PrintStream out() {
        return System.out;
    }

    public PrintStream err() {
        return System.err;
    }

    /** Returns the printer for the requested output format. */
    public Printer printer() {
        return Printer.of(flags().text("write-out"), flags().on("hex"), out(), err());
    }
}
