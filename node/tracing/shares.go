package tracing

import (
	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/room"
)

const wayContact = "contact"

// Shares say which balai a colleague here has agreed to tell of the person. They hear no wish, for even "hide"
// would tell whoever seeks the person that there is a reason: the contact ends, and they delete what they had.
// A question makes no holder. Nobody can tell where its seal opened, and it is taken back everywhere.
func (*Service) Shares() []room.Share {
	return []room.Share{{Way: wayContact, Hears: []room.WishKind{room.Restriction, room.Hide, room.Erasure}, Given: contactsOf}}
}

// contactsOf goes by the yes, and not by what was sent: that may be held back for a secret episode.
func contactsOf(tx casework.Tx, c casework.Case) (list []room.Holding, _ error) {
	all, err := stored.Rows[contactRow](tx, table.TracingContacts, c.ID)
	for _, one := range all {
		if one.Agreed {
			list = append(list, room.Holding{Thing: room.Thing{Way: wayContact, Ref: one.ID}, Holder: one.Balai, Since: one.Since, Recalls: true})
		}
	}
	return list, err
}
