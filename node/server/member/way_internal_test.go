package member

import (
	"slices"
	"testing"

	"serasi/federation/link"
)

// The test is internal because no test may listen on port 443. Nothing is dialled.
func TestAnInvitationNamesARelayOnPort443(t *testing.T) {
	var peers []link.Peer
	keys := map[string]link.Key{}
	for code, addr := range map[string]string{"SRK": "srk.test:7400", "BTR": "btr.test:7400", "GWA": "gwa.test:443", "BKS": "bks.test:443"} {
		id, err := link.NewIdentity(code, nil)
		if err != nil {
			t.Fatal(err)
		}
		peers, keys[code] = append(peers, link.Peer{ID: code, Addr: addr, Certs: [][]byte{id.Certificate()}, Active: true}), id.Key()
	}
	members := link.NewRegistry()
	if err := members.Set(peers); err != nil {
		t.Fatal(err)
	}
	all := []string{"OUT", "BTR", "SRK", "GWA", "BKS"}
	for name, tt := range map[string]struct {
		dialledAt          string
		own, offered, want []string
	}{
		"dialled at another port":   {"mgl.test:7400", nil, all, []string{"GWA"}},
		"dialled at 443 itself":     {"mgl.test:443", nil, all, nil},
		"nobody listens on 443":     {"mgl.test:7400", nil, all[:3], nil},
		"carried":                   {"", []string{"BTR", "SRK"}, all, []string{"BTR", "SRK", "GWA"}},
		"carried by one that is on": {"", []string{"BKS", "SRK"}, all, []string{"BKS", "SRK"}},
	} {
		var got []string
		for _, c := range relaysToName(members, tt.dialledAt, tt.own, tt.offered) {
			if p, _ := members.Find(c.Code); c.Addr != p.Addr || c.Pin != keys[c.Code] {
				t.Errorf("%s: %+v", name, c)
			}
			got = append(got, c.Code)
		}
		if !slices.Equal(got, tt.want) {
			t.Errorf("%s: it names %v, want %v", name, got, tt.want)
		}
	}
}
