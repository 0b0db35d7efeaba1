package dev.quoin.tests.torture.service;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import dev.quoin.tests.torture.machine.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The host names and the addresses at which members reach the database machines. Replication and the test's own SQL use
 * the machines' fixed addresses, so these can change or move to a proxy without disturbing them.
 */
public final class ServiceAddresses {
    private static final int SUBNETS = 250;

    private final Network network;
    private final Path hostsFile;
    private final Map<DatabaseMachine, Integer> subnets = new HashMap<>();

    ServiceAddresses(Network network, Path hostsFile) {
        this.network = network;
        this.hostsFile = hostsFile;
    }

    /** Returns the JVM option that makes a member resolve the machines' names. */
    String javaOption() {
        return "-Djdk.net.hosts.file=" + hostsFile;
    }

    /** Returns the address to which a machine's name resolves. */
    public String of(DatabaseMachine machine) {
        return Network.address(subnets.getOrDefault(machine, 0), machine.host());
    }

    /** Gives a machine a new address, and points its name at that. The machine keeps its previous address too. */
    public void renew(DatabaseMachine machine) {
        subnets.put(machine, subnets.getOrDefault(machine, 0) % SUBNETS + 1);
        restore(machine);
        try {
            StringBuilder lines = new StringBuilder(Files.readString(Path.of("/etc/hosts")) + "\n");
            subnets.keySet().forEach(each -> lines.append(of(each) + " " + each + "\n"));
            Files.move(Files.writeString(hostsFile.resolveSibling("hosts.new"), lines), hostsFile, ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a machine's address to it, after another host has had it. */
    public void restore(DatabaseMachine machine) {
        network.assign(of(machine), machine.host());
    }
}
