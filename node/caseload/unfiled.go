package caseload

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// UnfiledVisit begins the form name of a draft that holds a visit which the node could not file.
// Its fields are "who", "day" and "text". It is the only copy, so it never expires.
const UnfiledVisit = "kunjungan/"

// UnfiledDays is how long such a visit waits for its holder alone. Then the head is told.
const UnfiledDays = 7

// IsVisit reports whether d is an unfiled visit.
func (d Draft) IsVisit() bool {
	id, found := strings.CutPrefix(d.Form, UnfiledVisit)
	return found && d.Case == "" && casework.IsID(id)
}

// An OverdueVisit is an unfiled visit as the head sees it. It may be about a secret case, so it
// says neither whom it is about nor what was written.
type OverdueVisit struct {
	ID     string    `json:"id"`
	Holder string    `json:"holder" doc:"Name of the colleague who has it"`
	Since  time.Time `json:"since"`
}

func unfiledVisits(tx casework.Tx) ([]Draft, error) {
	drafts, err := stored.Rows[Draft](tx, table.Drafts, casework.NodeOwner)
	return slices.DeleteFunc(drafts, func(d Draft) bool { return !d.IsVisit() }), err
}

func (a Assistance) overdueVisits(tx casework.Tx) ([]Draft, error) {
	visits, err := unfiledVisits(tx)
	return slices.DeleteFunc(visits, func(d Draft) bool { return d.At.AddDate(0, 0, UnfiledDays).After(a.cs.now()) }), err
}

// OverdueVisits returns the visits that nobody has filed for UnfiledDays. Only the head may ask.
func (a Assistance) OverdueVisits(ctx context.Context, by casework.Actor) ([]OverdueVisit, error) {
	list := []OverdueVisit{}
	err := a.cs.cfg.ForReading().Read(ctx, by, access.AllowOffline, ofList, func(tx *casework.Reader) error {
		visits, err := a.overdueVisits(tx)
		for _, d := range visits {
			holder, err := accountOf(tx, d.By)
			if err != nil {
				return err
			}
			list = append(list, OverdueVisit{ID: strings.TrimPrefix(d.Form, UnfiledVisit), Holder: holder.Name, Since: d.At})
		}
		return err
	})
	return stored.UnlessFailed(list, err)
}

// PassVisit gives an overdue visit to a social worker or a supervisor, who then reads and files it.
// The error is Invalid with the field "to", NotFound or Forbidden.
func (a Assistance) PassVisit(ctx context.Context, by casework.Actor, id string, to casework.UserID) error {
	return a.cs.cfg.Write(ctx, by, access.AllowOffline, ofNotes, func(tx *casework.Reader) error {
		nobody := casework.Faulty(casework.Fault{Field: "to", Words: "is missing"})
		if !casework.IsID(string(to)) {
			return nobody
		}
		colleague, faults, err1 := casework.MayWork(tx, "to", to, true)
		visits, err2 := a.overdueVisits(tx)
		if err := errors.Join(err1, err2, casework.Faulty(faults...)); err != nil {
			return err
		}
		i := slices.IndexFunc(visits, func(d Draft) bool { return d.Form == UnfiledVisit+id })
		switch {
		case colleague.ID == "":
			return nobody
		case i < 0:
			return casework.NotFound.Because("there is no such record")
		}
		was := visits[i]
		holder, err := accountOf(tx, was.By)
		passed := Draft{Form: was.Form, By: to, At: a.cs.now(), Fields: map[string][]string{
			"who":  was.Fields["who"],
			"day":  was.Fields["day"],
			"text": {"Dari " + holder.Name + ": " + strings.Join(was.Fields["text"], "\n")},
		}}
		return errors.Join(err,
			tx.Delete(table.Drafts, casework.NodeOwner, draftRow(was.By, was.Form)),
			put(tx, table.Drafts, "", draftRow(to, was.Form), passed))
	})
}
