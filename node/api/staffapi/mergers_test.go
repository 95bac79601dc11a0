package staffapi_test

import (
	"encoding/json"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
	"serasi/node/referrals/merger"
)

var _ = addFeature("mergers", func(w *world) staffapi.Calls {
	runsEarlierRelease := func(domain.BalaiCode) peer.Support { return peer.NeedsUpgrade }
	noBackupPeers := func() feature.TableHookList { return nil }
	return staffapi.MergerCalls(merger.New(merger.Config{Base: w.featureBase(), Releases: runsEarlierRelease, TableHooks: noBackupPeers}))
}, everyMergerCall)

func everyMergerCall(w *world, do doer) {
	err := w.store.Update(w.t.Context(), func(tx domain.Tx) error {
		return tx.Put(table.Settings, domain.NodeOwner, "mergers", json.RawMessage(`[{"from":"SRK","to":"TMG"}]`))
	})
	if err != nil {
		w.t.Fatal(err)
	}
	var m merger.Merger
	do(w, "head", "GET", base+"/mergers", "", 200)
	do(w, "head", "POST", base+"/mergers/approvals", `{"from":"KPG"}`, 404)
	do(w, "head", "POST", base+"/mergers/approvals", `{"from":"SRK"}`, 200).into(&m)
	if m.Stage != merger.NeedsUpgrade {
		w.t.Errorf("beside an earlier release the merger stands at %q", m.Stage)
	}
}
