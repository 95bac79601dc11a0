package member

import (
	"path/filepath"
	"slices"

	"serasi/federation/link"
	"serasi/node/cluster/health"
	"serasi/node/server/datadir"
)

// extraAddressesFile is where an admin enters the new address of another balai. It needs no setting and no restart.
func extraAddressesFile(cfg datadir.Config) string {
	path := filepath.Join(cfg.Dir, "addresses")
	if whole, err := filepath.Abs(path); err == nil {
		return whole
	}
	return path
}

func dialAttempts(all []link.Attempt) (attempts []health.DialAttempt) {
	for _, a := range all {
		attempts = append(attempts, health.DialAttempt{Address: a.Addr, Outcome: health.DialOutcome(a.Outcome)})
	}
	return attempts
}

// hungAddress returns an address at which the dials behind err connected and got no further, or "".
func hungAddress(err error) string {
	all := link.AttemptsIn(err)
	if i := slices.IndexFunc(all, func(a link.Attempt) bool { return a.Outcome == link.HandshakeHung }); i >= 0 {
		return all[i].Addr
	}
	return ""
}
