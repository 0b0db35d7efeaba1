package dev.quoin.core.peer;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.PeerTransport;
import dev.quoin.core.cluster.MemberVersion;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends an RPC to a peer URL. Tries Quoin's protocol first, and falls back to etcd's protocol. If a URL turns out to
 * belong to an etcd member, the client remembers this until a request to that URL fails with an I/O error, or its
 * version shows that it has been migrated to Quoin. Thread-safe.
 */
public final class FallbackPeerRpcClient {
    private static final int MAX_REMEMBERED = 1024;

    private final Set<URI> etcdPeers = ConcurrentHashMap.newKeySet();

    /** Creates a client that knows no etcd members yet. */
    public FallbackPeerRpcClient() {}

    /** Sends an RPC through a transport. */
    public void query(PeerTransport transport, URI peer, String method, byte[] request, Completion<byte[]> done) {
        if (!etcdPeers.isEmpty() && etcdPeers.contains(peer)) {
            EtcdPeerRpcs.query(transport, peer, method, request, new Completion<>() {
                @Override
                public void done(byte[] reply) {
                    responded(peer, method, reply);
                    done.done(reply);
                }

                @Override
                public void failed(ClusterException cause) {
                    if (cause.reason() == Reason.IO) {
                        etcdPeers.remove(peer);
                    }
                    done.failed(cause);
                }
            });
            return;
        }
        transport.call(peer, method, ClientToken.without(method, request), new Completion<>() {
            @Override
            public void done(byte[] reply) {
                done.done(reply);
            }

            @Override
            public void failed(ClusterException cause) {
                if (mayBeEtcd(cause)) {
                    asEtcd(transport, peer, method, request, cause, done);
                } else {
                    done.failed(cause);
                }
            }
        });
    }

    /** Sends an RPC to a member that is known to run Quoin. */
    void queryQuoin(PeerTransport transport, URI peer, String method, byte[] request, Completion<byte[]> done) {
        etcdPeers.remove(peer);
        transport.call(peer, method, ClientToken.without(method, request), done);
    }

    /**
     * Returns true if the failure suggests that the peer may be an etcd member. When etcd receives a Quoin RPC, it
     * reports an unknown service or path, or closes the connection, depending on its version and on whether TLS is
     * used.
     */
    private static boolean mayBeEtcd(ClusterException cause) {
        return cause.reason() == Reason.IO
                || cause.reason() == Reason.UNSUPPORTED
                || String.valueOf(cause.getMessage()).startsWith("HTTP status");
    }

    private void asEtcd(
            PeerTransport transport,
            URI peer,
            String method,
            byte[] request,
            ClusterException first,
            Completion<byte[]> done) {
        EtcdPeerRpcs.query(transport, peer, method, request, new Completion<>() {
            @Override
            public void done(byte[] reply) {
                responded(peer, method, reply);
                identify(transport, peer, method);
                done.done(reply);
            }

            @Override
            public void failed(ClusterException cause) {
                boolean unreachable = cause.reason() == Reason.IO || cause.reason() == Reason.UNSUPPORTED;
                if (!unreachable) {
                    identify(transport, peer, method);
                }
                done.failed(unreachable ? first : cause);
            }
        });
    }

    /**
     * Asks a peer that has responded in etcd's protocol for its version. A Quoin member responds in that protocol too,
     * if it has started between the two attempts.
     */
    private void identify(PeerTransport transport, URI peer, String method) {
        if (method.equals(VersionRpc.METHOD)) {
            return;
        }
        EtcdPeerRpcs.query(transport, peer, VersionRpc.METHOD, new byte[0], new Completion<>() {
            @Override
            public void done(byte[] reply) {
                responded(peer, VersionRpc.METHOD, reply);
            }

            @Override
            public void failed(ClusterException cause) {
                // The next RPC tries both protocols again.
            }
        });
    }

    private void responded(URI peer, String method, byte[] reply) {
        MemberVersion version = method.equals(VersionRpc.METHOD) ? MemberVersion.read(reply) : null;
        if (version == null) {
            return;
        }
        if (!version.etcd()) {
            etcdPeers.remove(peer);
        } else if (etcdPeers.size() < MAX_REMEMBERED) {
            etcdPeers.add(peer);
        }
    }
}
