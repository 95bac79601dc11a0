package rpc

import (
	"context"
	"errors"
	"net"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/peer"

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

type callerKey struct{}

// callerOf returns the balai code of the caller. Only contexts that passed the
// authenticator have one.
func callerOf(ctx context.Context) string {
	id, _ := ctx.Value(callerKey{}).(string)
	return id
}

// authenticator identifies the caller of every call and of every message of a
// stream. It looks at the key of the connection and at the registry as it is
// now, never at the path of the call.
type authenticator struct{ registry *link.Registry }

func (d authenticator) identify(ctx context.Context) (string, error) {
	p, ok := peer.FromContext(ctx)
	if !ok {
		return "", Forbidden.Because("the caller is unknown")
	}
	who, ok := p.AuthInfo.(portAuthInfo)
	if !ok {
		return "", Forbidden.Because("the caller is unknown")
	}
	member, err := d.registry.Identify(who.conn.ConnectionState())
	if err != nil || member.ID != who.conn.Peer() {
		return "", Forbidden.Because("the caller is no active member")
	}
	return member.ID, nil
}

func (d authenticator) unary(ctx context.Context, req any, _ *grpc.UnaryServerInfo, h grpc.UnaryHandler) (any, error) {
	id, err := d.identify(ctx)
	if err != nil {
		return nil, toWire(err)
	}
	return h(context.WithValue(ctx, callerKey{}, id), req)
}

func (d authenticator) stream(srv any, s grpc.ServerStream, _ *grpc.StreamServerInfo, h grpc.StreamHandler) error {
	id, err := d.identify(s.Context())
	if err != nil {
		return toWire(err)
	}
	return h(srv, &authenticatedStream{s, d, context.WithValue(s.Context(), callerKey{}, id)})
}

// authenticatedStream is a stream that ends when its caller stops being a member.
type authenticatedStream struct {
	grpc.ServerStream
	door authenticator
	ctx  context.Context // the stream's own, with its caller
}

func (w *authenticatedStream) Context() context.Context { return w.ctx }

func (w *authenticatedStream) SendMsg(m any) error {
	if _, err := w.door.identify(w.ctx); err != nil {
		return toWire(err)
	}
	return w.ServerStream.SendMsg(m)
}

func (w *authenticatedStream) RecvMsg(m any) error {
	if _, err := w.door.identify(w.ctx); err != nil {
		return toWire(err)
	}
	return w.ServerStream.RecvMsg(m)
}
