package families

import (
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// Relations travel beside the summary and never in the case file, which more people read. A link names
// only a case that the destination has or was offered, so the later of two travellers brings it. For every other route,
// each case takes along one half of each relation: see caseload.FamilyLink.

const (
	MaxLinks = 60 // of one offer
	// refusalCounts is how long a relative's failed offer matters to the answer for somebody else.
	refusalCounts = 30 * 24 * time.Hour
)

// WithLinks adds the links as they stand when the offer is sealed. If the letter leaves no room for
// them, the relatives' offers and the departure bring them.
func (svc *Service) WithLinks(tx domain.Tx, rec record.Record, sum referral.Summary) (record.SealedOffer, error) {
	links, err := svc.linksToSend(tx, rec)
	if err != nil {
		return record.SealedOffer{}, err
	}
	halves, err := svc.halvesToSend(tx, rec)
	offer := record.SealedOffer{Summary: sum, Links: links, Halves: halves}
	if envelope.CheckPayloadSize(offer) != nil {
		offer.Halves = nil
	}
	if envelope.CheckPayloadSize(offer) != nil {
		offer.Links = nil
	}
	return offer, err
}

// MessageToSeal returns the message of a step, for a departure with the links as they stand now.
// A departure without a message gets none for the links alone: that would show that there are some.
func (svc *Service) MessageToSeal(tx domain.Tx, row outbox.Row) (record.Message, error) {
	plain, err := outbox.LoadMessage(tx, row)
	if err != nil || row.LedgerAct() != ledger.Depart || !plain.Said() {
		return plain, err
	}
	rec, err := record.Need(tx, row.Handoff)
	if err != nil {
		return plain, err
	}
	return svc.WithDepartureLinks(tx, rec, plain)
}

// WithDepartureLinks adds the links as they stand now to the message of a departure, as far as they fit.
func (svc *Service) WithDepartureLinks(tx domain.Tx, rec record.Record, plain record.Message) (record.Message, error) {
	links, err := svc.linksToSend(tx, rec)
	if err != nil {
		return plain, err
	}
	halves, err := svc.halvesToSend(tx, rec)
	plain.Family.Halves = nil // StoreSeparations has only reserved the place
	linked := plain
	linked.Family.Links, linked.Family.Halves = &links, &halves
	if envelope.CheckPayloadSize(linked) != nil {
		linked.Family.Halves = nil
	}
	if envelope.CheckPayloadSize(linked) != nil {
		return plain, err
	}
	return linked, err
}

// halvesToSend never returns nil, which would travel as "no news".
func (svc *Service) halvesToSend(tx domain.Tx, rec record.Record) ([]caseload.FamilyLink, error) {
	halves := []caseload.FamilyLink{}
	if rec.Kind != referral.Transfer || rec.Case == "" || rec.Erased {
		return halves, nil
	}
	found, err := caseload.FamilyLinksOf(tx, rec.Case, svc.cfg.Balai, svc.cfg.Records.Now().In(svc.cfg.Zone))
	return append(halves, found...), err
}

// ReplaceHalves keeps the halves that came with a transfer until its handover. With none, it removes them.
func ReplaceHalves(tx domain.Tx, rec record.Record, halves []caseload.FamilyLink) error {
	if rec.Box != referral.In || rec.Held == "" || rec.Erased {
		return nil
	}
	return caseload.ReplaceOfferedLinks(tx, rec.Held, rec.Handle, halves)
}

// CarersOf returns the carers at other balai that the destination's referral shows beside its family.
func (svc *Service) CarersOf(tx domain.Tx, rec record.Record, p record.Correspondence) ([]referral.DistantCarer, error) {
	if rec.Box != referral.In || rec.Held == "" || rec.Erased {
		return nil, nil
	}
	now := svc.cfg.Records.Now().In(svc.cfg.Zone)
	if rec.Stage == ledger.Received.String() && rec.Case != "" {
		return caseload.CarersOf(tx, string(rec.Case), now, nil)
	}
	isInFamily := func(r caseload.LinkRow) bool {
		return slices.ContainsFunc(p.Links, func(l record.FamilyLink) bool { return l.Handle == r.Carer.Handle })
	}
	return caseload.CarersOf(tx, rec.Held, now, isInFamily)
}

func (svc *Service) linksToSend(tx domain.Tx, rec record.Record) ([]record.FamilyLink, error) {
	family, err := svc.relativesAtSource(tx, rec)
	links := []record.FamilyLink{}
	for _, r := range family {
		if r.knownThere && len(links) < MaxLinks {
			links = append(links, r.Link)
		}
	}
	return links, err
}

// relativesAtSource returns the relatives who are in care here or at the destination.
func (svc *Service) relativesAtSource(tx domain.Tx, rec record.Record) ([]relative, error) {
	if rec.Kind != referral.Transfer || rec.Case == "" || rec.Erased {
		return nil, nil
	}
	kin, err := caseload.KinOf(tx, rec.Case, svc.cfg.Records.Now().In(svc.cfg.Zone))
	var family []relative
	for _, k := range kin {
		r, err := svc.relativeAtSource(tx, rec, k)
		if err != nil {
			return nil, err
		}
		if r.prospect != "" {
			family = append(family, r)
		}
	}
	return family, err
}

func (svc *Service) relativeAtSource(tx domain.Tx, rec record.Record, k caseload.Kin) (relative, error) {
	r := relative{caseID: k.Case.ID, Link: record.FamilyLink{Handle: k.Case.Handle, ChildAndCarer: k.ChildAndCarer}}
	for _, one := range k.Relations {
		one.Other = ""
		r.Link.Relations = append(r.Link.Relations, one)
	}
	custody, err1 := svc.cfg.Replica.Custodies(k.Case.Handle)
	theirs, err2 := newestTransfer(tx, k.Case.ID, rec.To)
	person, err3 := disclosure.Of(tx, k.Case.ID)
	err := errors.Join(err1, err2, err3)
	switch {
	case err != nil:
	case custody[k.Case.Handle].Owner == ledger.NodeID(rec.To):
		r.prospect, r.knownThere = referral.There, true
	case k.Case.State != domain.Open && k.Case.State != domain.OnOffer:
	case theirs.IsLeaving() || theirs.CameToNothing() && theirs.Ended.Add(refusalCounts).After(rec.Created):
		r.transfer, r.Link.Handoff = theirs, theirs.ID
		r.knownThere = theirs.Stop == 0 && theirs.Stage != record.StageRejected
		r.prospect, err = prospectOf(tx, theirs)
	default:
		r.prospect = referral.Staying
	}
	r.knownThere = r.knownThere && !person.Restricted
	return r, err
}

// newestTransfer returns the last offer of a case to a balai, or the zero record.
func newestTransfer(tx domain.Tx, id domain.CaseID, to domain.BalaiCode) (newest record.Record, err error) {
	err = stored.EachID(tx, table.CaseHandoffs, id, "", func(h string) (bool, error) {
		rec, _, err := record.Load(tx, domain.HandoffID(h))
		if rec.Kind == referral.Transfer && rec.To == to && !newest.IsLeaving() {
			newest = rec
		}
		return true, err
	})
	return newest, err
}

// WellFormedLinks drops what another balai's node could not have meant.
func WellFormedLinks(links []record.FamilyLink, own string) (kept []record.FamilyLink) {
	for _, l := range links[:min(len(links), MaxLinks)] {
		l.Relations = slices.DeleteFunc(slices.Clone(l.Relations), func(r caseload.Relation) bool { return !r.IsWellFormed() || r.Other != "" })
		l.Relations = l.Relations[:min(len(l.Relations), len(caseload.RelationKinds))]
		hasIDs := domain.IsID(l.Handle) && (l.Handoff == "" || domain.IsID(string(l.Handoff)))
		if hasIDs && l.Handle != own && len(l.Relations) > 0 {
			kept = append(withoutLink(kept, l.Handle), l)
		}
	}
	return kept
}

func withoutLink(links []record.FamilyLink, handle string) []record.FamilyLink {
	return slices.DeleteFunc(links, func(l record.FamilyLink) bool { return l.Handle == handle })
}

// StoreFamilyNews keeps in p what an event of the other balai says about the person's family.
func StoreFamilyNews(
	tx domain.Tx, rec record.Record, p *record.Correspondence, act ledger.Act, offer *record.SealedOffer, step *record.Message,
) error {
	switch {
	case rec.Kind != referral.Transfer || rec.Erased:
		return nil
	case offer != nil:
		if err := ReplaceHalves(tx, rec, offer.Halves); err != nil {
			return err
		}
		return replaceLinks(tx, rec, p, offer.Links)
	case step == nil:
		return nil
	}
	news := step.Family
	for _, one := range news.Separations[:min(len(news.Separations), MaxLinks)] {
		if domain.IsID(one.Handle) {
			one.Separation = referral.Separation{Act: act.String(), By: rec.Other(), Reason: envelope.Clip(one.Reason, record.MaxField)}
			one.WasSent = false
			p.AddSeparation(one)
		}
	}
	if news.Links == nil || act != ledger.Depart {
		return nil
	}
	if news.Halves != nil {
		if err := ReplaceHalves(tx, rec, *news.Halves); err != nil {
			return err
		}
	}
	return replaceLinks(tx, rec, p, *news.Links)
}

// replaceLinks also updates the relatives' offers, which may have been sent before this one was thought of.
func replaceLinks(tx domain.Tx, rec record.Record, p *record.Correspondence, links []record.FamilyLink) error {
	for _, old := range p.Links {
		old.Relations = nil
		if err := mirrorLink(tx, rec, old); err != nil {
			return err
		}
	}
	p.Links = WellFormedLinks(links, rec.Handle)
	for _, l := range p.Links {
		if err := mirrorLink(tx, rec, l); err != nil {
			return err
		}
	}
	return nil
}

// mirrorLink writes the reverse of l into the relative's open offer. A link without relations removes it.
func mirrorLink(tx domain.Tx, rec record.Record, l record.FamilyLink) error {
	theirs, found, err := linkedTransfer(tx, rec, l)
	if !found || theirs.HasEnded() {
		return err
	}
	p, err := record.LoadCorrespondence(tx, theirs)
	if err != nil {
		return err
	}
	back := record.FamilyLink{Handle: rec.Handle, Handoff: rec.ID, ChildAndCarer: l.ChildAndCarer}
	for _, r := range l.Relations {
		back.Relations = append(back.Relations, r.Reversed())
	}
	p.Links = WellFormedLinks(append(withoutLink(p.Links, rec.Handle), back), theirs.Handle)
	return record.PutCorrespondence(tx, theirs, p)
}

// linkedTransfer returns the offer that l names, if the same balai made it.
func linkedTransfer(tx domain.Tx, rec record.Record, l record.FamilyLink) (record.Record, bool, error) {
	if l.Handoff == "" {
		return record.Record{}, false, nil
	}
	theirs, found, err := record.Load(tx, l.Handoff)
	if !found || theirs.From != rec.From || theirs.Handle != l.Handle || theirs.Erased || theirs.Held == "" {
		return record.Record{}, false, err
	}
	return theirs, true, nil
}

// linkedCase returns the case here that l names, or the zero Case. Every member knows the handles,
// so a link counts only if its sender once had that case.
func (svc *Service) linkedCase(tx domain.Tx, rec record.Record, l record.FamilyLink) (domain.Case, error) {
	id, known, err := svc.cfg.Cases.Place(tx, l.Handle)
	if !known {
		return domain.Case{}, err
	}
	c, err := caseload.VisibleCase(tx, id)
	if c.ID == "" {
		return c, err
	}
	steps, err := domain.StepsTable.Rows(tx, id)
	wasThere := func(s domain.HistoryEntry) bool {
		return s.Balai == rec.From || s.What == domain.Came && s.Other == rec.From
	}
	if !slices.ContainsFunc(steps, wasThere) {
		c = domain.Case{}
	}
	return c, err
}

// AdoptLinks relates the case of a received transfer to the relatives who came before.
func (svc *Service) AdoptLinks(tx domain.Tx, rec record.Record) error {
	if rec.Stage != ledger.Received.String() || rec.Case == "" || rec.Held == "" || rec.Erased {
		return nil
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	for _, l := range p.Links {
		other, err := svc.linkedCase(tx, rec, l)
		if err == nil && other.ID != "" && other.State != domain.Arriving { // else their own arrival does it
			err = caseload.AdoptRelations(tx, rec.Case, other.ID, l.Relations)
		}
		if err != nil {
			return err
		}
	}
	return caseload.AdoptFamilyLinks(tx, rec.Held, rec.Case)
}

// EraseLinks takes erased people out of their relatives' transfers.
func EraseLinks(tx domain.Tx, cases []domain.CaseID, erased []record.Record) error {
	gone := map[string]bool{}
	for _, rec := range erased {
		gone[rec.Handle] = true
	}
	for _, id := range cases {
		c, err := domain.CaseOf(tx, id)
		if err != nil && !errors.Is(err, domain.NotFound) {
			return err
		}
		gone[c.Handle] = true
	}
	transfers, err := record.Where(tx, func(r record.Record) bool { return r.Kind == referral.Transfer && r.Held != "" && !r.Erased })
	if err != nil {
		return err
	}
	for _, rec := range transfers {
		p, err := record.LoadCorrespondence(tx, rec)
		if err != nil {
			return err
		}
		before := len(p.Links) + len(p.Separations)
		p.Links = slices.DeleteFunc(p.Links, func(l record.FamilyLink) bool { return gone[l.Handle] })
		p.Separations = slices.DeleteFunc(p.Separations, func(s record.Separation) bool { return gone[s.Handle] })
		if len(p.Links)+len(p.Separations) < before {
			if err := record.PutCorrespondence(tx, rec, p); err != nil {
				return err
			}
		}
	}
	return nil
}
