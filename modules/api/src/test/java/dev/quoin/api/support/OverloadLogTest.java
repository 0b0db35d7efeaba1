package dev.quoin.api.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class OverloadLogTest {

    @Test
    void logsFirstRefusalAndThenOneEveryTenSeconds() {
        List<String> lines = new ArrayList<>();
        OverloadLog log = new OverloadLog(lines::add, "the queue is full", "send less");

        for (int second = 0; second < 25; second++) {
            log.refused(TimeUnit.SECONDS.toNanos(second));
        }

        assertThat(lines).hasSize(3).containsOnly("refusing requests, because the queue is full; send less");
    }
}
