package programme

import (
	"cmp"
	"context"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

// A ProposalAnswer ends the wait of some people of a proposal.
type ProposalAnswer struct {
	Cases  []domain.CaseID `json:"cases"`
	Answer string          `json:"answer" doc:"granted or refused by the office, or withdrawn by the balai"`
	Day    domain.Day      `json:"day,omitempty" doc:"Left out: today"`
	Remark string          `json:"remark,omitempty" doc:"Goes into the case of each of them: name nobody"`
}

// MaxRemark is the length of the longest remark.
const MaxRemark = 200

func (in ProposalAnswer) check() error {
	var f domain.Checker
	checkCases(&f, in.Cases)
	f.OneOf("answer", in.Answer, Granted, Refused, Withdrawn)
	f.Day("day", in.Day)
	f.Text("remark", in.Remark, MaxRemark)
	return domain.JoinFieldErrors(f...)
}

// Answer writes an answer into the case of each person, or takes them off a draft. A draft without
// people is deleted.
func (s *Service) Answer(ctx context.Context, by domain.Actor, id string, in ProposalAnswer) error {
	in.Day = cmp.Or(in.Day, s.cfg.Today())
	return s.cfg.WriteVia(ctx, by, domain.AddToCase, ofProposal, func(tx *domain.GuardedTx) error {
		if err := cmp.Or(tx.May(domain.Find, nil), in.check()); err != nil {
			return err
		}
		b, members, err := load(tx, id)
		if err != nil {
			return err
		}
		for _, of := range in.Cases {
			m, found := domain.First(members, func(m member) bool { return m.Case == of })
			if !found { // one refusal for both: it must not tell who is listed
				return domain.Forbidden.Because("this case is not in the proposal, or you may not read it")
			}
			if err := s.answerOne(tx, by, &b, m, in); err != nil {
				return err
			}
		}
		return nil
	})
}

func (s *Service) answerOne(tx *domain.GuardedTx, by domain.Actor, b *Batch, m member, in ProposalAnswer) error {
	act := domain.AddToCase
	if tx.May(act, &m.c) != nil {
		act = domain.PrepareOffer // the head answers for what the head signs
	}
	state, _, err := m.Standing(tx)
	if err := cmp.Or(err, tx.May(act, &m.c)); err != nil {
		return err
	}
	line := by.Did(act, ofProposal) // for what leaves no outcome in the case
	line.Case, line.Person = m.Case, m.c.Person
	outcome := caseload.Outcome{Programme: b.Programme, State: caseload.OutcomeNone, Day: in.Day, Source: b.Office}
	switch withdraws := in.Answer == Withdrawn; {
	case withdraws && state == Draft:
		if err := b.remove(tx, m.Case); err != nil {
			return err
		}
		return s.cfg.Record(tx, line)
	case withdraws && state == LeftOut:
		m.State = Withdrawn
		if err := m.save(tx); err != nil {
			return err
		}
		return s.cfg.Record(tx, line)
	case state != Sent:
		return domain.Conflict.Because("%s does not wait for an answer to this proposal", m.c.Number)
	case in.Day < m.Sent:
		return domain.JoinFieldErrors(domain.FieldError{Field: "day", Words: "is before the day of the letter"})
	case withdraws:
		m.State, outcome.Source = Withdrawn, "Usulan ditarik"
	case in.Answer == Granted:
		outcome.State = caseload.OutcomeGranted
	}
	outcome.Source = strings.TrimSuffix(outcome.Source+": "+in.Remark, ": ")
	_, _, err = s.cfg.Cases.EnterOutcome(tx, by, act, m.Case, outcome)
	if err != nil {
		return err
	}
	return m.save(tx)
}
