package upgrade

import (
	"cmp"
	"slices"

	"serasi/node/cluster/multisig"
)

// The states of a release.
const (
	Gathering = "gathering" // fewer than k of today's officers have signed it
	Signed    = "signed"
	Withdrawn = "withdrawn" // one officer is enough, because to hold a program back harms nobody
)

// How much a list holds. What one officer can add has a bound of its own, so that one stolen key
// pushes nothing of the others out.
const (
	decidedMost      = 5
	gatheringEach    = 2
	withdrawalsEach  = 4
	approvalsAnEntry = 32
)

// An entry is one manifest with what officers have said of it.
type entry struct {
	Text        string              `json:"text"`
	Approvals   []multisig.Approval `json:"approvals,omitempty"`
	Withdrawals []multisig.Approval `json:"withdrawals,omitempty"`

	Manifest `json:"-"`
	state    string
	decided  bool // k officers have signed it, whether or not one has withdrawn it since
}

// A list holds the releases that a node knows, the newest first.
type list []entry

// merged returns what counts of all entries before a council. Nodes that have heard the same get
// the same list, in whatever order they heard it.
func merged(c multisig.Council, earlier []string, all list) (l list) {
	byText := map[string]entry{}
	for _, e := range all {
		if len(e.Approvals)+len(e.Withdrawals) <= approvalsAnEntry {
			was := byText[e.Text]
			byText[e.Text] = entry{Text: e.Text, Approvals: slices.Concat(was.Approvals, e.Approvals), Withdrawals: slices.Concat(was.Withdrawals, e.Withdrawals)}
		}
	}
	for _, e := range byText {
		if e.judge(c, earlier) {
			l = append(l, e)
		}
	}
	slices.SortFunc(l, func(a, b entry) int { return cmp.Or(b.Made.Compare(a.Made), cmp.Compare(a.Text, b.Text)) })
	return l.bounded()
}

// judge keeps only the signatures of today's officers, and reports whether any is left.
func (e *entry) judge(c multisig.Council, earlier []string) bool {
	var err error
	if e.Manifest, err = ParseManifest(e.Text); err != nil {
		return false
	}
	e.Approvals = ValidApprovals(c, earlier, e.Text, e.Approvals)
	e.Withdrawals = c.Valid(ForWithdrawal, e.Text, e.Withdrawals)
	e.decided = len(e.Approvals) >= max(c.K, 1)
	switch {
	case len(e.Withdrawals) > 0:
		e.state = Withdrawn
	case e.decided:
		e.state = Signed
	default:
		e.state = Gathering
	}
	return len(e.Approvals)+len(e.Withdrawals) > 0
}

// bounded drops what is too old to matter. The withdrawal of a decided release is forgotten only when so many later
// ones are decided that the release itself would be dropped, if a member brought its signatures again.
func (l list) bounded() (kept list) {
	decided, signed, gathering, withdrawing := 0, false, map[string]int{}, map[string]int{}
	within := func(by []multisig.Approval, count map[string]int, most int) (is bool) {
		for _, a := range by {
			count[a.Officer]++
			is = is || count[a.Officer] <= most
		}
		return is
	}
	for _, e := range l {
		if signed = signed || e.state == Signed; e.decided {
			decided++
		}
		if e.decided && decided <= decidedMost ||
			e.state == Gathering && !signed && decided < decidedMost && within(e.Approvals, gathering, gatheringEach) ||
			e.state == Withdrawn && within(e.Withdrawals, withdrawing, withdrawalsEach) {
			kept = append(kept, e)
		}
	}
	return kept
}

// current is the one release that travels: the newest that is signed.
func (l list) current() (entry, bool) {
	if i := slices.IndexFunc(l, func(e entry) bool { return e.state == Signed }); i >= 0 {
		return l[i], true
	}
	return entry{}, false
}

// shelved are the builds whose packages a node may hold: those of the current release, and of
// later ones that wait for signatures at the node where they were handed in.
func (l list) shelved() map[string]Build {
	current, _ := l.current()
	all := map[string]Build{}
	for _, e := range l {
		if e.state == Gathering {
			for _, b := range e.Builds {
				all[b.Package] = b
			}
		}
	}
	for _, b := range current.Builds { // what k officers say of a package counts before what one says
		all[b.Package] = b
	}
	return all
}
