package programme

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// shares say which offices have a person on the list of a proposal.
func (s *Service) shares() []feature.Share {
	return []feature.Share{{Way: wayProposal, Hears: feature.SubjectNoticeKinds, Given: s.proposalsOf}}
}

const wayProposal = "proposal"

func (s *Service) proposalsOf(tx domain.Tx, c domain.Case) (list []feature.Holding, _ error) {
	all, err := NomineesTable.Rows(tx, c.ID)
	for _, n := range all {
		if n.Sent == "" {
			continue
		}
		var b Batch
		var cover letter.CardRow
		_, err1 := ProposalsTable.Get(tx, domain.NodeOwner, n.Proposal, &b)
		_, err2 := letter.LetterCardsTable.Get(tx, domain.NodeOwner, n.Proposal, &cover)
		p, err3 := domain.PersonOf(tx, c)
		signed, err4 := s.signedEntry(tx, n, p)
		err = errors.Join(err, err1, err2, err3, err4)
		list = append(list, feature.Holding{
			Thing: feature.Thing{Way: wayProposal, Ref: n.Proposal}, Holder: n.Partner, Partner: cmp.Or(b.Office, string(n.Partner)),
			Since: signed.At, Paper: cover.Number, Unaware: c.NeedsGrant(),
			Kinds: slices.Sorted(maps.Keys(signed.Claims)), Basis: n.Basis,
			Entrusted: !c.Hidden && domain.Case{Confidentiality: signed.Groups}.Covers(c),
		})
	}
	return list, err
}
