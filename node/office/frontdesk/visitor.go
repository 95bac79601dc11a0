package frontdesk

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/feature"
)

// MaxNeed is the length of the longest need or answer, in characters.
const MaxNeed = 4_000

const (
	olderFrom = 60 // years: lanjut usia, UU 13/1998
	maxAge    = 130
)

// A Visitor is what somebody said at the counter. Only the need is required.
type Visitor struct {
	Name      string `json:"name,omitempty"`
	Sex       string `json:"sex,omitempty" doc:"L or P"`
	Age       *int   `json:"age,omitempty" doc:"In years, roughly"`
	Born      string `json:"born,omitempty" doc:"If it is known: 1958-08-17, 1958-08 or 1958. The age then follows from it"`
	Need      string `json:"need"`
	BroughtBy string `json:"broughtBy,omitempty"`
	Disabled  bool   `json:"disabled,omitempty" doc:"Has a disability, and so goes first"`
	Alert     string `json:"alert,omitempty" doc:"What must be known at once, such as seizures"`
}

func (v Visitor) check() (f domain.Checker) {
	f.Text("name", v.Name, domain.MaxValue)
	f.OneOfOrEmpty("sex", v.Sex, "L", "P", domain.NotYet)
	if v.Age != nil && (*v.Age < 0 || *v.Age > maxAge) {
		f.Addf("age", "must be a number of years from 0 to %d", maxAge)
	}
	f.Need("need", v.Need, MaxNeed)
	f.Text("broughtBy", v.BroughtBy, domain.MaxValue)
	f.Text("alert", v.Alert, domain.MaxValue)
	return f
}

// takeAgeFromBirth sets the age if the visitor has named a birth date, and returns what is wrong with that date.
func (v *Visitor) takeAgeFromBirth(now time.Time) (f domain.Checker) {
	if v.Born == "" {
		return nil
	}
	born, err := domain.ParseBorn(v.Born)
	youngest, oldest := born.Age(now)
	switch {
	case err != nil, strings.Contains(v.Born, ".."):
		f.Addf("born", "is not a day such as 2026-03-19")
	case domain.DayOf(born.First) > domain.DayOf(now):
		f.Addf("born", "is in the future")
	case youngest > maxAge:
		f.Addf("born", "is too long ago")
	default:
		v.Age = new(min(oldest, maxAge))
	}
	return f
}

// Years is the age as text, or "" if it is not known.
func (v Visitor) Years() string {
	if v.Age == nil {
		return ""
	}
	return strconv.Itoa(*v.Age)
}

// BornDayFirst is Born as people write it: 17-08-1958.
func (v Visitor) BornDayFirst() string {
	parts := strings.Split(v.Born, "-")
	slices.Reverse(parts)
	return strings.Join(parts, "-")
}

// visitorRow is all that a ticket says about a person.
type visitorRow struct {
	Visitor                  // empty once Case is set
	Case    domain.CaseID    `json:"case,omitempty"`
	Earlier domain.CaseID    `json:"earlier,omitempty"` // an ended case of the same person
	Request publicrequest.ID `json:"request,omitempty"` // that booked the appointment
	Answer  string           `json:"answer,omitempty"`
	To      string           `json:"to,omitempty"`
	EndedBy domain.UserID    `json:"endedBy,omitempty"`
}

var visitorsTable = stored.Table[visitorRow]{Name: table.Visitors}

// noteText is r as a note of a case, or "" if r says nothing. Notes are Indonesian.
func (r visitorRow) noteText() string {
	var lines []string
	add := func(label, value string) {
		if value != "" {
			lines = append(lines, label+": "+value)
		}
	}
	add("Nama", r.Name)
	add("Jenis kelamin", r.Sex)
	if r.Born == "" {
		add("Umur, kira-kira", r.Years())
	}
	add("Lahir", r.BornDayFirst())
	add("Kebutuhan", r.Need)
	add("Diantar oleh", r.BroughtBy)
	if r.Disabled {
		add("Penyandang disabilitas", "ya")
	}
	add("Harus segera diketahui", r.Alert)
	add("Yang diberikan", r.Answer)
	add("Dirujuk ke", r.To)
	return strings.Join(lines, "\n")
}

// owner names the key that seals the visitorRow of a ticket.
func (id TicketID) owner() string { return "visitor " + string(id) }

// loadVisitor returns an empty row if the person was erased.
func loadVisitor(tx domain.Tx, id TicketID) (visitorRow, error) {
	return visitorsTable.Row(tx, id.owner(), id)
}

func saveVisitor(tx domain.Tx, id TicketID, row visitorRow) error {
	return visitorsTable.Put(tx, id.owner(), id, row)
}

func firstKeptDay(today domain.Day) domain.Day {
	return domain.Day(monthOf(today) + "-01").Months(-1)
}

// Sweep destroys the ended visits from before last month. Their sums stay. It goes by whole months
// because each shredding rewrites all keys of the store.
func (svc *Service) Sweep(ctx context.Context) error {
	firstKept := firstKeptDay(svc.cfg.Today())
	var old []Ticket
	err := svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		old, err = rowsBetween(tx, ticketsTable, "", string(firstKept))
		return err
	})
	if old = slices.DeleteFunc(old, Ticket.isUnsettled); err != nil || len(old) == 0 {
		return err
	}
	owners := make([]string, len(old))
	for i, t := range old {
		owners[i] = t.ID.owner()
	}
	if err := svc.cfg.Shred(ctx, owners...); err != nil { // first: after a crash the tickets still name the keys
		return fmt.Errorf("destroy old visits: %w", err)
	}
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
		for _, t := range old {
			if err := tx.Delete(table.Tickets, domain.NodeOwner, string(t.ID)); err != nil {
				return err
			}
		}
		return nil
	})
}

// tableHooks look after what visitors said.
func (svc *Service) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{{
		Table: table.Visitors,
		Label: domain.Label{ID: "Kunjungan ke loket", EN: "A visit at the counter"},
		Sweep: svc.Sweep,
		Search: feature.Each(visitorsTable, func(tx domain.Tx, v visitorRow, r *feature.Row) error {
			var t Ticket
			_, err := ticketsTable.Get(tx, domain.NodeOwner, r.ID, &t)
			r.Cases, r.Links, r.Names = []domain.CaseID{v.Case, v.Earlier}, []string{string(v.Request)}, []string{v.Name}
			r.Key, r.Number, r.Day = r.Owner, t.Number, t.Day
			return err
		}),
	}}
}

// CaseOfVisit returns the case that a visit has, or "". It is for the task index, which shows it to nobody.
func CaseOfVisit(tx domain.Tx, id TicketID) (domain.CaseID, error) {
	row, err := loadVisitor(tx, id)
	return row.Case, err
}
