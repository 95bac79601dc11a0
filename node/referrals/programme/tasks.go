package programme

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/todo"
)

// The kinds of TaskItem about proposals for programmes.
const (
	ProposalToSign  = "proposal sign"
	ProposalSilent  = "proposal silent"   // the office has not answered in time
	ProposalLeftOut = "proposal left out" // the letter went without this person
)

var taskKinds = map[string]todo.Kind{
	ProposalToSign:  {Harm: todo.HarmCare},
	ProposalSilent:  {Harm: todo.HarmCare},
	ProposalLeftOut: {Harm: todo.HarmCare},
}

// Tasks returns what the feature adds to the task lists.
func Tasks() todo.Provider {
	return todo.Provider{
		Kinds: taskKinds,
		Sources: []todo.Source{
			todo.Rows(ProposalsTable.ReadOnly, ofDraftProposal, 0),
			todo.Rows(NomineesTable.ReadOnly, ofNomination, todo.UnderCases|todo.OutlivesDeath),
		},
	}
}

// ofDraftProposal lets a draft wait for the head once, however many people it names.
func ofDraftProposal(r *todo.Reader, b Batch) ([]todo.Task, error) {
	if b.State != Draft {
		return nil, nil
	}
	e := todo.TaskItem{Kind: ProposalToSign, Words: Title(b.Programme), Path: "/usulan/" + b.ID, Since: b.At}
	who := todo.Assignees{Roles: []domain.Role{domain.Head}}
	if b.Secret {
		c, err := r.About(b.Cases[0])
		if err != nil || c == nil || c.State == domain.HandedOver {
			return nil, err
		}
		e.Case, e.Number, who.May = c.ID, c.Number, domain.ReadCase
	}
	return []todo.Task{{TaskItem: e, For: who}}, nil
}

// ofNomination also looks at a nomination that was answered. That answer is a record of the case, and the
// person waits again if somebody corrects it or undoes its import.
func ofNomination(r *todo.Reader, n Nomination) ([]todo.Task, error) {
	c, err := r.About(n.Case)
	if err != nil || c == nil {
		return nil, err
	}
	state, _, err := n.Standing(r.Tx)
	e := todo.TaskItem{Case: c.ID, Number: c.Number, Words: Title(n.Programme), Path: "/usulan/" + n.Proposal, Since: n.At}
	switch {
	case c.State == domain.HandedOver:
	case state == Sent:
		if stop, err := r.OfPaper(e, disclosure.Office(r.Balai, n.Partner, "", n.Basis)); err != nil || stop != nil {
			return stop, err
		}
		e.Kind, e.Due = ProposalSilent, n.Due.Plus(1).In(r.Zone).Add(-time.Minute)
	case state == LeftOut && c.Died == "":
		e.Kind = ProposalLeftOut
	}
	if e.Kind == "" {
		return nil, err
	}
	return []todo.Task{{TaskItem: e, For: r.Staff.FirstActiveOrChiefs(domain.ReadCase, c.Lead, n.By), From: e.Due}}, err
}
