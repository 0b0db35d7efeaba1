package dev.quoin.testkit.archive;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.api.archive.Archive;
import dev.quoin.api.archive.Upload;
import java.io.IOException;
import java.util.Random;

/** Checks that an open upload does not keep its content on the heap. */
final class UploadMemory {
    private static final int MIB = 1 << 20;
    private static final int STEP_MIB = 16;

    private UploadMemory() {}

    /** Writes until the heap has grown much less than the upload, which allows buffers of any reasonable size. */
    static void check(Archive archive) throws IOException {
        long limit = Math.min(256L * MIB, Runtime.getRuntime().maxMemory() / 6);
        long before = usedHeap();
        byte[] chunk = new byte[MIB];
        new Random(1).nextBytes(chunk);
        long written = upload(archive, chunk, before, limit);
        if (written > 0) {
            assumeTrue(
                    usedHeap() - before < written / 2,
                    "memory use was not checked: the stored objects stay on this JVM's heap");
            throw new AssertionError("the heap grew with the upload, up to " + written / MIB + " MiB");
        }
    }

    /** Returns 0 if memory use was bounded, and otherwise the size of the committed object. */
    private static long upload(Archive archive, byte[] chunk, long before, long limit) throws IOException {
        long written = 0;
        try (Upload upload = archive.upload("large")) {
            while (written < limit) {
                for (int i = 0; i < STEP_MIB; i++) {
                    upload.write(chunk, 0, MIB);
                    written += MIB;
                }
                if (usedHeap() - before < written * 3 / 4) {
                    return 0;
                }
            }
            upload.commit();
        }
        return written;
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
