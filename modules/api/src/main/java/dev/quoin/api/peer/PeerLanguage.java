package dev.quoin.api.peer;

/** The protocol in which two members' engines exchange messages. The transport detects each peer's protocol. */
public enum PeerLanguage {
    /** The engine's native protocol. */
    OWN,
    /** etcd's protocol: every message is a {@code raftpb.Message}, and a snapshot is etcd's database file. */
    ETCD
}
