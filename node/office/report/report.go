package report

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/registers"
	"serasi/node/referrals/partner"
)

// A sum is a month counted: the report and what lies behind it.
type sum struct {
	report Report
	peopleLists
	movers []beneficiary
}

// peopleLists are what lies behind the figures, by code. The ids in them name nobody.
type peopleLists struct {
	Cases  map[string][]domain.CaseID `json:"lists"`
	Values map[string][]float64       `json:"values,omitempty"` // of medians and percentages: what each case adds
	Things map[string][]Thing         `json:"things,omitempty"` // what is no case
	People map[string]int             `json:"people,omitempty"` // how many persons the cases are; earlier releases did not keep it
}

func newLists() peopleLists {
	return peopleLists{map[string][]domain.CaseID{}, map[string][]float64{}, map[string][]Thing{}, map[string]int{}}
}

func (l peopleLists) keep(code string, f *tally) {
	l.Cases[code] = f.cases
	if f.people != nil {
		l.People[code] = len(f.people)
	}
	if f.values != nil {
		l.Values[code] = f.values
	}
	if f.things != nil {
		l.Things[code] = f.things
	}
}

// A dataset is the registers that belong to no case.
type dataset struct {
	houses   []care.Dormitory
	partners []partner.Partner
	breaches []privacy.Breach
	staff    []registers.Staff

	complaints []registers.Complaint
	referrals  map[string][]partner.ReferralTimes // by the code of their figure
}

func readRegisters(tx domain.Tx) (s dataset, err error) {
	if s.referrals, err = readPartnerReferrals(tx); err != nil {
		return s, err
	}
	if s.houses, err = care.HousesTable.Rows(tx, domain.NodeOwner); err != nil {
		return s, err
	}
	if s.partners, err = partner.PartnersTable.Rows(tx, domain.NodeOwner); err != nil {
		return s, err
	}
	if s.breaches, err = privacy.IncidentsTable.Rows(tx, domain.NodeOwner); err != nil {
		return s, err
	}
	if s.staff, err = registers.StaffTable.Rows(tx, domain.NodeOwner); err != nil {
		return s, err
	}
	s.complaints, err = registers.ComplaintsTable.Rows(tx, domain.NodeOwner)
	return s, err
}

// sum counts a month. What is not counted takes what was entered by hand.
func (s *session) sum(month Month) (sum, error) {
	if s.registers == nil {
		read, err := readRegisters(s.tx)
		if err != nil {
			return sum{}, err
		}
		s.registers = &read
	}
	whole := s.period(month)
	began, err := s.beganAfter(whole)
	if err != nil {
		return sum{}, err
	}
	p := whole.since(began)
	e, err := entriesOf(s.tx, month)
	if err != nil {
		return sum{}, err
	}
	t, movers, err := s.count(whole, p)
	if err != nil {
		return sum{}, err
	}
	now := s.svc.now()
	out := sum{movers: movers, peopleLists: newLists()}
	out.report = Report{
		Month:    month,
		Balai:    s.balai,
		Entries:  e.Version,
		Over:     !now.Before(p.until),
		Computed: now,
		Began:    began,
		Clusters: clustersOf(p.from, p.until),
	}
	for _, i := range Indicators() {
		out.report.Figures = append(out.report.Figures, figure(i, t[i.Code], e.Values[i.Code]))
		if f := t[i.Code]; f != nil && !f.unlisted && i.Source != fromEvents {
			out.keep(i.Code, f)
		}
	}
	out.report.Breakdowns = tables(movers, out.report.Clusters)
	if err := s.check(&out, t); err != nil {
		return sum{}, err
	}
	if whole.endsBefore(began) {
		out.markAsBefore()
	}
	out.report.Hash, err = hashOf(out.report)
	return out, err
}

// count takes the cases from p, which is the whole period unless the balai began in it.
func (s *session) count(whole, p period) (tallies, []beneficiary, error) {
	was, err := s.snapshot(p.month)
	if err != nil {
		return nil, nil, err
	}
	handoffs, err := s.svc.handoffsIn(s.tx, p)
	if err != nil {
		return nil, nil, err
	}
	t, movers := p.countPeople(s.beneficiaries())
	taken := p.countCases(t, s.memory)
	erased, err := s.countErased(p.month, t, was)
	if err != nil {
		return nil, nil, err
	}
	t.concludeCases(s.keeps[table.Services])
	p.handoffs(t, handoffs)
	whole.partnerReferrals(t, s.registers.referrals, was)
	if err := s.countRegistersThen(whole, t, taken, was); err != nil {
		return nil, nil, err
	}
	for _, count := range featureCounts {
		if err := count(whole, s.tx, t); err != nil {
			return nil, nil, err
		}
	}
	return t, append(movers, erased...), nil
}

func figure(i Indicator, t *tally, entered string) Figure {
	f := Figure{Code: i.Code}
	switch {
	case i.Source == fromEvents:
		if f.Known = true; t != nil {
			f.Value = t.value
		}
	case t != nil:
		f.Known, f.Value, f.List = true, t.value, !t.unlisted
	case counted(i):
		// A median of nothing is no figure, and nobody can enter one either.
	case i.Text():
		f.ByHand, f.Known, f.Text = true, entered != "", entered
	default:
		f.ByHand = true
		f.Value, f.Known = parseFigure(entered)
	}
	return f
}

// counted reports whether i is always counted here, so that it is never
// entered by hand. What comes from care is entered as long as a balai keeps no
// such records.
func counted(i Indicator) bool {
	return i.Source == "cases" || i.Source == "handoffs" || i.Source == "plan" || i.Source == fromEvents || i.Source == fromAid
}

// fromEvents is the source of figures that a feature counts as things happen. No list lies behind them.
const fromEvents = "event"

// hasEvents reports whether any such figure of r is above zero.
func (r Report) hasEvents() bool {
	return slices.ContainsFunc(indicators(), func(i Indicator) bool { return i.Source == fromEvents && r.Figure(i.Code).Value > 0 })
}

// clustersOf returns the clusters that are in force on a day of the month.
func clustersOf(from, until time.Time) []string {
	var out []string
	for _, day := range []time.Time{from, until.AddDate(0, 0, -1)} {
		for _, c := range domain.Clusters(day) {
			if !slices.Contains(out, c.Code) {
				out = append(out, c.Code)
			}
		}
	}
	return out
}

// hashOf is the SHA-256 over what a report says, without when it was counted.
func hashOf(r Report) (string, error) {
	b, err := json.Marshal(struct {
		Month      Month            `json:"month"`
		Balai      domain.BalaiCode `json:"balai"`
		Figures    []Figure         `json:"figures"`
		Breakdowns []Breakdown      `json:"breakdowns"`
		Clusters   []string         `json:"clusters"`
	}{r.Month, r.Balai, r.Figures, r.Breakdowns, r.Clusters})
	if err != nil {
		return "", fmt.Errorf("digest a report: %w", err)
	}
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:]), nil
}

// Get returns the report of a period: as last signed, with what has changed since, or
// live. Outside hides what is fewer than five: it is for what leaves the balai.
//
// The error is Invalid or Forbidden.
func (svc *Service) Get(ctx context.Context, by domain.Actor, month Month, outside bool) (Report, error) {
	return svc.get(ctx, by, month, outside, string(month))
}

func (svc *Service) get(ctx context.Context, by domain.Actor, month Period, outside bool, what string) (r Report, err error) {
	if err := domain.JoinFieldErrors(month.CheckPeriod()...); err != nil {
		return r, err
	}
	err = svc.cfg.Read(ctx, by, domain.ReadReport, what, func(tx *domain.GuardedTx) error {
		list, err := svc.reports(ctx, tx, month, 1)
		if err != nil {
			return err
		}
		r = list[0].forReader(by)
		if outside {
			r, err = svc.forOutsiders(ctx, tx, by, r)
		}
		return err
	})
	return stored.ZeroOnError(r, err)
}

// signedOrLive is what people see of a month: the signed figures if there are any.
func signedOrLive(now sum, was *snapshot) Report {
	if was == nil {
		return now.report
	}
	r := was.Report
	r.Signed, r.Corrections, r.Computed = &was.Signature, corrections(now, *was), now.report.Computed
	r.Over, r.Warnings = now.report.Over, nil
	if len(r.Corrections) > 0 {
		r.CurrentHash, r.Warnings = now.report.Hash, now.report.Warnings
	}
	return r
}

// Months returns the months up to and with last, newest first, and none before
// anything happened here. Zero stands for the month that is running.
func (svc *Service) Months(ctx context.Context, by domain.Actor, last Month) ([]MonthLine, error) {
	if last == "" {
		last = MonthOf(svc.cfg.Now())
	}
	if err := domain.JoinFieldErrors(last.Check()...); err != nil {
		return nil, err
	}
	var out []MonthLine
	shown := 1
	err := svc.cfg.Read(ctx, by, domain.ReadReport, "months", func(tx *domain.GuardedTx) error {
		list, err := svc.reports(ctx, tx, last, MaxMonths)
		if err != nil {
			return err
		}
		for i, r := range list {
			if out = append(out, r.Line()); !out[i].Empty() || r.hasEvents() {
				shown = i + 1
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return out[:shown], nil
}

// Line is r as the list of months shows it.
func (r Report) Line() MonthLine {
	n := func(code string) int { return int(r.Figure(code).Value) }
	return MonthLine{
		Month: r.Month, Opening: n("open"), In: n("in"), Out: n("out"), Closing: n("close"), Signed: r.Signed,
		Corrections: len(r.Corrections), Over: r.Over, Before: r.Before,
	}
}
