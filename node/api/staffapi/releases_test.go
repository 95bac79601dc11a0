package staffapi_test

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"log/slog"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/peer"
	"serasi/node/cluster/upgrade"
	"serasi/node/cluster/upgrade/upgradetest"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

var onlyOfficer = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))

// alone is a federation of one balai with one officer.
type alone struct{ guard domain.Guard }

func (alone) Council() (multisig.Council, error) {
	return multisig.Council{Federation: "f", K: 1, Officers: []string{multisig.Text{}.Sign(onlyOfficer).Officer}}, nil
}

func (alone) Fetch(context.Context, domain.BalaiCode, peer.Call, string, int64) ([]byte, error) {
	return nil, domain.NotFound
}

func (a alone) Allow(ctx context.Context, by domain.Actor, act domain.Action) error {
	return a.guard.Authorize(ctx, by, act, "", nil)
}

func (alone) Record(context.Context, domain.AuditEntry) error { return nil }

func (w *world) newReleases() *upgrade.Service {
	a := alone{domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: access.AuditTrail{Clock: w.clock.now}}}
	return upgrade.New(upgrade.Config{
		Dir: w.t.TempDir(), Self: "SRK", Version: "v1", Members: a, Node: a,
		SpareBytes: func() uint64 { return 1 << 30 }, Log: slog.New(slog.DiscardHandler),
	})
}

var _ = addFeature("releases", func(w *world) staffapi.Calls { return staffapi.ReleaseCalls(w.newReleases()) }, everyReleaseCall)

func everyReleaseCall(w *world, do doer) {
	body := func(v any) string {
		b, _ := json.Marshal(v)
		return string(b)
	}
	text, deb := upgradetest.Release(w.t, "v2", time.Now(), []byte("program"))
	signature := body(upgrade.ReleaseSignature{Text: text, Approval: multisig.Text{Federation: "f", Purpose: upgrade.ForRelease(multisig.Council{}), Body: text}.Sign(onlyOfficer)})
	piece := body(upgrade.PackagePiece{Package: upgrade.Checksum(deb), Data: deb})
	do(w, "sari", "POST", base+"/releases/pieces", piece, 404)
	do(w, "budi", "POST", base+"/releases/signatures", signature, 403)
	do(w, "sari", "POST", base+"/releases/signatures", signature, 200)
	do(w, "budi", "POST", base+"/releases/pieces", piece, 403)
	do(w, "sari", "POST", base+"/releases/pieces", piece, 204)
	var all upgrade.Releases
	do(w, "budi", "GET", base+"/releases", "", 200).into(&all)
	if len(all.Items) != 1 || all.Items[0].State != upgrade.Signed || len(all.Items[0].Fetched) != 1 {
		w.t.Errorf("%+v", all)
	}
}

func (alone) Announce(string, []byte) error       { return nil }
func (alone) Announcements(string) broadcast.View { return broadcast.View{Member: true} }
