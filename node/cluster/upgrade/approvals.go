package upgrade

import (
	"slices"

	"serasi/node/cluster/multisig"
)

// Purposes returns all purposes for which a signature on a release counts, today's first. The earlier sittings are
// those of multisig.Sittings.BeforeSwitches: a switch must not block the upgrade of a node that cannot follow it.
func Purposes(c multisig.Council, earlier []string) []string {
	purposes := []string{ForRelease(c)}
	for _, sitting := range earlier {
		purposes = append(purposes, multisig.ForReleaseIn+sitting)
	}
	return purposes
}

// ValidApprovals returns one signature on a manifest for each officer who has signed it, in the order of c.Officers.
// It takes an officer's latest, because releases up to 0.6 count only those of today's sitting.
func ValidApprovals(c multisig.Council, earlier []string, text string, approvals []multisig.Approval) (valid []multisig.Approval) {
	var latestFirst []multisig.Approval
	for _, purpose := range Purposes(c, earlier) {
		latestFirst = append(latestFirst, c.Valid(purpose, text, approvals)...)
	}
	for at, officer := range c.Officers {
		i := slices.IndexFunc(latestFirst, func(a multisig.Approval) bool { return a.Officer == officer })
		if i >= 0 && slices.Index(c.Officers, officer) == at {
			valid = append(valid, latestFirst[i])
		}
	}
	return valid
}
