package link

import (
	"context"
	"net"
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
