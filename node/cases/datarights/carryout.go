package datarights

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

// effectOn is what a wish does to a case at once. It is zero if that is nothing.
//
// It never hides a case for which this balai answers, or those who look after the person could not read
// it. It restricts that one, so that no outsider hears of them.
func effectOn(c domain.Case, kind feature.SubjectNoticeKind, consent domain.ConsentID, from domain.BalaiCode) revocation.Effect {
	id := string(c.ID)
	switch {
	case id == "":
	case kind == feature.Hide && c.State == domain.HandedOver:
		return revocation.Effect{Table: table.Cases, Owner: id, ID: id, Says: revocation.Ended}
	case kind == feature.Withdrawal && consent != "":
		return revocation.Effect{Table: table.Consents, Owner: id, ID: string(consent), Says: revocation.Ended}
	case kind == feature.Restriction, kind == feature.Hide:
		return revocation.Effect{Table: table.Limits, Owner: id, ID: id, Says: string(from)}
	}
	return revocation.Effect{}
}

// isUnprotected reports whether a wish would change c now.
func isUnprotected(tx domain.Tx, kind feature.SubjectNoticeKind, consent domain.ConsentID, c domain.Case) bool {
	switch effectOn(c, kind, consent, "").Table {
	case table.Cases:
		return !c.Hidden
	case table.Consents:
		known := knownConsent(tx, c.ID, consent)
		return known.ID != "" && known.Withdrawn.IsZero()
	case table.Limits:
		person, err := disclosure.Of(tx, c.ID)
		return !person.Restricted || err != nil
	}
	return false
}

func (r row) hasFailed() bool { return r.Pending.Failed }

// carryOut is take for a revocation. If that fails, the revocation is stored as pending: the access check obeys
// it, the sender hears that it is not done, and Follow tries again.
func (s *Service) carryOut(tx domain.Tx, r *row, from domain.BalaiCode, found []find) error {
	if !r.hasFailed() {
		failure, err := attempt(tx, r, func(tx domain.Tx, r *row) error { return s.take(tx, r, from, News{}, found) })
		if failure == nil || err != nil {
			return err
		}
		s.cfg.Log.Error("a revocation from another balai could not be carried out", "err", failure)
	}
	effect := r.ownEffect()
	for _, f := range found {
		r.keep(from, f)
		effect = cmp.Or(effectOn(f.Case, r.Kind, r.Consent, from), r.retractionEffect(f.Case), effect)
	}
	r.Outcome = Outcome{State: Agreed}
	if r.Kind == feature.Erasure {
		r.State = Waiting
	}
	if r.Pending.Owner == domain.NodeOwner { // the mark of a case stays
		if err := revocation.Clear(tx, r.Pending.Effect); err != nil {
			return err
		}
		r.Pending = revocation.Pending{Effect: effect, Kind: effect.Table.Revokes(), Failed: true}
	}
	return revocation.Mark(tx, r.Pending)
}

// errUnchanged tells Service.change to keep what was written, and to leave the row and its askers alone.
var errUnchanged = errors.New("wishes: the row has not changed")

// retry carries out a pending revocation.
func (s *Service) retry(ctx context.Context, id string) error {
	var failure error
	err := s.change(ctx, id, func(tx domain.Tx, r *row) (err error) {
		pending := r.Pending
		failure, err = attempt(tx, r, s.takeAgain)
		switch {
		case err != nil:
			return err
		case failure != nil:
			return cmp.Or(revocation.Mark(tx, pending), errUnchanged) // a restore may have lost the mark
		}
		return revocation.Clear(tx, pending.Effect)
	})
	return errors.Join(failure, err)
}

// ownEffect stands for a revocation that changes no case.
func (r *row) ownEffect() revocation.Effect {
	return revocation.Effect{Table: table.Wishes, ID: r.ID, Says: revocation.Ended}
}

// markFailed is a change that only tells doctor.
func markFailed(tx domain.Tx, r *row) error {
	return cmp.Or(revocation.Mark(tx, revocation.Pending{Effect: r.ownEffect(), Kind: table.Notification, Failed: true}), errUnchanged)
}

func (s *Service) takeAgain(tx domain.Tx, r *row) error {
	decided := r.Outcome
	r.Pending, r.Outcome = revocation.Pending{}, Outcome{}
	for _, t := range slices.Clone(r.Things) {
		found, _, err := s.find(tx, t.From, word{Kind: r.Kind, Things: []feature.Thing{t.Thing}})
		if err == nil && len(found) > 0 {
			err = s.take(tx, r, t.From, News{}, found)
		}
		if err != nil {
			return err
		}
	}
	switch {
	case r.Kind == feature.Erasure:
		r.Outcome = decided
	case r.State == "":
		r.Outcome = Outcome{State: Nothing, Decided: s.now()}
	}
	return nil
}

// attempt runs f. If f fails, it leaves tx and r as they were, so that the transaction can still record the failure.
func attempt(tx domain.Tx, r *row, f func(domain.Tx, *row) error) (failure, err error) {
	var changed row
	text, err := json.Marshal(r)
	if err := cmp.Or(err, json.Unmarshal(text, &changed)); err != nil {
		return nil, err
	}
	point := &savepoint{Tx: tx}
	if failure := f(point, &changed); failure != nil {
		return failure, point.rollBack()
	}
	for _, hook := range point.hooks {
		tx.After(hook)
	}
	*r = changed
	return nil, nil
}

// A savepoint is a part of a transaction that can be taken back.
type savepoint struct {
	domain.Tx
	undo  []func() error
	hooks []func()
}

func (p *savepoint) After(hook func()) { p.hooks = append(p.hooks, hook) }

func (p *savepoint) Put(t table.Name, owner, id string, value any) error {
	return p.write(t, owner, id, func() error { return p.Tx.Put(t, owner, id, value) })
}

func (p *savepoint) Delete(t table.Name, owner, id string) error {
	return p.write(t, owner, id, func() error { return p.Tx.Delete(t, owner, id) })
}

func (p *savepoint) write(t table.Name, owner, id string, write func() error) error {
	var before json.RawMessage
	existed, err := stored.JSON(t).Get(p, owner, id, &before)
	if err != nil {
		return err
	}
	if err := write(); err != nil {
		return err
	}
	p.undo = append(p.undo, func() error {
		if existed {
			return stored.JSON(t).Put(p.Tx, owner, id, before)
		}
		return p.Tx.Delete(t, owner, id)
	})
	return nil
}

func (p *savepoint) rollBack() (err error) {
	for _, undo := range slices.Backward(p.undo) {
		err = errors.Join(err, undo())
	}
	return err
}
