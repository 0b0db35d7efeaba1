package dev.quoin.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that closed clusters leak no threads, open files, ports, directories or objects. Set the number of clusters
 * with {@code -Dquoin.embedded.clusters=50}. The timeouts only guard against hangs.
 */
@Timeout(600)
@Tag("full")
class ClosedClustersTest {
    private static final int CLUSTERS = Integer.getInteger("quoin.embedded.clusters", 3);
    private static final Path OPEN_FILES = Path.of("/proc/self/fd");
    private static final long LOOK_AGAIN_NANOS = 20_000_000;
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private final List<WeakReference<QuoinServer>> members = new ArrayList<>();

    @Test
    void closedClustersLeakNoResources() throws Exception {
        // Warm up first, because libraries keep the resources that they allocate on first use.
        useAndClose();
        awaitCollection();
        List<Object> before = held();
        for (int i = 0; i < CLUSTERS; i++) {
            useAndClose();
        }
        awaitCollection();
        List<Object> left = heldBeyond(before);
        for (long begun = System.nanoTime(); !left.isEmpty() && System.nanoTime() - begun < PATIENCE_NANOS; ) {
            LockSupport.parkNanos(LOOK_AGAIN_NANOS);
            left = heldBeyond(before);
        }
        assertThat(left).as("sockets here: %s", sockets(left)).isEmpty();
    }

    /** Returns the entries in {@code /proc/self/net} for the leaked sockets, with their addresses and states. */
    private static List<String> sockets(List<Object> left) throws IOException {
        List<String> known = new ArrayList<>();
        for (String kind : List.of("tcp", "tcp6", "udp", "unix")) {
            for (String line : Files.readAllLines(Path.of("/proc/self/net", kind))) {
                if (left.stream().anyMatch(one -> line.contains(" " + inode(one) + " "))) {
                    known.add(kind + " " + line.strip());
                }
            }
        }
        return known;
    }

    private static String inode(Object held) {
        String name = held.toString();
        return name.startsWith("socket:[") ? name.substring("socket:[".length(), name.length() - 1) : "none";
    }

    private void useAndClose() throws Exception {
        List<URI> urls = new ArrayList<>();
        List<Path> folders = new ArrayList<>();
        try (QuoinCluster cluster = QuoinCluster.builder().start();
                HttpClient http = HttpClient.newHttpClient()) {
            for (QuoinServer member : cluster.members()) {
                assertThat(new JsonTestClient(http).put(member.clientUrl(), "k", "v"))
                        .isEqualTo(200);
                folders.add(member.dataFolder());
                members.add(new WeakReference<>(member));
            }
            urls.addAll(cluster.endpoints());
            urls.addAll(cluster.peerEndpoints());
        }
        assertThat(folders).allSatisfy(folder -> assertThat(folder.getParent()).doesNotExist());
        for (URI url : urls) {
            new ServerSocket(url.getPort(), 1, InetAddress.getLoopbackAddress()).close();
        }
    }

    /**
     * Waits until all members are garbage collected. Every component of a node references its member through the fault
     * injector, so any leaked component keeps the member reachable and is detected.
     */
    private void awaitCollection() {
        while (members.stream().anyMatch(member -> member.get() != null)) {
            System.gc();
            LockSupport.parkNanos(LOOK_AGAIN_NANOS);
        }
    }

    private static List<Object> heldBeyond(List<Object> before) throws IOException {
        List<Object> left = held();
        before.forEach(left::remove);
        return left;
    }

    /** Returns the threads and open files of this process, except jars, which the JVM opens lazily. */
    private static List<Object> held() throws IOException {
        List<Object> held = new ArrayList<>(Thread.getAllStackTraces().keySet());
        try (DirectoryStream<Path> files = Files.newDirectoryStream(OPEN_FILES)) {
            for (Path file : files) {
                try {
                    held.add(Files.readSymbolicLink(file).toString());
                } catch (NoSuchFileException e) {
                    // The file was closed after the directory was listed.
                }
            }
        }
        held.removeIf(one -> one instanceof String name && name.endsWith(".jar"));
        return held;
    }
}
