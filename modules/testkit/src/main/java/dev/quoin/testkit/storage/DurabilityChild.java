package dev.quoin.testkit.storage;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendProvider;
import dev.quoin.api.storage.StorageCapability;
import dev.quoin.api.storage.StorageException;
import dev.quoin.testkit.crash.JavaCommand;
import dev.quoin.testkit.crash.Workload;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The process that {@link DurabilityTests} observe. It has the arguments of {@link CrashChild}, with a scenario as the
 * seed.
 */
final class DurabilityChild {
    static final String CHECKPOINT = "checkpoint";

    private static final int QUOTA_POINTS = 8;
    private static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    enum Scenario {
        LIFECYCLE,
        LARGE_SYNC,
        CHECKPOINT,
        DISK_ERRORS,
        KILL_AT_FIRST_FSYNC,
        KILL_AT_SECOND_FSYNC,
        QUOTA,
        DISCARD
    }

    private final String[] arguments;
    private final Workload workload;
    private final SyncScript script;
    private StorageBackend backend;

    private DurabilityChild(String[] arguments, Workload workload, Scenario scenario)
            throws ReflectiveOperationException {
        this.arguments = arguments;
        this.workload = workload;
        script = new SyncScript(scenario == Scenario.LARGE_SYNC);
        backend = CrashChild.open(arguments);
    }

    public static void main(String[] arguments) {
        Scenario scenario = Scenario.values()[Integer.parseInt(arguments[2])];
        Workload.run(workload -> {
            if (scenario != Scenario.LIFECYCLE) {
                workload.skipCrashes();
            }
            DurabilityChild child = new DurabilityChild(arguments, workload, scenario);
            switch (scenario) {
                case LIFECYCLE -> child.lifecycle();
                case LARGE_SYNC -> child.largeSync();
                case CHECKPOINT -> child.checkpoint();
                case DISK_ERRORS -> child.diskErrors();
                case QUOTA -> child.quota();
                case DISCARD -> child.discard();
                case KILL_AT_FIRST_FSYNC -> child.recoverAndGetKilled(0);
                case KILL_AT_SECOND_FSYNC -> child.recoverAndGetKilled(1);
            }
        });
    }

    private void commitAndSync(int commits) {
        for (int i = 0; i < commits; i++) {
            script.commitNext(backend);
            workload.acknowledge(backend.durableIndex());
        }
        workload.begin("sync() of commit " + backend.appliedIndex());
        sync();
    }

    private void sync() {
        long index = backend.appliedIndex();
        if (backend.sync() != index) {
            throw new AssertionError("sync() did not return the index of the last commit");
        }
        workload.returned(index);
    }

    private void lifecycle() throws ReflectiveOperationException {
        commitAndSync(1);
        try (ReadView pinned = backend.openView()) {
            commitAndSync(3);
        }
        commitAndSync(1);
        if (canReclaim()) {
            workload.begin("reclaim()");
            backend.reclaim();
            commitAndSync(1);
        }
        long index = script.commitNext(backend);
        workload.begin("close()");
        backend.close();
        workload.returned(index);
        workload.begin("the second open");
        backend = CrashChild.open(arguments);
        commitAndSync(1);
    }

    private boolean canReclaim() throws ReflectiveOperationException {
        return JavaCommand.provider(arguments, StorageBackendProvider.class)
                .capabilities()
                .contains(StorageCapability.RECLAIM);
    }

    private void discard() throws ReflectiveOperationException {
        DiscardScript.fill(backend);
        backend.sync();
        if (canReclaim()) {
            // The range then has a final file of its own, which an engine may delete.
            backend.reclaim();
        }
        DiscardScript.surround(backend);
        workload.acknowledge(backend.sync());
        workload.begin("discard()");
        DiscardScript.discard(backend);
        workload.begin("sync() of a discard");
        sync();
    }

    private void largeSync() {
        script.commitNext(backend);
        workload.acknowledge(backend.sync());
        workload.begin("a large commit");
        commitAndSync(1);
    }

    private void checkpoint() {
        // The view stays open, so that the engine must also keep the older state.
        backend.openView();
        script.commitNext(backend);
        long index = backend.sync();
        workload.begin("checkpoint()");
        backend.checkpoint(Path.of(arguments[1]).resolveSibling(CHECKPOINT));
        workload.returned(index);
    }

    private void recoverAndGetKilled(int fsyncs) {
        workload.returned(backend.durableIndex());
        workload.skipCrashes();
        script.commitNext(backend);
        backend.sync();
        script.commitNext(backend);
        workload.inject(Workload.Fault.KILL, fsyncs);
        backend.sync();
    }

    private void diskErrors() throws ReflectiveOperationException {
        for (Workload.Fault fault : List.of(Workload.Fault.FULL, Workload.Fault.SYNC_ERROR)) {
            for (int successes : new int[] {0, fault == Workload.Fault.FULL ? 3 : 1}) {
                workload.begin("sync() with the disk fault " + fault);
                workload.skipCrashes();
                script.commitNext(backend);
                workload.inject(fault, successes);
                try {
                    sync();
                } catch (StorageException e) {
                    if (fault == Workload.Fault.FULL && e.kind() != StorageException.Kind.FULL) {
                        throw new AssertionError("a full disk must cause the kind FULL, not " + e.kind() + ": " + e, e);
                    }
                    workload.inject(Workload.Fault.NONE, 0);
                    if (successes > 0) {
                        retryIfFull(e);
                    }
                }
                workload.inject(Workload.Fault.NONE, 0);
                reopen();
            }
        }
        commitAndSync(1);
    }

    private void retryIfFull(StorageException failure) {
        try {
            workload.acknowledge(backend.durableIndex());
            if (failure.kind() == StorageException.Kind.FULL) {
                script.commitNext(backend);
                sync();
            }
        } catch (StorageException e) {
            // The contract recommends that the store stays usable, but does not require it.
        }
    }

    private void quota() throws ReflectiveOperationException {
        for (int successes = 0; successes < QUOTA_POINTS; successes++) {
            workload.begin("sync() with the disk fault " + Workload.Fault.QUOTA);
            workload.skipCrashes();
            script.commitNext(backend);
            workload.inject(Workload.Fault.QUOTA, successes);
            long deadline = System.nanoTime() + RECOVERY_NANOS;
            while (isFull()) {
                workload.inject(Workload.Fault.NONE, 0);
                if (System.nanoTime() - deadline > 0) {
                    throw new AssertionError("sync() still fails with the kind FULL after the quota was lifted");
                }
                LockSupport.parkNanos(RETRY_NANOS);
            }
            workload.inject(Workload.Fault.NONE, 0);
            reopen();
        }
        commitAndSync(1);
    }

    private boolean isFull() {
        try {
            sync();
            return false;
        } catch (StorageException e) {
            if (e.kind() != StorageException.Kind.FULL && e.kind() != StorageException.Kind.IO) {
                throw new AssertionError("a quota must cause the kind FULL or IO, not " + e.kind() + ": " + e, e);
            }
            return e.kind() == StorageException.Kind.FULL;
        }
    }

    private void reopen() throws ReflectiveOperationException {
        workload.begin("the restart after a disk fault");
        workload.skipCrashes();
        try {
            backend.close();
        } catch (StorageException e) {
            // A store that has failed may report the failure again.
        }
        backend = CrashChild.open(arguments);
    }
}
