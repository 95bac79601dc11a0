package nodetest

import (
	"fmt"
	"net"
	"os"
	"sync"
	"testing"

	"serasi/node/tests/nodetest/virtual"
)

// ports are those that this process gave to nodes. A stopped node will want its TCP
// port again, so no other test may get it, not even one of another package. The process
// therefore holds the UDP port of the same number, which no node uses, until it ends.
var ports struct {
	sync.Mutex
	tried    int
	reserved []net.PacketConn
}

// FreePort finds a port that a node can have again after a restart: one below
// those that the system gives to connections by itself.
func FreePort(t testing.TB) string {
	t.Helper()
	if network := virtual.Network(t); network != nil {
		return network.FreeAddr()
	}
	const first, count = 10_000, 20_000
	ports.Lock()
	defer ports.Unlock()
	if len(ports.reserved) > count/10 { // in a run of hours; the test that had it is long over
		_ = ports.reserved[0].Close()
		ports.reserved = ports.reserved[1:]
	}
	for range count {
		ports.tried++
		addr := fmt.Sprintf("127.0.0.1:%d", first+(os.Getpid()%count*1009+ports.tried)%count)
		reservation, err := net.ListenPacket("udp", addr)
		if err != nil {
			continue
		}
		ln, err := net.Listen("tcp", addr)
		if err != nil {
			_ = reservation.Close()
			continue
		}
		_ = ln.Close()
		ports.reserved = append(ports.reserved, reservation)
		return addr
	}
	t.Fatal("no port is free")
	return ""
}
