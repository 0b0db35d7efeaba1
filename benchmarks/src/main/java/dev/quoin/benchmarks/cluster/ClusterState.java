package dev.quoin.benchmarks.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.quoin.benchmarks.cluster.Recording.Version;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The objects of the simulated cluster, and the source of their writes. It keeps only revisions, and derives keys and
 * values from an object's number, so every server gets the same objects.
 *
 * <p>Each stored pod occupies a slot, which determines its Deployment. A pod's serial number is its slot plus a
 * multiple of the number of slots.
 *
 * <p>Not thread-safe. The loading thread owns it first, and the event loop afterwards.
 */
final class ClusterState {
    /** The writes of a replacement: the versions of a pod, and its removal. */
    static final int POD_WRITES = Recording.POD_VERSIONS + 1;

    private static final int PODS_PER_NAMESPACE = 500;

    /** A prime above any number of pods. Its multiples visit every slot once, in a scattered order. */
    private static final long SLOT_STRIDE = 2_654_435_761L;

    final Heartbeats leases;
    final Heartbeats nodes;

    private final Recording recording;
    private final Rates rates;
    private final boolean incompressible;
    private final SplittableRandom random = new SplittableRandom(1);
    private final long[] podSerials;
    private final long[] podRevisions;
    private long replacements;

    ClusterState(Recording recording, Rates rates, boolean incompressible) {
        this.recording = recording;
        this.rates = rates;
        this.incompressible = incompressible;
        leases = new Heartbeats(recording.leases(), rates.nodes());
        nodes = new Heartbeats(recording.nodes(), rates.nodes());
        podSerials = new long[rates.pods()];
        podRevisions = new long[rates.pods()];
    }

    /** Returns the value bytes that the updates of pods, Nodes and Leases add to the history per second. */
    double historyBytesPerSecond() {
        double pod = 0;
        for (int version = 0; version < Recording.POD_VERSIONS; version++) {
            pod += Recording.meanBytes(recording.pods(), version);
        }
        return rates.replacements() * pod
                + rates.nodeUpdates() * Recording.meanBytes(recording.nodes(), 0)
                + rates.leaseUpdates() * Recording.meanBytes(recording.leases(), 0);
    }

    /** Returns the write that fills a slot with a running pod. */
    Write firstPod(int slot) {
        return firstPod(slot, Recording.READY, null);
    }

    /** Returns a version of a slot's first pod. With {@code randomBytes}, the value depends only on the arguments. */
    Write firstPod(int slot, int version, @Nullable Integer randomBytes) {
        LongConsumer stored = revision -> occupy(slot, revision);
        if (randomBytes == null) {
            return pod(slot, version, 0, stored);
        }
        byte[] value = new byte[randomBytes];
        new SplittableRandom(Identity.hash(slot) + version).nextBytes(value);
        return new Write(
                key(podVersion(slot, version), podIdentity(slot)), UnsafeByteOperations.unsafeWrap(value), 0, stored);
    }

    /** Returns the key of the running pod in a slot. */
    ByteString podKey(int slot) {
        return key(podVersion(slot, 0), podIdentity(podSerials[slot]));
    }

    Replacement nextReplacement() {
        long number = replacements++;
        int slot = slot(number * SLOT_STRIDE);
        return new Replacement(podSerials[slot], podRevisions[slot], slot + (number / rates.pods() + 1) * rates.pods());
    }

    private void occupy(long serial, long revision) {
        podSerials[slot(serial)] = serial;
        podRevisions[slot(serial)] = revision;
    }

    private int slot(long serial) {
        return (int) (serial % rates.pods());
    }

    /**
     * Returns the first slot of a pod's Deployment. Half of the pods are in Deployments of 5, 25% in Deployments of 25,
     * and 25% in Deployments of 250.
     */
    private int deployment(long serial) {
        int slot = slot(serial);
        int position = slot % 1000;
        return slot - slot % (position < 500 ? 5 : position < 750 ? 25 : 250);
    }

    private Identity podIdentity(long serial) {
        int deployment = deployment(serial);
        int namespace = Math.floorMod(Identity.hash(~deployment), Math.ceilDiv(rates.pods(), PODS_PER_NAMESPACE));
        return new Identity(namespace, deployment, Math.floorMod(Identity.hash(serial), rates.nodes()), serial, 0);
    }

    private Version podVersion(long serial, int version) {
        List<List<Version>> templates = recording.pods();
        int template = Math.floorMod(Identity.hash(deployment(serial)), templates.size());
        return templates.get(template).get(version);
    }

    private Write pod(long serial, int version, long expectedRevision, LongConsumer stored) {
        return write(podVersion(serial, version), podIdentity(serial), expectedRevision, stored);
    }

    private Write write(Version version, Identity identity, long expectedRevision, LongConsumer stored) {
        byte[] value;
        if (incompressible) {
            value = new byte[version.value().bytes().length];
            random.nextBytes(value);
        } else {
            value = version.value().stamp(identity);
        }
        return new Write(key(version, identity), UnsafeByteOperations.unsafeWrap(value), expectedRevision, stored);
    }

    private static ByteString key(Version version, Identity identity) {
        return UnsafeByteOperations.unsafeWrap(version.key().stamp(identity));
    }

    /** One object per node. The objects are written in turn, and each repeats its recorded versions. */
    final class Heartbeats {
        private final List<List<Version>> templates;
        private final long[] revisions;
        private long writes;

        private Heartbeats(List<List<Version>> templates, int count) {
            this.templates = templates;
            revisions = new long[count];
        }

        Write next() {
            long number = writes++;
            int node = (int) (number % revisions.length);
            List<Version> versions = templates.get(node % templates.size());
            Version version = versions.get((int) ((number / revisions.length) % versions.size()));
            // Responses can arrive out of order during loading.
            LongConsumer stored = revision -> revisions[node] = Math.max(revisions[node], revision);
            return write(version, new Identity(0, 0, node, node, number), revisions[node], stored);
        }
    }

    /** Starts a new pod in a slot, and then terminates and removes the slot's old pod. */
    final class Replacement {
        private final long oldSerial;
        private final long newSerial;
        private long oldRevision;
        private long newRevision;

        private Replacement(long oldSerial, long oldRevision, long newSerial) {
            this.oldSerial = oldSerial;
            this.oldRevision = oldRevision;
            this.newSerial = newSerial;
        }

        /** Returns one of the {@link ClusterState#POD_WRITES} writes. The previous one must have been stored. */
        Write step(int step) {
            if (step < Recording.READY) {
                return pod(newSerial, step, newRevision, revision -> newRevision = revision);
            } else if (step == Recording.READY) {
                return pod(newSerial, step, newRevision, revision -> occupy(newSerial, revision));
            } else if (step < Recording.POD_VERSIONS) {
                return pod(oldSerial, step, oldRevision, revision -> oldRevision = revision);
            }
            ByteString key = key(podVersion(oldSerial, 0), podIdentity(oldSerial));
            return new Write(key, ByteString.EMPTY, oldRevision, _ -> {});
        }

        /** Returns the creation of the event that accompanies a step from 1 to {@link Recording#READY}. */
        Write event(int step) {
            return pod(newSerial, Recording.POD_VERSIONS + step - 1, 0, _ -> {});
        }
    }
}
