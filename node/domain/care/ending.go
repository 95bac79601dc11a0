package care

import (
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// How a case and a stay end when the person dies. The words are stored.
const (
	EndedByDeath = "meninggal dunia"
	LeftByDeath  = "meninggal"
)

// VisitWays are how somebody was met after the end of the service.
var VisitWays = []string{"kunjungan", "telepon", "pesan", "lewat mitra"}

// A Discharge is the record of how a case ended (form F10).
type Discharge struct {
	Reason      string     `json:"reason"` // one of Endings
	Outcome     string     `json:"outcome"`
	Results     string     `json:"results,omitempty"`
	Functioning int        `json:"functioning,omitempty"` // social functioning at the end, 1 to 5; 0: not assessed
	Destination string     `json:"destination"`           // where the person goes
	With        string     `json:"with,omitempty"`        // who is responsible from now on, and how related
	Papers      []string   `json:"papers,omitempty"`      // originals and copies handed over
	After       string     `json:"after,omitempty"`       // plan for the time after
	NoAfter     string     `json:"noAfter,omitempty"`     // why there is none
	Day         domain.Day `json:"day,omitempty" doc:"When the person left; without it: today"`
}

var DischargesTable = stored.Table[Record[Discharge]]{Name: table.Discharges}

// NeedsAftercare reports whether somebody must look after a person whose case
// ended for a reason.
func NeedsAftercare(reason string) bool {
	switch reason {
	case "tujuan tercapai", "reunifikasi", "mengundurkan diri", "pindah alamat", "lainnya":
		return true
	}
	return false
}

// Check returns what is wrong with d: all that form F10 asks for is there.
func (d Discharge) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("reason", d.Reason, domain.Endings...)
	f.OneOf("outcome", d.Outcome, Outcomes...)
	f.Text("results", d.Results, domain.MaxText)
	if d.Functioning < 0 || d.Functioning > 5 {
		f.Addf("functioning", "must be 1 to 5")
	}
	if !isPlannedEnding(d.Reason) {
		f.Text("destination", d.Destination, domain.MaxValue)
	} else {
		f.Need("destination", d.Destination, domain.MaxValue)
	}
	f.Text("with", d.With, domain.MaxValue)
	if n := len(d.Papers); n > domain.MaxCodes {
		f.Addf("papers", "has %d entries; at most %d are possible", n, domain.MaxCodes)
		return f
	}
	for i, p := range d.Papers {
		f.Need(domain.IndexedFieldName("papers", i), p, domain.MaxValue)
	}
	f.Text("after", d.After, domain.MaxText)
	f.Text("noAfter", d.NoAfter, domain.MaxText)
	f.Day("day", d.Day)
	if NeedsAftercare(d.Reason) && domain.Visible(d.After) == "" && domain.Visible(d.NoAfter) == "" {
		f.Addf("after", "is missing; if there can be no care afterwards, say why")
	}
	return f
}

// isPlannedEnding reports whether somebody knew that the case would end. Whoever dies or runs away leaves
// goals open and takes no papers along.
func isPlannedEnding(reason string) bool {
	return reason != EndedByDeath && reason != "meninggalkan balai tanpa izin"
}

// ToClose returns what is missing before a case with plan, which may be nil,
// can end as d says.
func (d Discharge) ToClose(plan *Plan) []domain.FieldError {
	f := domain.Checker(d.Check())
	if plan == nil || !isPlannedEnding(d.Reason) {
		return f
	}
	open := 0
	for _, g := range plan.Goals {
		if g.Outcome == "" {
			open++
		}
	}
	if open == 1 {
		f.Addf("goals", "1 goal of the plan has no result yet")
	} else if open > 1 {
		f.Addf("goals", "%d goals of the plan have no result yet", open)
	}
	return f
}

// A Settlement is what was done for somebody on the spot, so that nothing more
// is needed here and nobody else has to be asked.
type Settlement struct {
	Given       string     `json:"given" doc:"What was given, or what the person was told"`
	Component   string     `json:"component,omitempty" doc:"Component of the service; left out: information only"`
	Destination string     `json:"destination" doc:"Where the person goes now"`
	Day         domain.Day `json:"day,omitempty" doc:"When it was given; without it: today"`

	Item   string `json:"item,omitempty" doc:"What was handed over, such as a wheelchair. Item, amount and value need a component"`
	Amount int    `json:"amount,omitempty" doc:"Its quantity"`
	Value  int64  `json:"value,omitempty" doc:"Of the whole quantity, in whole rupiah"`
}

// Check returns what is wrong with s.
func (s Settlement) Check() []domain.FieldError {
	var f domain.Checker
	f.Need("given", s.Given, domain.MaxValue)
	f.OneOfOrEmpty("component", s.Component, Components...)
	f.Need("destination", s.Destination, domain.MaxValue)
	f.Day("day", s.Day)
	if s.Component == "" && (s.Item != "" || s.Amount != 0 || s.Value != 0) {
		f.Addf("component", "is missing")
	}
	for _, fault := range s.Service(s.Day).Check() {
		if fault.Field == "item" || fault.Field == "amount" || fault.Field == "value" {
			f = append(f, fault)
		}
	}
	return f
}

// Service returns what was given on a day. Only a Settlement with a component has one.
func (s Settlement) Service(day domain.Day) Service {
	return Service{Day: day, Component: s.Component, Activity: s.Given, Base: "harian", Item: s.Item, Amount: s.Amount, Value: s.Value}
}

// settledOutcome fills the outcome that a record of termination must have. Nobody is asked for it.
const settledOutcome = "tercapai"

// Record makes a record of termination from s, because every ended case needs one. Print its outcome with StatedOutcome.
func (s Settlement) Record() Discharge {
	return Discharge{
		Reason:      domain.EndedHere,
		Outcome:     settledOutcome,
		Results:     s.Given,
		Destination: s.Destination,
		Day:         s.Day,
	}
}

// StatedOutcome returns the outcome of an ending, or "" if Settlement.Record may have filled it in.
// A corrected record may have been a settlement, whatever its reason is now.
func StatedOutcome(r Record[Discharge]) string {
	d := r.Data
	saysMore := d.Functioning > 0 || d.With != "" || len(d.Papers) > 0 || d.After != ""
	isCorrected := r.Version > 1
	mayBeSettlement := !saysMore && (d.Reason == domain.EndedHere || isCorrected)
	if mayBeSettlement && d.Outcome == settledOutcome {
		return ""
	}
	return d.Outcome
}

// A Visit is one contact after the end of the service (form F11).
type Visit struct {
	Day       domain.Day `json:"day"`
	Way       string     `json:"way"`
	Month     int        `json:"month,omitempty"` // which visit of the plan it is: 3 or 6; 0: another one
	Condition string     `json:"condition"`
	LivesWith string     `json:"livesWith,omitempty"`
	Work      string     `json:"work,omitempty"` // school or work
	Problems  string     `json:"problems,omitempty"`
	Next      string     `json:"next,omitempty"` // what follows
	Died      domain.Day `json:"died,omitempty" doc:"The person has died on this day"`
}

var VisitsTable = stored.Table[Record[Visit]]{Name: table.Visits}

// Check returns what is wrong with v.
func (v Visit) Check() []domain.FieldError {
	var f domain.Checker
	f.NeedDay("day", v.Day)
	f.OneOf("way", v.Way, VisitWays...)
	if v.Month != 0 && v.Month != 3 && v.Month != 6 {
		f.Addf("month", "must be 3 or 6")
	}
	f.Need("condition", v.Condition, domain.MaxText)
	f.Text("livesWith", v.LivesWith, domain.MaxValue)
	f.Text("work", v.Work, domain.MaxValue)
	f.Text("problems", v.Problems, domain.MaxText)
	f.Text("next", v.Next, domain.MaxText)
	f.Day("died", v.Died)
	return f
}
