package caseload

import (
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
)

// An Overview is one case as its page shows it.
type Overview struct {
	Case      domain.Case   `json:"case"`
	Person    domain.Person `json:"person"`
	Notes     int           `json:"notes"` // how many
	Documents int           `json:"documents"`
	Consents  int           `json:"consents"`
	Stub      *Stub         `json:"stub,omitempty"` // of a case handed over
	Initials  string        `json:"initials,omitempty" doc:"Of the person, instead of all else about them: the case was handed over"`
	Also      []domain.Card `json:"also,omitempty"` // other cases of the same person, and of persons joined to it
	Likely    int           `json:"likely,omitempty" doc:"For a case from another balai: how many here are likely of the same person and not decided about"`

	Danger     danger.Mark `json:"danger,omitzero"`
	Protection Protection  `json:"protection,omitzero" doc:"From all cases of the person"`
	Review     CaseReview  `json:"review,omitzero"`

	SenderNumbers []string `json:"senderNumbers,omitempty" doc:"Under which an SLRT or another office sent the person"`

	Held        string          `json:"held,omitempty" doc:"Why only addenda are possible now, though the case is open here"`
	May         []domain.Action `json:"may,omitempty"` // what the reader may do to it, of caseActions
	Agreed      bool            `json:"agreed"`        // there is an agreement
	Beneficiary bool            `json:"beneficiary,omitempty" doc:"The person is or was a beneficiary (PM), not only a prospective one"`

	Checking bool `json:"checking,omitempty" doc:"The node was restored or has just started, so the state of the case may be out of date"`
}

// caseActions are the actions that a page of a case offers.
var caseActions = []domain.Action{domain.WriteCase, domain.AddToCase, domain.Assign, domain.PrepareOffer, domain.Offer, domain.Export, domain.ReadAudit}

// actionsOn returns those of caseActions that are of use to by: nothing can be sent of a restricted person.
func (cs *Cases) actionsOn(tx domain.Tx, by domain.Actor, c domain.Case) (may []domain.Action, err error) {
	person, err := disclosure.Of(tx, c.ID)
	if err != nil {
		return nil, err
	}
	for _, act := range caseActions {
		sends := act == domain.PrepareOffer || act == domain.Offer || act == domain.Export
		switch err := cs.authorizer.Check(tx, withStepUp(by), act, &c); {
		case err != nil && !errors.Is(err, domain.Forbidden):
			return nil, err
		case err == nil && (!sends || !person.Restricted):
			may = append(may, act)
		}
	}
	return may, nil
}

// Editable reports whether more than addenda is possible now.
func (o Overview) Editable() bool { return o.Case.Editable() == nil && o.Held == "" }

// Can reports whether the reader may do act.
func (o Overview) Can(act domain.Action) bool { return slices.Contains(o.May, act) }

// A Stub is what a balai knows of a case it handed over: where it went, when,
// and whom to call.
type Stub struct {
	Case    domain.CaseID    `json:"case"`
	Handoff domain.HandoffID `json:"handoff"`
	To      domain.BalaiCode `json:"to"`
	Epoch   uint64           `json:"epoch"` // custody epoch that began with it
	At      time.Time        `json:"at"`    // when it was received there, ledger time
	Contact string           `json:"contact,omitempty"`

	// These two are never stored: they come from the ledger when the case is read.
	MovedOn bool             `json:"movedOn,omitempty" doc:"The case has left the balai to since"`
	Now     domain.BalaiCode `json:"now,omitempty" doc:"Where it has moved on to; absent if the case is hidden or restricted here"`

	NoHandover bool `json:"-"` // the transfer to this balai ended without one, so the case has never left To
}

var stubsTable = stored.Table[Stub]{Name: table.Stubs}
