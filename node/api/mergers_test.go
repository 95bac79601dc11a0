package api_test

import (
	"encoding/json"

	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/internal/merger"
	"serasi/node/room"
)

var _ = addRoom("mergers", func(w *world) api.Calls {
	runsEarlierRelease := func(casework.BalaiCode) (bool, bool) { return false, true }
	noKeepers := func() room.Keepers { return nil }
	return api.MergerCalls(merger.New(merger.Config{Base: w.featureBase(), IsUpgraded: runsEarlierRelease, Keepers: noKeepers}))
}, everyMergerCall)

func everyMergerCall(w *world, do doer) {
	err := w.store.Update(w.t.Context(), func(tx casework.Tx) error {
		return tx.Put(table.Settings, casework.NodeOwner, "mergers", json.RawMessage(`[{"from":"SRK","to":"TMG"}]`))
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
