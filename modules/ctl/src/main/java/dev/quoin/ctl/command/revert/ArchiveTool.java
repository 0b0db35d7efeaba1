package dev.quoin.ctl.command.revert;

import dev.quoin.cli.command.Flag;
import dev.quoin.cli.command.ShellCommand;
import dev.quoin.cli.text.Raw;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.run.Run;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.ResponseHeader;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.StatusResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * A subcommand of {@code quoinutl backup} that reads the command's keys from the running cluster's history. It replays
 * the archive in a process of its own, so the cluster does none of that work.
 */
final class ArchiveTool implements AutoCloseable {
    private static final String URL = "backup-url";
    private static final String FLAG = "backup-flag";
    /** The field that Quoin adds to etcd's messages. */
    private static final int PRIVATE_FIELD = 1000;

    private final Process process;
    private final ResponseHeader cluster;
    private final boolean namesTimeline;

    ArchiveTool(Run run, Client client, String subcommand, List<String> flags) throws IOException, RpcException {
        StatusResponse status = client.call(
                EtcdMethods.MAINTENANCE_STATUS,
                StatusRequest.getDefaultInstance(),
                StatusResponse.class,
                run.freshLimit(),
                Map.of("quoin-directory-id", "true"));
        cluster = status.getHeader();
        namesTimeline = namesTimeline(run);
        String home = System.getProperty("quoin.ctl.home");
        String key = HexFormat.of().formatHex(Bytes.of(run.arguments().word(0)).toByteArray());
        List<String> command = new ArrayList<>(List.of(
                home == null ? "quoinutl" : home + "/bin/quoinutl", "backup", subcommand, "--plaintext", "--hex", key));
        status.getUnknownFields()
                .getField(PRIVATE_FIELD)
                .getFixed64List()
                .forEach(id -> command.add("--directory-id=" + Long.toHexString(id)));
        command.addAll(flags);
        command.addAll(forward(run, URL, URL));
        run.flags()
                .texts(FLAG)
                .forEach(flag -> command.add("--" + Raw.text(flag).replaceFirst("^--", "")));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        // If several timelines could be meant, the tool prints this command for each.
        builder.environment().put("QUOINUTL_REVERT_COMMAND", ShellCommand.of(run.arguments()));
        builder.environment().put("QUOINUTL_REVERT_ARGUMENTS", ShellCommand.afterFlags(run.arguments()));
        process = builder.start();
        process.getOutputStream().close();
    }

    /** Returns the flags that locate the archive. */
    static Flag[] flags() {
        return new Flag[] {
            Flag.string(URL, "", "the backup archive: s3://BUCKET/PATH or file:///PATH"),
            Flag.repeated(FLAG, "a flag for quoinutl backup, such as s3-endpoint=URL")
        };
    }

    /** Returns a flag of the command under the tool's name for it, or nothing if it is not given. */
    static List<String> forward(Run run, String flag, String toolFlag) {
        return run.flags().isGiven(flag)
                ? List.of("--" + toolFlag + "=" + Raw.text(run.flags().text(flag)))
                : List.of();
    }

    /** Returns true if the user has selected a timeline of the archive. */
    static boolean namesTimeline(Run run) {
        return run.flags().texts(FLAG).stream().anyMatch(flag -> flag.matches("(--)?timeline=.+"));
    }

    InputStream output() {
        return process.getInputStream();
    }

    /** Returns the cluster's revision from before the tool started. */
    long clusterRevision() {
        return cluster.getRevision();
    }

    /** Waits for the tool's end, and returns true if it has succeeded. */
    boolean succeeds() {
        return process.onExit().join().exitValue() == 0;
    }

    /** Accepts the backup of another cluster only if the user has named its timeline. */
    void requireCluster(long writer) throws IOException {
        if (writer != cluster.getClusterId() && !namesTimeline) {
            throw new IOException("the backup was written by cluster " + Long.toHexString(writer)
                    + ", but this is cluster " + Long.toHexString(cluster.getClusterId())
                    + "; to use it anyway, pass --" + FLAG + " timeline=NAME");
        }
    }

    @Override
    public void close() {
        process.destroy();
    }
}
