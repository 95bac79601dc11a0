package care

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// The short lists of the plan. They are stored and travel: add, never rename.
var (
	// Components are the seven components of ATENSI, K4 in its three parts.
	Components = []string{"K1", "K2", "K3", "K4a", "K4b", "K4c", "K5", "K6", "K7"}
	// Bases are where a service is given. Residential care is the last resort
	// for children.
	Bases = []string{"keluarga", "komunitas", "residensial", "harian"}
	// GoalKinds say whether a goal restores a function or builds one that was never there.
	GoalKinds = []string{"rehabilitasi", "habilitasi"}
	// Outcomes are how far a goal was reached.
	Outcomes = []string{"tercapai", "sebagian", "tidak"}
	// ConferenceRoles are what somebody is at a case conference.
	ConferenceRoles = []string{"pekerja sosial", "supervisor", "psikolog", "perawat", "terapis", "instruktur", "pengasuh", "PM", "keluarga", "wali", "dinsos", "mitra", "lainnya"}
)

// Limits of a plan and a conference.
const (
	maxGoals    = 60
	maxSessions = 999
	MaxPeople   = 60
)

// Emergency is the component that may be given before there is a plan.
const Emergency = "K1"

// A Participant is one who took part in a conference.
type Participant struct {
	Role   string `json:"role"`
	Name   string `json:"name"`
	Agency string `json:"agency,omitempty"`
}

// A Conference is one case conference (pembahasan kasus).
type Conference struct {
	Day       domain.Day    `json:"day"`
	Place     string        `json:"place,omitempty"`
	Topic     string        `json:"topic,omitempty"`
	People    []Participant `json:"people"`
	Decisions string        `json:"decisions"`
}

var ConferencesTable = stored.Table[Record[Conference]]{Name: table.Conferences}

// Check returns what is wrong with c.
func (c Conference) Check() []domain.FieldError {
	var f domain.Checker
	f.NeedDay("day", c.Day)
	f.Text("place", c.Place, domain.MaxValue)
	f.Text("topic", c.Topic, domain.MaxValue)
	f.Need("decisions", c.Decisions, domain.MaxText)
	switch n := len(c.People); {
	case n == 0:
		f.Addf("people", "is missing")
	case n > MaxPeople:
		f.Addf("people", "has %d entries; at most %d are possible", n, MaxPeople)
	}
	for i, p := range c.People[:min(len(c.People), MaxPeople)] {
		at := domain.IndexedFieldName("people", i)
		f.OneOf(at+".role", p.Role, ConferenceRoles...)
		f.Need(at+".name", p.Name, domain.MaxValue)
		f.Text(at+".agency", p.Agency, domain.MaxValue)
	}
	return f
}

// A Goal is one line of a service plan (form F5).
type Goal struct {
	ID        ID            `json:"id,omitempty"` // stays the same from version to version
	Problem   string        `json:"problem"`
	Aim       string        `json:"aim"` // measurable
	Kind      string        `json:"kind,omitempty" doc:"rehabilitasi or habilitasi"`
	Indicator string        `json:"indicator,omitempty"`
	Component string        `json:"component"`
	Activity  string        `json:"activity"`
	Base      string        `json:"base"`
	Lead      domain.UserID `json:"lead,omitempty" account:"local"` // who is responsible; "": the lead of the case
	Partner   string        `json:"partner,omitempty"`
	From      domain.Day    `json:"from"`
	Until     domain.Day    `json:"until"`
	Sessions  int           `json:"sessions,omitempty" doc:"How often its service is planned"`
	Cost      int64         `json:"cost,omitempty"` // whole rupiah
	Funds     string        `json:"funds,omitempty"`
	Outcome   string        `json:"outcome,omitempty"` // one of Outcomes, once it is known
	Result    string        `json:"result,omitempty"`
}

// Check returns what is wrong with g.
func (g Goal) Check() []domain.FieldError {
	var f domain.Checker
	f.ID("id", string(g.ID))
	f.Need("problem", g.Problem, domain.MaxText)
	f.Need("aim", g.Aim, domain.MaxText)
	f.OneOfOrEmpty("kind", g.Kind, GoalKinds...)
	f.Text("indicator", g.Indicator, domain.MaxText)
	f.OneOf("component", g.Component, Components...)
	f.Need("activity", g.Activity, domain.MaxValue)
	f.OneOf("base", g.Base, Bases...)
	f.ID("lead", string(g.Lead))
	f.Text("partner", g.Partner, domain.MaxValue)
	f.NeedDay("from", g.From)
	f.NeedDay("until", g.Until)
	f.InOrder("until", g.From, g.Until)
	if g.Sessions < 0 || g.Sessions > maxSessions {
		f.Addf("sessions", "must be 1 to %d", maxSessions)
	}
	if g.Cost < 0 || g.Cost > 1_000_000_000_000 {
		f.Addf("cost", "must be 0 to 1,000,000,000,000 rupiah")
	}
	f.Text("funds", g.Funds, domain.MaxValue)
	f.OneOfOrEmpty("outcome", g.Outcome, Outcomes...)
	f.Text("result", g.Result, domain.MaxText)
	return f
}

// A Plan is one version of the service plan. A change after approval is a new
// version, which waits for an approval of its own.
type Plan struct {
	Number     int           `json:"number"`               // 1, 2, ... within the case
	WithPerson bool          `json:"withPerson"`           // made together with the beneficiary
	WithFamily bool          `json:"withFamily"`           // or with family or guardian
	Conference ID            `json:"conference,omitempty"` // the case conference it rests on
	Goals      []Goal        `json:"goals"`
	Approved   time.Time     `json:"approved,omitzero"`
	ApprovedBy domain.UserID `json:"approvedBy,omitempty" account:"author"`
}

var PlansTable = stored.Table[Record[Plan]]{Name: table.Plans}

// Check returns what is wrong with p. A draft may have no goals yet.
func (p Plan) Check() []domain.FieldError {
	var f domain.Checker
	if p.Number < 1 || p.Number > domain.MaxRows {
		f.Addf("number", "must be 1 or more")
	}
	f.ID("conference", string(p.Conference))
	if n := len(p.Goals); n > maxGoals {
		f.Addf("goals", "has %d entries; at most %d are possible", n, maxGoals)
		return f
	}
	for i, g := range p.Goals {
		f.Within(domain.IndexedFieldName("goals", i), g.Check())
		f.NeedID(domain.IndexedFieldName("goals", i)+".id", string(g.ID))
	}
	return f
}

// Goal returns the goal of p with an id.
func (p Plan) Goal(id ID) (Goal, bool) {
	return domain.First(p.Goals, func(g Goal) bool { return g.ID == id })
}

// ToApprove returns what p lacks to be approved.
func (p Plan) ToApprove() []domain.FieldError {
	var f domain.Checker
	if len(p.Goals) == 0 {
		f.Addf("goals", "is missing")
	}
	if !p.WithPerson && !p.WithFamily {
		f.Addf("withPerson", "must be agreed with the beneficiary, the family or the guardian")
	}
	return f
}

// A PlanView is the plan of a case as its page shows it.
type PlanView struct {
	Current *Record[Plan]  `json:"current,omitempty"` // the approved one in force
	Draft   *Record[Plan]  `json:"draft,omitempty"`   // waits for approval
	Old     []Record[Plan] `json:"old,omitempty"`     // newest first
}

// PlanOf sorts the versions of a plan. The approved one that was approved last
// is in force, wherever that was.
func PlanOf(all []Record[Plan]) PlanView {
	var v PlanView
	list := slices.Clone(all)
	slices.SortStableFunc(list, func(a, b Record[Plan]) int {
		return cmp.Or(b.Data.Approved.Compare(a.Data.Approved), b.Written.Compare(a.Written))
	})
	for _, r := range list {
		switch {
		case r.Data.Approved.IsZero() && v.Draft == nil:
			v.Draft = &r
		case !r.Data.Approved.IsZero() && v.Current == nil:
			v.Current = &r
		default:
			v.Old = append(v.Old, r)
		}
	}
	if v.Draft != nil && v.Current != nil && v.Draft.Written.Before(v.Current.Data.Approved) {
		v.Draft, v.Old = nil, append(v.Old, *v.Draft) // overtaken
	}
	return v
}

// Best returns the plan that shows best what is meant: the one in force, else
// the draft, else nil.
func (v PlanView) Best() *Plan {
	switch {
	case v.Current != nil:
		return &v.Current.Data
	case v.Draft != nil:
		return &v.Draft.Data
	}
	return nil
}

// PlanHead is what a plan says beside its goals.
type PlanHead struct {
	WithPerson bool `json:"withPerson"`
	WithFamily bool `json:"withFamily"`
	Conference ID   `json:"conference,omitempty"`
}

// GoalResult says how a goal of an approved plan ended.
type GoalResult struct {
	Outcome string `json:"outcome"`
	Result  string `json:"result,omitempty"`
}

// Check returns what is wrong with r.
func (r GoalResult) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("outcome", r.Outcome, Outcomes...)
	f.Text("result", r.Result, domain.MaxText)
	return f
}
