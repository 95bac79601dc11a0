package restorestate

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

// SetAsideWork is a row of table.SetAside: what a former data folder has of one case, and the restored node lacks.
// Without a case, it has the acts outside the case files.
type SetAsideWork struct {
	ID      string          `json:"id"`
	Folder  string          `json:"folder"`
	Listed  time.Time       `json:"listed"`
	Case    domain.CaseID   `json:"case,omitempty"`
	Entries []SetAsideEntry `json:"entries"`

	// The case as that folder has it. These count only if the restored node lacks the case.
	Number string                        `json:"number,omitempty"`
	Claims []domain.IdentityDetail       `json:"claims,omitempty"`
	Lead   domain.UserID                 `json:"lead,omitempty"`
	Unit   string                        `json:"unit,omitempty"`
	Groups []domain.ConfidentialityGroup `json:"groups,omitempty"`

	Handoff domain.HandoffID `json:"handoff,omitempty"` // the transfer that brought it, which this node may yet take again

	// The rows that the node has yet to take over. Only the folder that the last restore set aside has any.
	Saved []SavedRow `json:"saved,omitempty"`
	// SavedUnder owns the key of their documents while the node lacks the case. If it is empty, the case does.
	SavedUnder string `json:"savedUnder,omitempty"`
}

var SetAsideTable = stored.Table[SetAsideWork]{Name: table.SetAside}

// A SavedRow is what the former folder had stored for one entry. That of a dose is its round without the other doses.
type SavedRow struct {
	Entry int             `json:"entry"` // its place in SetAsideWork.Entries
	ID    string          `json:"id"`
	Row   json.RawMessage `json:"row"`
}

// A SetAsideEntry is one save.
type SetAsideEntry struct {
	Kind            string                      `json:"kind" doc:"The table, such as notes, rounds or allergies. Outside the cases: the act of the audit trail"`
	At              time.Time                   `json:"at,omitzero"`
	By              domain.UserID               `json:"by,omitempty"`
	Text            string                      `json:"text,omitempty" doc:"Of a note, dose, medicine, allergy or warning, or a document's title"`
	Code            string                      `json:"code,omitempty" doc:"The outcome of a dose, stopped for a medicine, or the kind of a danger"`
	Care            bool                        `json:"care,omitempty" doc:"The person's safety may depend on it"`
	Confidentiality domain.ConfidentialityGroup `json:"secrecy,omitempty" doc:"The group whose grant it needs"`
}

// StandIn is what the access check judges if the restored node lacks the case.
func (w SetAsideWork) StandIn() domain.Case {
	return domain.Case{Number: w.Number, State: domain.Open, Lead: w.Lead, Unit: w.Unit, Confidentiality: w.Groups}
}

// ConcernsCare reports whether a dose, an allergy or a danger may be among the entries.
func (w SetAsideWork) ConcernsCare() bool {
	return slices.ContainsFunc(w.Entries, func(e SetAsideEntry) bool { return e.Care })
}

// CaseHere is the id of the case at this node. It differs from Case if the node has taken the same transfer again.
func (w SetAsideWork) CaseHere(tx stored.Tx) (domain.CaseID, error) {
	if w.Handoff == "" {
		return w.Case, nil
	}
	h, err := referral.StoredHandoffsTable.Row(tx, domain.NodeOwner, w.Handoff)
	return cmp.Or(h.Case, w.Case), err
}

// CareSetAside has the cases whose doses, allergies or dangers may be only in a former data folder.
type CareSetAside map[domain.CaseID]bool

// ReadCareSetAside leaves out the lists that staff have finished.
func ReadCareSetAside(tx stored.Tx) (CareSetAside, error) {
	all, err := SetAsideTable.Rows(tx, domain.NodeOwner)
	if err != nil {
		return nil, err
	}
	cases := CareSetAside{}
	for _, work := range all {
		if !work.ConcernsCare() {
			continue
		}
		id, err := work.CaseHere(tx)
		if err != nil {
			return nil, err
		}
		cases[id] = true
	}
	return cases, nil
}

// Concerns reports whether it has any of the cases of a person.
func (s CareSetAside) Concerns(cases []domain.CaseID) bool {
	return slices.ContainsFunc(cases, func(id domain.CaseID) bool { return s[id] })
}
