package member

import (
	"slices"
	"time"

	"serasi/replication/ledger"
)

// loadCharter reads the charter as soon as the genesis is here. It never changes.
func (rt *FederationRuntime) loadCharter() {
	if rt.charter.Load() != nil {
		return
	}
	rt.ledger.Present(func(v ledger.View) {
		genesis, _ := v.Event(1)
		command, err := genesis.Command()
		body, found := command.Body.(*ledger.GenesisBody)
		if err != nil || !found {
			return
		}
		if charter, err := ledger.DecodeCharter(body.Core); err == nil {
			rt.charter.Store(&charter)
		}
	})
}

// founded is federation.Config.Founded.
func (rt *FederationRuntime) founded(node string) time.Time {
	charter := rt.charter.Load()
	if charter == nil || !slices.ContainsFunc(charter.Founders, func(f ledger.MemberIdentity) bool { return string(f.Code) == node }) {
		return time.Time{}
	}
	return time.Unix(charter.Minute*60, 0)
}
