# deploy/container/Containerfile builds the image.
image: quoin:0.1.0

# Use an odd number. New members join automatically. Before scaling down, remove the highest-numbered members:
#   quoinctl member remove ID
# See docs/kubernetes.md.
replicas: 3

# A member uses half of the memory limit, but at least 1 GiB if that fits in 7/8 of the limit. --memory overrides this.
resources:
  requests: { cpu: 250m, memory: 1Gi }
  limits: { memory: 1Gi }

storage:
  size: 20Gi
  # If empty, the default storage class is used.
  className: ""

# The cert-manager issuer that signs the members' certificate. It must set ca.crt in the secret, as a CA issuer does.
issuer:
  name: quoin-ca
  kind: Issuer

# Additional flags for each member, such as --auto-compaction-retention=8h. "quoin --help all" lists them.
flags: []
