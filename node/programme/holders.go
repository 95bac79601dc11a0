package programme

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/letter"
	"serasi/node/room"
)

// Shares say which offices have a person on the list of a proposal.
func (s *Service) Shares() []room.Share {
	return []room.Share{{Way: wayProposal, Hears: room.WishKinds, Given: s.proposalsOf}}
}

const wayProposal = "proposal"

func (s *Service) proposalsOf(tx casework.Tx, c casework.Case) (list []room.Holding, _ error) {
	all, err := stored.Rows[Nomination](tx, table.Nominees, c.ID)
	for _, n := range all {
		if n.Sent == "" {
			continue
		}
		var b Batch
		var cover letter.CardRow
		_, err1 := tx.Get(table.Proposals, casework.NodeOwner, n.Proposal, &b)
		_, err2 := tx.Get(table.LetterCards, casework.NodeOwner, n.Proposal, &cover)
		p, err3 := casework.PersonOf(tx, c)
		signed, err4 := s.signedEntry(tx, n, p)
		err = errors.Join(err, err1, err2, err3, err4)
		list = append(list, room.Holding{
			Thing: room.Thing{Way: wayProposal, Ref: n.Proposal}, Holder: n.Partner, Partner: cmp.Or(b.Office, string(n.Partner)),
			Since: signed.At, Paper: cover.Number, Unaware: c.NeedsGrant(),
			Kinds: slices.Sorted(maps.Keys(signed.Claims)), Basis: n.Basis,
			Entrusted: !c.Hidden && casework.Case{Secrecy: signed.Groups}.Covers(c),
		})
	}
	return list, err
}
