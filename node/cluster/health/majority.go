package health

import (
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
)

const noMajorityWords = "There is no majority, because these voters are missing: %s. Phone them. " +
	"If their servers are lost for good, run serasi restore on a server that is left."

const barredMajorityWords = "There is no majority, because the ledger still needs the vote of %s, which has left, " +
	"or was suspended or revoked. Phone the federation officers, and run serasi restore on a server that is left. " +
	"After a suspension you can instead wait until it ends."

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

// neededBarred returns the barred voters if all other voters together are no majority. Switching servers on does not help then.
func (f Facts) neededBarred() []domain.BalaiCode {
	g := f.Group
	if g == nil || !f.majorityLost() {
		return nil
	}
	if 2*(g.Voters-len(g.Barred)) > g.Voters {
		return nil
	}
	return g.Barred
}

// MissingVoters lists, with their phone numbers, the voters without which there is no majority. Otherwise it is empty.
func (f Facts) MissingVoters() string {
	if barred := f.neededBarred(); len(barred) > 0 {
		return domain.JoinCodes(barred)
	}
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
	case len(f.neededBarred()) > 0:
		return fmt.Sprintf(barredMajorityWords, missing)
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
	AreBarred bool // the missing voters have left, or were suspended or revoked
}

// Refusal is the notice as an error, or nil while there is a majority.
func (n MajorityNotice) Refusal() error {
	switch {
	case n.Missing == "":
		return nil
	case n.AreBarred:
		return domain.Unavailable.Because(barredMajorityWords, n.Missing)
	}
	return NoMajorityRefusal(n.Missing)
}

// MajorityNotice returns the notice for these facts.
func (f Facts) MajorityNotice() MajorityNotice {
	notice := MajorityNotice{Missing: f.MissingVoters(), AreBarred: len(f.neededBarred()) > 0}
	if notice.Missing != "" && !f.isPaused() {
		notice.Words, notice.IsOffline = f.noMajority(), deaf(f)
	}
	return notice
}
