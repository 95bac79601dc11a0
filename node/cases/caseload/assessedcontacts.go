package caseload

import (
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/platform/feature"
)

// addAssessed adds the contacts that the rapid assessment names. That answer is free text, so it leaves out
// whoever resembles somebody who is barred or stays unnamed.
func (people *intakePeople) addAssessed(tx domain.Tx, c domain.Case, rows []care.Record[care.RelatedPerson], sees forms.Sight) error {
	filled, err := answersFor(tx, c, sees)
	listed := slices.Concat(people.shown, people.barred)
	for _, r := range rows {
		d := r.Data
		listed = append(listed, Contact{Name: d.Name, Relation: d.Relation, Phone: d.Phone, Barred: d.Barred || d.Unnamed})
	}
	for _, named := range filled.Contacts() {
		contact := Contact{Name: named.Name, Relation: named.Relation, Phone: named.Phone}
		unnamed := feature.SameName(contact.Name, people.unnamed.Name) || samePhone(contact.Phone, people.unnamed.Phone)
		if !unnamed && !slices.ContainsFunc(listed, contact.yieldsTo) {
			people.shown = mergeContacts(append(people.shown, contact))
		}
	}
	return err
}

// yieldsTo reports whether c may be a barred person, or a listed one under another name.
func (c Contact) yieldsTo(listed Contact) bool {
	if samePhone(c.Phone, listed.Phone) {
		return true
	}
	words := func(c Contact) []string { return strings.Fields(strings.ToLower(c.Name + " " + c.Relation)) }
	return listed.Barred && slices.ContainsFunc(words(c), func(word string) bool { return slices.Contains(words(listed), word) })
}
