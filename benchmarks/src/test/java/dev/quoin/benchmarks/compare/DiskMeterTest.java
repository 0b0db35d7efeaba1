package dev.quoin.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.benchmarks.load.Workload;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DiskMeterTest {
    private final DiskMeter meter = new DiskMeter();

    private boolean missesEngine(Workload workload, double puts, double syncs) {
        return meter.next(
                        1,
                        "lmdb",
                        workload,
                        Map.of("etcd_mvcc_put_total", puts, "quoin_store_sync_duration_seconds_count", syncs),
                        0)
                .missedEngine();
    }

    @Test
    void syncDuringFillingCoversReadsButNotLaterWrites() {
        meter.filled(Map.of("etcd_mvcc_put_total", 10.0, "quoin_store_sync_duration_seconds_count", 1.0));
        assertThat(missesEngine(Workload.MIXED, 20, 1)).isTrue();
        meter.filled(Map.of("etcd_mvcc_put_total", 30.0, "quoin_store_sync_duration_seconds_count", 2.0));
        assertThat(missesEngine(Workload.GET, 30, 2)).isFalse();
    }

    @Test
    void dataReachesEngineThroughSyncOrRestart() {
        assertThat(missesEngine(Workload.EMPTY, 0, 0)).isFalse();
        assertThat(missesEngine(Workload.PUT, 10, 0)).isTrue();
        assertThat(missesEngine(Workload.GET, 10, 0)).isTrue();
        assertThat(missesEngine(Workload.PUT, 20, 1)).isFalse();
        assertThat(missesEngine(Workload.GET, 20, 1)).isFalse();
        assertThat(missesEngine(Workload.PUT, 30, 1)).isTrue();
        meter.restarted();
        assertThat(missesEngine(Workload.GET, 0, 0)).isFalse();
    }
}
