package caseload

import (
	"cmp"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/platform/feature"
)

// A ContactBan names somebody who must not be contacted.
type ContactBan struct {
	Name     string `json:"name"`
	Relation string `json:"relation,omitempty"`

	key     string // by which another case ends it; it changes with the row, so a renewed ban holds again
	unnamed bool   // a reporter whose name must not be shown
}

// bansOf returns those whom one case bars, in its list of people or in its intake form.
func (p personFile) bansOf(c domain.Case) (bans []ContactBan, _ error) {
	rows, err1 := care.RecordsOf(p.Rows, care.CircleTable, c.ID)
	intake, err2 := intakePeopleOf(p.Rows, c, domain.Indonesian, forms.WithoutGrants)
	people := intake.with(c, rows)
	if err := cmp.Or(err1, err2); err != nil {
		return nil, err
	}
	if err := obeyPendingBans(p.Rows, c, people); err != nil {
		return nil, err
	}
	for _, a := range people {
		if name := a.row.Data.Name; a.Barred && !a.Removed && name != "" {
			bans = append(bans, ContactBan{Name: name, Relation: a.Relation, key: signID("ban", a.ID, a.Version), unnamed: a.Unnamed})
		}
	}
	return bans, nil
}

// inheritedBans returns the bans of the other known cases that nobody has ended.
func (p personFile) inheritedBans() (all []ContactBan, _ error) {
	for _, c := range p.Known()[1:] {
		bans, err := p.bansOf(c)
		if err != nil {
			return nil, err
		}
		all = append(all, bans...)
	}
	if len(all) == 0 {
		return nil, nil
	}
	_, ended, err := p.entries()
	return slices.DeleteFunc(all, func(b ContactBan) bool { return slices.Contains(ended, b.key) }), err
}

// bannedNames lists each name once.
func (p personFile) bannedNames() (list []ContactBan, _ error) {
	own, err1 := p.bansOf(p.own())
	inherited, err2 := p.inheritedBans()
	for _, b := range slices.Concat(own, inherited) {
		if !b.unnamed && !slices.ContainsFunc(list, func(have ContactBan) bool { return feature.SameName(have.Name, b.Name) }) {
			list = append(list, b)
		}
	}
	return list, cmp.Or(err1, err2)
}

// BarredNames returns who must not contact the person of c, each with their relation.
func BarredNames(tx domain.Tx, c domain.Case) (names []string, _ error) {
	p, err := personFileOf(tx, c)
	if err != nil {
		return nil, err
	}
	bans, err := p.bannedNames()
	for _, b := range bans {
		names = append(names, Contact{Name: b.Name, Relation: b.Relation}.String())
	}
	return names, err
}

// withInheritedBans bars those whom another case of the person bars, and adds them if they are not listed.
func (p personFile) withInheritedBans(people []RelatedPersonView) ([]RelatedPersonView, error) {
	bans, err := p.inheritedBans()
	for _, b := range bans {
		isMeant := func(a RelatedPersonView) bool { return !a.Removed && feature.SameName(a.row.Data.Name, b.Name) }
		if !b.unnamed && !slices.ContainsFunc(people, isMeant) {
			people = append(people, b.asAround(p.own(), people))
		}
		for i := range people {
			if a := &people[i]; isMeant(*a) {
				a.Barred, a.row.Data.Barred, a.Phone = true, true, ""
				a.inheritedBans = append(a.inheritedBans, b.key)
			}
		}
	}
	return people, err
}

func (b ContactBan) asAround(c domain.Case, listed []RelatedPersonView) RelatedPersonView {
	who := care.RelatedPerson{RelatedPersonDetails: care.RelatedPersonDetails{Name: b.Name, Relation: b.Relation}}
	row := unstored(c, b.Name, who)
	for slices.ContainsFunc(listed, func(a RelatedPersonView) bool { return a.ID == row.ID }) { // that row was renamed or removed
		row = unstored(c, string(row.ID), who)
	}
	return RelatedPersonView{ID: row.ID, RelatedPersonDetails: who.RelatedPersonDetails, row: row}
}
