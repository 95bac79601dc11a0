package batch

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/programme"
)

// A NewBatch asks for a preview.
type NewBatch struct {
	Action string `json:"action" enum:"service,assign,visit,refer,propose,enrol,close,review"`
	Selection
	BatchInput
}

// A Selection names cases in exactly one of three ways.
type Selection struct {
	Cases  []domain.CaseID `json:"cases,omitempty"`
	Filter *string         `json:"filter,omitempty" doc:"In place of cases: all matches of this query string of the case list"`
	From   string          `json:"from,omitempty" doc:"In place of cases: those of an earlier batch. A preview is replaced"`
}

// BatchInput is what each case gets. Only the field of the action may be set.
type BatchInput struct { //nolint:revive // REST publishes the name without its package
	Workers  []domain.UserID `json:"workers,omitempty" doc:"For assign. Several workers get equal shares"`
	Service  *care.Service   `json:"service,omitempty" doc:"For service. Amount and value are those of one person"`
	Visit    *PlannedVisit   `json:"visit,omitempty" doc:"For visit"`
	Proposal *ProposalTerms  `json:"proposal,omitempty" doc:"For propose"`
	Course   care.ID         `json:"course,omitempty" doc:"For enrol"`
	Closure  *care.Discharge `json:"closure,omitempty" doc:"For close"`
	Meeting  *ReviewMeeting  `json:"meeting,omitempty" doc:"For review"`
}

// A PlannedVisit becomes a task in each case.
type PlannedVisit struct {
	What  string        `json:"what"`
	Due   domain.Day    `json:"due"`
	At    string        `json:"at,omitempty" doc:"Time of day, such as 09:30"`
	Place string        `json:"place,omitempty"`
	For   domain.UserID `json:"for,omitempty" doc:"Left out: the lead of each case"`
}

func (v PlannedVisit) task() care.Task {
	return care.Task{What: v.What, Due: v.Due, At: v.At, Place: v.Place, For: v.For}
}

// ProposalTerms are a programme.NewProposal without its people.
type ProposalTerms struct {
	Programme string           `json:"programme"`
	Partner   domain.BalaiCode `json:"partner" doc:"The code of the office, such as M00001"`
	Basis     domain.Basis     `json:"basis,omitempty" doc:"Left out: consent"`
	BasisWhy  string           `json:"basisWhy,omitempty"`
}

func (p ProposalTerms) forCase(id domain.CaseID) programme.NewProposal {
	return programme.NewProposal{
		Programme: p.Programme, Partner: p.Partner, Basis: p.Basis, BasisWhy: p.BasisWhy, Cases: []domain.CaseID{id},
	}
}

// checkShape requires the input of the action, and no other.
func (in NewBatch) checkShape() error {
	var f domain.Checker
	for _, part := range []struct {
		action, field string
		given         bool
	}{
		{Assign, "workers", len(in.Workers) > 0},
		{RecordService, "service", in.Service != nil},
		{ScheduleVisit, "visit", in.Visit != nil},
		{Propose, "proposal", in.Proposal != nil},
		{Enrol, "course", in.Course != ""},
		{Close, "closure", in.Closure != nil},
		{Review, "meeting", in.Meeting != nil},
	} {
		switch needed := part.action == in.Action; {
		case needed && !part.given:
			f.Addf(part.field, "is missing")
		case !needed && part.given:
			f.Addf(part.field, "does not go with this action")
		}
	}
	return domain.JoinFieldErrors(f...)
}

// check reports at its field what would otherwise be the reason to leave out everybody.
func (in NewBatch) check(tx domain.Tx, today domain.Day) (err error) {
	if err := in.checkShape(); err != nil {
		return err
	}
	var f domain.Checker
	switch in.Action {
	case Assign:
		err = checkStaff(tx, &f, "workers", in.Workers, true)
	case RecordService:
		f.Within("service", in.Service.Check())
		checkNotFuture(&f, "service.day", in.Service.Day, today)
	case ScheduleVisit:
		f.Within("visit", in.Visit.task().Check())
		if in.Visit.For != "" {
			err = checkStaff(tx, &f, "visit.for", []domain.UserID{in.Visit.For}, false)
		}
	case Propose:
		err = in.Proposal.check(tx, &f)
	case Review:
		err = in.Meeting.check(tx, &f, today)
	case Enrol:
		f.NeedID("course", string(in.Course))
	case Close:
		f.Within("closure", in.Closure.Check())
		checkNotFuture(&f, "closure.day", in.Closure.Day, today)
		if in.Closure.Reason == care.EndedByDeath {
			f.Addf("closure.reason", "record a death in the person's own case")
		}
	}
	if err != nil {
		return err
	}
	return domain.JoinFieldErrors(f...)
}

func checkNotFuture(f *domain.Checker, field string, day, today domain.Day) {
	if day.Valid() && day > today {
		f.Addf(field, "is in the future")
	}
}

func checkStaff(tx domain.Tx, f *domain.Checker, field string, ids []domain.UserID, leads bool) error {
	for i, id := range ids {
		if !domain.IsID(string(id)) {
			f.Addf(field, "is not an id")
			return nil
		}
		account, faults, err := domain.MayWork(tx, field, id, leads)
		switch {
		case err != nil:
			return err
		case account.ID == "":
			f.Addf(field, "is not the account of a colleague")
			return nil
		case slices.Contains(ids[:i], id):
			f.Addf(field, "is there twice")
			return nil
		}
		*f = append(*f, faults...)
	}
	return nil
}

func (p ProposalTerms) check(tx domain.Tx, f *domain.Checker) error {
	own, err := caseload.OwnProgrammes(tx)
	f.OneOf("proposal.programme", p.Programme, append(caseload.BuiltInProgrammes(), own...)...)
	if !partner.IsPartner(p.Partner) {
		f.Addf("proposal.partner", "is not in the list")
	}
	f.Text("proposal.basis", string(p.Basis), domain.MaxValue)
	if p.BasisWhy != "" || p.Basis != "" && p.Basis != domain.ByConsent {
		f.Need("proposal.basisWhy", p.BasisWhy, domain.MaxValue)
	}
	return err
}
