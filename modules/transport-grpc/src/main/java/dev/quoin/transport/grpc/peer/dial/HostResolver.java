package dev.quoin.transport.grpc.peer.dial;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * Resolves the hosts of peers without blocking the caller. A silent name server can occupy every DNS thread, so an IP
 * address needs no thread, and the hosts file is read on a thread that never uses the network. Thread-safe.
 */
final class HostResolver implements AutoCloseable {
    static final int DNS_THREADS = 4;
    private static final int MAX_LOOKUPS = 256;
    private static final int IDLE_SECONDS = 10;
    private static final Pattern SPACE = Pattern.compile("\\s+");

    private final Path hostsFile;
    private final Lookup lookup;
    private final AtomicInteger nextThread = new AtomicInteger();
    private final ThreadPoolExecutor hostsThread;
    private final ThreadPoolExecutor dnsThreads;

    /** A blocking lookup. */
    interface Lookup {
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    HostResolver(Path hostsFile, Lookup lookup) {
        this.hostsFile = hostsFile;
        this.lookup = lookup;
        hostsThread = pool(1, nextThread);
        dnsThreads = pool(DNS_THREADS, nextThread);
    }

    static HostResolver ofSystem() {
        return new HostResolver(
                Path.of(System.getProperty("jdk.net.hosts.file", "/etc/hosts")), InetAddress::getAllByName);
    }

    private static ThreadPoolExecutor pool(int threads, AtomicInteger next) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_LOOKUPS),
                task -> new Thread(task, "peer-resolve-" + next.getAndIncrement()));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Returns at least one address, or fails with an {@link IOException}. May complete on any thread. */
    CompletableFuture<List<InetAddress>> resolve(String host) {
        CompletableFuture<List<InetAddress>> result = new CompletableFuture<>();
        literal(host)
                .ifPresentOrElse(
                        address -> result.complete(List.of(address)),
                        () -> submit(hostsThread, result, () -> resolveName(host, result)));
        return result;
    }

    private void resolveName(String host, CompletableFuture<List<InetAddress>> result) {
        List<InetAddress> listed = inHostsFile(host);
        if (!listed.isEmpty()) {
            result.complete(listed);
            return;
        }
        submit(dnsThreads, result, () -> {
            try {
                result.complete(List.of(lookup.addresses(host)));
            } catch (UnknownHostException e) {
                result.completeExceptionally(new IOException("lookup " + host + ": no such host", e));
            }
        });
    }

    private static void submit(ThreadPoolExecutor pool, CompletableFuture<?> result, Runnable task) {
        try {
            pool.execute(task);
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(new IOException("too many pending DNS lookups", e));
        } catch (OutOfMemoryError e) {
            // The process has reached its limit on threads.
            result.completeExceptionally(new IOException(e.getMessage(), e));
        }
    }

    /** Returns IPv4 addresses first, as Java's own lookup does. */
    private List<InetAddress> inHostsFile(String host) {
        try {
            return Files.readAllLines(hostsFile, StandardCharsets.ISO_8859_1).stream()
                    .map(line -> SPACE.split(line.split("#", 2)[0].strip()))
                    .filter(words -> Arrays.stream(words).skip(1).anyMatch(host::equalsIgnoreCase))
                    .flatMap(words -> literal(words[0]).stream())
                    .distinct()
                    .sorted(Comparator.comparing(address -> address instanceof Inet6Address))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        hostsThread.shutdownNow();
        dnsThreads.shutdownNow();
    }
}
