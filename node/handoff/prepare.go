package handoff

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/node/casework/table"
	"serasi/node/partner"
	"serasi/replication/ledger"
)

// maxPrepared is how many things may wait for the head at once.
const maxPrepared = 500

// preparedPlace says where a row of Prepared lies. It holds nothing of the case.
type preparedPlace struct {
	Owner string `json:"owner"`
	Open  bool   `json:"open"`
}

// Prepare keeps an offer, a letter to a partner or an answer for the head of the balai
// to decide.
// Nothing leaves the balai by it, and a case stays editable.
//
// The error is Invalid with the fields, Forbidden, NotFound, or Conflict if the
// step is not possible now.
func (svc *Service) Prepare(ctx context.Context, by casework.Actor, in referral.NewPrepared) (referral.Prepared, error) {
	p := referral.Prepared{ID: svc.cfg.NewID(), By: by.User, Name: by.Name, Created: svc.now()}
	var waiting []string
	var before int
	err := svc.cfg.Store.View(func(tx casework.Tx) (err error) {
		if waiting, err = openPreparedIDs(tx); err == nil {
			_, err = tx.Get(table.Settings, casework.NodeOwner, preparedRow, &before)
		}
		return err
	})
	if err != nil {
		return referral.Prepared{}, err
	}
	return svc.keepPrepared(ctx, by, p, in, func(tx casework.Tx) error {
		var made int
		if _, err := tx.Get(table.Settings, casework.NodeOwner, preparedRow, &made); err != nil {
			return err
		}
		if len(waiting)+made-before >= maxPrepared { // what others prepared since the view counts, too
			return casework.TooMany.Because("too much waits for the head already; have some of it decided first")
		}
		return tx.Put(table.Settings, casework.NodeOwner, preparedRow, made+1)
	})
}

// ChangePrepared replaces what was prepared and was seen at version. The error
// is that of Prepare, or Conflict with both versions if the edit was stale.
func (svc *Service) ChangePrepared(ctx context.Context, by casework.Actor, id string, version uint64, in referral.NewPrepared) (referral.Prepared, error) {
	var p referral.Prepared
	err := svc.cfg.Store.View(func(tx casework.Tx) (err error) {
		p, err = loadPrepared(tx, id)
		return err
	})
	if err != nil {
		return referral.Prepared{}, err
	}
	return svc.keepPrepared(ctx, by, p, in, func(tx casework.Tx) error {
		now, err := loadPrepared(tx, id)
		if err != nil {
			return err
		}
		changed := now
		changed.What = in
		switch {
		case now.Version != version:
			return casework.Stale(now, changed)
		case !now.Open():
			return casework.Conflict.Because("this was decided already")
		}
		if err := svc.mayPrepare(tx, by, now.What); err != nil {
			return err
		}
		p.Version, p.Talk = now.Version, now.Talk
		return nil
	})
}

// keepPrepared checks and writes one preparation.
func (svc *Service) keepPrepared(
	ctx context.Context, by casework.Actor, p referral.Prepared, in referral.NewPrepared, first func(casework.Tx) error,
) (referral.Prepared, error) {
	if in.Offer != nil {
		whole := in.Offer.WithDefaults()
		var err error
		if whole.To, err = svc.successorOf(whole.To); err != nil {
			return referral.Prepared{}, err
		}
		in.Offer = &whole
	}
	if err := casework.Faulty(in.Check(svc.cfg.Self)...); err != nil {
		return referral.Prepared{}, err
	}
	if in.Offer != nil {
		if err := svc.checkDestination(in.Offer.To); err != nil {
			return referral.Prepared{}, err
		}
	}
	x := auditEntry{by: by, act: casework.PrepareOffer, what: "prepare", handoff: in.Handoff}
	if in.Handoff != "" {
		x.act = casework.PrepareAnswer
	}
	err := svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		if err := errors.Join(first(tx), svc.mayPrepare(tx, by, in)); err != nil {
			return err
		}
		owner, err := svc.locatePrepared(tx, &p, in)
		if err != nil {
			return err
		}
		x.on = p.Case
		if err := svc.couldLeave(tx, by, p, in); err != nil && (in.Complete || !errors.Is(err, casework.Invalid)) {
			return err
		}
		p.What, p.Version, p.Changed, p.State = in, p.Version+1, svc.now(), referral.PreparedDraft
		if in.Ask {
			p.State = referral.PreparedWaiting
		}
		return errors.Join(putPrepared(tx, owner, p), svc.audit(tx, x))
	})
	if err != nil {
		return referral.Prepared{}, svc.denied(ctx, x, err)
	}
	return p, nil
}

// couldLeave returns what would refuse an offer or a letter, were it signed now.
func (svc *Service) couldLeave(tx casework.Tx, by casework.Actor, p referral.Prepared, in referral.NewPrepared) (err error) {
	switch o := in.Offer; {
	case o != nil && len(o.Cases) > 1:
		err = svc.checkLegalBases(tx, by, casework.PrepareOffer, *o)
	case o != nil:
		_, err = standing.MayLeave(tx, p.Case, standing.Balai(o.To, o.Ground(p.Case).Basis), svc.now())
	case in.Outside != nil:
		to := standing.Partner(svc.cfg.Self, p.To, p.Partner, cmp.Or(in.Outside.Basis, casework.ByConsent))
		_, err = standing.MayLeave(tx, p.Case, to, svc.now())
	}
	return err
}

// steps are the names of all acts on a handoff that people take.
func steps() (all []string) {
	for a := range gates {
		all = append(all, a.String())
	}
	slices.Sort(all)
	return all
}

// locatePrepared returns the owner to store a preparation under, and checks an answer against
// its handoff.
func (svc *Service) locatePrepared(tx casework.Tx, p *referral.Prepared, in referral.NewPrepared) (owner string, err error) {
	if in.Offer != nil {
		p.Case, p.To = in.Offer.Cases[0], in.Offer.To
		return string(p.Case), nil
	}
	if in.Outside != nil {
		to, err := partner.ForReferral(tx, in.Outside.Partner)
		p.Case, p.To, p.Partner = in.Case, to.Code, to.Name
		return string(p.Case), err
	}
	rec, err := needRecord(tx, in.Handoff)
	if err != nil {
		return "", err
	}
	a, ok := ledger.ParseAct(in.Act)
	if _, mine := gates[a]; !ok || !mine {
		return "", casework.Faulty(casework.Fault{Field: "act", Words: "must be one of: " + strings.Join(steps(), ", ")})
	}
	if !slices.Contains(rec.asLedger().Actions(ledger.NodeID(svc.cfg.Self)), a) {
		return "", casework.Conflict.Because("%s is not possible now: the handoff is %s", a, rec.Stage)
	}
	p.Case, p.To = rec.Case, rec.other()
	return rec.Held, casework.Faulty(in.Said.Check(in.Act, rec.Handoff)...)
}

// mayPrepare asks the gate about each case of an offer, or about the handoff
// that is answered.
func (svc *Service) mayPrepare(tx casework.Tx, by casework.Actor, in referral.NewPrepared) error {
	if in.Handoff != "" {
		rec, err := needRecord(tx, in.Handoff)
		if err != nil {
			return err
		}
		return errors.Join(svc.cfg.Gate.Check(tx, by, casework.PrepareAnswer, nil), svc.mayRead(tx, by, rec))
	}
	for _, id := range in.About() {
		if err := svc.check(tx, by, casework.PrepareOffer, id); err != nil {
			return err
		}
	}
	return nil
}

// Prepared returns one preparation. It audits the read before it returns.
func (svc *Service) Prepared(ctx context.Context, by casework.Actor, id string) (p referral.Prepared, err error) {
	x := auditEntry{by: by, act: casework.ReadCase, what: "prepared handoff"}
	err = svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		if p, err = loadPrepared(tx, id); err != nil {
			return err
		}
		x.on, x.handoff = p.Case, p.What.Handoff
		if err := svc.mayPrepare(tx, by, p.What); err != nil {
			return err
		}
		p.LacksConsent = p.Open() && errors.Is(svc.couldLeave(tx, by, p, p.What), casework.Invalid)
		if p, err = svc.hideHandedOver(tx, by, p); err != nil {
			return err
		}
		return svc.audit(tx, x)
	})
	if err != nil {
		return referral.Prepared{}, svc.denied(ctx, x, err)
	}
	return p, nil
}

// hideHandedOver leaves out of p what was written about people whom another balai has now.
func (svc *Service) hideHandedOver(tx casework.Tx, by casework.Actor, p referral.Prepared) (referral.Prepared, error) {
	about := p.What.About()
	if len(about) == 0 && p.Case != "" {
		about = []casework.CaseID{p.Case}
	}
	for _, id := range about {
		c, err := casework.CaseOf(tx, id)
		if errors.Is(err, casework.NotFound) { // erased
			continue
		}
		if err != nil {
			return p, err
		}
		whole, err := casework.Sees(tx, svc.cfg.Gate, by, c)
		if err != nil {
			return p, err
		}
		if whole {
			continue
		}
		p.Talk, p.What.Note, p.What.Said = nil, "", referral.Said{}
		if o := p.What.Offer; o != nil {
			p.What.Offer = &referral.NewOffer{Kind: o.Kind, Cases: o.Cases, To: o.To}
		}
		if o := p.What.Outside; o != nil {
			p.What.Outside = &referral.NewOutside{Partner: o.Partner}
		}
	}
	return p, nil
}

// Preparations returns what waits for somebody and by may see, oldest first,
// without what was written in it.
func (svc *Service) Preparations(_ context.Context, by casework.Actor) (list []referral.Prepared, err error) {
	err = svc.cfg.Store.View(func(tx casework.Tx) error {
		if err := svc.mayList(tx, by); err != nil {
			return err
		}
		ids, err := openPreparedIDs(tx)
		if err != nil {
			return err
		}
		for _, id := range ids {
			p, err := loadPrepared(tx, id)
			if errors.Is(err, casework.NotFound) { // erased with its case
				continue
			}
			if err != nil {
				return err
			}
			if svc.mayPrepare(tx, by, p.What) == nil {
				p.What, p.Talk = referral.NewPrepared{Handoff: p.What.Handoff, Act: p.What.Act}, nil
				list = append(list, p)
			}
		}
		return nil
	})
	slices.SortFunc(list, func(a, b referral.Prepared) int {
		return cmp.Or(a.Created.Compare(b.Created), strings.Compare(a.ID, b.ID))
	})
	return list, err
}

// SignPrepared does what was prepared, in the name of the balai: the offer or the answer goes
// out as if by had made it. Only somebody who may offer or answer may sign; all else is as for
// Offer and Act.
func (svc *Service) SignPrepared(ctx context.Context, by casework.Actor, id string, version uint64) (referral.Prepared, error) {
	var p referral.Prepared
	err := svc.cfg.Store.View(func(tx casework.Tx) (err error) {
		if p, err = loadPrepared(tx, id); err == nil {
			err = svc.mayPrepare(tx, by, p.What)
		}
		return err
	})
	if err != nil {
		return referral.Prepared{}, svc.denied(ctx, auditEntry{by: by, act: casework.Offer, what: "sign", on: p.Case}, err)
	}
	done := func(tx casework.Tx, sent ...casework.HandoffID) error {
		return svc.decidePrepared(tx, &p, version, referral.PreparedSent, sent)
	}
	switch w := p.What; {
	case w.Offer != nil:
		_, err = svc.offer(ctx, by, *w.Offer, func(tx casework.Tx, made []referral.Handoff) error {
			ids := make([]casework.HandoffID, 0, len(made))
			for _, h := range made {
				ids = append(ids, h.ID)
			}
			return done(tx, ids...)
		})
	case w.Outside != nil:
		err = svc.sendOutside(ctx, by, p, done)
	default:
		_, err = svc.act(ctx, by, w.Handoff, w.Act, w.Said, func(tx casework.Tx) error { return done(tx, w.Handoff) })
	}
	if err != nil {
		return referral.Prepared{}, err
	}
	return p, nil
}

// sendOutside sends a letter to a partner, and tells its author: the letter is on paper, and
// somebody has to bring it there.
func (svc *Service) sendOutside(ctx context.Context, by casework.Actor, p referral.Prepared, done func(casework.Tx, ...casework.HandoffID) error) error {
	err := svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		o, err := svc.cfg.Partners().Send(tx, by, p.Case, *p.What.Outside)
		if err != nil {
			return err
		}
		if svc.cfg.Tell != nil && p.By != by.User && !o.SignedLater {
			n := access.Notice{
				Kind:   access.NoticeLetter,
				Case:   p.Case,
				Number: o.Number,
				About:  string(o.ID),
				By:     o.Name,
			}
			if err := svc.cfg.Tell(tx, n, p.By); err != nil {
				return err
			}
		}
		return done(tx, o.ID)
	})
	return svc.denied(ctx, auditEntry{by: by, act: casework.Offer, what: "sign", on: p.Case}, err)
}

// decidePrepared notes what became of a preparation that was seen at version.
func (svc *Service) decidePrepared(tx casework.Tx, p *referral.Prepared, version uint64, state string, sent []casework.HandoffID) error {
	now, err := loadPrepared(tx, p.ID)
	if err != nil {
		return err
	}
	switch {
	case !now.Open():
		return casework.Conflict.Because("this was decided already")
	case now.Version != version:
		return casework.Stale(now, *p)
	}
	now.State, now.Version, now.Changed, now.Sent, now.Talk = state, now.Version+1, svc.now(), sent, append(now.Talk, p.Talk[min(len(now.Talk), len(p.Talk)):]...)
	*p = now
	owner, err := preparedPlaceOf(tx, p.ID)
	if err != nil {
		return err
	}
	return putPrepared(tx, owner.Owner, now)
}

// ReturnPrepared sends back what waits, with a note for its author. Authors cannot send back
// their own work.
func (svc *Service) ReturnPrepared(ctx context.Context, by casework.Actor, id string, version uint64, text string) (referral.Prepared, error) {
	return svc.returnOrDropPrepared(ctx, by, id, version, referral.PreparedReturned, text)
}

// DropPrepared ends what was prepared: it will not be sent.
func (svc *Service) DropPrepared(ctx context.Context, by casework.Actor, id string, version uint64) (referral.Prepared, error) {
	return svc.returnOrDropPrepared(ctx, by, id, version, referral.PreparedDropped, "")
}

func (svc *Service) returnOrDropPrepared(ctx context.Context, by casework.Actor, id string, version uint64, state, text string) (p referral.Prepared, err error) {
	x := auditEntry{by: by, act: casework.PrepareOffer, what: "prepared " + state}
	err = svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		if p, err = loadPrepared(tx, id); err != nil {
			return err
		}
		x.on, x.handoff = p.Case, p.What.Handoff
		if err := svc.mayPrepare(tx, by, p.What); err != nil {
			return err
		}
		if state == referral.PreparedReturned {
			if p.By == by.User {
				return casework.Conflict.Because("you prepared this yourself: change it, or drop it")
			}
			word := referral.Aside{By: by.User, Name: by.Name, At: svc.now(), Text: strings.TrimSpace(text)}
			if err := casework.Faulty(word.Check()...); err != nil {
				return err
			}
			p.Talk = append(p.Talk, word)
		}
		return errors.Join(svc.decidePrepared(tx, &p, version, state, nil), svc.audit(tx, x))
	})
	if err != nil {
		return referral.Prepared{}, svc.denied(ctx, x, err)
	}
	return p, nil
}

func preparedPlaceOf(tx casework.Tx, id string) (m preparedPlace, err error) {
	found, err := tx.Get(table.PreparedIndex, casework.NodeOwner, id, &m)
	if err != nil {
		return m, fmt.Errorf("read where prepared %s lies: %w", id, err)
	}
	if !found {
		return m, casework.NotFound.Because("there is nothing prepared under this number")
	}
	return m, nil
}

func loadPrepared(tx casework.Tx, id string) (p referral.Prepared, err error) {
	mark, err := preparedPlaceOf(tx, id)
	if err != nil {
		return p, err
	}
	found, err := tx.Get(table.Prepared, mark.Owner, id, &p)
	if err != nil {
		return p, fmt.Errorf("read prepared %s: %w", id, err)
	}
	if !found {
		return p, casework.NotFound.Because("there is nothing prepared under this number")
	}
	return p, nil
}

func putPrepared(tx casework.Tx, owner string, p referral.Prepared) error {
	old, err := preparedPlaceOf(tx, p.ID)
	if err == nil && old.Owner != owner { // another case comes first now
		if err := tx.Delete(table.Prepared, old.Owner, p.ID); err != nil {
			return fmt.Errorf("move prepared %s: %w", p.ID, err)
		}
	}
	if err := tx.Put(table.Prepared, owner, p.ID, p); err != nil {
		return fmt.Errorf("write prepared %s: %w", p.ID, err)
	}
	if err := tx.Put(table.PreparedIndex, casework.NodeOwner, p.ID, preparedPlace{Owner: owner, Open: p.Open()}); err != nil {
		return fmt.Errorf("write where prepared %s lies: %w", p.ID, err)
	}
	return nil
}

// openPreparedIDs returns the ids of what waits.
func openPreparedIDs(tx casework.Tx) (ids []string, err error) {
	err = tx.Each(table.PreparedIndex, casework.NodeOwner, "", func(id string, decode func(any) error) (bool, error) {
		var m preparedPlace
		if err := decode(&m); err != nil {
			return false, err
		}
		if m.Open {
			ids = append(ids, id)
		}
		return true, nil
	})
	if err != nil {
		return nil, fmt.Errorf("read what is prepared: %w", err)
	}
	return ids, nil
}
