package caseload

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// Taking back a refusal, a withdrawal or a ban lets data flow again on the word of staff alone. So it takes two people,
// and one of them is a supervisor or the head.

// A TakeBackRequest is the word of the first of the two.
type TakeBackRequest struct {
	By         domain.UserID `json:"by"`
	Supervises bool          `json:"supervises,omitempty"`
	At         time.Time     `json:"at"`
	Entry      string        `json:"entry"`
}

// unknownState marks the change that stands in for a refusal of an earlier release, which kept none.
const unknownState = "unknown"

// stateAsked is the state of a retraction that waits for its second person.
const stateAsked = "asked"

// agreeOrAsk reports whether the user is the second person for e. Otherwise it notes the request, once.
func (u entryUser) agreeOrAsk(e FileEntry) (agreed bool, _ error) {
	change, v := e.kept, versions{u.caseTx}
	if asked := change.Asked; asked != nil {
		return asked.By != u.by && (asked.Supervises || u.supervises), nil
	}
	change.Asked = &TakeBackRequest{By: u.by, Supervises: u.supervises, At: u.now, Entry: e.ID}
	if change.ID != "" {
		return false, v.put(change)
	}
	change.Kind, change.By, change.Balai, change.Written = ChangeRefusal, e.By, u.cfg.Balai, u.now
	change.Rows, change.Before.Reason = []keptRow{{Table: table.Consents, ID: e.ID}}, unknownState
	return false, v.add(change)
}

// declineRequest ends a request to take an entry back, for whoever asked and for a supervisor. It reports whether id names one.
func (u entryUser) declineRequest(id string) (found bool, _ error) {
	changes, err := ChangesTable.Rows(u.tx, u.c.ID)
	change, found := domain.First(changes, func(c KeptChange) bool { return c.Asked != nil && c.Asked.Entry == id })
	if !found {
		return false, err
	}
	if _, _, err := u.entry(id); err != nil {
		return true, err
	}
	change.Asked = nil
	return true, versions{u.caseTx}.put(change)
}
