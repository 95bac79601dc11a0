package importexport

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/disclosure"
	"serasi/node/office/report"
)

// FeedLayout names the layout of what a central register is fed with. Fields are
// only ever added to it; whoever changes or drops one writes a new number.
const FeedLayout = "serasi-register/1"

// A FeedOrder says what of a month is written for a central register. There is
// no such register that nodes talk to: people carry the file there.
type FeedOrder struct {
	Month  report.Month
	People bool   // a row for each person, with name and NIK; else the figures, which name nobody
	Format string // csv for spreadsheets; plain (CSV without apostrophes) or json for programs
	Basis  string // the law, regulation or letter that asks for the rows
	Reason string
}

// Check returns what is wrong with o. Figures need no basis: they name nobody.
func (o FeedOrder) Check() []domain.FieldError {
	var f domain.Checker
	f = append(f, o.Month.Check()...)
	f.OneOf("format", o.Format, "csv", "plain", "json")
	if o.People {
		f.Reason("basis", o.Basis, 5)
		f.Reason("reason", o.Reason, 10)
	}
	return f
}

// A Feed is what a central register is fed with, as JSON. As CSV it is one table:
// Values, or People, with the names of the fields as headings and without what
// stands above them but balai and month.
type Feed struct {
	Layout string           `json:"layout"` // FeedLayout
	Balai  domain.BalaiCode `json:"balai"`
	Month  report.Month     `json:"month"`
	Made   time.Time        `json:"made"`
	Basis  string           `json:"basis,omitempty"`
	Reason string           `json:"reason,omitempty"`
	Values []FeedValue      `json:"values,omitempty"`
	People []FeedPerson     `json:"people,omitempty"`
}

// A FeedValue is one number of the monthly report. Value is nil where nobody
// knows it, and where it would tell of fewer than five people.
type FeedValue struct {
	Table  string   `json:"table"`  // figure, or one of Breakdowns
	Group  string   `json:"group"`  // code of the figure or the group; "": not known
	Column string   `json:"column"` // value; of a breakdown opening, in, out, closing
	Value  *float64 `json:"value"`
}

// A FeedPerson is one case that was served in the month. Codes are those of the
// lists, days are as 2026-11-30, and a birth may be known as a year or a span.
type FeedPerson struct {
	Number  string       `json:"number"` // of the case
	Name    string       `json:"name"`
	NIK     string       `json:"nik"` // 16 digits as text, or ""
	Sex     string       `json:"sex"`
	Born    string       `json:"born"`
	Region  string       `json:"region"`
	Cluster string       `json:"cluster"`
	PPKS    []string     `json:"ppks"`
	Ragam   []string     `json:"ragam"`
	Stage   domain.Stage `json:"stage"` // 1 to 7
	Opened  domain.Day   `json:"opened"`
	Ended   domain.Day   `json:"ended"`
	Reason  string       `json:"reason"` // why it ended
}

// Feed writes what a central register is fed with: the figures of a month, with
// those of fewer than five people hidden, or a row for each person served in it.
//
// Rows need domain.FeedRegister, a legal basis and a reason, which go to the
// trail, and each of them is an export with a line of its own: all are written
// before a byte is given out. Cases of secrecy groups are never among them, nor
// those whose use is restricted.
//
// The error is Invalid or Forbidden.
func (svc *Service) Feed(ctx context.Context, by domain.Actor, o FeedOrder) (paging.File, error) {
	if err := domain.JoinFieldErrors(o.Check()...); err != nil {
		return paging.File{}, err
	}
	f := Feed{Layout: FeedLayout, Balai: svc.cfg.Balai, Month: o.Month, Made: svc.now()}
	name := "angka"
	var err error
	if o.People {
		name, f.Basis, f.Reason = "orang", o.Basis, o.Reason
		f.People, err = svc.feedPeople(ctx, by, o)
	} else {
		f.Values, err = svc.feedValues(ctx, by, o.Month)
	}
	if err != nil {
		return paging.File{}, err
	}
	out := paging.File{Name: fmt.Sprintf("register-%s-%s-%s.%s", svc.cfg.Balai, o.Month, name, o.Format)}
	var b bytes.Buffer
	switch o.Format {
	case "csv":
		out.Media, err = "text/csv; charset=utf-8", writeCSV(&b, ';', []report.Worksheet{feedSheet(f, o.People)})
	case "plain":
		// Not .csv: a double click would round each NIK, and run a name that looks like a formula.
		out.Name = strings.TrimSuffix(out.Name, "plain") + "csv.txt"
		out.Media, err = "text/plain; charset=utf-8", writePlainCSV(&b, feedSheet(f, o.People))
	default:
		out.Media, err = "application/json", writeJSON(&b, f)
	}
	if err != nil {
		return paging.File{}, fmt.Errorf("write for a register: %w", err)
	}
	out.Content = b.Bytes()
	return out, nil
}

func (svc *Service) feedValues(ctx context.Context, by domain.Actor, month report.Month) ([]FeedValue, error) {
	r, err := svc.cfg.Report(ctx, by, month, true)
	if err != nil {
		return nil, err
	}
	var out []FeedValue
	for _, f := range r.Figures {
		v := FeedValue{Table: "figure", Group: f.Code, Column: "value"}
		if f.Known {
			v.Value = &f.Value
		}
		out = append(out, v)
	}
	for _, b := range r.Breakdowns {
		for _, row := range b.Rows {
			for _, c := range []struct {
				name string
				n    int
			}{{"opening", row.Opening}, {"in", row.In}, {"out", row.Out}, {"closing", row.Closing}} {
				v := FeedValue{Table: b.By, Group: row.Group, Column: c.name}
				if n := float64(c.n); !row.Hidden {
					v.Value = &n
				}
				out = append(out, v)
			}
		}
	}
	return out, nil
}

func (svc *Service) feedPeople(ctx context.Context, by domain.Actor, o FeedOrder) ([]FeedPerson, error) {
	what := "register " + string(o.Month)
	out, lines := []FeedPerson{}, []domain.AuditEntry(nil)
	err := svc.cfg.Read(ctx, by, domain.FeedRegister, what, func(r *domain.GuardedTx) error {
		r.Line.Why = o.Basis + ": " + o.Reason
		ids, err := svc.cfg.ServedCases(r, o.Month)
		for _, id := range ids {
			b, leaves, err := svc.fileForRegister(r, id)
			if err != nil {
				return err
			}
			if leaves {
				line := by.Did(domain.Export, what)
				line.Case, line.Person = id, b.Case.Person
				out, lines = append(out, svc.feedPersonOf(b)), append(lines, line)
			}
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return out, svc.cfg.RecordApart(ctx, lines...)
}

// fileForRegister returns the file of a case, unless it stays here or was erased.
func (svc *Service) fileForRegister(r *domain.GuardedTx, id domain.CaseID) (b caseload.Bundle, leaves bool, err error) {
	if _, listed, err := r.Listed(domain.Export, id); !listed {
		return b, false, err
	}
	permit, err := disclosure.AuthorizeDisclosure(r, id, disclosure.Register(), svc.now())
	if errors.Is(err, domain.Forbidden) {
		return b, false, nil
	}
	if err == nil {
		b, err = svc.cfg.ExportCase(r, permit)
	}
	return b, err == nil, err
}

func (svc *Service) feedPersonOf(b caseload.Bundle) FeedPerson {
	c, p := b.Case, b.Person
	return FeedPerson{
		Number:  c.Number,
		Name:    p.Name(),
		NIK:     p.Value(domain.DetailNIK),
		Sex:     p.Value(domain.DetailSex),
		Born:    p.Value(domain.DetailBorn),
		Region:  p.Value(domain.DetailRegion),
		Cluster: c.EffectiveCluster(),
		PPKS:    c.PPKS,
		Ragam:   c.Ragam,
		Stage:   c.Stage,
		Opened:  svc.dayOf(c.Opened),
		Ended:   svc.dayOf(c.Ended),
		Reason:  c.Reason,
	}
}

func (svc *Service) dayOf(t time.Time) domain.Day {
	if t.IsZero() {
		return ""
	}
	return domain.DayOf(t.In(svc.cfg.Zone))
}

// feedSheet is f as one table. Its headings are those of the layout, in no
// language.
func feedSheet(f Feed, people bool) report.Worksheet {
	row := func(cells ...string) []report.Cell {
		out := make([]report.Cell, 0, len(cells)+2)
		for _, s := range append([]string{string(f.Balai), string(f.Month)}, cells...) {
			out = append(out, report.TextCell(s))
		}
		return out
	}
	if !people {
		s := report.Worksheet{Columns: []string{"balai", "month", "table", "group", "column", "value"}}
		for _, v := range f.Values {
			cells := row(v.Table, v.Group, v.Column)
			if v.Value == nil {
				cells = append(cells, report.TextCell(""))
			} else {
				cells = append(cells, report.NumberCell(*v.Value))
			}
			s.Rows = append(s.Rows, cells)
		}
		return s
	}
	s := report.Worksheet{Columns: []string{
		"balai", "month", "number", "name", "nik", "sex", "born", "region", "cluster", "ppks", "ragam", "stage", "opened", "ended", "reason",
	}}
	for _, p := range f.People {
		s.Rows = append(s.Rows, row(p.Number, p.Name, p.NIK, p.Sex, p.Born, p.Region, p.Cluster, strings.Join(p.PPKS, " "), strings.Join(p.Ragam, " "),
			strconv.Itoa(int(p.Stage)), string(p.Opened), string(p.Ended), p.Reason))
	}
	return s
}
