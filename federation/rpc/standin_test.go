package rpc_test

import (
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	"serasi/federation/link"
	"serasi/federation/rpc"
)

func goldenStandIn(t testing.TB) string {
	text, err := os.ReadFile("testdata/invitation-3.txt")
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(text))
}

func TestAnInvitationForAStandInKeepsItsFormat(t *testing.T) {
	want := rpc.Invitation{
		Inviter: "MGL", Endpoints: []string{"a:1"}, Code: "SRK", Expires: time.Unix(6000, 0).UTC(),
		StandIn: &rpc.StandIn{Addr: "srk.example:7400", Members: []link.Host{{ID: "MGL", Pin: link.Key{1}}, {ID: "GWA", Pin: link.Key{2}}}},
	}
	if got, err := rpc.ParseInvitation(goldenStandIn(t)); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("read %+v: %v", got.StandIn, err)
	}
	if text, err := want.Encode(); err != nil || text != goldenStandIn(t) {
		t.Errorf("wrote %s: %v", text, err)
	}
	want.StandIn.Members = nil
	for range rpc.MaxStandInMembers {
		want.StandIn.Members = append(want.StandIn.Members, link.Host{ID: "ABCDEFGH"})
	}
	longest, _ := want.Encode()
	if _, err := rpc.ParseInvitation(longest); err != nil {
		t.Errorf("with the most members: %v", err)
	}
}
