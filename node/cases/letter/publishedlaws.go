package letter

import (
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// publishedLawsRow is the row of table.Settings with the laws that the officers published for all balai. The name is stored.
var publishedLawsRow = stored.Setting[[]Law]{ID: "published laws"}

// LawUses are what a rule can be the ground of.
var LawUses = strings.Fields("atensi referral data category partner register secrecy archive staff")

// PublishLaws replaces the list that the officers published before. Each rule takes the place of a built-in one with its code.
func PublishLaws(tx domain.Tx, all []Law) error {
	return publishedLawsRow.Put(tx, all)
}

// nationalLaws are the built-in rules and the published ones.
func nationalLaws(tx domain.Tx) ([]Law, error) {
	var published []Law
	_, err := publishedLawsRow.Get(tx, &published)
	all := Laws()
	for _, law := range published {
		all = withLaw(all, law)
	}
	return all, err
}

func withLaw(all []Law, law Law) []Law {
	return append(slices.DeleteFunc(all, func(l Law) bool { return strings.EqualFold(l.Code, law.Code) }), law)
}
