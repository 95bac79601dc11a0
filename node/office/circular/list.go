package circular

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/multisig"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// How much a list holds. What one officer can add has a bound of its own, so that one stolen key
// pushes nothing of the others out.
const (
	versionsKept     = 4 // of one subject: a newcomer needs the form of today, also if later ones wait for their day
	gatheringEach    = 12
	approvalsAnEntry = 32
)

// signed is a circular as it travels.
type signed struct {
	Text      string              `json:"text"`
	Approvals []multisig.Approval `json:"approvals"`
}

// An entry is a circular as this node keeps it. Its file is here unless it has lapsed.
type entry struct {
	Signed    signed    `json:"signed"`
	Published time.Time `json:"published,omitzero"`  // when this node first saw k signatures
	Used      bool      `json:"used,omitempty"`      // it was put into use here
	Told      bool      `json:"told,omitempty"`      // the head was told of it
	SeenIn    string    `json:"seenIn,omitempty"`    // the council's sitting when this node first saw it
	Withdraws *Text     `json:"withdraws,omitempty"` // of a withdrawal that was put into use

	text      Text
	withdrawn bool
}

var circularsTable = stored.Table[entry]{Name: table.Circulars}

func (e entry) published() bool { return !e.Published.IsZero() }

// counts reports whether e is published and not withdrawn.
func (e entry) counts() bool { return e.published() && !e.withdrawn }

// lapsed reports whether e is only kept so that it cannot return.
func (e entry) lapsed() bool { return !e.published() && len(e.Signed.Approvals) == 0 }

// A list is in the order of subjects, and the newest version of each comes first.
type list []entry

// with returns what counts of l and more before a council.
func (l list) with(c officers, now time.Time, more ...signed) (next list) {
	byText := map[string]entry{}
	for _, e := range l {
		byText[e.Signed.Text] = e
	}
	for _, s := range more {
		if e := byText[s.Text]; len(e.Signed.Approvals)+len(s.Approvals) <= approvalsAnEntry {
			e.Signed = signed{s.Text, slices.Concat(e.Signed.Approvals, s.Approvals)}
			byText[s.Text] = e
		}
	}
	for _, e := range byText {
		var err error
		if e.text, err = ParseText(e.Signed.Text); err != nil {
			continue
		}
		if c.judge(&e, now) {
			next = append(next, e)
		}
	}
	return next.bounded()
}

// bounded drops old versions, and proposals that a published version has overtaken.
func (l list) bounded() (kept list) {
	l.markWithdrawn()
	newest, inForce := l.versions(entry.published), l.versions(entry.counts)
	slices.SortFunc(l, func(a, b entry) int {
		return cmp.Or(b.text.Made.Compare(a.text.Made), cmp.Compare(a.Signed.Text, b.Signed.Text))
	})
	gathering := map[string]int{}
	for _, e := range l {
		keep := e.published() && e.text.Version > inForce[e.text.subject()]-versionsKept
		if !e.published() && e.text.Version > newest[e.text.subject()] {
			keep = e.lapsed()
			for _, a := range e.Signed.Approvals {
				gathering[a.Officer]++
				keep = keep || gathering[a.Officer] <= gatheringEach
			}
		}
		if keep {
			kept = append(kept, e)
		}
	}
	slices.SortStableFunc(kept, func(a, b entry) int {
		return cmp.Or(cmp.Compare(a.text.subject(), b.text.subject()), b.text.Version-a.text.Version)
	})
	return kept
}

// versions returns the highest version of each subject among some entries.
func (l list) versions(among func(entry) bool) map[string]int {
	highest := map[string]int{}
	for _, e := range l {
		if among(e) {
			highest[e.text.subject()] = max(highest[e.text.subject()], e.text.Version)
		}
	}
	return highest
}

// ofSubject returns the versions of t's subject. A search keeps a pass over all circulars from growing with their square.
func (l list) ofSubject(t Text) list {
	subject := t.subject()
	first, _ := slices.BinarySearchFunc(l, subject, func(e entry, s string) int { return cmp.Compare(e.text.subject(), s) })
	end := first
	for end < len(l) && l[end].text.subject() == subject {
		end++
	}
	return l[first:end]
}

// newest returns the last version of t's subject that is published, or 0.
func (l list) newest(t Text) int {
	e, _ := domain.First(l.ofSubject(t), entry.published)
	return e.text.Version
}

// isNewest reports whether e is the published version of its subject that counts.
func (l list) isNewest(e entry) bool {
	inForce, found := domain.First(l.ofSubject(e.text), entry.counts)
	return found && inForce.Signed.Text == e.Signed.Text
}

// clashes reports whether officers have published another text as the same version.
func (l list) clashes(e entry) bool {
	return e.published() && e.text.Kind != Withdrawal && slices.ContainsFunc(l.ofSubject(e.text), func(x entry) bool {
		return x.published() && x.text.Version == e.text.Version && x.Signed.Text != e.Signed.Text
	})
}

func (l list) find(id string) (entry, bool) {
	if i := slices.IndexFunc(l, func(e entry) bool { return e.text.ID() == id }); i >= 0 {
		return l[i], true
	}
	return entry{}, false
}

func (l list) hasFile(checksum string) bool {
	return slices.ContainsFunc(l, func(e entry) bool { return e.text.Checksum == checksum && !e.lapsed() })
}

// travelling is the list as others get it: the same bytes at all nodes that have heard the same.
func (l list) travelling() []byte {
	all := []signed{}
	for _, e := range l {
		if len(e.Signed.Approvals) > 0 && !e.withdrawn {
			all = append(all, e.Signed)
		}
	}
	text, _ := json.Marshal(all) // only strings
	return text
}

// inForce is the same at two nodes if the newest version of every subject is. It is empty if there is none.
func (l list) inForce() string {
	var texts []byte
	for _, e := range l {
		if l.isNewest(e) {
			texts = append(texts, e.Signed.Text...)
		}
	}
	if texts == nil {
		return ""
	}
	return broadcast.Checksum(texts)[:16]
}
