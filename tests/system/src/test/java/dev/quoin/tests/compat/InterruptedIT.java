package dev.quoin.tests.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a SIGINT that arrives while a lock command is running but has not reached the cluster yet. A proxy holds back
 * the connection until the signal has been sent. etcd's etcdctl would already have requested the lock by that time, so
 * Quoin's command must behave as if it had too.
 */
class InterruptedIT {
    private static final int TIMEOUT_SECONDS = 60;

    @TempDir
    Path folder;

    private final List<Socket> sockets = new ArrayList<>();
    private ServerSocket gate;

    @BeforeEach
    void open() throws IOException {
        gate = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        gate.setSoTimeout(TIMEOUT_SECONDS * 1000);
    }

    @AfterEach
    void close() throws IOException {
        gate.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private Process start(String timeout, String... words) throws IOException {
        Path tool = ServerProgram.underTest()
                .executable()
                .resolve("../../compat/bin/etcdctl")
                .normalize();
        List<String> all = new ArrayList<>(List.of(
                tool.toString(),
                "--endpoints=127.0.0.1:" + gate.getLocalPort(),
                "--dial-timeout=" + timeout,
                "--command-timeout=1m"));
        all.addAll(List.of(words));
        if (OS.LINUX.isCurrentOs()) {
            // A script's background job ignores SIGINT, and so do all of its descendants.
            all.addAll(0, List.of("env", "--default-signal=INT"));
        }
        ProcessBuilder command = new ProcessBuilder(all);
        command.environment().keySet().removeIf(name -> name.startsWith("ETCD") || name.startsWith("QUOIN"));
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return command.start();
    }

    /** Interrupts the command as soon as it connects, and returns its connection. */
    private Socket interrupted(Process process) throws IOException, InterruptedException {
        Socket connection = gate.accept();
        sockets.add(connection);
        new ProcessBuilder("/bin/sh", "-c", "kill -INT " + process.pid())
                .start()
                .waitFor();
        return connection;
    }

    private void letThrough(Socket connection, Node node) throws IOException {
        Socket member =
                new Socket(InetAddress.getLoopbackAddress(), node.ports().client());
        sockets.add(member);
        pump(connection, member);
        pump(member, connection);
    }

    private static void pump(Socket from, Socket to) {
        Thread.ofVirtual().start(() -> {
            try {
                from.getInputStream().transferTo(to.getOutputStream());
            } catch (IOException e) {
                // One side closed the connection.
            }
        });
    }

    private static String ending(Process process) throws IOException, InterruptedException {
        try {
            assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    .as("it ends")
                    .isTrue();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
            return process.exitValue() + " "
                    + output.lines().findFirst().orElse("").replaceFirst("/.*", "/") + errors;
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void interruptReleasesAcquiredLockOrLeadership() throws Exception {
        try (Node node = NodeSpec.of(ServerProgram.underTest(), folder).start()) {
            for (List<String> words : List.of(List.of("lock", "door"), List.of("elect", "door", "me"))) {
                Process process = start("1m", words.toArray(String[]::new));
                letThrough(interrupted(process), node);
                assertThat(ending(process)).as("%s", words).isEqualTo("0 door/");
            }
        }
    }

    @Test
    void interruptCancelsWaitForLockOrLeadership() throws Exception {
        try (Node node = NodeSpec.of(ServerProgram.underTest(), folder).start();
                ApiClient client = node.client()) {
            PutRequest before = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("door/1"))
                    .build();
            client.call(EtcdMethods.KV_PUT, before, PutResponse.class);
            for (List<String> words : List.of(List.of("lock", "door"), List.of("elect", "door", "me"))) {
                Process process = start("1m", words.toArray(String[]::new));
                letThrough(interrupted(process), node);
                assertThat(ending(process)).as("%s", words).isEqualTo("1 Error: context canceled\n");
            }
        }
    }

    /**
     * etcd's etcdctl also terminates in this case, because it installs its signal handler only after the server has
     * responded.
     */
    @Test
    void interruptTerminatesCommandIfServerDoesNotRespond() throws Exception {
        Process process = start("100ms", "lock", "door");
        interrupted(process);
        assertThat(ending(process)).isEqualTo("130 ");
    }
}
