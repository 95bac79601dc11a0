package link

import (
	"context"
	"net"
	"time"
)

// A Network opens a node's TCP sockets. Its addresses must be of type *net.TCPAddr.
type Network interface {
	DialContext(ctx context.Context, network, addr string) (net.Conn, error)
	Listen(network, addr string) (net.Listener, error)
}

// OrSystem returns n, or the operating system's network if n is nil.
func OrSystem(n Network) Network {
	if n == nil {
		return new(systemNetwork)
	}
	return n
}

type systemNetwork struct{ net.Dialer }

func (*systemNetwork) Listen(network, addr string) (net.Listener, error) {
	return net.Listen(network, addr)
}

const (
	// maxSegment fits an MTU of 1,280 with IPv6. Some VPNs and PPPoE routers drop larger packets without telling.
	// TCP announces it to the other end, so one node protects both directions.
	maxSegment = 1200
	// unacknowledgedLimit ends a connection to an address that is gone. The kernel would try for a quarter of an hour.
	unacknowledgedLimit = 45 * time.Second
)

// keepAlive probes before a router forgets an idle connection. Several probes fit into unacknowledgedLimit, which
// applies to them too.
var keepAlive = net.KeepAliveConfig{Enable: true, Idle: 20 * time.Second, Interval: 5 * time.Second}

// ForMembers is OrSystem for connections between members. The operating system's sockets then send small packets,
// and close when their data stay unacknowledged.
func ForMembers(n Network) Network {
	if _, isSystem := OrSystem(n).(*systemNetwork); isSystem {
		return memberNetwork{}
	}
	return n
}

type memberNetwork struct{}

func (memberNetwork) DialContext(ctx context.Context, network, addr string) (net.Conn, error) {
	dialer := net.Dialer{Control: setSocketOptions, KeepAliveConfig: keepAlive}
	return dialer.DialContext(ctx, network, addr)
}

func (memberNetwork) Listen(network, addr string) (net.Listener, error) {
	config := net.ListenConfig{Control: setSocketOptions, KeepAliveConfig: keepAlive}
	config.SetMultipathTCP(false) // Go's default for listeners, on which Linux lacks these options
	return config.Listen(context.Background(), network, addr)
}
