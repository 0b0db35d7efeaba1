package dev.quoin.tests.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests JSON watchers of large revisions, with the smallest memory budget. */
class JsonWatchIT {
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final Pattern PREVIOUS = Pattern.compile("\"prev_kv\"");

    private final List<Socket> sockets = new ArrayList<>();
    private Members members;
    private MemberClient client;

    @BeforeEach
    void start(@TempDir Path directory) {
        members = Members.initialMembers(directory, 1)
                .each(spec -> spec.flag("--memory", "192MiB").flag("--max-txn-ops", "2000"))
                .start();
        client = members.leader().client();
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        client.close();
        members.close();
    }

    @Test
    void watcherReceivesDeletionOfManySmallKeys() throws IOException {
        long revision = fillAndDelete(40, 2000, 8);

        assertThat(PREVIOUS.matcher(events(watch(revision))).results().count()).isEqualTo(80_000);
    }

    @Test
    void stalledWatcherDoesNotBlockAnotherWatcher() throws IOException {
        long revision = fillAndDelete(7, 10, 100_000);
        BufferedReader stalled = watch(revision);
        skipToCreated(stalled);
        assertThat(stalled.read()).isEqualTo('{');

        assertThat(PREVIOUS.matcher(events(watch(revision))).results().count()).isEqualTo(70);
    }

    /** Writes keys, deletes them all, and returns the revision of the deletion. */
    private long fillAndDelete(int batches, int keysPerBatch, int valueBytes) {
        ByteString value = ByteString.copyFrom(new byte[valueBytes]);
        for (int batch = 0; batch < batches; batch++) {
            TxnRequest.Builder puts = TxnRequest.newBuilder();
            for (int i = 0; i < keysPerBatch; i++) {
                ByteString key = ByteString.copyFromUtf8("/registry/objects/" + batch + "/" + i);
                puts.addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value)));
            }
            client.api().call(EtcdMethods.KV_TXN, puts.build(), TxnResponse.class);
        }
        DeleteRangeRequest delete =
                DeleteRangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build();
        return client.api()
                .call(EtcdMethods.KV_DELETE_RANGE, delete, DeleteRangeResponse.class)
                .getHeader()
                .getRevision();
    }

    /** Watches all keys over HTTP/1.0, which has no chunk headers. */
    private BufferedReader watch(long revision) throws IOException {
        String body =
                "{\"create_request\":{\"key\":\"AA==\",\"range_end\":\"AA==\",\"prev_kv\":true,\"start_revision\":"
                        + revision + "}}";
        Socket socket = connect();
        socket.getOutputStream()
                .write(("POST /v3/watch HTTP/1.0\r\nHost: x\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                        .getBytes(US_ASCII));
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(),
                members.leader().node().ports().client());
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        return socket;
    }

    private static void skipToCreated(BufferedReader watch) throws IOException {
        String line;
        do {
            line = watch.readLine();
            assertThat(line).as("the response that confirms the watch").isNotNull();
        } while (!line.contains("\"created\""));
    }

    private static String events(BufferedReader watch) throws IOException {
        skipToCreated(watch);
        String line = watch.readLine();
        assertThat(line != null && line.endsWith("}]}}"))
                .as("a complete response with events")
                .isTrue();
        return line;
    }
}
