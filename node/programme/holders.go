package programme

import (
	"cmp"
	"errors"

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
		err = errors.Join(err, err1, err2)
		list = append(list, room.Holding{
			Thing: room.Thing{Way: wayProposal, Ref: n.Proposal}, Holder: n.Partner, Partner: cmp.Or(b.Office, string(n.Partner)),
			Since: n.Sent.In(s.cfg.Zone), Paper: cover.Number, Unaware: c.NeedsGrant(),
		})
	}
	return list, err
}
