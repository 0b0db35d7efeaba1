# shellcheck shell=bash
# Starts, enters and stops nodes. A node has its own namespaces, root directory and cgroup subtree. The nodes share a
# bridge in one more network namespace, the switch, which has no link to the host.

controllers="cpu cpuacct cpuset memory devices freezer blkio pids systemd"

check() {
  [ "$(uname -s)" = Linux ] || fail "the lab needs Linux"
  [ "$(id -u)" = 0 ] || fail "the lab needs root"
  require ip nsenter pgrep setsid unshare
  [ -x "$LAB_DIR/k8s/bin/kubeadm" ] || require micromamba
  [ -x "$LAB_DIR/k8s/bin/crictl" ] || require go
  [ -f "$LAB_DIR/base.tar" ] && [ -d "$LAB_DIR/root" ] || require mmdebstrap
  [ "$(stat -fc %T /sys/fs/cgroup)" != cgroup2fs ] || fail "this machine uses cgroup v2, but the lab supports only v1"
  local controller
  for controller in $controllers; do
    grep -Eq "^[0-9]+:(name=)?$controller:" /proc/self/cgroup && [ -w "/sys/fs/cgroup/$controller" ] ||
      fail "the lab needs a separate, writable cgroup v1 hierarchy at /sys/fs/cgroup/$controller"
  done
  grep -qw overlay /proc/filesystems || fail "the kernel does not support overlayfs"
  unshare -n sh -c 'ip link add lan type bridge && ip link add type veth' ||
    fail "cannot create a network namespace with a bridge and a veth pair"
  mkdir -p "$LAB_DIR"
  [ "$(stat -fc %T "$LAB_DIR")" != overlayfs ] || fail "$LAB_DIR is on overlayfs, which containerd cannot use"
}

# first_process NAME: prints the ID of the first process in the PID namespace of a node or of the switch.
# The arguments of its parent, "unshare", contain LAB_DIR. That guards against a process ID that was reused.
first_process() {
  local parent
  [ -f "$run/$1.pid" ] && parent=$(<"$run/$1.pid") && grep -qszxF "$LAB_DIR" "/proc/$parent/cmdline" &&
    pgrep -P "$parent"
}

# enter_cgroup PATH: moves the current shell to a cgroup of the lab, in every hierarchy.
enter_cgroup() {
  local top
  while read -r top; do echo $BASHPID >"$top/$1/cgroup.procs"; done <"$run/cgroups"
}

create_cgroups() {
  local top group setting
  while read -r top; do
    for group in "$top" "$top/$1" "$top/$1/system"; do
      mkdir -p "$group"
      # A new cpuset is empty, and accepts no process.
      for setting in cpuset.cpus cpuset.mems; do
        [ ! -e "$group/$setting" ] || cat "$group/../$setting" >"$group/$setting"
      done
    done
    # By default, all nodes together would have the CPU weight of one thread of the host.
    [ ! -e "$top/cpu.shares" ] || echo 4096 >"$top/cpu.shares"
  done <"$run/cgroups"
}

start_switch() {
  local controller
  mkdir "$run"
  for controller in $controllers; do
    echo "/sys/fs/cgroup/$controller$(sed -En "s/^[0-9]+:(name=)?$controller://p" /proc/self/cgroup)/quoin-lab-$$"
  done >"$run/cgroups"
  setsid unshare --net --pid --fork --kill-child sh -ec \
    'ip link add lan type bridge; ip link set lan up; touch "$0/run/switch.ready"; exec sleep infinity' "$LAB_DIR" \
    &>"$run/switch.log" </dev/null &
  echo $! >"$run/switch.pid"
  await 60 test -e "$run/switch.ready" || fail "the switch did not start: $(<"$run/switch.log")"
}

up() {
  [[ ${1:-} == [123] ]] || fail "the number of a node is 1, 2 or 3"
  local node=cp$1 switch other
  check
  [ -d "$LAB_DIR/root" ] && [ -f "$share/k8s-control.tar" ] || fail "run \"lab prepare\" first"
  [ ! -e "$run/$node" ] || fail "$node was already started; run \"lab down\" first"
  [ -d "$run" ] || start_switch
  switch=$(first_process switch) || fail "the switch has ended; run \"lab down\" first"
  create_cgroups "$node"
  (
    enter_cgroup "$node"
    exec setsid unshare --mount --uts --ipc --net --pid --cgroup --fork --kill-child \
      "$here/node/boot" "$LAB_DIR" "$1" $controllers
  ) &>"$run/$node.log" </dev/null &
  echo $! >"$run/$node.pid"
  await 120 test -e "$run/$node/var/log/ready" || fail "$node did not start: $(<"$run/$node.log")"

  nsenter -t "$switch" -n ip link add "$node" type veth peer name eth0 netns "$(first_process "$node")"
  nsenter -t "$switch" -n ip link set "$node" master lan up
  on "$node" ip address add "10.0.0.$1/24" dev eth0
  on "$node" ip link set eth0 up
  # kubeadm needs a default route. No machine has the gateway's address.
  on "$node" ip route add default via 10.0.0.254
  for other in 1 2 3; do
    [ $other = "$1" ] || on "$node" ip route add 10.244.$other.0/24 via 10.0.0.$other
  done
  on "$node" sh -ec 'for archive in /share/k8s-*.tar; do ctr -n k8s.io images import "$archive" >/dev/null; done'
}

on() (
  (($# > 1)) || fail "usage: lab on NODE COMMAND..."
  process=$(first_process "$1") || fail "the node $1 is not running"
  enter_cgroup "$1/system"
  shift
  pki=/etc/kubernetes/pki/etcd
  exec nsenter -t "$process" --mount --uts --ipc --net --pid --cgroup --root --wd env -i HOME=/root \
    PATH=/usr/local/bin:/opt/k8s:/usr/sbin:/usr/bin KUBECONFIG=/etc/kubernetes/admin.conf image=$image \
    ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 ETCDCTL_CACERT=$pki/ca.crt ETCDCTL_CERT=$pki/server.crt \
    ETCDCTL_KEY=$pki/server.key "$@"
)

down() {
  [ -f "$run/cgroups" ] || return 0
  local name process top ended=()
  # When the first process of a PID namespace exits, the kernel kills all others, which releases the mounts.
  for name in cp1 cp2 cp3 switch; do
    if process=$(first_process $name); then
      kill -KILL "$process"
      ended+=("$process")
    fi
  done
  for process in "${ended[@]}"; do await 120 test ! -e "/proc/$process"; done
  while read -r top; do
    [ ! -d "$top" ] || await 60 find "$top" -depth -type d -delete
  done <"$run/cgroups"
  rm -rf "$run"
}
