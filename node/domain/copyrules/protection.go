package copyrules

import (
	"maps"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// Withheld stands for a text that its reader may not see, because a silent gap would read as "takes no
// medicines". Letters and referrals are Indonesian.
const Withheld = "[Tidak ditampilkan: data sensitif]"

// MayMove reports whether an entry stays as confidential in one case as it was in another.
func MayMove(from, to domain.Case) bool { return to.Covers(from) }

// MayPrefill reports whether a part of c that needs the grant of a group may go into a draft. Everybody who checks
// or signs the draft must be able to read it, so it cannot be more confidential than its case.
func MayPrefill(c domain.Case, group domain.ConfidentialityGroup) bool {
	return group == "" || slices.Contains(c.Confidentiality, group)
}

// sensitiveFacts are the places in letters and handover records that are filled from data of the class Specific.
var sensitiveFacts = []string{"health", "form.medicines", "form.condition", "f9.fisik", "f9.psikis", "f9.sosial", "f9.spiritual"}

// IsSensitive reports whether a fact, as the templates of letters name it, is of the class Specific.
func IsSensitive(fact string) bool { return slices.Contains(sensitiveFacts, fact) }

// A Viewer is somebody who may read a case, and looks at a copy from it. The decision is made at each read,
// so a new grant or a change of the team also applies to copies that exist already.
type Viewer struct {
	Tx         domain.Tx
	Authorizer domain.Authorizer
	By         domain.Actor
	Case       domain.Case
}

// classAuthorizer is an authorizer that knows the classes of data, as access.Authorizer does.
type classAuthorizer interface {
	MaySee(tx domain.Tx, by domain.Actor, c domain.Case, class domain.Class, group domain.ConfidentialityGroup) error
}

// Sees reports whether v may see sensitive data of the case that needs the grant of a group, or none if it is empty.
// If that cannot be decided, the answer is no.
func (v Viewer) Sees(group domain.ConfidentialityGroup) bool {
	gate, knowsClasses := v.Authorizer.(classAuthorizer)
	return knowsClasses && gate.MaySee(v.Tx, v.By, v.Case, domain.Secret, group) == nil
}

// SeesCopy is Sees for a copy that was made while the case was in some groups. If the case has left one of
// them since, its medicines and assessments of that group still need the grant, and so does the copy.
func (v Viewer) SeesCopy(madeIn []domain.ConfidentialityGroup) bool {
	isClosed := func(group domain.ConfidentialityGroup) bool {
		return slices.Contains(v.Case.Cleared, group) && !v.Sees(group)
	}
	return v.Sees("") && !slices.ContainsFunc(madeIn, isClosed)
}

// Withhold replaces a text unless it is empty.
func Withhold(text string) string {
	if text == "" {
		return ""
	}
	return Withheld
}

// Handoff returns h as v may see it.
func (v Viewer) Handoff(h referral.Handoff) referral.Handoff {
	madeIn := domain.ConfidentialityGroups
	if h.Summary != nil {
		madeIn = h.Summary.Groups()
	}
	if v.SeesCopy(madeIn) {
		return h
	}
	if h.Summary != nil {
		h.Summary = new(*h.Summary)
		h.Summary.Health = Withhold(h.Summary.Health)
	}
	h.Talk = slices.Clone(h.Talk)
	for i := range h.Talk {
		h.Talk[i].Form = withholdInRecord(h.Talk[i].Form)
	}
	h.Notes = slices.Clone(h.Notes)
	for i := range h.Notes {
		h.Notes[i].Text = withholdInNote(h.Notes[i])
	}
	return h
}

// Prepared returns p as v may see it.
func (v Viewer) Prepared(p referral.Draft) referral.Draft {
	var madeIn []domain.ConfidentialityGroup // an open one follows the case
	switch {
	case p.Open():
	case p.Source != nil:
		madeIn = p.Source.Groups
	default:
		madeIn = domain.ConfidentialityGroups
	}
	if v.SeesCopy(madeIn) {
		return p
	}
	text := p.What.Text()
	text.Health = Withhold(text.Health)
	p.What = p.What.WithText(text)
	p.What.Said.Form = withholdInRecord(p.What.Said.Form)
	return p
}

func withholdInRecord(record map[string]string) map[string]string {
	record = maps.Clone(record)
	for key, text := range record {
		if IsSensitive("form." + key) {
			record[key] = Withhold(text)
		}
	}
	return record
}

// withholdInNote covers the notes from which the handover record is prefilled.
func withholdInNote(note referral.HandoffNote) string {
	const medicines = "Obat: " // begins a line in the plan of a journey
	if note.Kind == referral.NoteArrived {
		return Withhold(note.Text)
	}
	lines := strings.Split(note.Text, "\n")
	for i, line := range lines {
		if strings.HasPrefix(line, medicines) {
			lines[i] = medicines + Withheld
		}
	}
	return strings.Join(lines, "\n")
}
