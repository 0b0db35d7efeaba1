package dev.quoin.tests.harness;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An etcd installation to compare with.
 *
 * <p>It is taken from {@code QUOIN_PEER_BIN} if set, and otherwise from {@code PATH}. {@code QUOIN_PEER_NEWEST_BIN} can
 * name a second, newer installation for features that older versions lack.
 *
 * @param bin the directory that contains {@code etcd} and {@code etcdctl}
 */
public record Peer(Path bin) {

    private static final int SERVED_MINOR = 7;
    private static final int FIRST_WITHOUT_EXPERIMENTS = 6;
    private static final Pattern VERSION = Pattern.compile("etcd Version: 3\\.(\\d+)\\.");

    private static final String NONE =
            "no etcd and etcdctl to compare with: point QUOIN_PEER_BIN at the folder that holds both";

    /** Returns the etcd installation, if this machine has one. */
    public static Optional<Peer> find() {
        return Programs.failIfRequired("etcd", search());
    }

    private static Optional<Peer> search() {
        String named = System.getenv("QUOIN_PEER_BIN");
        if (named != null && !named.isEmpty()) {
            return complete(Path.of(named));
        }
        String path = System.getenv().getOrDefault("PATH", "");
        return Stream.of(path.split(File.pathSeparator))
                .map(Path::of)
                .map(Peer::complete)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Returns the installation in {@code QUOIN_PEER_NEWEST_BIN} if that is set, and otherwise the default one. */
    public static Optional<Peer> findNewest() {
        String named = System.getenv("QUOIN_PEER_NEWEST_BIN");
        Optional<Peer> newest = named == null || named.isEmpty() ? find() : complete(Path.of(named));
        Programs.failIfRequired("etcd-3." + SERVED_MINOR, newest.filter(Peer::isOfServedVersion));
        return newest;
    }

    /** Returns the newest installation, or empty if it is older than 3.7. Quoin's responses match those of etcd 3.7. */
    public static Optional<Peer> findOfServedVersion() {
        return findNewest().filter(Peer::isOfServedVersion);
    }

    /** Returns true for version 3.7 or later. */
    public boolean isOfServedVersion() {
        return minor() >= SERVED_MINOR;
    }

    /** Returns the reason to give when a test is skipped because etcd is too old. */
    public static String tooOld() {
        return "no etcd 3." + SERVED_MINOR
                + " or later to compare with: point QUOIN_PEER_NEWEST_BIN at the folder of one";
    }

    /**
     * Returns the name that a flag has in this etcd version. In 3.5 and earlier, the name has the
     * {@code --experimental-} prefix.
     */
    public String flag(String name) {
        return minor() < FIRST_WITHOUT_EXPERIMENTS ? name.replaceFirst("--", "--experimental-") : name;
    }

    /** Returns the major and minor version, such as 3.6. */
    public String version() {
        return "3." + minor();
    }

    private int minor() {
        String version = new Command(List.of(etcd().toString(), "--version"))
                .run("", Duration.ofSeconds(10))
                .expectSuccess()
                .text();
        Matcher matcher = VERSION.matcher(version);
        if (!matcher.find()) {
            throw new IllegalStateException(etcd() + " printed no recognizable version: " + version);
        }
        return Integer.parseInt(matcher.group(1));
    }

    /**
     * Returns the etcd installation.
     *
     * @throws IllegalStateException with setup instructions, if there is none
     */
    public static Peer require() {
        return find().orElseThrow(() -> new IllegalStateException(NONE));
    }

    /** Returns the reason to give when a test is skipped because etcd is missing. */
    public static String missing() {
        return NONE;
    }

    public Path etcd() {
        return bin.resolve("etcd");
    }

    public Path etcdctl() {
        return bin.resolve("etcdctl");
    }

    /** Returns this etcd as a server program. */
    public ServerProgram server() {
        return new ServerProgram(ServerProgram.Kind.ETCD, etcd());
    }

    private static Optional<Peer> complete(Path bin) {
        Peer peer = new Peer(bin.toAbsolutePath());
        return Files.isExecutable(peer.etcd()) && Files.isExecutable(peer.etcdctl())
                ? Optional.of(peer)
                : Optional.empty();
    }
}
