package programme

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Shares: s.shares(), Tasks: Tasks()}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Follows(answerDeath),
		Handover:        feature.Follows(func(tx domain.Tx, h feature.Handover) error { return leaveDrafts(tx, h.Case.ID) }),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("offices often answer after the person has gone home"),
		Joined:          feature.Follows(answerJoined),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("waits gives a proposal to the chiefs when its worker has left"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("the term stands in the letter"),
		Retracted:       feature.Ignore[feature.Retracted]("a draft reads the case as it is, and package datarights tells of a signed list"),
	}
}

// answerDeath takes the person off all drafts. A signed list is printed without them, and waits asks
// the head to tell the office.
func answerDeath(tx domain.Tx, d feature.Death) error {
	if d.Case.Died == "" {
		return nil
	}
	return leaveDrafts(tx, d.Case.ID)
}

func leaveDrafts(tx domain.Tx, id domain.CaseID) error {
	all, err := NomineesTable.Rows(tx, id)
	if err != nil {
		return err
	}
	for _, n := range all {
		if n.State == Draft {
			if err := n.leaveDraft(tx); err != nil {
				return err
			}
		}
	}
	return nil
}

func (n Nomination) leaveDraft(tx domain.Tx) error {
	var b Batch
	if found, err := ProposalsTable.Get(tx, domain.NodeOwner, n.Proposal, &b); err != nil || !found {
		return err
	}
	return b.remove(tx, n.Case)
}

// remove takes a case off a draft. A draft without people is deleted.
func (b *Batch) remove(tx domain.Tx, id domain.CaseID) error {
	b.Cases = slices.DeleteFunc(b.Cases, func(one domain.CaseID) bool { return one == id })
	if err := tx.Delete(table.Nominees, string(id), b.ID); err != nil {
		return err
	}
	return b.save(tx)
}

// answerJoined leaves one person one proposal for each programme: the one that is signed, else the
// first.
func answerJoined(tx domain.Tx, j feature.Joined) error {
	cases, err := domain.CasesIncludingConfidential(tx, j.Cases[0])
	if err != nil || j.Apart {
		return err
	}
	var open []member
	for _, c := range cases {
		all, also := NomineesTable.Rows(tx, c.ID)
		err = errors.Join(err, also)
		for _, n := range all {
			state, _, also := n.Standing(tx)
			if err = errors.Join(err, also); c.State != domain.HandedOver && (state == Draft || state == Sent) {
				open = append(open, member{n, c})
			}
		}
	}
	slices.SortStableFunc(open, func(a, b member) int { // "sent" sorts behind "draft"
		return cmp.Or(cmp.Compare(b.State, a.State), a.At.Compare(b.At), cmp.Compare(a.c.Number, b.c.Number))
	})
	sameProgramme := func(a, b member) bool { return a.Programme == b.Programme }
	if err != nil {
		return err
	}
	return feature.Doubles(tx, open, func(m member) domain.Case { return m.c }, sameProgramme, func(m, kept member) error {
		if m.State == Draft {
			return m.leaveDraft(tx)
		}
		if m.Proposal != kept.Proposal { // a second letter has to be answered or withdrawn by people
			return nil
		}
		m.State = Withdrawn
		return m.save(tx)
	})
}

// proposedOtherwise reports whether the person of c waits for a programme in another case that the
// reader may read.
func proposedOtherwise(r *domain.GuardedTx, c domain.Case, programme string) (bool, error) {
	all, err := c.OwnCases(r)
	if err != nil {
		return false, err
	}
	for _, other := range all[1:] {
		if _, readable, err := r.Listed(domain.ReadCase, other.ID); err != nil {
			return false, err
		} else if !readable || other.Died != "" {
			continue
		}
		if pending, err := Pending(r, other.ID, programme); err != nil || pending {
			return pending, err
		}
	}
	return false, nil
}
