package dev.quoin.ctl.discovery;

import dev.quoin.ctl.client.RpcException;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;

/**
 * Runs the discovery protocol for one member: checks that the cluster is not full, registers the member, checks again,
 * and waits for the other members. As in etcd, failed calls are retried indefinitely, with exponential backoff of up to
 * 256 seconds.
 */
final class Registration {
    private static final System.Logger LOG = System.getLogger(Registration.class.getName());
    private static final int MAX_DOUBLINGS = 8;

    private final Registry registry;
    private final String key;
    private final String member;
    private int failures;

    /**
     * Creates the protocol state for a member.
     *
     * @param id the hexadecimal member ID
     * @param member {@code name=url}, repeated for each peer URL
     */
    Registration(Registry registry, String id, String member) {
        this.registry = registry;
        this.key = registry.member(id);
        this.member = member;
    }

    private interface Step<T> {
        T run() throws RpcException, DiscoveryException;
    }

    /** Registers the member, waits for the others, and returns them all in the format of {@code --initial-cluster}. */
    String join() throws DiscoveryException, InterruptedException {
        retry("cluster status check", this::checkCluster);
        retry("register member itself", () -> {
            registry.register(key, member);
            return key;
        });
        LOG.log(Level.INFO, "register member itself successfully: {0}: {1}", key, member);
        while (true) {
            RegisteredMembers found = retry("cluster status check", this::checkClusterAndWait);
            if (found.isComplete()) {
                LOG.log(Level.INFO, "found all needed peers from discovery service: {0}", found.progress());
                return found.cluster();
            }
            // The watch ended because its start revision was compacted or the user lacks permission.
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private RegisteredMembers checkCluster() throws RpcException, DiscoveryException {
        RegisteredMembers found = new RegisteredMembers(registry.size());
        registry.list(found::add);
        requireNotFull(found);
        return found;
    }

    private RegisteredMembers checkClusterAndWait() throws RpcException, DiscoveryException {
        RegisteredMembers found = new RegisteredMembers(registry.size());
        long revision = registry.list(found::add);
        requireNotFull(found);
        failures = 0;
        if (!found.isComplete()) {
            LOG.log(Level.INFO, "waiting for peers from discovery service: found {0}", found.progress());
            registry.await(revision + 1, found);
        }
        return found;
    }

    private void requireNotFull(RegisteredMembers found) throws DiscoveryException {
        if (found.isFullWithout(key)) {
            throw new DiscoveryException("discovery: cluster is full");
        }
    }

    private <T> T retry(String what, Step<T> step) throws DiscoveryException, InterruptedException {
        while (true) {
            try {
                T result = step.run();
                failures = 0;
                return result;
            } catch (RpcException e) {
                failures = Math.min(failures + 1, MAX_DOUBLINGS);
                long seconds = 1L << failures;
                LOG.log(
                        Level.WARNING,
                        "retry connecting to discovery service: {0}: {1}; next attempt in {2}s",
                        what,
                        e.text(),
                        seconds);
                TimeUnit.SECONDS.sleep(seconds);
            }
        }
    }
}
