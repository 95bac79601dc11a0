package letter

import (
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// publishedLawsRow is the row of table.Settings with the laws that the officers published for all balai. The name is stored.
const publishedLawsRow = "published laws"

// LawUses are what a rule can be the ground of.
var LawUses = strings.Fields("atensi referral data category partner register secrecy archive staff")

// PublishLaws replaces the list that the officers published before. Each rule takes the place of a built-in one with its code.
func PublishLaws(tx domain.Tx, all []Law) error {
	return tx.Put(table.Settings, domain.NodeOwner, publishedLawsRow, all)
}

// nationalLaws are the built-in rules and the published ones.
func nationalLaws(tx domain.Tx) ([]Law, error) {
	var published []Law
	_, err := tx.Get(table.Settings, domain.NodeOwner, publishedLawsRow, &published)
	all := Laws()
	for _, law := range published {
		all = withLaw(all, law)
	}
	return all, err
}

func withLaw(all []Law, law Law) []Law {
	return append(slices.DeleteFunc(all, func(l Law) bool { return strings.EqualFold(l.Code, law.Code) }), law)
}
