package tasklist

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/referrals/programme"
)

// The kinds of TaskItem about proposals for programmes.
const (
	ProposalToSign  = "proposal sign"
	ProposalSilent  = "proposal silent"   // the office has not answered in time
	ProposalLeftOut = "proposal left out" // the letter went without this person
)

// ofProposal lets a draft wait for the head once, however many people it names.
func (r *reader) ofProposal(t *entry, b programme.Batch) ([]AssignedTask, error) {
	if b.State != programme.Draft {
		return nil, nil
	}
	e := TaskItem{Kind: ProposalToSign, Words: programme.Title(b.Programme), Path: "/usulan/" + b.ID, Since: b.At}
	who := Assignees{Roles: []domain.Role{domain.Head}}
	if b.Secret {
		c, err := r.about(t, b.Cases[0])
		if err != nil || c == nil || c.State == domain.HandedOver {
			return nil, err
		}
		e.Case, e.Number, who.May = c.ID, c.Number, domain.ReadCase
	}
	return []AssignedTask{{TaskItem: e, For: who}}, nil
}

// ofNomination follows the case even after the answer. That answer is a record of the case, and the
// person waits again if somebody corrects it or undoes its import.
func (r *reader) ofNomination(t *entry, n programme.Nomination) ([]AssignedTask, error) {
	c, err := r.about(t, n.Case)
	if err != nil || c == nil {
		return nil, err
	}
	t.followsCase = true
	state, _, err := n.Standing(r.tx)
	e := TaskItem{Case: c.ID, Number: c.Number, Words: programme.Title(n.Programme), Path: "/usulan/" + n.Proposal, Since: n.At}
	switch {
	case c.State == domain.HandedOver:
	case state == programme.Sent:
		if stop, err := r.ofPaper(e, disclosure.Office(r.cfg.Balai, n.Partner, "", n.Basis)); err != nil || stop != nil {
			return stop, err
		}
		e.Kind, e.Due = ProposalSilent, n.Due.Plus(1).In(r.cfg.Zone).Add(-time.Minute)
	case state == programme.LeftOut && c.Died == "":
		e.Kind = ProposalLeftOut
	}
	if e.Kind == "" {
		return nil, err
	}
	return []AssignedTask{{TaskItem: e, For: r.staff.firstActiveOrChiefs(domain.ReadCase, c.Lead, n.By), From: e.Due}}, err
}
