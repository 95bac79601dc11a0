package rpc

import (
	"crypto/rand"
	"testing"

	"serasi/federation/link"
	"serasi/node/tests/nodetest/wait"
)

// On the wall clock: it needs the reset of a real TCP connection.
func TestARefusalIsNoticedWhenAWriteFailsFirst(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	listen := func(code string) (*link.Endpoint, link.Identity) {
		id, err := link.NewIdentity(code, rand.Reader)
		must(err)
		endpoint, err := link.Listen(link.Config{Listen: "127.0.0.1:0", Identity: id, Registry: link.NewRegistry()})
		must(err)
		t.Cleanup(func() { endpoint.Close() })
		return endpoint, id
	}
	member, id := listen("SRK")
	stranger, _ := listen("MGL")
	must(stranger.Registry().Set([]link.Peer{{ID: "SRK", Active: true, Addr: member.Addr().String(), Certs: [][]byte{id.Certificate()}}}))
	dialled, err := stranger.Dial(t.Context(), "SRK", link.GRPC)
	must(err)
	defer dialled.Close()
	conn, _, err := portCredentials{}.ClientHandshake(t.Context(), "", dialled)
	must(err)
	wait.For(t, "a write to fail", func() bool {
		_, err := conn.Write([]byte("preface"))
		return err != nil
	})
	if !stranger.RejectsOurKey("SRK") {
		t.Error("the refusal looks like silence")
	}
}
