# A configuration for --config-file. With it, flags and variables are ignored, as with etcd.
# Keys are the names of the flags: "quoin --help all" lists them. Lines that are commented out show the defaults.
# Durations may be text (10m) or, as in etcd's files, a whole number of nanoseconds.

# --- this member ---
# Human-readable name. Give each member of a cluster its own.
name: default

# Data directory of this member. Default: ${name}.quoin.
#data-dir: default.quoin

# Directory for the write-ahead log, for example on another disk.
#wal-dir:

# --- addresses to listen on, and to advertise ---
#listen-client-urls: http://localhost:2379
#advertise-client-urls: http://localhost:2379
#listen-peer-urls: http://localhost:2380
#initial-advertise-peer-urls: http://localhost:2380

# --- cluster bootstrap ---
#initial-cluster: default=http://localhost:2380
#initial-cluster-state: new
#initial-cluster-token: etcd-cluster

# Milliseconds.
#heartbeat-interval: 100
#election-timeout: 1000

# --- limits ---
# Memory that the node may use, for example 2GiB. Default: a share of the machine's memory or of the container limit.
#memory:
#quota-backend-bytes: 0
#max-txn-ops: 128
#max-request-bytes: 1572864
#max-concurrent-streams: 4294967295
#grpc-keepalive-min-time: 5s
#grpc-keepalive-interval: 2h
#grpc-keepalive-timeout: 20s
#watch-progress-notify-interval: 10m
#snapshot-count: 10000
#snapshot-catchup-entries: 5000

# --- plugins: "quoin plugins" lists them, "quoin plugins NAME" shows the keys of one ---
#backend: rocksdb
#consensus: raft
# External log (a database or message broker) for consensus: shared-log.
#log:
#transport: [grpc, http]
#peer-transport: grpc
# Default: tls if a TLS flag is given, else none.
#auth:

# Additional plugin directory, for a read-only distribution.
#plugin-dir:

# A plugin's keys are prefixed with its name, as in rocksdb-open-files.

# --- logs ---
#log-level: info
#log-format: json
# default (standard error), stderr, stdout, or paths of files to append to.
#log-outputs: [default]
