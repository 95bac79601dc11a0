package partner

import (
	"errors"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/letter"
	"serasi/node/room"
)

// Shares say which partners have a letter about a person.
func (*Register) Shares() []room.Share {
	return []room.Share{{Way: wayLetter, Hears: room.WishKinds, Given: lettersOf}}
}

const wayLetter = "letter"

// lettersOf counts a referral that was recalled too: the paper is still there.
func lettersOf(tx casework.Tx, c casework.Case) (list []room.Holding, _ error) {
	sent, err1 := stored.Rows[referral.Outside](tx, table.Outsides, c.ID)
	letters, err2 := stored.Rows[letter.Letter](tx, table.Letters, c.ID)
	for _, o := range sent {
		paper, signed := casework.First(letters, func(l letter.Letter) bool { return l.Handoff == o.ID && l.State.Final() })
		if o.SignedLater && !signed && o.Reply == nil { // it has not left the office
			continue
		}
		list = append(list, room.Holding{
			Thing: room.Thing{Way: wayLetter, Ref: string(o.ID)}, Holder: o.Partner, Partner: o.Name, Since: o.At,
			Paper: paper.Number, Idle: o.State == referral.OutsideRecalled, Unaware: c.NeedsGrant(),
		})
	}
	return list, errors.Join(err1, err2)
}
