package dev.quoin.ctl.print;

import com.google.protobuf.Message;
import dev.quoin.cli.command.ExitCode;
import dev.quoin.cli.command.ExitException;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.quota.UsageResponse;
import dev.quoin.protocol.rpc.*;
import java.io.PrintStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prints responses in one output format. Subclasses override the methods for responses that they format specially. All
 * other responses go to {@link #other}, which either prints the response in a generic form or rejects it as
 * unsupported.
 */
public abstract class Printer {
    private final String format;
    final PrintStream out;

    Printer(String format, PrintStream out) {
        this.format = format;
        this.out = out;
    }

    /**
     * Returns the printer for an output format.
     *
     * @param hex whether to print bytes and IDs in hexadecimal
     * @throws ExitException if the format is unknown
     */
    public static Printer of(String format, boolean hex, PrintStream out, PrintStream err) {
        return switch (format) {
            case "simple" -> new SimplePrinter(hex, out, err);
            case "json" -> new JsonPrinter(hex, out);
            case "fields" -> new FieldsPrinter(hex, out);
            case "table" -> new TablePrinter(out);
            case "protobuf" -> new ProtobufPrinter(out);
            default -> throw ExitException.of(ExitCode.BAD_FEATURE, "unsupported output format");
        };
    }

    /** Returns true if this printer's format has the given name. */
    public boolean is(String name) {
        return format.equals(name);
    }

    /** Prints a response that has no specific formatting. By default, rejects it as unsupported. */
    void other(Message response) {
        throw unsupported();
    }

    final ExitException unsupported() {
        return ExitException.of(ExitCode.BAD_FEATURE, format + " not supported as output format");
    }

    /**
     * Prints a range response.
     *
     * @param valuesOnly whether to omit the keys
     */
    public void get(RangeResponse response, boolean valuesOnly) {
        other(response);
    }

    public void put(PutResponse response) {
        other(response);
    }

    public void delete(DeleteRangeResponse response) {
        other(response);
    }

    public void txn(TxnResponse response) {
        other(response);
    }

    /** Prints a watch response. If the watch was canceled, the response's cancel reason says why. */
    public void watch(WatchResponse event) {
        other(event);
    }

    public void grant(LeaseGrantResponse response) {
        other(response);
    }

    public void revoke(long lease, LeaseRevokeResponse response) {
        other(response);
    }

    public void keepAlive(LeaseKeepAliveResponse response) {
        other(response);
    }

    /**
     * Prints the TTL of a lease.
     *
     * @param keys whether the keys attached to the lease were requested
     */
    public void timeToLive(LeaseTimeToLiveResponse response, boolean keys) {
        other(response);
    }

    public void leases(LeaseLeasesResponse response) {
        other(response);
    }

    public void memberAdd(MemberAddResponse response) {
        other(response);
    }

    public void memberRemove(long member, MemberRemoveResponse response) {
        other(response);
    }

    public void memberUpdate(long member, MemberUpdateResponse response) {
        other(response);
    }

    public void memberPromote(long member, MemberPromoteResponse response) {
        other(response);
    }

    public void memberList(MemberListResponse response) {
        other(response);
    }

    public void health(List<Health> members) {
        throw unsupported();
    }

    public void status(List<AtEndpoint<StatusResponse>> members) {
        throw unsupported();
    }

    public void hashKv(List<AtEndpoint<HashKVResponse>> members) {
        throw unsupported();
    }

    public void moveLeader(long from, long to, MoveLeaderResponse response) {
        other(response);
    }

    /**
     * Prints a downgrade response.
     *
     * @param action validate, enable or cancel
     */
    public void downgrade(String action, DowngradeResponse response) {
        other(response);
    }

    public void quotas(QuotaListResponse response) {
        message(response);
    }

    public void usage(UsageResponse response) {
        message(response);
    }

    /** Returns true for the formats that programs should not parse. */
    public boolean isForPeople() {
        return is("simple") || is("table");
    }

    /** Prints a message in a format for programs. */
    public void message(Message message) {
        other(message);
    }

    /** Prints the response to a change of a client limit, or in the formats for people, a text. */
    public void limitChanged(Message response, String text) {
        if (isForPeople()) {
            out.println(text);
        } else {
            message(response);
        }
    }

    public void alarm(AlarmResponse response) {
        other(response);
    }

    /**
     * Prints the response to a change of users or roles.
     *
     * @param message the confirmation that the simple format prints, or null if there is none
     */
    public void auth(Message response, @Nullable String message) {
        other(response);
    }

    public void roleGet(String role, AuthRoleGetResponse response) {
        other(response);
    }

    public void roleList(AuthRoleListResponse response) {
        other(response);
    }

    public void userGet(String user, AuthUserGetResponse response) {
        other(response);
    }

    public void userList(AuthUserListResponse response) {
        other(response);
    }

    public void authStatus(AuthStatusResponse response) {
        other(response);
    }

    /**
     * The health of one member.
     *
     * @param endpoint the endpoint that was checked
     * @param healthy whether the check passed
     * @param took the duration of the check, in Go's notation
     * @param error the error message, or empty
     */
    public record Health(String endpoint, boolean healthy, String took, String error) {}

    /** A response and the endpoint that returned it. */
    public record AtEndpoint<R extends Message>(String endpoint, R response) {}
}
