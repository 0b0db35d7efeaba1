package dev.quoin.core.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KeyPrefixesOrderTest {

    @Test
    @Tag("full")
    void listsBusiestPrefixesWhileRequestsAreCounted() throws Exception {
        KeyPrefixes prefixes = new KeyPrefixes(10);
        List<KeyPrefixes.Count> counts = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("/registry/" + i + "/key"))
                    .build();
            counts.add(prefixes.of(EtcdMethods.KV_PUT, ByteBuffer.wrap(put.toByteArray())));
        }
        AtomicBoolean done = new AtomicBoolean();
        Thread counting = Thread.ofPlatform().start(() -> {
            Random random = new Random(1);
            while (!done.get()) {
                int first = random.nextInt(counts.size());
                for (int i = 0; i < counts.size(); i++) {
                    counts.get((first + i) % counts.size()).add(1);
                }
            }
        });
        try {
            for (int i = 0; i < 1000; i++) {
                assertThat(prefixes.busiest()).hasSize(10);
            }
        } finally {
            done.set(true);
            counting.join();
        }
    }
}
