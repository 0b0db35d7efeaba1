package dev.quoin.benchmarks.server;

import dev.quoin.benchmarks.http2.BlockingCall;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/** A snapshot file, which the operator's programs save and restore. */
public record SnapshotFile(Path path) {
    /** The size of the SHA-256 at the end of the file. */
    public static final int CHECKSUM_BYTES = 32;

    private static final int BLOCK_BYTES = 512;
    private static final byte[] ENCRYPTED = {'Q', 'S', 'E', 'A'};
    private static final Duration POLL = Duration.ofMillis(20);

    /** The flags of a member that decide what a restore writes. */
    private static final Pattern RESTORE_FLAGS =
            Pattern.compile("--(name|data-dir|initial-cluster|initial-advertise-peer-urls|backend|consensus"
                    + "|plugin-dir|encryption-key-[a-z]+)=");

    /** Returns the program that restores a snapshot for a server. */
    public static Path restorer(ServerSpec server) {
        return server.tool("quoinutl", "etcdutl")
                .orElseThrow(() -> new IllegalArgumentException(
                        "a restore needs quoinutl or etcdutl beside " + server.executable()));
    }

    /** Downloads the snapshot with etcdctl or quoinctl. */
    public void save(Path client, ServerHome source) throws IOException, InterruptedException {
        run(client, "save", source.clientFlags(), source, _ -> {}, () -> {});
    }

    /**
     * Creates a member's data directory.
     *
     * @param started receives the process ID of the restoring program
     * @param poll runs every 20 ms until that program exits
     */
    public void restore(ServerHome target, int member, LongConsumer started, Runnable poll)
            throws IOException, InterruptedException {
        List<String> command = joinValues(target.command(member));
        String backend = command.reversed().stream()
                .filter(flag -> flag.startsWith("--backend="))
                .map(flag -> flag.split("=", 2)[1])
                .findFirst()
                .orElse("rocksdb");
        Path restorer = restorer(target.spec()).toAbsolutePath();
        // Every server must start with the snapshot's history, which quoinutl compacts by default.
        List<String> flags = new ArrayList<>(restorer.endsWith("quoinutl") ? List.of("--bump-revision=0") : List.of());
        command.stream()
                .filter(flag -> RESTORE_FLAGS.matcher(flag).lookingAt() || flag.startsWith("--" + backend + "-"))
                .forEach(flags::add);
        run(restorer, "restore", flags, target, started, poll);
    }

    /** Rewrites {@code -flag} to {@code --flag}, and {@code --flag value} to {@code --flag=value}. */
    private static List<String> joinValues(List<String> words) {
        List<String> flags = new ArrayList<>();
        for (String word : words) {
            if (word.matches("--?[a-z].*")) {
                flags.add(word.startsWith("--") ? word : "-" + word);
            } else if (!flags.isEmpty() && !flags.getLast().contains("=")) {
                flags.add(flags.removeLast() + "=" + word);
            }
        }
        return flags;
    }

    /** Checks the SHA-256 at the end of the file. */
    public void verify() throws IOException {
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new IOException(path + " is not a regular file: create a snapshot with etcdctl snapshot save");
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(path))) {
            in.mark(ENCRYPTED.length);
            if (Arrays.equals(in.readNBytes(ENCRYPTED.length), ENCRYPTED)) {
                throw new IOException(path + " is encrypted: save a snapshot without --encrypt-with");
            }
            in.reset();
            if (Files.size(path) % BLOCK_BYTES != CHECKSUM_BYTES) {
                throw new IOException(path + " is truncated or not a snapshot: it does not end with a checksum; "
                        + "use etcdctl snapshot save instead of a copy of member/snap/db");
            }
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] buffer = new byte[1 << 16];
            for (long left = Files.size(path) - CHECKSUM_BYTES; left > 0; left -= buffer.length) {
                digest.update(buffer, 0, in.readNBytes(buffer, 0, (int) Math.min(left, buffer.length)));
            }
            if (!Arrays.equals(digest.digest(), in.readAllBytes())) {
                throw new IOException(path + " is damaged: it has a wrong SHA-256");
            }
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private void run(
            Path program, String verb, List<String> flags, ServerHome home, LongConsumer started, Runnable poll)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                program.toString(), "snapshot", verb, path.toAbsolutePath().toString()));
        command.addAll(flags);
        Path log = home.directory().resolve(verb + ".log");
        // A relative path in a flag must name the same file for the restore as for the server.
        Process process = ServerEnvironment.isolate(new ProcessBuilder(command))
                .directory(verb.equals("restore") ? home.directory().toFile() : null)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Thread atExit = new Thread(process::destroyForcibly);
        try {
            Runtime.getRuntime().addShutdownHook(atExit);
            started.accept(process.pid());
            long begun = System.nanoTime();
            while (!process.waitFor(POLL)) {
                poll.run();
                if (System.nanoTime() - begun > BlockingCall.LIMIT.toNanos()) {
                    throw new IOException("snapshot " + verb + " does not end" + ServerProcess.lastLine(log));
                }
            }
            if (process.exitValue() != 0) {
                throw new IOException(
                        "snapshot " + verb + " failed for " + home.spec().label() + ServerProcess.lastLine(log));
            }
        } finally {
            process.destroyForcibly();
            Runtime.getRuntime().removeShutdownHook(atExit);
        }
    }
}
