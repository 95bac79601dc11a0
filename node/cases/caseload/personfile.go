package caseload

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// A personFile is all cases of one person and of the records joined to theirs, seen from one of those cases.
// It includes confidential cases. The caller must show nothing of a case that is not Known, unless the
// reader may read that case. Nothing is copied between cases, so what is read from it follows when records are
// joined or parted, or a case becomes confidential.
type personFile struct {
	Cases []personCase // the case that it is seen from comes first

	// Rows also gives the rows of the other cases, from the tables that are declared to be about the person.
	Rows domain.Tx
}

// A personCase is one case in a personFile.
type personCase struct {
	domain.Case
	// Known is false if the first case must not reveal this one: it is more confidential, or only such a case links it.
	Known bool
	// Links are the confidential cases that say that this one is of the same person. Only an unknown case has them.
	Links []domain.Case
}

// personFileOf is the one way to what protects a person across their cases: allergies, doses, warnings, bans on
// contact, danger and death. A Reader must have opened c.
func personFileOf(tx domain.Tx, c domain.Case) (personFile, error) {
	all, err := domain.CasesIncludingConfidential(tx, c)
	if err != nil {
		return personFile{}, err
	}
	if len(all) == 1 {
		return personFile{Cases: []personCase{{Case: c, Known: true}}, Rows: tx}, nil
	}
	known, err := c.OwnCases(tx)
	if err != nil {
		return personFile{}, err
	}
	isOther := func(id domain.CaseID) bool { return domain.Case{ID: id}.Among(all[1:]) }
	file := personFile{Rows: withPersonRows(tx, isOther)}
	for _, one := range all {
		file.Cases = append(file.Cases, personCase{Case: one, Known: one.Among(known)})
	}
	for _, secret := range slices.DeleteFunc(slices.Clone(all), c.Covers) {
		wider := c
		wider.Confidentiality = slices.Concat(c.Groups(), secret.WithConfidentiality(domain.Case{}).Groups())
		linked, err := wider.OwnCases(tx)
		if err != nil {
			return personFile{}, err
		}
		for i := range file.Cases {
			if one := &file.Cases[i]; !one.Known && one.Among(linked) {
				one.Links = append(one.Links, secret)
			}
		}
	}
	return file, nil
}

// Known returns the first case, and then the others that it may reveal.
func (p personFile) Known() (cases []domain.Case) {
	for _, c := range p.Cases {
		if c.Known {
			cases = append(cases, c.Case)
		}
	}
	return cases
}

// Hidden returns the cases that the first one must not reveal.
func (p personFile) Hidden() []personCase {
	return slices.DeleteFunc(slices.Clone(p.Cases), func(c personCase) bool { return c.Known })
}

// personRows reads the tables about the person in some cases without an access check. All else goes to Tx.
type personRows struct {
	domain.Tx
	node    domain.Tx
	reaches func(domain.CaseID) bool
}

func withPersonRows(tx domain.Tx, reaches func(domain.CaseID) bool) domain.Tx {
	return personRows{tx, domain.UnguardedTx(tx), reaches}
}

func (r personRows) source(t table.Name, owner string) domain.Tx {
	if d := t.Table(); d != nil && d.FollowsPerson() && r.reaches(domain.CaseID(owner)) {
		return r.node
	}
	return r.Tx
}

func (r personRows) Get(t table.Name, owner, id string, into any) (bool, error) {
	return r.source(t, owner).Get(t, owner, id, into)
}

func (r personRows) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	return r.source(t, owner).Each(t, owner, from, f)
}

func (r personRows) Last(t table.Name, owner string) (string, error) {
	return r.source(t, owner).Last(t, owner)
}
