package dev.quoin.testkit.storage;

import dev.quoin.api.storage.StorageBackend;

/** Makes large commits, and prints each index before and after its sync. It has the arguments of {@link CrashChild}. */
final class LargeSyncChild {
    private LargeSyncChild() {}

    public static void main(String[] arguments) throws Exception {
        StorageBackend backend = CrashChild.open(arguments);
        SyncScript script = new SyncScript(true);
        for (int i = 0; i < 4; i++) {
            System.out.println(script.commitNext(backend));
            System.out.println(backend.sync());
        }
    }
}
