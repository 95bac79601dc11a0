package familytracing

import (
	"serasi/node/domain"
	"serasi/node/platform/feature"
)

const wayContact = "contact"

// shares say which balai a colleague here has agreed to tell of the person. They hear no wish, for even "hide"
// would tell whoever seeks the person that there is a reason: the contact ends, and they delete what they had.
// A question makes no holder. Nobody can tell where its seal opened, and it is taken back everywhere.
func (*Service) shares() []feature.Share {
	return []feature.Share{
		{Way: wayContact, Hears: []feature.SubjectNoticeKind{feature.Restriction, feature.Hide, feature.Erasure}, Given: contactsOf},
	}
}

// contactsOf goes by the yes, and not by what was sent: that may be held back for a secret episode.
func contactsOf(tx domain.Tx, c domain.Case) (list []feature.Holding, _ error) {
	all, err := tracingContactsTable.Rows(tx, c.ID)
	for _, one := range all {
		if one.Agreed {
			list = append(list, feature.Holding{Thing: feature.Thing{Way: wayContact, Ref: one.ID}, Holder: one.Balai, Since: one.Since, Recalls: true})
		}
	}
	return list, err
}
