package dev.quoin.benchmarks.proc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TcpTrafficTest {
    @Test
    void sumsLatestCountersOfEachConnection() {
        TcpTraffic traffic = new TcpTraffic(List.of(2380));
        assertThat(traffic.bytes()).isEmpty();

        traffic.add("0 0 127.0.0.1:2380 127.0.0.1:40001 cubic wscale:7,7 bytes_sent:9 bytes_acked:9 bytes_received:1");
        traffic.add("0 0 [::ffff:127.0.0.1]:2380 [::ffff:127.0.0.1]:40002 cubic rto:204 bytes_received:500");
        traffic.add("0 0 127.0.0.1:2380 127.0.0.1:40001 cubic bytes_sent:25 bytes_acked:20 bytes_received:3");

        assertThat(traffic.bytes()).hasValue(523);
    }
}
