package dev.quoin.tests.torture.machine;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.quoin.tests.harness.BackgroundCommand;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A switch that can drop and delay the IP packets between hosts. Each host is a network namespace with a TUN device,
 * and is identified by the last byte of its addresses. Forwarding in user space needs neither netem nor a firewall.
 *
 * <p>Create it only in a {@link Sandbox}. Its threads and devices last until the process exits. Thread-safe.
 */
public final class Network {
    /** The host of all clients, which is the current process's namespace. */
    public static final int CLIENTS = 254;

    /** A second address in the clients' namespace, for the service that stores a shared log. */
    public static final int LOG_SERVICE = 253;

    private static final Path TUN = Path.of("/dev/net/tun");
    private static final long TUNSETIFF = 0x400454CAL;
    private static final short TUN_WITHOUT_PACKET_INFO = 0x1001;
    private static final int MTU = 16_000;
    private static final int SOURCE_HOST_OFFSET = 15;
    private static final int DESTINATION_HOST_OFFSET = 19;
    private static final int PROTOCOL_OFFSET = 9;
    private static final int TCP = 6;
    private static final int TCP_FLAGS_OFFSET = 13;
    private static final int SYN = 0x02;
    private static final int ACK = 0x10;
    private static final long MAX_DELAYED_BYTES = 32 << 20;

    private final Map<Integer, Integer> devices = new ConcurrentHashMap<>();
    private final List<Rule> rules = new CopyOnWriteArrayList<>();
    private final Set<Integer> oneWayHosts = ConcurrentHashMap.newKeySet();
    private final Map<Integer, BackgroundCommand> namespaces = new ConcurrentHashMap<>();

    /** The hosts that have an address from {@link #assign}, by the last two bytes of that address. */
    private final Map<Integer, Integer> owners = new ConcurrentHashMap<>();

    private final AtomicLong delayedBytes = new AtomicLong();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("delay").factory());

    /**
     * A fault of the packets from some hosts to others.
     *
     * @param loss the probability that a packet is dropped
     */
    public record Rule(Set<Integer> from, Set<Integer> to, double loss, long delayMillis) {}

    /** Creates the switch, and connects the current namespace to it. */
    public Network() {
        devices.put(LOG_SERVICE, createDevice(CLIENTS));
        configure(CLIENTS);
        Shell.run("ip address add \"$1\"/16 dev \"$2\"", address(LOG_SERVICE), deviceName(CLIENTS));
    }

    /** Returns true if the device and the programs that the switch needs are present. */
    public static boolean isSupported() {
        return Files.isWritable(TUN) && Shell.succeeds("command -v nsenter");
    }

    /** Returns the IP address of a host. */
    public static String address(int host) {
        return address(0, host);
    }

    /** Returns another address that rules treat as the host's. It is unused until {@link #assign}. */
    public static String address(int subnet, int host) {
        return "10.77." + subnet + "." + host;
    }

    /** Gives an additional address to a host, and takes it from any other. Connections to it are not closed. */
    public void assign(String address, int host) {
        release(address);
        Shell.run("$1 ip address add $2/32 dev $3", enter(host), address, deviceName(host));
        owners.put(lastTwoBytes(address), host);
    }

    /** Takes an additional address from its host, if it has one. Packets to that address are then dropped. */
    public void release(String address) {
        Integer host = owners.remove(lastTwoBytes(address));
        if (host != null) {
            Shell.run("$1 ip address delete $2/32 dev $3", enter(host), address, deviceName(host));
        }
    }

    private static int lastTwoBytes(String address) {
        return Short.toUnsignedInt(
                ByteBuffer.wrap(Inet4Address.ofLiteral(address).getAddress()).getShort(2));
    }

    private String enter(int host) {
        return host == CLIENTS
                ? ""
                : "nsenter --net --target "
                        + Objects.requireNonNull(namespaces.get(host)).pid();
    }

    /** Creates a host, and returns the command prefix that runs a program on it. */
    public List<String> addHost(int host) {
        BackgroundCommand namespace =
                Shell.command("exec unshare --net sh -c 'echo ready; exec cat'").background();
        namespaces.put(host, namespace);
        namespace.output().awaitCount(1, Shell.TIMEOUT);
        createDevice(host);
        Shell.run("ip link set \"$1\" netns \"$2\"", deviceName(host), namespace.pid());
        configure(host);
        return List.of(enter(host).split(" "));
    }

    /**
     * Kills the processes that the run has started on a host, and waits until they have exited. This includes daemons
     * that have left their parent.
     */
    public void killProcesses(int host) {
        long holder = Objects.requireNonNull(namespaces.get(host)).pid();
        List<ProcessHandle> running;
        do {
            running = ProcessHandle.allProcesses()
                    .filter(process -> process.pid() != holder && shareNamespace(process.pid(), holder))
                    .toList();
            running.forEach(ProcessHandle::destroyForcibly);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        } while (!running.isEmpty());
    }

    private static boolean shareNamespace(long one, long other) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + one + "/ns/net"))
                    .equals(Files.readSymbolicLink(Path.of("/proc/" + other + "/ns/net")));
        } catch (IOException e) {
            // The process has exited.
            return false;
        }
    }

    /** Applies rules, and returns the action that removes them. */
    public Runnable apply(Rule... added) {
        rules.addAll(List.of(added));
        return () -> List.of(added).forEach(rules::remove);
    }

    /** Drops all packets from and to a host, and returns the action that reconnects it. */
    public Runnable unplug(int host) {
        Set<Integer> all = Set.copyOf(devices.keySet());
        return apply(new Rule(Set.of(host), all, 1, 0), new Rule(all, Set.of(host), 1, 0));
    }

    /** Adds a host to the group in which a host can dial only the hosts with a lower number. */
    public void dialOneWay(int host) {
        oneWayHosts.add(host);
    }

    private static boolean isDial(MemorySegment packet) {
        int flags = (packet.get(JAVA_BYTE, 0) & 0xf) * Integer.BYTES + TCP_FLAGS_OFFSET;
        return packet.get(JAVA_BYTE, PROTOCOL_OFFSET) == TCP
                && flags < packet.byteSize()
                && (packet.get(JAVA_BYTE, flags) & (SYN | ACK)) == SYN;
    }

    private static String deviceName(int host) {
        return "torture" + host;
    }

    private void configure(int host) {
        Shell.run(
                "$1 ip link set lo up && $1 ip address add $2/16 dev $3 && $1 ip link set $3 mtu $4 up",
                enter(host),
                address(host),
                deviceName(host),
                MTU);
    }

    private int createDevice(int host) {
        int device = Libc.open(TUN, Libc.READ_WRITE);
        ByteBuffer request = ByteBuffer.allocate(40).order(ByteOrder.nativeOrder()); // struct ifreq
        request.put(0, deviceName(host).getBytes(StandardCharsets.US_ASCII)).putShort(16, TUN_WITHOUT_PACKET_INFO);
        Libc.ioctl(device, TUNSETIFF, MemorySegment.ofBuffer(request), "create " + deviceName(host));
        devices.put(host, device);
        Thread.ofPlatform().daemon().name(deviceName(host)).start(() -> forwardFrom(device));
        return device;
    }

    private void forwardFrom(int device) {
        MemorySegment buffer = Arena.ofAuto().allocate(MTU);
        for (long size = Libc.read(device, buffer); size >= 0; size = Libc.read(device, buffer)) {
            boolean ipv4 = size > DESTINATION_HOST_OFFSET && buffer.get(JAVA_BYTE, 0) >> 4 == 4;
            if (ipv4) {
                forward(buffer.asSlice(0, size));
            }
        }
    }

    private void forward(MemorySegment packet) {
        int from = Byte.toUnsignedInt(packet.get(JAVA_BYTE, SOURCE_HOST_OFFSET));
        int to = Byte.toUnsignedInt(packet.get(JAVA_BYTE, DESTINATION_HOST_OFFSET));
        if (from < to && oneWayHosts.contains(from) && oneWayHosts.contains(to) && isDial(packet)) {
            return;
        }
        long delayMillis = 0;
        for (Rule rule : rules) {
            if (rule.from.contains(from) && rule.to.contains(to)) {
                if (ThreadLocalRandom.current().nextDouble() < rule.loss) {
                    return;
                }
                delayMillis += rule.delayMillis;
            }
        }
        int subnet = Byte.toUnsignedInt(packet.get(JAVA_BYTE, DESTINATION_HOST_OFFSET - 1));
        Integer device = devices.get(owners.getOrDefault(subnet << Byte.SIZE | to, to));
        if (device == null) {
            return;
        }
        if (delayMillis == 0) {
            Libc.write(device, packet);
        } else if (delayedBytes.get() < MAX_DELAYED_BYTES) {
            byte[] copy = packet.toArray(JAVA_BYTE);
            delayedBytes.addAndGet(copy.length);
            timer.schedule(() -> deliver(device, copy), delayMillis, TimeUnit.MILLISECONDS);
        }
    }

    private void deliver(int device, byte[] packet) {
        try (Arena arena = Arena.ofConfined()) {
            Libc.write(device, arena.allocateFrom(JAVA_BYTE, packet));
        }
        delayedBytes.addAndGet(-packet.length);
    }
}
