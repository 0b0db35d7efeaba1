# shellcheck shell=bash
# Creates the files that all runs of a lab share. Each file gets its name only when it is complete, and is never
# changed afterwards. Labs can therefore share these files through hard links.

# node/kubeadm.yaml names the same version. The image tags are the ones that this kubeadm expects.
kubernetes=1.34.3
pause_tag=3.10.1
coredns_tag=v1.12.1
crictl=sigs.k8s.io/cri-tools/cmd/crictl@v1.34.0

prepare() {
  check
  mkdir -p "$share"
  cd "$LAB_DIR" || exit
  [ -x k8s/bin/kubeadm ] || install_programs
  [ -x k8s/bin/crictl ] || build_crictl
  [ -f base.tar ] || debian base.tar --variant=minbase
  [ -d root ] || debian root --variant=apt --include=containerd,runc,containernetworking-plugins,busybox-static \
    --include=iptables,iproute2,podman,catatonit,openssl,procps,curl,mount,jq

  local k8s=localhost/k8s
  # "kubeadm upgrade" runs the pause image with -v, and waits for it to exit.
  pack k8s-pause.tar '"/busybox","sh","-c","[ $# != 0 ] || exec /catatonit -P","pause"' '' \
    root/usr/bin 'catatonit busybox' $k8s/pause:$pause_tag
  pack k8s-busybox.tar '"/busybox"' '' root/usr/bin 'catatonit busybox' $k8s/busybox:1
  # conda-forge's programs need the dynamic loader of glibc, which is in base.tar.
  pack k8s-coredns.tar '"/coredns"' base.tar k8s/bin coredns $k8s/coredns:$coredns_tag
  pack k8s-control.tar '' base.tar k8s/bin 'kube-apiserver kube-controller-manager kube-scheduler' \
    $k8s/kube-{apiserver,controller-manager,scheduler}:v$kubernetes

  local etcd=${QUOIN_PEER_NEWEST_BIN:-${QUOIN_PEER_BIN:-}} version
  if [ -n "$etcd" ]; then
    [ -x "$etcd/etcd" ] || fail "there is no etcd in $etcd"
    version=$("$etcd/etcd" --version | sed -n 's/^etcd Version: //p')
    pack etcd.tar '' base.tar "$etcd" etcd "$k8s/etcd:$version-0"
  fi
}

install_programs() {
  MAMBA_ROOT_PREFIX=$LAB_DIR/mamba micromamba create -qy -p "$LAB_DIR/k8s" -c conda-forge \
    kubernetes-{node,server,client}=$kubernetes kubernetes-helm coredns
}

# Neither Debian nor conda-forge has crictl.
build_crictl() {
  CGO_ENABLED=0 GOBIN=$LAB_DIR/k8s/bin go install $crictl
}

# debian TARGET OPTION...: installs Debian into a directory, or into an archive if TARGET ends in .tar.
debian() {
  rm -rf "partial-$1"
  unshare -m mmdebstrap "${@:2}" trixie "partial-$1" ${DEBIAN_MIRROR:+"$DEBIAN_MIRROR"}
  mv "partial-$1" "$1"
}

json_list() { printf '"%s"\n' "$@" | paste -sd,; }

# pack ARCHIVE ENTRYPOINT BASE_LAYER DIRECTORY FILES NAME...: writes an image archive to share/, unless it exists.
pack() (
  archive=$share/$1 entrypoint=$2 base=$3 directory=$4 files=$5
  shift 5
  [ ! -f "$archive" ] || exit 0
  work=$(mktemp -d -p "$LAB_DIR")
  trap 'rm -rf "$work"' EXIT
  tar -chf "$work/layer.tar" -C "$directory" $files
  [ -z "$base" ] || ln "$base" "$work"
  cd "$work" || exit
  digests=$(sha256sum $base layer.tar | sed 's/ .*//; s/^/sha256:/')
  cat >config.json <<END
{"architecture": "$(dpkg --print-architecture)", "os": "linux",
 "rootfs": {"type": "layers", "diff_ids": [$(json_list $digests)]},
 "config": {"Env": ["PATH=/usr/local/bin:/usr/bin:/bin:/"], "Entrypoint": [$entrypoint]}}
END
  cat >manifest.json <<END
[{"Config": "config.json", "RepoTags": [$(json_list "$@")], "Layers": [$(json_list $base layer.tar)]}]
END
  tar -cf image.tar manifest.json config.json $base layer.tar
  mv image.tar "$archive"
)
