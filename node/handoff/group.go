package handoff

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/stored"
	"serasi/replication/ledger"
)

// Group returns the handoffs of a group that by may see. See [referral.Groups] for the id.
// The error is NotFound if there are none.
func (svc *Service) Group(ctx context.Context, by casework.Actor, id string) (g referral.HandoffGroup, err error) {
	err = svc.cfg.ReadVia(ctx, by, casework.ReadCase, "handoff", func(r *casework.Reader) error {
		members, err := svc.groupMembers(r, by, id)
		if err != nil {
			return err
		}
		g, err = svc.viewGroup(r, by, id, members)
		return err
	})
	return stored.UnlessFailed(g, err)
}

// groupMembers returns the handoffs of a group that by may see, each followed by those of their relatives.
func (svc *Service) groupMembers(r *casework.Reader, by casework.Actor, id string) ([]casework.HandoffID, error) {
	if err := r.May(rightToList, nil); err != nil {
		return nil, err
	}
	if !casework.IsID(id) {
		return nil, errNoHandoff
	}
	collective, err := svc.collectiveHandoffs(r, id)
	if err != nil {
		return nil, err
	}
	pending := slices.Clone(collective)
	if collective == nil {
		pending = append(pending, casework.HandoffID(id))
	}
	var members []casework.HandoffID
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
		return nil, errNoHandoff
	}
	return members, nil
}

// collectiveHandoffs returns the handoffs of a collective referral, oldest first. Every member can read
// its id in the ledger, so an offer of a third balai under the same id does not belong to it.
func (svc *Service) collectiveHandoffs(tx casework.Tx, group string) (ids []casework.HandoffID, err error) {
	entries, err := svc.listEntries(tx, referral.HandoffQuery{Group: group}, svc.now())
	slices.SortFunc(entries, func(a, b *listEntry) int { return cmp.Or(a.created.Compare(b.created), cmp.Compare(a.id, b.id)) })
	for _, e := range entries {
		if e.other == entries[0].other && e.box == entries[0].box {
			ids = append(ids, e.id)
		}
	}
	return ids, err
}

func (svc *Service) relativesTransfers(
	r *casework.Reader, by casework.Actor, id casework.HandoffID,
) (ids []casework.HandoffID, seen bool, err error) {
	rec, found, err := loadRecord(r, id)
	if !found {
		return nil, false, err
	}
	s, err := svc.visibilityInList(r, by, rec)
	if s == hidden || s == veiled {
		return nil, s == veiled, err
	}
	if err := svc.open(r, by, s.right(rec), rec); err != nil {
		return nil, false, err
	}
	p, err := loadCorrespondence(r, rec)
	if err != nil {
		return nil, false, err
	}
	family, err := svc.visibleRelatives(r, by, rec, p)
	for _, one := range family {
		ids = append(ids, one.link.Handoff)
	}
	return ids, true, err
}

func (svc *Service) viewGroup(
	r *casework.Reader, by casework.Actor, id string, members []casework.HandoffID,
) (referral.HandoffGroup, error) {
	g := referral.HandoffGroup{ID: id}
	for _, member := range members {
		rec, err := needRecord(r, member)
		if err != nil {
			return g, err
		}
		s, err := svc.visibilityInList(r, by, rec)
		if err != nil {
			return g, err
		}
		h, err := svc.listItem(r, by, rec, s)
		if err == nil && s != veiled {
			r.AlsoAboutHandoff(rec.ID, rec.Case)
			h, err = svc.view(r, by, member)
		}
		if err != nil {
			return g, err
		}
		g.Handoffs = append(g.Handoffs, h)
		if !rec.ended() {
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
	ctx context.Context, by casework.Actor, id string, phase referral.Phase, in referral.GroupStep,
) (referral.HandoffGroup, error) {
	if phase.Acts() == nil {
		return referral.HandoffGroup{}, casework.Invalid.Because("there is no such step of a handoff")
	}
	usual, _ := ledger.ParseAct(phase.Acts()[0])
	step := groupStep{Service: svc, by: by, phase: phase, in: in, right: gates[usual], acts: plannedActs{}}
	if phase == referral.PhasePlan {
		step.right = casework.PrepareOffer
	}
	if err := step.begin(ctx, id); err != nil {
		return referral.HandoffGroup{}, err
	}
	var ends []func(error)
	for member, a := range step.acts {
		if phase != referral.PhasePlan {
			ends = append(ends, svc.cfg.Step(member, "decide "+a.act.String()))
		}
	}
	err := svc.cfg.WriteVia(ctx, by, step.right, string(phase), step.write)
	for _, end := range ends {
		end(err)
	}
	if err != nil {
		return referral.HandoffGroup{}, err
	}
	svc.cfg.Point("act.queued")
	return svc.Group(ctx, by, id)
}

// groupStep is one call of ActOnGroup.
type groupStep struct {
	*Service
	by    casework.Actor
	phase referral.Phase
	in    referral.GroupStep
	right casework.Action
	acts  plannedActs
}

// begin checks that the people belong to the group, and notes the act for each.
func (s groupStep) begin(ctx context.Context, id string) error {
	var members []casework.HandoffID
	err := s.cfg.ReadVia(ctx, s.by, casework.ReadCase, "handoffs", func(r *casework.Reader) (err error) {
		members, err = s.groupMembers(r, s.by, id)
		return err
	})
	if err := cmp.Or(err, casework.Faulty(s.in.Check(s.phase)...), s.writable()); err != nil {
		return err
	}
	for _, p := range s.in.People {
		if !slices.Contains(members, p.Handoff) {
			return casework.Faulty(casework.Fault{Field: referral.PersonField(p.Handoff), Words: "is not in this group"})
		}
		if err := s.waitUntilPulled(ctx, p.Handoff); err != nil {
			return err
		}
		a, _ := ledger.ParseAct(cmp.Or(p.Act, s.phase.Acts()[0]))
		s.acts[p.Handoff] = plannedAct{a, clip(p.Said.Separation, maxField)}
	}
	return nil
}

func (s groupStep) write(r *casework.Reader) error {
	var refused refusals
	for _, p := range s.in.People {
		if err := s.endLine(r); err != nil {
			return err
		}
		rec, err := namedRecord(r, p.Handoff)
		if err != nil {
			return err
		}
		if err := s.open(r, s.by, s.right, rec); err != nil {
			return err
		}
		a := s.acts[rec.ID].act
		said := p.Said.WithShared(s.in.All, a.String())
		if s.phase == referral.PhasePlan {
			err = s.plan(r, rec, said)
		} else {
			err = s.take(r, rec, a, said)
		}
		if err := refused.add(referral.PersonField(rec.ID), err); err != nil {
			return err
		}
	}
	return refused.err()
}

func (s groupStep) take(r *casework.Reader, rec record, a ledger.Act, said referral.Said) error {
	r.Line.What = a.String()
	waiting, busy, err := pendingAct(r, rec.ID)
	if err != nil {
		return err
	}
	if busy && waiting.act() == a && waiting.State == Pending || !busy && rec.Last == a.String() {
		r.Line.What += ", repeated"
		return nil
	}
	if err := s.mayTake(r, rec, a, casework.Visible(said.Text) != ""); err != nil {
		return err
	}
	if err := s.queueActWith(r, s.by, rec, a, said, s.acts); err != nil {
		return err
	}
	h, err := s.view(r, s.by, rec.ID)
	if err != nil {
		return err
	}
	return s.writeLetter(r, s.by, h, a.String(), said)
}

func (s groupStep) plan(r *casework.Reader, rec record, said referral.Said) error {
	r.Line.What = "handoff note"
	plan := referral.NewHandoffNote{Kind: referral.NotePlanned, When: s.in.When, Escort: said.Form["handedBy"], Text: said.Text}
	note := referral.HandoffNote{NewHandoffNote: plan, By: s.cfg.Balai, At: s.now()}
	p, err := loadCorrespondence(r, rec)
	if err := errors.Join(err, s.checkOwnNote(rec, note)); err != nil {
		return err
	}
	last := referral.Handoff{Notes: p.Notes}.LastNote(referral.NotePlanned)
	if last.When.Equal(plan.When) && last.Escort == plan.Escort && last.Text == plan.Text && !last.Undelivered() {
		return nil
	}
	return s.sendNote(r, rec, note)
}
