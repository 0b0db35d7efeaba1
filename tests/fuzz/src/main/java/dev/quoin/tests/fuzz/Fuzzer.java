package dev.quoin.tests.fuzz;

import dev.quoin.consensus.raft.runtime.snapshot.SpoolTarget;
import dev.quoin.consensus.raft.wal.SegmentTarget;
import dev.quoin.core.auth.token.SigningKeysTarget;
import dev.quoin.core.kv.WireTarget;
import dev.quoin.core.snapshot.RowsTarget;
import dev.quoin.etcd.files.wal.WalTarget;
import dev.quoin.transport.grpc.peer.etcd.EtcdStreamTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The fuzzers that {@code quoin fuzz} can run. */
enum Fuzzer {
    HTTP2,
    PROTOBUF,
    JSON,
    PEER,
    ETCD_PEER,
    LOG,
    CHUNK,
    SNAPSHOT,
    BBOLT,
    ETCD_WAL,
    PEM;

    Target target() throws Exception {
        return switch (this) {
            case HTTP2 -> new Http2Target();
            case PROTOBUF -> Target.oneOf(new WireTarget(), new RequestsTarget());
            case JSON -> Target.oneOf(new JsonTarget(), new GatewayTarget());
            case PEER -> new PeerTarget();
            case ETCD_PEER -> Target.oneOf(new EtcdMessageTarget(), new EtcdStreamTarget());
            case LOG -> new SegmentTarget();
            case CHUNK -> new ChunkTarget();
            case SNAPSHOT -> Target.oneOf(new RowsTarget(), new SpoolTarget());
            case BBOLT -> new BboltTarget();
            case ETCD_WAL -> new WalTarget();
            case PEM -> Target.oneOf(new PemTarget(), new SigningKeysTarget());
        };
    }

    /** Returns the inputs of past findings, given the directory of this module. */
    List<Path> pastFindings(Path module) throws IOException {
        return filesIn(module.resolve("corpus").resolve(toString()));
    }

    /** Lists a directory, which need not exist. */
    static List<Path> filesIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    /** Returns the name that the command line uses. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
