package caseload

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode"

	"serasi/node/cases/caseload/internal/formdrafts"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/access"
)

// UnfiledDays is how long such a visit waits for its holder alone. Then the head is told.
const UnfiledDays = 7

// An OverdueVisit is an unfiled visit as the head sees it. It may be about a secret case, so it
// says neither whom it is about nor what was written.
type OverdueVisit struct {
	ID     string    `json:"id"`
	Holder string    `json:"holder" doc:"Name of the colleague who has it"`
	Since  time.Time `json:"since"`
}

// unfiledVisits returns those of all users. It does not decode their other drafts, which may be many and large.
func unfiledVisits(tx domain.Tx) (visits []Draft, err error) {
	err = formdrafts.DraftsTable.Scan(tx, domain.NodeOwner, "", func(id string, decode func(*Draft) error) (bool, error) {
		_, form, _ := strings.Cut(id, " ")
		d := Draft{Form: form}
		if !d.IsVisit() {
			return true, nil
		}
		if err := decode(&d); err != nil {
			return false, err
		}
		visits = append(visits, d)
		return true, nil
	})
	return visits, err
}

func (a Assistance) overdueVisits(tx domain.Tx) ([]Draft, error) {
	visits, err := unfiledVisits(tx)
	return slices.DeleteFunc(visits, func(d Draft) bool { return d.At.AddDate(0, 0, UnfiledDays).After(a.cs.now()) }), err
}

// OverdueVisits returns the visits that nobody has filed for UnfiledDays. Only the head may ask.
func (a Assistance) OverdueVisits(ctx context.Context, by domain.Actor) ([]OverdueVisit, error) {
	list := []OverdueVisit{}
	err := a.cs.cfg.ForReading().Read(ctx, by, access.AllowOffline, ofList, func(tx *domain.GuardedTx) error {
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
	return stored.ZeroOnError(list, err)
}

// A Matcher returns the protection that the cases of this balai give to data about the person whom claims describe.
type Matcher func(claims []domain.IdentityDetail) disclosure.Protection

// Match is the Matcher of the balai. It counts every case that a search for duplicates finds, whoever asks.
// While the search index is being built, any case may match, so the data needs every grant.
func (a Assistance) Match(claims []domain.IdentityDetail) (p disclosure.Protection) {
	if len(claims) == 0 {
		return p
	}
	if !a.cs.indexer.IsReady() {
		return disclosure.Protection{Groups: slices.Clone(domain.ConfidentialityGroups)}
	}
	claims, _ = domain.ResolveRegions(claims)
	for _, m := range a.cs.cfg.Index.Doubles(domain.Person{Claims: claims}, 4*maxDoubles) {
		p.Cases = append(p.Cases, m.Case)
	}
	return p
}

// checkRecipient refuses a colleague who may not know of every case that a visit may be about.
func (a Assistance) checkRecipient(tx domain.Tx, visit Draft, to domain.User) error {
	who := strings.TrimSpace(strings.Join(visit.Fields["who"], " "))
	p := a.Match([]domain.IdentityDetail{{Kind: domain.DetailName, Value: who, Standing: domain.Stated}})
	if strings.ContainsFunc(who, unicode.IsDigit) { // a case number or a NIK
		p.Cases = append(p.Cases, a.cs.cfg.Index.Find(domain.Query{Text: who, Limit: maxLimit})...)
	}
	grants, err := access.GroupsGranted(tx, to.ID, a.cs.now())
	if err != nil {
		return err
	}
	opens, err := p.OpensTo(tx, a.cs.authorizer, domain.Actor{User: to.ID, Roles: to.Roles, Unit: to.Unit, Grants: grants})
	if err != nil || opens {
		return err
	}
	return domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "may not read this visit: choose somebody with the grant"})
}

// PassVisit gives an overdue visit to a social worker or a supervisor, who then reads and files it.
// They must pass the protection of its person.
// The error is Invalid with the field "to", NotFound or Forbidden.
func (a Assistance) PassVisit(ctx context.Context, by domain.Actor, id string, to domain.UserID) error {
	return a.cs.cfg.Write(ctx, by, access.AllowOffline, ofNotes, func(tx *domain.GuardedTx) error {
		nobody := domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "is missing"})
		if !domain.IsID(string(to)) {
			return nobody
		}
		colleague, faults, err1 := domain.MayWork(tx, "to", to, true)
		visits, err2 := a.overdueVisits(tx)
		if err := errors.Join(err1, err2, domain.JoinFieldErrors(faults...)); err != nil {
			return err
		}
		i := slices.IndexFunc(visits, func(d Draft) bool { return d.Form == UnfiledVisit+id })
		switch {
		case colleague.ID == "":
			return nobody
		case i < 0:
			return domain.NotFound.Because("there is no such record")
		}
		was := visits[i]
		if err := a.checkRecipient(tx, was, colleague); err != nil {
			return err
		}
		holder, err := accountOf(tx, was.By)
		if err != nil {
			return err
		}
		passed := Draft{Form: was.Form, By: to, At: a.cs.now(), Fields: map[string][]string{
			"who":  was.Fields["who"],
			"day":  was.Fields["day"],
			"text": {"Dari " + holder.NameAt(was.At) + ": " + strings.Join(was.Fields["text"], "\n")},
		}}
		if err := tx.Delete(table.Drafts, domain.NodeOwner, formdrafts.RowID(was.By, was.Form)); err != nil {
			return err
		}
		return put(tx, formdrafts.DraftsTable, "", formdrafts.RowID(to, was.Form), passed)
	})
}
