package rpc

import (
	"context"
	"errors"
	"net"
	"sync/atomic"
	"syscall"

	"google.golang.org/grpc/credentials"

	"serasi/federation/link"
)

// portCredentials lets gRPC use a connection whose handshake the port has done.
type portCredentials struct{}

// portAuthInfo is what gRPC keeps of such a connection.
type portAuthInfo struct {
	credentials.CommonAuthInfo
	conn *link.Conn
}

// AuthType implements credentials.AuthInfo.
func (portAuthInfo) AuthType() string { return "serasi" }

func (portCredentials) ServerHandshake(c net.Conn) (net.Conn, credentials.AuthInfo, error) {
	return prove(c)
}

func (portCredentials) ClientHandshake(_ context.Context, _ string, c net.Conn) (net.Conn, credentials.AuthInfo, error) {
	conn, info, err := prove(c)
	if err != nil {
		return nil, nil, err
	}
	return &alertReadingConn{Conn: conn}, info, nil
}

// A member that refuses our key sends a TLS alert and hangs up. The port learns of the refusal only if the alert is
// read, but gRPC stops reading when a write fails. So an alertReadingConn reads once more before it reports a reset.
type alertReadingConn struct {
	net.Conn
	answered atomic.Bool // then no alert is due, and all that comes belongs to gRPC
}

func (c *alertReadingConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if n > 0 {
		c.answered.Store(true)
	}
	return n, err
}

func (c *alertReadingConn) Write(b []byte) (int, error) {
	n, err := c.Conn.Write(b)
	reset := errors.Is(err, syscall.EPIPE) || errors.Is(err, syscall.ECONNRESET)
	if reset && !c.answered.Load() {
		_, _ = c.Read(make([]byte, 1)) // never waits after a reset
	}
	return n, err
}

func (portCredentials) Info() credentials.ProtocolInfo {
	return credentials.ProtocolInfo{SecurityProtocol: "tls"}
}

func (h portCredentials) Clone() credentials.TransportCredentials { return h }

// OverrideServerName does nothing: the port has settled whom it reached.
func (portCredentials) OverrideServerName(string) error { return nil }

func prove(c net.Conn) (net.Conn, credentials.AuthInfo, error) {
	known, ok := c.(*link.Conn)
	if !ok {
		return nil, nil, errors.New("the connection did not come through the port")
	}
	secure := credentials.CommonAuthInfo{SecurityLevel: credentials.PrivacyAndIntegrity}
	return c, portAuthInfo{secure, known}, nil
}
