package care

import (
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// The short lists of services. They are stored and travel: add, never rename.
var (
	// ProvisionKinds are what takes more than one day to provide.
	ProvisionKinds = []string{ProvisionAid, ProvisionTraining}
	// CivilKinds are the papers of the civil registry (adminduk).
	CivilKinds = []string{"nik", "ktp", "kk", "akta", "kia"}
	// CivilStates are how far such a paper is.
	CivilStates = []string{"belum ada", "diajukan", "direkam", "terbit"}
	// ProgrammeCodes are the social programmes somebody may take part in.
	ProgrammeCodes = []string{"PKH", "Sembako", "PBI-JK", "PIP", "DTSEN", "KIP", "KKS", "KPD", "ATENSI YAPI", "lainnya"}
	// ProgrammeStates are what is known of it. Only "terverifikasi" and
	// "diterima" were seen by somebody.
	ProgrammeStates = []string{"diakui", "terverifikasi", "diusulkan", "diterima", "tidak"}
	// IncidentKinds are what staff must report to their superiors (kejadian khusus).
	IncidentKinds = []string{"sakit", "berkelahi", "meninggalkan balai", "meninggal", "kekerasan", "lainnya"}
)

// The kinds of a Provision.
const (
	ProvisionAid      = "alat bantu"
	ProvisionTraining = "vokasional"
)

// provisionStates are the steps of each kind, in order, the last one for what
// came to nothing.
var provisionStates = map[string][]string{
	ProvisionAid:      {Asked, Made, HandedOver, Cancelled},
	ProvisionTraining: {"mengikuti", "lulus", "bekerja", "usaha", "berhenti"},
}

// ProvisionStates returns the states of a kind of provision in their order.
func ProvisionStates(kind string) []string { return provisionStates[kind] }

// A Service is one service event (F5, F6): what was given, when and by whom.
type Service struct {
	Day       domain.Day `json:"day"`
	Component string     `json:"component"`
	Activity  string     `json:"activity"`
	Base      string     `json:"base"`
	Goal      ID         `json:"goal,omitempty"` // line of the approved plan; "": given without one
	Provider  string     `json:"provider,omitempty"`
	Partner   string     `json:"partner,omitempty"`
	Amount    int        `json:"amount,omitempty"` // how often or how much, in Unit
	Unit      string     `json:"unit,omitempty"`
	Remark    string     `json:"remark,omitempty"`

	Item  string `json:"item,omitempty" doc:"What was handed over, such as a wheelchair; amount is its quantity"`
	Value int64  `json:"value,omitempty" doc:"Of the whole quantity, in whole rupiah"`

	Course ID     `json:"course,omitempty" readOnly:"true" doc:"The course whose attendance this records"`
	Why    string `json:"why,omitempty" doc:"Why aid is changed; needed once its report is signed. It is kept with the change, not here"`
}

var ServicesTable = stored.Table[Record[Service]]{Name: table.Services}

// Check returns what is wrong with s.
func (s Service) Check() []domain.FieldError {
	var f domain.Checker
	f.NeedDay("day", s.Day)
	f.OneOf("component", s.Component, Components...)
	f.Need("activity", s.Activity, domain.MaxValue)
	f.OneOf("base", s.Base, Bases...)
	f.ID("goal", string(s.Goal))
	f.Text("provider", s.Provider, domain.MaxValue)
	f.Text("partner", s.Partner, domain.MaxValue)
	if s.Amount < 0 || s.Amount > 1_000_000 {
		f.Addf("amount", "must be 0 to 1,000,000")
	}
	f.Text("item", s.Item, domain.MaxValue)
	if s.Value < 0 || s.Value > 1_000_000_000_000 {
		f.Addf("value", "must be 0 to 1,000,000,000,000 rupiah")
	}
	f.Text("unit", s.Unit, domain.MaxValue)
	f.ID("course", string(s.Course))
	f.Text("why", s.Why, domain.MaxValue)
	f.Text("remark", s.Remark, domain.MaxText)
	return f
}

// A Provision is an assistive device or a training on its way: asked for, in
// the making, delivered. Its dates make the waiting list and the report.
type Provision struct {
	Kind    string     `json:"kind"`
	Item    string     `json:"item"`
	State   string     `json:"state"`
	Since   domain.Day `json:"since"`           // when it came to this state
	Asked   domain.Day `json:"asked,omitempty"` // when it began; kept by the node
	Goal    ID         `json:"goal,omitempty"`
	Partner string     `json:"partner,omitempty"` // workshop, school, employer
	Remark  string     `json:"remark,omitempty"`  // measures, hours, wage

	// The workshop and the courses keep these; an edit of the record leaves them as they are.
	Work      Work        `json:"workshop,omitzero" readOnly:"true"`
	Order     DeviceOrder `json:"order,omitzero" readOnly:"true"`
	Course    ID          `json:"course,omitempty" readOnly:"true"`
	Continues ID          `json:"continues,omitempty" readOnly:"true" doc:"The record of the balai that had the case before"`

	Passed domain.Day `json:"passed,omitempty" readOnly:"true" doc:"When a training was completed, if the person has found work since"`
}

var ProvisionsTable = stored.Table[Record[Provision]]{Name: table.Provisions}

// Check returns what is wrong with p.
func (p Provision) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("kind", p.Kind, ProvisionKinds...)
	if states := provisionStates[p.Kind]; states != nil {
		f.OneOf("state", p.State, states...)
	}
	f.Need("item", p.Item, domain.MaxValue)
	f.NeedDay("since", p.Since)
	f.Day("asked", p.Asked)
	p.checkKept(&f)
	f.ID("goal", string(p.Goal))
	f.Text("partner", p.Partner, domain.MaxValue)
	f.Text("remark", p.Remark, domain.MaxText)
	return f
}

// An Incident is something out of the ordinary (kejadian khusus).
type Incident struct {
	Day     domain.Day `json:"day"`
	Kind    string     `json:"kind"`
	Place   string     `json:"place,omitempty"`
	Account string     `json:"account"` // what happened
	Done    string     `json:"done,omitempty"`
	Told    string     `json:"told,omitempty"` // family, police, hospital, head
}

var CareIncidentsTable = stored.Table[Record[Incident]]{Name: table.CareIncidents}

// Check returns what is wrong with i.
func (i Incident) Check() []domain.FieldError {
	var f domain.Checker
	f.NeedDay("day", i.Day)
	f.OneOf("kind", i.Kind, IncidentKinds...)
	f.Text("place", i.Place, domain.MaxValue)
	f.Need("account", i.Account, domain.MaxText)
	f.Text("done", i.Done, domain.MaxText)
	f.Text("told", i.Told, domain.MaxValue)
	return f
}

// A CivilPaper is one paper of the civil registry that a person gets while being served: without a
// NIK there is no health insurance, and so no hospital care.
type CivilPaper struct {
	Kind   string     `json:"kind"`
	State  string     `json:"state"`
	Since  domain.Day `json:"since"`            // when it came to this state
	Office string     `json:"office,omitempty"` // civil registry of which regency
	Remark string     `json:"remark,omitempty"`
}

var CivilPapersTable = stored.Table[Record[CivilPaper]]{Name: table.CivilPapers}

// Check returns what is wrong with p.
func (p CivilPaper) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("kind", p.Kind, CivilKinds...)
	f.OneOf("state", p.State, CivilStates...)
	f.NeedDay("since", p.Since)
	f.Text("office", p.Office, domain.MaxValue)
	f.Text("remark", p.Remark, domain.MaxText)
	return f
}

// A Programme is what is known of somebody's part in a social programme. It
// never decides whether somebody is served.
type Programme struct {
	Code   string     `json:"code"`
	Name   string     `json:"name,omitempty" doc:"Of a programme with the code lainnya"`
	State  string     `json:"state"`
	Seen   domain.Day `json:"seen"` // when this was last looked up
	Source string     `json:"source,omitempty"`
	Number string     `json:"number,omitempty"`
	Decile int        `json:"decile,omitempty"` // of DTSEN, 1 to 10; 0: not known
}

var ProgrammesTable = stored.Table[Record[Programme]]{Name: table.Programmes}

// Check returns what is wrong with p.
func (p Programme) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("code", p.Code, ProgrammeCodes...)
	f.Text("name", p.Name, domain.MaxValue)
	f.OneOf("state", p.State, ProgrammeStates...)
	f.NeedDay("seen", p.Seen)
	f.Text("source", p.Source, domain.MaxValue)
	f.Text("number", p.Number, domain.MaxValue)
	if p.Decile < 0 || p.Decile > 10 {
		f.Addf("decile", "must be 1 to 10")
	}
	return f
}
