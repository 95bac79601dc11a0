package restorestate

import (
	"slices"
	"time"

	"serasi/node/casework"
)

// SetAsideWork is a row of table.SetAside: what a former data folder has of one case, and the restored node lacks.
// Without a case, it has the acts outside the case files.
type SetAsideWork struct {
	ID      string          `json:"id"`
	Folder  string          `json:"folder"`
	Listed  time.Time       `json:"listed"`
	Case    casework.CaseID `json:"case,omitempty"`
	Entries []SetAsideEntry `json:"entries"`

	// The case as that folder has it. These count only if the restored node lacks the case.
	Number string             `json:"number,omitempty"`
	Claims []casework.Claim   `json:"claims,omitempty"`
	Lead   casework.UserID    `json:"lead,omitempty"`
	Unit   string             `json:"unit,omitempty"`
	Groups []casework.Secrecy `json:"groups,omitempty"`
}

// A SetAsideEntry is one save.
type SetAsideEntry struct {
	Kind    string           `json:"kind" doc:"The table, such as notes, rounds or allergies. Outside the cases: the act of the audit trail"`
	At      time.Time        `json:"at,omitzero"`
	By      casework.UserID  `json:"by,omitempty"`
	Text    string           `json:"text,omitempty" doc:"Of a note, dose, medicine, allergy or warning, or a document's title"`
	Code    string           `json:"code,omitempty" doc:"The outcome of a dose, stopped for a medicine, or the kind of a danger"`
	Care    bool             `json:"care,omitempty" doc:"The person's safety may depend on it"`
	Secrecy casework.Secrecy `json:"secrecy,omitempty" doc:"The group whose grant it needs"`
}

// StandIn is what the access check judges if the restored node lacks the case.
func (w SetAsideWork) StandIn() casework.Case {
	return casework.Case{Number: w.Number, State: casework.Open, Lead: w.Lead, Unit: w.Unit, Secrecy: w.Groups}
}

// ConcernsCare reports whether a dose, an allergy or a danger may be among the entries.
func (w SetAsideWork) ConcernsCare() bool {
	return slices.ContainsFunc(w.Entries, func(e SetAsideEntry) bool { return e.Care })
}
