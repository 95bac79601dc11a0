package letter

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

// proposalKey names the part that only the letter of a proposal has.
const proposalKey = "proposal"

// A Proposal is what the covering letter of a proposal for a programme says. It names nobody: the
// entry of each person is stored under their case, so an erasure breaks no seal.
type Proposal struct {
	ID        ID // of the proposal, and of its letter
	Programme string
	To        Addressee
	Due       domain.Day
	Deliverer domain.UserID // files and delivers the letter
	Secret    domain.CaseID // the one secret case that it is about, or ""
}

// IsProposal reports whether l covers a proposal, which then has the same ID.
func (l Letter) IsProposal() bool {
	return slices.ContainsFunc(l.Parts, func(p Part) bool { return p.Key == proposalKey })
}

// checkRewritable keeps names from being typed into a letter that no erasure reaches.
func (l Letter) checkRewritable() error {
	if l.IsProposal() {
		return domain.Conflict.Because("the letter of a proposal cannot be rewritten; make a new proposal")
	}
	return nil
}

// ForProposal writes the letter of a proposal inside the caller's transaction, numbered as a referral.
// by signs it, unless the settings say that others check referrals first. The caller has asked the authorizer.
func (svc *Service) ForProposal(tx domain.Tx, by domain.Actor, p Proposal) (Card, error) {
	settings, err := svc.settings(tx)
	if err != nil {
		return Card{}, err
	}
	laws, err := svc.citedLaws(tx)
	if err != nil {
		return Card{}, err
	}
	now := svc.cfg.Clock()
	f := &file{tx: tx, owner: string(p.ID), l: Letter{
		ID:         p.ID,
		Kind:       ReferralLetter,
		State:      Checking,
		Case:       p.Secret,
		Balai:      svc.cfg.Balai,
		Nature:     OrdinaryLetter,
		Subject:    "Usulan " + p.Programme,
		Enclosures: "1 (satu) daftar nama",
		To:         p.To,
		By:         p.Deliverer,
		Created:    now,
		Changed:    now,
	}}
	if p.Secret != "" { // the name of a programme may tell the secret
		f.l.Nature, f.l.Subject, p.Programme = SecretLetter, "Usulan Penerima Manfaat", "Tercantum pada lampiran tertutup"
	}
	f.l.Parts = svc.kinds.Proposal.fill(facts{one: map[string]string{
		"programme": p.Programme,
		"laws":      laws,
		"deadline":  indonesianDay(string(p.Due)),
	}})
	svc.addStep(f, by, Write, "")
	if !slices.Contains(settings.Checked, ReferralLetter) {
		f.l.State = Signed
		svc.addStep(f, by, Sign, "")
		if err := svc.sign(f, by, disclosure.NothingOfAPerson()); err != nil {
			return Card{}, err
		}
	}
	return f.l.Card(), f.save()
}
