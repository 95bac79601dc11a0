package holders

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// Shares say who holds the file of a case, and who an offer.
func (svc *Service) Shares() []feature.Share {
	return []feature.Share{
		{
			Way: feature.TheFile, Posts: []string{"notes", "marks", "resends"}, Hears: feature.SubjectNoticeKinds,
			Given: svc.fileHolders, Held: svc.heldCase, ErasedAt: svc.cfg.Documents.ErasedAt,
		},
		{
			Way: record.WayOffer, Hears: feature.SubjectNoticeKinds,
			Given: offerHolders, Held: svc.heldOffer, Hide: hideOffer, Correct: correctOffer,
		},
	}
}

// eachOfCase calls f for the handoffs of a case that the ledger has taken.
func eachOfCase(tx domain.Tx, c domain.Case, f func(record.Record, record.Correspondence)) error {
	links, err := caseload.CaseHandoffsTable.Rows(tx, c.ID)
	for _, l := range links {
		rec, found, also := record.Load(tx, l.Handoff)
		var p record.Correspondence
		if found && rec.Held == string(c.ID) {
			p, also = record.LoadCorrespondence(tx, rec)
		}
		if err = errors.Join(err, also); found && rec.Stage != record.StageQueued && rec.Stage != record.StageRejected {
			f(rec, p)
		}
	}
	return err
}

// fileHolders takes the balai next to this one from its own rows, and all others from the ledger: so it
// needs none in between. A ledger that cannot be read leaves those to the neighbours.
func (svc *Service) fileHolders(tx domain.Tx, c domain.Case) ([]feature.Holding, error) {
	all, proof, travelled := map[domain.BalaiCode]feature.Holding{}, "", c.Epoch > 0
	err := eachOfCase(tx, c, func(rec record.Record, p record.Correspondence) {
		if rec.Kind == referral.Transfer && rec.Accepted {
			was, twice := all[rec.Other()]
			all[rec.Other()] = feature.Holding{Since: rec.Created, Unaware: p.HasUntoldSecret(c) && (!twice || was.Unaware)}
			proof, travelled = string(rec.ID), true
		}
	})
	if err != nil || !travelled {
		return nil, err
	}
	transfers, owner := svc.transfersOf(c.Handle)
	passedOn := false // the file left here with its secret, so all who came after know it
	note := func(code domain.BalaiCode, change func(*feature.Holding)) {
		h, known := all[code]
		h.Unaware = h.Unaware || !known && !passedOn && c.NeedsGrant()
		change(&h)
		all[code] = h
	}
	for _, t := range transfers {
		if next, known := all[domain.BalaiCode(t.To)]; known && t.From == ledger.NodeID(svc.cfg.Balai) && replica.HeldFile(t, t.To) {
			passedOn = !next.Unaware
		}
		for _, end := range []ledger.NodeID{t.From, t.To} {
			if !replica.HeldFile(t, end) {
				continue
			}
			note(domain.BalaiCode(end), func(h *feature.Holding) { h.Since, h.Until = cmp.Or(h.Since, t.Offered.Time()), t.Offered.Time() })
			if end == ledger.NodeID(svc.cfg.Balai) {
				proof = t.ID.String()
			}
		}
	}
	if owner != "" {
		note(owner, func(h *feature.Holding) { *h = feature.Holding{Since: h.Since, Unaware: h.Unaware, Custodian: true} })
	}
	delete(all, svc.cfg.Balai)
	var list []feature.Holding
	for _, code := range slices.Sorted(maps.Keys(all)) {
		h := all[code]
		h.Holder, h.Thing = code, feature.Thing{Way: feature.TheFile, Ref: c.Handle, Proof: proof}
		list = append(list, h)
	}
	return list, nil
}

// transfersOf returns all transfers of a case, oldest first, and who has it. The ledger has no index for
// that, and is asked only when a person who has travelled makes a data subject request.
func (svc *Service) transfersOf(handle string) (list []ledger.Handoff, owner domain.BalaiCode) {
	id, err := ledger.ParseID(handle)
	if err == nil {
		err = svc.cfg.Ledger.View(func(v ledger.View) error {
			k, known := v.Custody(id)
			owner = domain.BalaiCode(k.Owner)
			v.Handoffs(ledger.ID{}, func(h ledger.Handoff) bool {
				if h.Case == id {
					list = append(list, h)
				}
				return known
			})
			return nil
		})
	}
	if err != nil {
		svc.cfg.Log.Warn("the ledger cannot say who had a case", "err", err)
	}
	slices.SortFunc(list, func(a, b ledger.Handoff) int { return cmp.Compare(a.Offered, b.Offered) })
	return list, owner
}

// checkHadCase believes only the ledger.
func (svc *Service) checkHadCase(from domain.BalaiCode, t feature.Thing) error {
	known, err := svc.cfg.Replica.Custodies(t.Ref)
	if err != nil || svc.cfg.Replica.Writable() != nil {
		return replica.ErrNotSeenYet
	}
	if known[t.Ref].Owner == ledger.NodeID(from) {
		return nil
	}
	id, err := ledger.ParseID(t.Proof)
	if err != nil {
		return replica.ErrNotTheirs
	}
	switch h, seen, err := svc.cfg.Replica.Handoff(id); {
	case err != nil || !seen:
		return replica.ErrNotSeenYet
	case h.Case.String() != t.Ref:
		return replica.ErrNotTheirs
	case replica.HeldFile(h, ledger.NodeID(from)):
		return nil
	case h.To == ledger.NodeID(from) && !h.Stage.Ended():
		return replica.ErrNotSeenYet
	}
	return replica.ErrNotTheirs
}

func (svc *Service) heldCase(tx domain.Tx, from domain.BalaiCode, t feature.Thing) (*feature.Held, error) {
	if err := svc.checkHadCase(from, t); err != nil {
		return nil, err
	}
	id, err := svc.cfg.Records.CaseOf(tx, t.Ref)
	if err != nil {
		return nil, err
	}
	c, err := domain.CaseOf(tx, id)
	if id == "" || errors.Is(err, domain.NotFound) {
		return svc.heldWithoutCase(tx, t.Ref)
	}
	if err != nil {
		return nil, err
	}
	held := &feature.Held{Case: c, Owner: string(c.ID), Number: c.Number, Secret: c.NeedsGrant(), Busy: c.State == domain.Arriving}
	return held, eachOfCase(tx, c, func(rec record.Record, _ record.Correspondence) {
		if rec.Kind == referral.Transfer && rec.Accepted {
			held.Proof = string(rec.ID)
		}
	})
}

// heldWithoutCase is for a file that is still to come, or was lost: its offer may be here all the same.
func (svc *Service) heldWithoutCase(tx domain.Tx, handle string) (held *feature.Held, _ error) {
	list, err := record.Where(tx, func(r record.Record) bool { return r.Handle == handle && !r.Erased && r.Held != "" })
	if behind, _ := svc.hasUnpulled(tx); behind || slices.ContainsFunc(list, record.Record.WantsPacket) {
		return nil, domain.Unavailable.Because("the file of this case is not here yet")
	}
	if err != nil || len(list) == 0 {
		return nil, err
	}
	if held, err = heldIn(tx, list[len(list)-1]); err == nil {
		held.Links = []string{handle}
	}
	return held, err
}

// hasUnpulled is behind inside a transaction.
func (svc *Service) hasUnpulled(tx domain.Tx) (behind bool, _ error) {
	at, err := replica.LoadCursor(tx)
	return behind, errors.Join(err, svc.cfg.Ledger.View(func(v ledger.View) error {
		head, _, _ := v.Head()
		behind = head > at.N
		return nil
	}))
}

func heldIn(tx domain.Tx, rec record.Record) (*feature.Held, error) {
	p, err := record.LoadCorrespondence(tx, rec)
	held := &feature.Held{Owner: rec.Held, Path: "/rujukan/" + string(rec.ID), Links: []string{string(rec.ID)}}
	held.Busy = !rec.HasEnded() && rec.Stage != ledger.Reported.String() // a source that has erased the case cannot close it any more
	if p.Summary != nil {
		held.Number, held.Secret = p.Summary.Number, len(p.Summary.Groups()) > 0
	}
	return held, err
}

func offerHolders(tx domain.Tx, c domain.Case) (list []feature.Holding, err error) {
	err = eachOfCase(tx, c, func(rec record.Record, p record.Correspondence) {
		if rec.Box != referral.Out || rec.Kind == referral.Transfer && rec.Accepted {
			return
		}
		h := rec.OfferHolding()
		h.Unaware = p.HasUntoldSecret(c)
		h.Idle = rec.Kind == referral.Transfer || rec.HasEnded() && rec.Stage != ledger.Closed.String()
		if s := p.Summary; s != nil {
			h.Kinds = feature.Outline{Initials: s.Initials, AgeBand: s.AgeBand, Sex: s.Sex, Region: s.Region}.Kinds()
		}
		list = append(list, h)
	})
	return list, err
}

// heldOffer answers alike for the offer of a third balai and for one that is forgotten.
func (svc *Service) heldOffer(tx domain.Tx, from domain.BalaiCode, t feature.Thing) (*feature.Held, error) {
	id, err := ledger.ParseID(t.Ref)
	if err != nil {
		return nil, replica.ErrNotTheirs
	}
	rec, found, err := record.Load(tx, domain.HandoffID(t.Ref))
	if err != nil {
		return nil, err
	}
	if !found {
		if h, seen, err := svc.cfg.Replica.Handoff(id); err != nil || !seen || h.To == ledger.NodeID(svc.cfg.Balai) {
			return nil, replica.ErrNotSeenYet
		}
	}
	if rec.Box != referral.In || rec.From != from || rec.Erased || rec.Held != string(rec.ID) {
		return nil, nil
	}
	return heldIn(tx, rec)
}

func hideOffer(tx domain.Tx, ref string) error {
	rec, err := record.Need(tx, domain.HandoffID(ref))
	if err != nil {
		return err
	}
	return record.HideOffer(tx, rec)
}

func correctOffer(tx domain.Tx, ref string, right feature.Outline) error {
	rec, err := record.Need(tx, domain.HandoffID(ref))
	if err != nil {
		return err
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	s := p.Summary
	if s == nil {
		return nil
	}
	s.Initials, s.AgeBand = cmp.Or(right.Initials, s.Initials), cmp.Or(right.AgeBand, s.AgeBand)
	s.Sex, s.Region = cmp.Or(right.Sex, s.Sex), cmp.Or(right.Region, s.Region)
	if err := record.PutCorrespondence(tx, rec, p); err != nil {
		return err
	}
	return record.Put(tx, rec) // lists follow the record
}
