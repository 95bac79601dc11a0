package shift

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
)

// DoseCharts are the doses of a house in one month.
type DoseCharts struct {
	Name   string      `json:"name" doc:"Of the house"`
	Month  string      `json:"month"`
	Charts []DoseChart `json:"charts" doc:"Of today's residents who have medicines that you keep, by room and bed"`

	GrantNotice *GrantNotice `json:"grantNotice,omitempty" doc:"A grant of yours has ended, whether or not that hides anybody here"`
}

// A DoseChart is the month of one resident.
type DoseChart struct {
	Resident Resident       `json:"resident"`
	Rows     []DoseChartRow `json:"rows,omitempty"`
}

// A DoseChartRow is one medicine at one time of day. A changed dose begins a new row.
type DoseChartRow struct {
	Name     string   `json:"name"`
	Dose     string   `json:"dose"`
	Time     string   `json:"time"`
	Allergic bool     `json:"allergic,omitempty"`
	States   []string `json:"states" doc:"One for each day, as in getMedicines; empty if it is not due"`
}

// MonthLayout is how a month is written.
const MonthLayout = "2006-01"

// Charts returns a month's doses of a house, or of only one resident. "" is this month. The error is Invalid, NotFound or Forbidden.
func (s *Service) Charts(ctx context.Context, by domain.Actor, id care.ID, month string, only domain.CaseID) (DoseCharts, error) {
	out := DoseCharts{Month: cmp.Or(month, s.base.Now().Format(MonthLayout)), Charts: []DoseChart{}}
	err := s.read(ctx, by, ofMedicines, func(r request) error {
		first, err := time.Parse(MonthLayout, out.Month)
		if err != nil || out.Month[0] != '2' {
			return domain.JoinFieldErrors(domain.FieldError{Field: "month", Words: "is not a month such as 2026-11"})
		}
		dormitory, err := r.dormitory(id)
		if err != nil {
			return err
		}
		out.Name = dormitory.Name
		if out.GrantNotice, err = r.grantNotice(); err != nil {
			return err
		}
		people, err := r.occupants(dormitory, only)
		for _, o := range people {
			chart, err := r.chart(o, domain.DayOf(first), domain.DayOf(first.AddDate(0, 1, -1)))
			if err != nil {
				return err
			}
			if chart != nil {
				out.Charts = append(out.Charts, *chart)
			}
		}
		return err
	})
	return stored.ZeroOnError(out, err)
}

func (r request) chart(o occupant, first, last domain.Day) (*DoseChart, error) {
	doses, medicines, err := r.medicines(o, first, last)
	if doses == nil || len(doses.Lines()) == 0 {
		return nil, err
	}
	now := r.base.Now()
	person, err := o.Person()
	chart := &DoseChart{Resident: Resident{Person: person, Room: o.bed.Room, Bed: o.bed.Name, Medicines: medicines}}
	chart.Resident.OwnSheet = r.ownSheet(o)
	chart.Resident.Person.Away = o.stay.Data.NowAway()
	for _, round := range roundsOf(doses, doses.Slots(first, last, now)) {
		for _, dose := range round.Doses {
			if dose.State == care.DoseAway && round.At.After(now) { // the person may be back by then
				dose.State = care.DoseLater
			}
			day := first.Until(round.Day)
			row := chart.row(dose, round.Time, day, first.Until(last)+1)
			row.States[day], row.Allergic = dose.State, row.Allergic || dose.Allergic
		}
	}
	slices.SortStableFunc(chart.Rows, func(a, b DoseChartRow) int { return cmp.Compare(a.Time, b.Time) })
	return chart, err
}

// row gives a second dose of one minute its own row.
func (c *DoseChart) row(dose RoundDose, at string, day, days int) *DoseChartRow {
	i := slices.IndexFunc(c.Rows, func(r DoseChartRow) bool {
		return r.Name == dose.Name && r.Dose == dose.Dose && r.Time == at && r.States[day] == ""
	})
	if i < 0 {
		i = len(c.Rows)
		c.Rows = append(c.Rows, DoseChartRow{Name: dose.Name, Dose: dose.Dose, Time: at, States: make([]string, days)})
	}
	return &c.Rows[i]
}
