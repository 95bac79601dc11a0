package rpc

import (
	"context"
	"errors"
	"net"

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
	return prove(c)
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
