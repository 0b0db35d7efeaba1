package dev.quoin.benchmarks.jmh;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.benchmarks.load.KeySpace;
import dev.quoin.core.store.KvRecord;
import dev.quoin.core.wire.WireBuffer;
import dev.quoin.protocol.mvcc.KeyValue;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Compares the core's record codec with protobuf's, and measures building a response from stored bytes. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(value = 1, jvmArgsAppend = "--sun-misc-unsafe-memory-access=allow")
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 3, time = 1)
public class RecordBenchmark {
    private static final int VALUE_BYTES = 256;
    private static final int KVS_FIELD = 2;
    private static final long CREATED = 1_000_001;
    private static final long MODIFIED = 2_000_002;
    private static final long VERSION = 17;

    private final byte[] key = KeySpace.key(123_456);
    private final byte[] value = new byte[VALUE_BYTES];
    private final KvRecord record = new KvRecord();
    private final WireBuffer response = new WireBuffer(1024);
    private byte[] stored = {};
    private ByteBuffer heap = ByteBuffer.allocate(0);
    private ByteBuffer direct = ByteBuffer.allocateDirect(0);

    /** Called by JMH. */
    public RecordBenchmark() {}

    /** Creates the sample record. */
    @Setup
    public void prepare() {
        new SplittableRandom(1).nextBytes(value);
        stored = encodeOwn();
        heap = ByteBuffer.wrap(stored);
        direct = ByteBuffer.allocateDirect(stored.length).put(stored).flip();
    }

    /** Encodes with the core's encoder. */
    @Benchmark
    public byte[] encodeOwn() {
        return KvRecord.encode(key, CREATED, MODIFIED, VERSION, value, 0, value.length, 0);
    }

    /** Encodes with protobuf, from byte arrays to a byte array. */
    @Benchmark
    public byte[] encodeProtobuf() {
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFrom(key))
                .setCreateRevision(CREATED)
                .setModRevision(MODIFIED)
                .setVersion(VERSION)
                .setValue(ByteString.copyFrom(value))
                .build()
                .toByteArray();
    }

    /** Reads with the core's reader from a byte array. */
    @Benchmark
    public long readOwnHeap() {
        return record.read(heap).modRevision();
    }

    /**
     * Reads a record from off-heap memory, using the core's reader. Native storage engines return their records in
     * off-heap memory.
     */
    @Benchmark
    public long readOwnDirect() {
        return record.read(direct).modRevision();
    }

    /** Reads with protobuf's parser. */
    @Benchmark
    public long readProtobuf() throws InvalidProtocolBufferException {
        return KeyValue.parseFrom(stored).getModRevision();
    }

    /** Appends one key to a response: a tag, a length and the stored bytes, without decoding. */
    @Benchmark
    public int appendToAnswer() {
        response.clear();
        return response.message(KVS_FIELD, stored).size();
    }
}
