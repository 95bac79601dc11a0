package domain

import (
	"slices"
	"time"
)

// An Intake is what the front desk knows when it opens a case (form F1). Only
// Urgency and Basis are required: no NIK, no name, no network, no other balai.
type Intake struct {
	Claims          []IdentityDetail       `json:"claims,omitempty"`
	Unborn          bool                   `json:"unborn,omitempty"` // the child is not yet born
	Mother          CaseID                 `json:"mother,omitempty"` // case of the mother, if she is registered here
	Again           CaseID                 `json:"again,omitempty"`  // an earlier case of the same person here: this is a new episode
	Mode            Mode                   `json:"mode,omitempty"`
	Cluster         string                 `json:"cluster,omitempty"`
	PPKS            []string               `json:"ppks,omitempty"`
	Ragam           []string               `json:"ragam,omitempty"`
	Confidentiality []ConfidentialityGroup `json:"secrecy,omitempty"`
	Urgency         Urgency                `json:"urgency"`
	Basis           Basis                  `json:"basis"`
	Source          string                 `json:"source,omitempty"`
	Need            string                 `json:"need,omitempty"`
	Alert           string                 `json:"alert,omitempty"` // what must be known at once about the person
	Lead            UserID                 `json:"lead,omitempty"`  // empty: the social worker who opens it
	Unit            string                 `json:"unit,omitempty"`  // empty: the unit of whoever opens it
	At              time.Time              `json:"at,omitzero"`     // when the person came; zero: now. Paper is typed in later

	// AlreadyWaits is for somebody whom the balai has met or been asked about. A merged balai still registers
	// them, so that they reach its successor as a case.
	AlreadyWaits bool `json:"-"`
}

// Case returns the content of the case that in asks for, in the secrecy groups of its
// categories.
func (in Intake) Case() Case {
	return Case{
		State:           Open,
		Stage:           Access,
		Mode:            in.Mode,
		Cluster:         in.Cluster,
		PPKS:            in.PPKS,
		Ragam:           in.Ragam,
		Confidentiality: in.Confidentiality,
		Urgency:         in.Urgency,
		Basis:           in.Basis,
		Source:          in.Source,
		Need:            in.Need,
		Alert:           in.Alert,
		Lead:            in.Lead,
		Unit:            in.Unit,
		Opened:          in.At,
	}.WithConfidentiality(Case{})
}

// Check returns what is wrong with in.
func (in Intake) Check(known Known) []FieldError {
	f := Checker(in.Case().Check(known))
	f = append(f, CheckIdentityDetails("claims", in.Claims)...)
	f.ID("mother", string(in.Mother))
	f.ID("again", string(in.Again))
	if in.Again != "" && (in.Unborn || in.Mother != "") {
		f.Addf("again", "cannot go with unborn or mother: the person is registered already")
	}
	return f
}

// A Warning is a doubt about an intake. It never blocks: people come with what
// they have, and the case is open already.
type Warning struct {
	Field string   `json:"field,omitempty"`
	Code  string   `json:"code"` // for programs: age, sex, ragam, secrecy, nik, region, double
	Words string   `json:"words"`
	Cases []CaseID `json:"cases,omitempty"` // for double: who it may be, best first
}

// A Patch is an edit of a case. A nil field stays as it is.
type Patch struct {
	Mode            *Mode                   `json:"mode,omitempty"`
	Cluster         *string                 `json:"cluster,omitempty"`
	PPKS            *[]string               `json:"ppks,omitempty"`
	Ragam           *[]string               `json:"ragam,omitempty"`
	Confidentiality *[]ConfidentialityGroup `json:"secrecy,omitempty"`
	Urgency         *Urgency                `json:"urgency,omitempty"`
	Basis           *Basis                  `json:"basis,omitempty"`
	Source          *string                 `json:"source,omitempty"`
	Need            *string                 `json:"need,omitempty"`
	Alert           *string                 `json:"alert,omitempty" doc:"What must be known at once about the person; it travels with the file"`
	Lead            *UserID                 `json:"lead,omitempty"`
	Unit            *string                 `json:"unit,omitempty"`
	Why             string                  `json:"why,omitempty" doc:"Why the case leaves a secrecy group, or need not be in that of its categories: at least 20 characters. Only the kepala balai may do that, and changes nothing else with it"`
}

// Loosens reports whether p takes c out of a secrecy group, or says with a reason that
// it need not be in one that its categories belong to.
func (p Patch) Loosens(c Case) bool {
	out := func(s ConfidentialityGroup) bool { return !slices.Contains(*p.Confidentiality, s) }
	return p.Confidentiality != nil && (slices.ContainsFunc(c.Confidentiality, out) || p.Why != "" && slices.ContainsFunc(c.Undecided(), out))
}

// OnlyConfidentiality reports whether p is about the secrecy groups and nothing else.
func (p Patch) OnlyConfidentiality() bool {
	only := p.Confidentiality != nil
	p.Confidentiality, p.Why = nil, ""
	return only && p == Patch{}
}

// CheckWhy returns what is wrong with the reason for leaving a secrecy group.
func (p Patch) CheckWhy() []FieldError {
	var f Checker
	f.Reason("why", p.Why, 20)
	return f
}

// Apply returns c as p wants it. A category that is new brings its secrecy group.
func (p Patch) Apply(c Case) Case {
	was := c
	if p.Loosens(c) {
		c.Cleared = c.calledFor() // Kept removes those it stays in
	}
	set(&c.Mode, p.Mode)
	set(&c.Cluster, p.Cluster)
	set(&c.PPKS, p.PPKS)
	set(&c.Ragam, p.Ragam)
	set(&c.Confidentiality, p.Confidentiality)
	set(&c.Urgency, p.Urgency)
	set(&c.Basis, p.Basis)
	set(&c.Source, p.Source)
	set(&c.Need, p.Need)
	set(&c.Alert, p.Alert)
	set(&c.Lead, p.Lead)
	set(&c.Unit, p.Unit)
	return c.WithConfidentiality(was)
}

func set[T any](field *T, v *T) {
	if v != nil {
		*field = *v
	}
}

// Assigns reports whether p says who has the case, which is Assign and not
// WriteCase in the permission table.
func (p Patch) Assigns() bool { return p.Lead != nil || p.Unit != nil }

// Writes reports whether p changes what the case says.
func (p Patch) Writes() bool {
	p.Lead, p.Unit = nil, nil
	return p != Patch{}
}
