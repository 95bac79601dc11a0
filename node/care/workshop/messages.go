package workshop

import (
	"regexp"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

const (
	kindOrder    peerqueue.Kind = "workshop order"
	kindProgress peerqueue.Kind = "workshop progress"
	kindCheck    peerqueue.Kind = "workshop check"
)

// An orderMessage is all that a workshop learns. It comes again with new measures, or to
// withdraw the order: one kind, so that a withdrawal cannot overtake its order.
type orderMessage struct {
	Order     string     `json:"order"`
	Withdrawn bool       `json:"withdrawn,omitempty"`
	Device    string     `json:"device,omitempty"`
	AgeBand   string     `json:"ageBand,omitempty"`
	Sex       string     `json:"sex,omitempty"`
	Asked     domain.Day `json:"asked,omitempty"`
	Measured  domain.Day `json:"measured,omitempty"`
	Measures  string     `json:"measures,omitempty"`

	MeasuresAt time.Time `json:"measuresAt,omitzero"` // Order.MeasuresAt

	// Again marks an order that is said again, with the last progress that was heard of it.
	Again   bool      `json:"again,omitempty"`
	Heard   care.Work `json:"heard,omitzero"`
	HeardOf time.Time `json:"heardOf,omitzero"` // progress.Changed
	// Unknown marks a withdrawal that answers progress which was said again: nobody here waits for it.
	Unknown bool `json:"unknown,omitempty"`
}

var ageBand = regexp.MustCompile(`^(\d\d?(-\d\d?|\+))?$`)

func (m orderMessage) check() error {
	f := domain.Checker(care.Work{Measured: m.Measured, Measures: m.Measures}.Check())
	f.NeedID("order", m.Order)
	f.Within("heard", m.Heard.Check())
	f.OneOfOrEmpty("sex", m.Sex, "L", "P")
	if !m.Withdrawn {
		f.NeedDay("asked", m.Asked)
	}
	if max(m.HeardOf.Year(), m.MeasuresAt.Year()) > 2999 {
		f.Addf("heardOf", "is in the future")
	}
	if !ageBand.MatchString(m.AgeBand) {
		f.Addf("ageBand", "is not an age band")
	}
	return domain.JoinFieldErrors(f...)
}

// An orderCheck takes the place of an order that may not be said again, and tells nothing of the
// person. It is refused if the workshop has lost the order, or a change of it.
type orderCheck struct {
	Order   string    `json:"order"`
	HeardOf time.Time `json:"heardOf,omitzero"` // progress.Changed

	MeasuresAt time.Time `json:"measuresAt,omitzero"`
}

// progress is the whole state of an order at its workshop.
type progress struct {
	Order string    `json:"order"`
	State string    `json:"state"`
	Work  care.Work `json:"work"`

	Changed    time.Time `json:"changed,omitzero"` // Order.Changed
	MeasuresAt time.Time `json:"measuresAt,omitzero"`
	Again      bool      `json:"again,omitempty"`
}

func (m progress) check() error {
	f := domain.Checker(m.Work.Check())
	if m.MeasuresAt.Year() > 2999 {
		f.Addf("measuresAt", "is in the future")
	}
	f.NeedID("order", m.Order)
	f.OneOf("state", m.State, care.ProvisionStates(care.ProvisionAid)...)
	return domain.JoinFieldErrors(f...)
}
