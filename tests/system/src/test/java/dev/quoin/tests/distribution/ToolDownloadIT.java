package dev.quoin.tests.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that {@code mvnw} downloads a missing JDK and Maven. The copied scripts require JDK 999, so that no installed
 * JDK is suitable. A local mirror serves small archives with the layout of the real ones.
 */
@Tag("gate")
@EnabledOnOs(OS.LINUX)
class ToolDownloadIT {
    private static final String MACHINE = System.getProperty("os.arch").equals("aarch64") ? "aarch64" : "x64";
    private static final String JDK = "/jdk-999.0.1%2B2/OpenJDK25U-jdk_" + MACHINE + "_linux_hotspot_999.0.1_2.tar.gz";
    private static final String MAVEN = "/org/apache/maven/apache-maven/3.0/apache-maven-3.0-bin.zip";

    @TempDir
    private Path root;

    private HttpServer mirror;
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @BeforeEach
    void createCheckoutAndMirror() throws Exception {
        ProcessBuilder setUp = new ProcessBuilder(
                "sh", "-ec", """
                cp -R "$0/mvnw" "$0/.mvn" .
                sed -i 's/^need=.*/need=999/' .mvn/find-jdk.sh
                mkdir -p home jdk-999/bin apache-maven-3.0/bin apache-maven-3.0/lib
                echo 'JAVA_VERSION="999.0.1"' >jdk-999/release
                echo "exec '$1/bin/jar'" '"$@"' >jdk-999/bin/jar
                touch jdk-999/bin/javac
                chmod +x jdk-999/bin/*
                tar -czf jdk.tar.gz jdk-999
                echo 'echo "Maven on $JAVA_HOME"' >apache-maven-3.0/bin/mvn
                "$1/bin/jar" cfM maven.zip apache-maven-3.0
                """, Path.of("../..").toRealPath().toString(), System.getProperty("java.home"));
        assertThat(Outcome.of(setUp.directory(root.toFile())).exitCode()).isZero();
        Files.writeString(
                root.resolve(".mvn/jdk.pin"), "version=999.0.1+2\n" + MACHINE + "_linux=" + sha256("jdk.tar.gz"));
        Files.writeString(root.resolve(".mvn/maven.pin"), "version=3.0\nsha256=" + sha256("maven.zip"));

        mirror = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        mirror.createContext("/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getRawPath().replace("%2b", "%2B");
                requests.add(path);
                Path file = root.resolve(path.equals(JDK) ? "jdk.tar.gz" : path.equals(MAVEN) ? "maven.zip" : "none");
                if (Files.exists(file)) {
                    exchange.sendResponseHeaders(200, Files.size(file));
                    Files.copy(file, exchange.getResponseBody());
                } else {
                    exchange.sendResponseHeaders(404, -1);
                }
            }
        });
        mirror.start();
    }

    @AfterEach
    void stopMirror() {
        mirror.stop(0);
    }

    @Test
    void downloadsBothOnceAndSaysSo() throws Exception {
        Outcome first = mvnw();
        assertThat(first.exitCode()).as(first.errors()).isZero();
        assertThat(first.output()).startsWith("Maven on " + root.resolve("home/.cache/quoin/jdk/temurin-999.0.1+2-"));
        assertThat(first.errors()).contains("installed Temurin 999.0.1+2", "installed Maven 3.0");

        assertThat(mvnw()).isEqualTo(new Outcome(0, first.output(), ""));
        assertThat(requests).containsExactly(JDK, MAVEN);
    }

    @ParameterizedTest
    @CsvSource({"jdk.tar.gz, home/.cache/quoin/jdk", "maven.zip, home/.m2/wrapper/dists"})
    void refusesAWrongChecksum(String archive, String cache) throws Exception {
        String pinned = sha256(archive);
        Files.write(root.resolve(archive), new byte[512], StandardOpenOption.APPEND);

        Outcome outcome = mvnw();
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.output()).isEmpty();
        assertThat(outcome.errors()).contains("checksum is " + sha256(archive), "requires " + pinned);
        try (Stream<Path> left = Files.list(root.resolve(cache))) {
            assertThat(left).isEmpty();
        }
    }

    @Test
    void printsTheInstallCommandIfTheDownloadFails() throws Exception {
        Files.delete(root.resolve("jdk.tar.gz"));
        String command = Outcome.of(new ProcessBuilder("sh", "../../.mvn/install-command.sh", "jdk"))
                .output();

        Outcome outcome = mvnw();
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(command).isNotBlank();
        assertThat(outcome.errors())
                .contains("cannot download", "QUOIN_JDK_MIRROR")
                .endsWith(command);
    }

    @ParameterizedTest
    @CsvSource({
        "debian, '', trixie, apt-get install openjdk-25-jdk-headless",
        "debian, '', bookworm, apt-get install temurin-25-jdk",
        "ubuntu, debian, noble, apt-get install openjdk-25-jdk-headless",
        "rocky, rhel centos fedora, '', dnf install java-25-openjdk-devel",
        "alpine, '', '', apk add openjdk25-jdk"
    })
    void installCommandFitsTheSystem(String id, String like, String codename, String ending) throws Exception {
        Path system = Files.writeString(
                root.resolve("os-release"),
                "ID=%s\nID_LIKE=\"%s\"\nVERSION_CODENAME=%s\n".formatted(id, like, codename));
        Outcome outcome =
                Outcome.of(new ProcessBuilder("sh", "../../.mvn/install-command.sh", "jdk", system.toString()));
        assertThat(outcome.output()).endsWith(ending + "\n");
    }

    private Outcome mvnw() throws IOException, InterruptedException {
        String url = "http://127.0.0.1:" + mirror.getAddress().getPort();
        return Outcome.of(new ProcessBuilder(
                "env",
                "-i",
                "PATH=" + System.getenv("PATH"),
                "HOME=" + root.resolve("home"),
                "QUOIN_JDK_MIRROR=" + url,
                "MVNW_REPOURL=" + url,
                root.resolve("mvnw").toString()));
    }

    private String sha256(String file) throws Exception {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(root.resolve(file))));
    }
}
