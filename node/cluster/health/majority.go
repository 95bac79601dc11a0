package health

import (
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
)

const noMajorityWords = "There is no majority, because these voters are missing: %s. Phone them. " +
	"If their servers are lost for good, run serasi restore on a server that is left."

// NoMajority is the sentence of every command and page while nothing can be decided. missing is Facts.MissingVoters.
func NoMajority(missing string) string { return fmt.Sprintf(noMajorityWords, missing) }

// NoMajorityRefusal is that sentence as an error.
func NoMajorityRefusal(missing string) error {
	return domain.Unavailable.Because(noMajorityWords, missing)
}

// CountsAsReachable reports whether p adds to a majority if it is a voter. Every count of voters that is shown uses this rule.
func (p Peer) CountsAsReachable(f Facts) bool {
	cannotElect := p.Abstains && f.Group.Leader == ""
	return !p.Silent(f) && !p.Astray(f) && !cannotElect
}

// MissingVoters lists, with their phone numbers, the voters without which there is no majority. Otherwise it is empty.
func (f Facts) MissingVoters() string {
	if len(f.Peers) == 0 || f.Group == nil || !f.majorityLost() {
		return ""
	}
	var missing []string
	for _, p := range f.Peers {
		switch {
		case !p.Voter || p.CountsAsReachable(f):
		case p.Phone == "":
			missing = append(missing, string(p.Code))
		default:
			missing = append(missing, fmt.Sprintf("%s (%s)", p.Code, plain(p.Phone)))
		}
	}
	if f.Group.ReplacesVoter {
		missing = append(missing, string(f.Balai))
	}
	slices.Sort(missing)
	return strings.Join(missing, ", ")
}

// noMajority is empty while there is one. A node that hears nobody cannot tell the others' fault from its own.
func (f Facts) noMajority() string {
	missing := f.MissingVoters()
	switch {
	case missing == "":
		return ""
	case deaf(f):
		return fmt.Sprintf("Check the internet connection here first, because the other balai may be working. Seen from here, these voters are missing: %s. Phone them. Only if their servers are lost for good, run serasi restore on a server that is left.",
			missing)
	}
	return NoMajority(missing)
}

// needMajority are the checks whose first step is that sentence while there is no majority.
var needMajority = []string{"quorum.lost", "wan.cut", "ledger.damaged", "ledger.copied", "node.returning"}

// A MajorityNotice is what commands and pages say by themselves. It is empty during a planned pause.
type MajorityNotice struct {
	Missing   string // see Facts.MissingVoters; also during a planned pause
	Words     string
	IsOffline bool // this node hears nobody; to caseworkers that is an ordinary state
}

// MajorityNotice returns the notice for these facts.
func (f Facts) MajorityNotice() MajorityNotice {
	notice := MajorityNotice{Missing: f.MissingVoters()}
	if notice.Missing != "" && !f.isPaused() {
		notice.Words, notice.IsOffline = f.noMajority(), deaf(f)
	}
	return notice
}
