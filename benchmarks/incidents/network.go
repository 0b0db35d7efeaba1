package main

import (
	"fmt"
	"net"
	"strconv"
	"sync/atomic"
)

// A host is the network namespace of a member. The sandbox's namespace has the clients, and routes between the hosts.
type host struct {
	namespace, address string
}

func newHost(path string, clusterIndex, memberIndex int) (host, error) {
	subnet := fmt.Sprintf("10.%d.%d", 100+clusterIndex%100, clusterIndex/100*clusterSize+memberIndex)
	h := host{path + ".net", subnet + ".2"}
	return h, shell(`
		touch "$1"
		unshare --net="$1" ip link set lo up
		ip link add $2 type veth peer name $2p
		ip link set $2p netns "$1"
		ip address add $3.1/24 dev $2
		ip link set $2 up
		nsenter --net="$1" sh -ec "ip address add $3.2/24 dev $2p; ip link set $2p up; ip route add default via $3.1"`,
		h.namespace, fmt.Sprintf("c%dm%d", clusterIndex, memberIndex), subnet)
}

var lastPort atomic.Int32

// newPort returns a port for a listener in the sandbox's network namespace.
func newPort() string { return strconv.Itoa(6442 + int(lastPort.Add(1))) }

var clientCount atomic.Uint32

// newClientHost returns a dialer with its own source address, so that a member sees the client as a separate machine.
func newClientHost() *net.Dialer {
	n := clientCount.Add(1)
	return &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(10, 99, byte(n>>8), byte(n))}, Timeout: callTimeout}
}

// dropPackets makes the router discard the packets between two hosts, without an error for the sender.
func dropPackets(a, b host) error {
	return shell("ip rule add from $1 to $2 blackhole; ip rule add from $2 to $1 blackhole", a.address, b.address)
}

func forwardPackets(a, b host) error {
	return shell("ip rule del from $1 to $2 blackhole; ip rule del from $2 to $1 blackhole", a.address, b.address)
}

// refuseConnections aborts the connections between two hosts, and refuses new ones. Each host takes the other's
// address, on which it has no listener, so its own kernel responds with a reset. This needs no firewall.
func refuseConnections(a, b host) error {
	return shell(`
		nsenter --net="$1" ip address add $4/32 dev lo
		nsenter --net="$3" ip address add $2/32 dev lo
		nsenter --net="$1" ss --kill --tcp --numeric dst $4
		nsenter --net="$3" ss --kill --tcp --numeric dst $2`,
		a.namespace, a.address, b.namespace, b.address)
}

func acceptConnections(a, b host) error {
	return shell(`
		nsenter --net="$1" ip address del $4/32 dev lo
		nsenter --net="$3" ip address del $2/32 dev lo`,
		a.namespace, a.address, b.namespace, b.address)
}
