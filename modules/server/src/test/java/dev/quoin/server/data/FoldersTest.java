package dev.quoin.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FoldersTest {
    private static final int MEMBERS = 8;

    @TempDir
    Path home;

    @Test
    void createsSharedParentConcurrently() throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(MEMBERS)) {
            for (int round = 0; round < 200; round++) {
                Path shared = home.resolve("data" + round);
                CountDownLatch start = new CountDownLatch(1);
                List<Future<Path>> made = new ArrayList<>();
                for (int member = 0; member < MEMBERS; member++) {
                    Path own = shared.resolve("member" + member);
                    made.add(threads.submit(() -> {
                        start.await();
                        return DurableDirectories.create(own);
                    }));
                }
                start.countDown();
                for (Future<Path> dir : made) {
                    assertThat(dir.get()).isDirectory();
                }
            }
        }
    }
}
