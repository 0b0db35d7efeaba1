# deploy/container/Containerfile builds the image.
image: quoin:0.1.0

# Use an odd number. New members join automatically. Before scaling down, remove the highest-numbered members:
#   quoinctl member remove ID
# See docs/helm.md.
replicas: 3

# To lower replicas, set this to the same number. It confirms that the surplus members have been removed.
scaleDownTo: 0

# If true, no pods run, and the membership stays the same. A restore uses this.
stopped: false

# How long a member may wait for a quorum or a snapshot before the kubelet restarts it. The default is 7 days.
startupTimeoutSeconds: 604800

# How long a member keeps serving after its pod is deleted, so that the service can stop using it first. Keep it well
# below the pod's termination grace period of 30 s.
shutdownDelay: 5s

# Skips the checks of one upgrade. The error message of a check gives the number.
skipChecksInRevision: 0

# If not empty, replaces the pods' security context, which has the user and fsGroup 10001. On OpenShift, use:
#   { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
podSecurityContext: {}

# A member uses half of the memory limit, but at least 1 GiB if that fits in 7/8 of the limit. --memory overrides this.
# An in-place resize of the memory restarts the container, so resize one pod at a time.
resources:
  requests: { cpu: 250m, memory: 1Gi }
  limits: { memory: 1Gi }

# The volumes must support fsGroup, or belong to user 10001. hostPath and most NFS volumes do not support fsGroup.
storage:
  size: 20Gi
  # If empty, the default storage class is used.
  className: ""
  # The data directory on each volume. Change it only to switch to a restored snapshot.
  directory: data

# The cert-manager issuer that signs the members' certificate. It must set ca.crt in the secret, as a CA issuer does.
# Anyone who may use it can get a certificate with the release's name, and thereby act as a member.
issuer:
  name: quoin-ca
  kind: Issuer

# Continuous backup. See docs/backup.md.
backup:
  # For example s3://bucket/path. If empty, backup is off.
  url: ""
  retention: 168h
  s3:
    # If empty, Amazon S3 is used.
    endpoint: ""
    region: ""
    pathStyle: false
  # A secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. If empty, the pod's identity is used.
  credentialsSecret: ""
  # A secret whose entry "keys" encrypts the backup. Keep a copy outside this Kubernetes cluster.
  keySecret: ""

# Keeps the log in PostgreSQL instead of running Raft. There is then no automatic repair.
# See docs/postgresql.md.
postgres:
  # For example postgresql://quoin@db1,db2,db3/quoin?sslmode=verify-full. If empty, the members run Raft.
  # The URL needs an sslmode, unless caSecret is set.
  url: ""
  # Makes an empty url an error. "quoin assemble" sets it if the distribution uses PostgreSQL by default.
  urlRequired: false
  # Each cluster needs its own table, and a restored cluster needs a new one.
  table: quoin_log
  # A secret with the entry "password".
  passwordSecret: ""
  # A secret whose entry "ca.crt" verifies the servers. The chart adds it to the URL as sslrootcert, and adds
  # sslmode=verify-full if the URL has no mode.
  caSecret: ""
  # Accepts a database without synchronous standbys.
  oneCopy: false
  # Makes a pod with an empty volume join the running cluster. Set it after the first start.
  join: false

# The pods' service account, for example one that may write to the backup bucket.
serviceAccountName: ""

# Additional flags for each member, such as --auto-compaction-retention=8h. "quoin --help all" lists them.
flags: []

# The next four lists serve plugins and key files. See docs/helm.md.
# Additional environment variables of the member's container, in the format of a container's "env".
extraEnv: []

# Additional volumes of the pods, and their mounts in the member's container, in Kubernetes' formats.
extraVolumes: []
extraVolumeMounts: []

# Additional ports of the member's container and of the service, such as { name: redis, containerPort: 6379 }.
extraPorts: []
