package groups

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/obstacles"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/steps/families"
	"serasi/replication/ledger"
)

// Group returns the handoffs of a group that by may see. See [referral.Groups] for the id.
// The error is NotFound if there are none.
func (svc *Service) Group(ctx context.Context, by domain.Actor, id string) (g referral.HandoffGroup, err error) {
	err = svc.cfg.ReadVia(ctx, by, domain.ReadCase, "handoff", func(r *domain.GuardedTx) error {
		members, err := svc.groupMembers(r, by, id)
		if err != nil {
			return err
		}
		if g, err = svc.viewGroup(r, by, id, members); err != nil {
			return err
		}
		g.Others, err = svc.countOthers(r, by, id, members)
		return err
	})
	return stored.ZeroOnError(g, err)
}

// groupMembers returns the handoffs of a group that by may see, each followed by those of their relatives.
func (svc *Service) groupMembers(r *domain.GuardedTx, by domain.Actor, id string) ([]domain.HandoffID, error) {
	if err := r.May(permission.RightToList, nil); err != nil {
		return nil, err
	}
	if !domain.IsID(id) {
		return nil, record.ErrNoHandoff
	}
	collective, err := svc.cfg.Views.CollectiveHandoffs(r, id)
	if err != nil {
		return nil, err
	}
	pending := slices.Clone(collective)
	if collective == nil {
		pending = append(pending, domain.HandoffID(id))
	}
	var members []domain.HandoffID
	for len(pending) > 0 && len(members) < referral.MaxGroup {
		next := pending[0]
		pending = pending[1:]
		if next == "" || slices.Contains(members, next) || collective != nil && !slices.Contains(collective, next) {
			continue
		}
		relatives, seen, err := svc.relativesTransfers(r, by, next)
		if err != nil {
			return nil, err
		}
		if seen {
			members = append(members, next)
			pending = append(relatives, pending...)
		}
	}
	if len(members) == 0 {
		return nil, record.ErrNoHandoff
	}
	return members, nil
}

func (svc *Service) relativesTransfers(
	r *domain.GuardedTx, by domain.Actor, id domain.HandoffID,
) (ids []domain.HandoffID, seen bool, err error) {
	rec, found, err := record.Load(r, id)
	if !found {
		return nil, false, err
	}
	s, err := svc.cfg.Permissions.VisibilityInList(r, by, rec)
	if s == permission.Hidden || s == permission.Veiled {
		return nil, s == permission.Veiled, err
	}
	if err := svc.cfg.Permissions.Open(r, by, s.Right(rec), rec); err != nil {
		return nil, false, err
	}
	p, err := record.LoadCorrespondence(r, rec)
	if err != nil {
		return nil, false, err
	}
	family, err := svc.cfg.Families.VisibleRelatives(r, by, rec, p)
	for _, one := range family {
		ids = append(ids, one.Link.Handoff)
	}
	return ids, true, err
}

func (svc *Service) viewGroup(
	r *domain.GuardedTx, by domain.Actor, id string, members []domain.HandoffID,
) (referral.HandoffGroup, error) {
	g := referral.HandoffGroup{ID: id}
	for _, member := range members {
		rec, err := record.Need(r, member)
		if err != nil {
			return g, err
		}
		s, err := svc.cfg.Permissions.VisibilityInList(r, by, rec)
		if err != nil {
			return g, err
		}
		h, err := svc.cfg.Views.ListItem(r, by, rec, s)
		if err == nil && s != permission.Veiled {
			r.AlsoAboutHandoff(rec.ID, rec.Case)
			h, err = svc.cfg.Views.View(r, by, member)
		}
		if err != nil {
			return g, err
		}
		g.Handoffs = append(g.Handoffs, h)
		if !rec.HasEnded() {
			g.Beds += h.BedsNeeded()
		}
	}
	return g, nil
}

// ActOnGroup takes a step for several people in one transaction, so a crash leaves it done for all or
// for none. Each gets their own command in the outbox. Whoever has had the same step is skipped.
//
// The conditions are those of Act, and for a plan those of AddNote. The faults of a refusal name each
// person that it concerns by [referral.PersonField].
func (svc *Service) ActOnGroup(
	ctx context.Context, by domain.Actor, id string, phase referral.Phase, in referral.GroupStep,
) (referral.HandoffGroup, error) {
	if phase.Acts() == nil {
		return referral.HandoffGroup{}, domain.Invalid.Because("there is no such step of a handoff")
	}
	usual, _ := ledger.ParseAct(phase.Acts()[0])
	step := groupStep{Service: svc, by: by, phase: phase, in: in, right: permission.RightFor[usual], acts: families.PlannedActs{}}
	if phase == referral.PhasePlan {
		step.right = domain.PrepareOffer
	}
	if err := step.begin(ctx, id); err != nil {
		return referral.HandoffGroup{}, err
	}
	var ends []func(error)
	for member, a := range step.acts {
		if phase != referral.PhasePlan {
			ends = append(ends, svc.cfg.TraceStep(member, "decide "+a.Act.String()))
		}
	}
	err := svc.cfg.WriteVia(ctx, by, step.right, string(phase), step.write)
	for _, end := range ends {
		end(err)
	}
	if err != nil {
		return referral.HandoffGroup{}, err
	}
	svc.cfg.FailPoint("act.queued")
	return svc.Group(ctx, by, id)
}

// groupStep is one call of ActOnGroup.
type groupStep struct {
	*Service
	by    domain.Actor
	phase referral.Phase
	in    referral.GroupStep
	right domain.Action
	acts  families.PlannedActs
}

// begin checks that the people belong to the group, and notes the act for each.
func (s groupStep) begin(ctx context.Context, id string) error {
	var members []domain.HandoffID
	err := s.cfg.ReadVia(ctx, s.by, domain.ReadCase, "handoffs", func(r *domain.GuardedTx) (err error) {
		members, err = s.groupMembers(r, s.by, id)
		return err
	})
	if err := cmp.Or(err, domain.JoinFieldErrors(s.in.Check(s.phase)...), s.cfg.Replica.Writable()); err != nil {
		return err
	}
	for _, p := range s.in.People {
		if !slices.Contains(members, p.Handoff) {
			return domain.JoinFieldErrors(domain.FieldError{Field: referral.PersonField(p.Handoff), Words: "is not in this group"})
		}
		if err := s.cfg.Steps.WaitUntilPulled(ctx, p.Handoff); err != nil {
			return err
		}
		a, _ := ledger.ParseAct(cmp.Or(p.Act, s.phase.Acts()[0]))
		s.acts[p.Handoff] = families.PlannedAct{Act: a, Separation: envelope.Clip(p.Said.Separation, record.MaxField)}
	}
	return nil
}

func (s groupStep) write(r *domain.GuardedTx) error {
	var refused obstacles.Refusals
	for _, p := range s.in.People {
		if err := s.cfg.Permissions.EndLine(r); err != nil {
			return err
		}
		rec, err := permission.NamedRecord(r, p.Handoff)
		if err != nil {
			return err
		}
		if err := s.cfg.Permissions.Open(r, s.by, s.right, rec); err != nil {
			return err
		}
		a := s.acts[rec.ID].Act
		said := p.Said.WithShared(s.in.All, a.String())
		if s.phase == referral.PhasePlan {
			err = s.plan(r, rec, said)
		} else {
			err = s.take(r, rec, a, said)
		}
		if err := refused.Add(referral.PersonField(rec.ID), err); err != nil {
			return err
		}
	}
	return refused.Err()
}

func (s groupStep) take(r *domain.GuardedTx, rec record.Record, a ledger.Act, said referral.StepInput) error {
	r.Line.What = a.String()
	waiting, busy, err := outbox.PendingAct(r, rec.ID)
	if err != nil {
		return err
	}
	if busy && waiting.LedgerAct() == a && waiting.State == outbox.Pending || !busy && rec.Last == a.String() {
		r.Line.What += ", repeated"
		return nil
	}
	if err := s.cfg.Disclosure.MayTake(r, rec, a, domain.Visible(said.Text) != ""); err != nil {
		return err
	}
	if err := s.cfg.Steps.QueueActWith(r, s.by, rec, a, said, s.acts); err != nil {
		return err
	}
	if err := s.cfg.Drafts.NoteSigned(r, rec, a, said); err != nil {
		return err
	}
	if err := s.cfg.Drafts.EndOverruled(r, s.by, rec, a, said.Worker); err != nil {
		return err
	}
	if err := s.cfg.Notes.TellDifferences(r, rec.ID, said.Form); err != nil {
		return err
	}
	h, err := s.cfg.Views.View(r, s.by, rec.ID)
	if err != nil {
		return err
	}
	return s.cfg.Steps.WriteLetter(r, s.by, h, a.String(), said)
}

func (s groupStep) plan(r *domain.GuardedTx, rec record.Record, said referral.StepInput) error {
	r.Line.What = "handoff note"
	plan := referral.NewHandoffNote{Kind: referral.NotePlanned, When: s.in.When, Escort: said.Form["handedBy"], Text: said.Text}
	note := referral.HandoffNote{NewHandoffNote: plan, By: s.cfg.Balai, At: s.cfg.Records.Now()}
	p, err := record.LoadCorrespondence(r, rec)
	if err := errors.Join(err, s.cfg.Notes.CheckOwnNote(r, rec, note)); err != nil {
		return err
	}
	last := referral.Handoff{Notes: p.Notes}.LastNote(referral.NotePlanned)
	if last.When.Equal(plan.When) && last.Escort == plan.Escort && last.Text == plan.Text && !last.Undelivered() {
		return nil
	}
	return s.cfg.Notes.SendNote(r, rec, note)
}
