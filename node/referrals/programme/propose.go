package programme

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/disclosure"
	"serasi/node/referrals/partner"
)

const (
	// MaxPeople is how many people one letter covers. Further people begin another proposal.
	MaxPeople = 200
	// AnswerDays is how long an office has unless the head names a day.
	AnswerDays = 30
)

// A NewProposal names people for a programme.
type NewProposal struct {
	Programme string           `json:"programme" doc:"PKH, Sembako, PBI-JK, DTSEN, nik, ktp, kk, akta, ..., or one that the balai added"`
	Partner   domain.BalaiCode `json:"partner" doc:"The code of the office, such as M00001"`
	Cases     []domain.CaseID  `json:"cases"`
	Basis     domain.Basis     `json:"basis,omitempty" doc:"Left out: consent. A secret case always needs consent"`
	BasisWhy  string           `json:"basisWhy,omitempty" doc:"Needed with another basis"`
}

func (in NewProposal) check(own []string) error {
	var f domain.Checker
	f.OneOf("programme", in.Programme, append(caseload.BuiltInProgrammes(), own...)...)
	if !partner.IsPartner(in.Partner) {
		f.Addf("partner", "is not in the list")
	}
	checkCases(&f, in.Cases)
	f.OneOf("basis", string(in.Basis), domain.StringsOf(
		domain.ByConsent, domain.ByContract, domain.ByLegalDuty,
		domain.ByVitalInterest, domain.ByPublicTask, domain.ByLegitimate)...)
	if in.Basis != domain.ByConsent || in.BasisWhy != "" {
		f.Need("basisWhy", in.BasisWhy, domain.MaxValue)
	}
	return domain.JoinFieldErrors(f...)
}

func checkCases(f *domain.Checker, ids []domain.CaseID) {
	switch {
	case len(ids) == 0:
		f.Addf("cases", "is missing")
	case len(ids) > MaxPeople:
		f.Addf("cases", "has %d entries; at most %d are possible", len(ids), MaxPeople)
	case slices.ContainsFunc(ids, func(id domain.CaseID) bool { return !domain.IsID(string(id)) }):
		f.Addf("cases", "is not an id")
	case len(slices.Compact(slices.Sorted(slices.Values(ids)))) < len(ids):
		f.Addf("cases", "is there twice")
	}
}

// Propose adds people to the draft for this programme and office, all of them or none. Each secret case
// gets a proposal of its own. It returns the proposals that the people are in.
func (s *Service) Propose(ctx context.Context, by domain.Actor, in NewProposal) (out []Proposal, err error) {
	in.Basis = cmp.Or(in.Basis, domain.ByConsent)
	err = s.cfg.WriteVia(ctx, by, domain.PrepareOffer, ofProposal, func(tx *domain.GuardedTx) error {
		own, err := caseload.OwnProgrammes(tx)
		if err := cmp.Or(tx.May(domain.Find, nil), err, in.check(own)); err != nil {
			return err
		}
		batches, err := s.nominateAll(tx, by, in)
		for _, b := range batches {
			p, viewErr := s.view(tx, by, *b)
			out, err = append(out, p), cmp.Or(err, viewErr)
		}
		return err
	})
	return stored.ZeroOnError(out, err)
}

func (s *Service) nominateAll(tx *domain.GuardedTx, by domain.Actor, in NewProposal) (used []*Batch, err error) {
	office, err := partner.ForReferral(tx, in.Partner)
	if err != nil {
		return nil, err
	}
	batches, err := sharedDrafts(tx, in)
	if err != nil {
		return nil, err
	}
	hasRoom := func(b *Batch) bool { return !b.Secret && b.Programme == in.Programme && len(b.Cases) < MaxPeople }
	var faults domain.Checker
	for _, id := range in.Cases {
		c, err := openCase(tx, domain.PrepareOffer, id)
		if err != nil {
			return nil, err
		}
		person, err := disclosure.Of(tx, id)
		if err != nil {
			return nil, err
		}
		b, found := domain.First(batches, hasRoom)
		if !found || disclosure.OwnSheet(tx, id) {
			b = &Batch{
				ID:        s.cfg.NewID(),
				Programme: in.Programme,
				Partner:   in.Partner,
				Office:    office.Name,
				State:     Draft,
				Secret:    person.Secret,
				At:        s.cfg.Clock(),
			}
			batches = append(batches, b)
		}
		if obstacle, err := s.nominate(tx, by, b, c, in); err != nil {
			return nil, err
		} else if obstacle != "" {
			faults.Addf("cases", "%s cannot be proposed: %s", c.Number, obstacle)
		}
		if !slices.Contains(used, b) {
			used = append(used, b)
		}
	}
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return used, err
	}
	return used, putSharedDrafts(tx, in, batches)
}

// draftsRow is the row of Settings that names the drafts which people can join, so that Propose
// need not read every proposal that was ever made.
var draftsRow = stored.Setting[[]string]{ID: "proposal drafts for "}

// sharedDrafts returns the drafts for an office that are not secret.
func sharedDrafts(tx domain.Tx, in NewProposal) (drafts []*Batch, err error) {
	var ids []string
	_, err = draftsRow.Of(in.Partner).Get(tx, &ids)
	for _, id := range ids {
		b := new(Batch)
		if _, err := ProposalsTable.Get(tx, domain.NodeOwner, id, b); err != nil {
			return nil, err
		}
		if b.State == Draft {
			drafts = append(drafts, b)
		}
	}
	return drafts, err
}

func putSharedDrafts(tx domain.Tx, in NewProposal, drafts []*Batch) error {
	ids := []string{}
	for _, b := range drafts {
		if !b.Secret {
			ids = append(ids, b.ID)
		}
	}
	return draftsRow.Of(in.Partner).Put(tx, ids)
}

func (s *Service) nominate(
	tx *domain.GuardedTx, by domain.Actor, b *Batch, c domain.Case, in NewProposal,
) (obstacle string, err error) {
	if pending, err := Pending(tx, c.ID, b.Programme); err != nil || pending {
		return "a proposal for this programme is under way", err
	}
	if pending, err := proposedOtherwise(tx, c, b.Programme); err != nil || pending {
		return "a proposal for this programme is under way", err
	}
	n := Nomination{
		Proposal:  b.ID,
		Case:      c.ID,
		Programme: b.Programme,
		Partner:   b.Partner,
		State:     Draft,
		Basis:     in.Basis,
		BasisWhy:  in.BasisWhy,
		By:        by.User,
		At:        s.cfg.Clock(),
	}
	if _, obstacle, err = s.release(tx, *b, n); err != nil || obstacle != "" {
		return obstacle, err
	}
	earlier, err := NomineesTable.Rows(tx, c.ID)
	if err != nil {
		return "", err
	}
	for _, old := range earlier {
		if old.State == LeftOut && old.Programme == n.Programme { // it no longer waits for the worker
			old.State = Withdrawn
			if err := old.save(tx); err != nil {
				return "", err
			}
		}
	}
	b.Cases = append(b.Cases, c.ID)
	if err := n.save(tx); err != nil {
		return "", err
	}
	return "", b.save(tx)
}

// A ProposalSigning is what the head decides about a draft.
type ProposalSigning struct {
	Due domain.Day `json:"due,omitempty" doc:"When the answer is due; left out: in 30 days"`
}

// Sign makes the letter of a draft that was read at version. Whoever must not be named any more is left
// out, and their worker is told. If nobody remains, the proposal ends without a letter.
func (s *Service) Sign(ctx context.Context, by domain.Actor, id string, version uint64, in ProposalSigning) (p Proposal, err error) {
	err = s.cfg.Write(ctx, by, domain.Offer, ofProposal, func(tx *domain.GuardedTx) error {
		b, _, err := load(tx, id)
		if err != nil {
			return err
		}
		if b.State != Draft || b.Version != version {
			return domain.Conflict.Because("this proposal has changed since you saw it; look at it again")
		}
		b.State, b.Due = Sent, cmp.Or(in.Due, s.cfg.Today().Plus(AnswerDays))
		if !b.Due.Valid() || b.Due < s.cfg.Today() || b.Due > s.cfg.Today().Plus(366) {
			return domain.JoinFieldErrors(domain.FieldError{Field: "due", Words: "must be a day within the next year"})
		}
		if err := s.send(tx, by, b); err != nil {
			return err
		}
		if err := b.save(tx); err != nil {
			return err
		}
		p, err = s.view(tx, by, b)
		return err
	})
	return stored.ZeroOnError(p, err)
}

func (s *Service) send(tx *domain.GuardedTx, by domain.Actor, b Batch) error {
	ids, others, err := s.nameable(tx, b, Draft)
	if err != nil {
		return err
	}
	for _, n := range others { // also those who have become secret to whoever signs
		n.State = LeftOut
		if err := n.save(tx); err != nil {
			return err
		}
	}
	if len(ids) == 0 {
		return nil
	}
	b.Cases = ids
	named, err := b.members(tx, domain.Offer)
	if err != nil {
		return err
	}
	if len(named) < len(ids) {
		return domain.Forbidden.Because("this case needs a grant that you do not have")
	}
	if err := s.fixEntries(tx, by, named); err != nil {
		return err
	}
	card, err := s.writeLetter(tx, by, b, named)
	if err != nil {
		return err
	}
	source := "Usulan " + Title(b.Programme) + " kepada " + b.Office
	if card.Number != "" {
		source += ", surat " + card.Number
	}
	for _, m := range named {
		earlier, err := caseload.OutcomesOf(tx, m.Case, b.Programme)
		if err != nil {
			return err
		}
		for _, o := range earlier {
			m.Earlier = append(m.Earlier, o.ID)
		}
		m.State, m.Sent, m.Due = Sent, s.cfg.Today(), b.Due
		proposed := caseload.Outcome{Programme: b.Programme, State: caseload.OutcomeProposed, Day: m.Sent, Source: source}
		_, _, err = s.cfg.Cases.EnterOutcome(tx, by, domain.Offer, m.Case, proposed)
		if err != nil {
			return err
		}
		if err := m.save(tx); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) writeLetter(tx domain.Tx, by domain.Actor, b Batch, named []member) (letter.Card, error) {
	office, err := partner.ForReferral(tx, b.Partner)
	if err != nil {
		return letter.Card{}, err
	}
	cover := letter.Proposal{
		ID:        letter.ID(b.ID),
		Programme: Title(b.Programme),
		To:        letter.Addressee{Name: office.Name, Place: office.Address},
		Due:       b.Due,
		Deliverer: named[0].By,
	}
	if slices.ContainsFunc(named, func(m member) bool { return m.By != cover.Deliverer }) {
		cover.Deliverer = by.User // no single worker may print the whole list
	}
	if b.Secret {
		cover.Secret = named[0].Case
	}
	return s.cfg.Letters.ForProposal(tx, by, cover)
}
