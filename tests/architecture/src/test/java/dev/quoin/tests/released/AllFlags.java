package dev.quoin.tests.released;

import dev.quoin.api.Provider;
import dev.quoin.archive.directory.DirectoryArchiveProvider;
import dev.quoin.archive.s3.S3ArchiveProvider;
import dev.quoin.auth.oidc.OidcAuthProvider;
import dev.quoin.auth.tls.TlsAuthProvider;
import dev.quoin.backend.lmdb.LmdbBackendProvider;
import dev.quoin.backend.mapdb.MapdbBackendProvider;
import dev.quoin.backend.rocksdb.RocksdbBackendProvider;
import dev.quoin.consensus.raft.runtime.RaftProvider;
import dev.quoin.consensus.sharedlog.runtime.SharedLogEngineProvider;
import dev.quoin.console.ConsoleProvider;
import dev.quoin.log.folder.FolderLogProvider;
import dev.quoin.log.kafka.KafkaLogProvider;
import dev.quoin.log.postgres.PostgresLogProvider;
import dev.quoin.net.client.NetOptions;
import dev.quoin.server.config.FlagTable;
import dev.quoin.server.config.NodeKeys;
import dev.quoin.trace.otel.OtelTracingProvider;
import dev.quoin.transport.grpc.GrpcClientTransportProvider;
import dev.quoin.transport.grpc.GrpcPeerTransportProvider;
import dev.quoin.transport.grpcjava.GrpcJavaTransportProvider;
import dev.quoin.transport.http.HttpTransportProvider;
import dev.quoin.transport.v2.V2Provider;
import java.util.List;

/** All flags of a member that has every plugin in this repository. */
public final class AllFlags {
    /** The plugins. */
    public static final List<Provider> PLUGINS = List.of(
            new RocksdbBackendProvider(),
            new LmdbBackendProvider(),
            new MapdbBackendProvider(),
            new RaftProvider(),
            new SharedLogEngineProvider(),
            new FolderLogProvider(),
            new PostgresLogProvider(),
            new KafkaLogProvider(),
            new DirectoryArchiveProvider(),
            new S3ArchiveProvider(),
            new GrpcClientTransportProvider(),
            new GrpcJavaTransportProvider(),
            new HttpTransportProvider(),
            new V2Provider(),
            new ConsoleProvider(),
            NetOptions.KEYS,
            new GrpcPeerTransportProvider(),
            new TlsAuthProvider(),
            new OidcAuthProvider(),
            new OtelTracingProvider());

    /** The flags of the member and its plugins. */
    public static final FlagTable TABLE = new FlagTable(NodeKeys.spec(), PLUGINS);

    private AllFlags() {}
}
