# shellcheck shell=bash
# Builds Quoin's image, and creates a kubeadm cluster on the nodes.

archive() (
  rm -f "$share"/{quoin.tar.gz,quoin.tar,base.tar}
  ln "$LAB_DIR/base.tar" "$share/base.tar" || fail "run \"lab prepare\" first"
  [ -z "${QUOIN_ARCHIVE:-}" ] || exec cp "$QUOIN_ARCHIVE" "$share/quoin.tar.gz"
  # The same contents as distribution/packages/make produces, without the bill of materials.
  trees=("$here"/../../distribution/target/quoin-*/)
  [ -x "${trees[0]}bin/quoin" ] || fail "no distribution: run ./quoin --version, or set QUOIN_ARCHIVE"
  name=$(basename "${trees[0]}")
  work=$(mktemp -d -p "$LAB_DIR")
  trap 'rm -rf "$work"' EXIT
  "${trees[0]}bin/quoin" assemble --with=all --uncompressed --output="$work/$name" >/dev/null
  tar -C "$work" --mode=go=rX,u+rw -c "$name" | gzip -1 >"$share/quoin.tar.gz"
)

build() {
  archive
  on cp1 bash -ec '
    cd "$(mktemp -d -p /var/tmp)"
    chmod 755 .
    podman import -q /share/base.tar localhost/debian:stable-slim
    tar -xzf /share/quoin.tar.gz --strip-components=1
    podman build --pull=never --build-arg=BASE=debian:stable-slim -t $image -f deploy/container/Containerfile .
    podman save -q -o /share/quoin.tar $image
    rm -r "$PWD"'
}

load() {
  [ -f "$share/quoin.tar" ] || fail "run \"lab build\" first"
  on "${1:?usage: lab load NODE}" bash -ec '
    ctr -n k8s.io images import /share/quoin.tar
    ctr -n k8s.io images label $image io.cri-containerd.pinned=pinned
    tar -xzf /share/quoin.tar.gz -C /opt
    ln -sf /opt/quoin-*/bin/quoin{,ctl,utl} /usr/local/bin/'
}

# Prints the name of etcd's image.
etcd_image() {
  [ -f "$share/etcd.tar" ] || fail "no etcd image: set QUOIN_PEER_NEWEST_BIN or QUOIN_PEER_BIN for \"lab prepare\""
  tar -xOf "$share/etcd.tar" manifest.json | grep -o 'localhost/k8s/etcd:[^"]*'
}

init() {
  local store name
  case ${1:-} in
    '') store="imageRepository: ${image%/*}, imageTag: ${image##*:}, extraArgs: [{name: memory, value: 1GiB}]" ;;
    etcd)
      name=$(etcd_image)
      store="imageTag: ${name##*:}"
      on cp1 ctr -n k8s.io images import /share/etcd.tar
      ;;
    *) fail "usage: lab init [etcd]" ;;
  esac
  on cp1 sh -c 'cat - /lab/kubeadm.yaml >/root/kubeadm.yaml' <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
controlPlaneEndpoint: kubernetes.example.com:6443
etcd: {local: {$store}}
END
  on cp1 bash -o pipefail -c 'kubeadm init --config /root/kubeadm.yaml --upload-certs | tee /root/init.log'
  settle
}

settle() {
  # conda-forge's CoreDNS is older than kubeadm's Corefile, and the lab has no upstream DNS server.
  on cp1 bash -o pipefail -ec '
    kubectl taint node cp1 node-role.kubernetes.io/control-plane-
    kubectl -n kube-system get configmap coredns -o yaml |
      sed "/cache 30 {/,/}/d; /forward .* {/,/}/d; /^ *loop$/d" | kubectl replace -f -
    kubectl -n kube-system rollout restart deployment coredns
    kubectl create deployment web --replicas=2 --image=localhost/k8s/busybox:1 -- /busybox httpd -f
    kubectl rollout status deployment web --timeout=10m
    kubectl -n kube-system rollout status deployment coredns --timeout=10m'
}

# Runs the first command that "kubeadm init" printed. Its certificate key expires after 2 hours.
join() {
  [[ ${1:-} == [23] ]] || fail "usage: lab join 2|3"
  local node=cp$1 command
  command=$(on cp1 grep -m1 -A2 'kubeadm join' /root/init.log) || fail "run \"lab init\" first"
  up "$1"
  [ ! -f "$share/quoin.tar" ] || load "$node"
  if on cp1 grep -q 'image: localhost/k8s/etcd:' /etc/kubernetes/manifests/etcd.yaml; then
    on "$node" ctr -n k8s.io images import /share/etcd.tar
  fi
  on "$node" bash -ec "$command"
  on "$node" kubectl taint node "$node" node-role.kubernetes.io/control-plane-
}
