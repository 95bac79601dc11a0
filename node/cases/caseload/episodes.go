package caseload

import (
	"errors"
	"slices"
	"sort"

	"serasi/node/domain"
)

// newPerson is the row of a case that has no other episode yet.
func (f *caseTx) newPerson(id domain.PersonID, claims []domain.IdentityDetail) domain.Person {
	f.c.Person = id
	return domain.Person{ID: id, Claims: claims, Cases: []domain.CaseID{f.c.ID}, Version: 1, Created: f.now}
}

// putPerson writes the row of the person that lies under the case.
func (f *caseTx) putPerson(own domain.Person) error {
	f.own = &own
	return put(f.tx, domain.PersonsTable, f.c.ID, string(own.ID), *f.own)
}

// putEpisode writes the row of a new case, and lists the case in the rows of the earlier ones.
// Their versions stay: the new one may be secret.
func (f *caseTx) putEpisode(own domain.Person, earlier domain.Episodes) error {
	own.Cases = nil
	for _, e := range earlier {
		own.Cases = append(own.Cases, e.Case.ID)
	}
	place := len(earlier)
	if !f.c.Ended.IsZero() { // an import may bring an old stay last
		place = sort.Search(place, func(i int) bool { return earlier[i].Case.Opened.After(f.c.Ended) })
	}
	own.Cases = slices.Insert(own.Cases, place, f.c.ID)
	for _, e := range earlier {
		e.Own.Cases = own.Cases
		if err := put(f.tx, domain.PersonsTable, e.Case.ID, string(own.ID), e.Own); err != nil {
			return err
		}
	}
	return f.putPerson(own)
}

// episodes are those of the person of the case, secret ones too. Right after a first one was
// written it reads nothing.
func (f *caseTx) episodes() (domain.Episodes, error) {
	if f.own != nil && len(f.own.Cases) == 1 {
		return domain.Episodes{{Case: f.c, Own: *f.own}}, nil
	}
	return domain.EpisodesIncludingConfidential(f.tx, f.c)
}

// addClaims writes claims down with the case.
func (f *caseTx) addClaims(claims []domain.IdentityDetail) error {
	var own domain.Person
	if found, err := domain.PersonsTable.Get(f.tx, f.c.ID, f.c.Person, &own); err != nil || !found {
		return errors.Join(errors.New("the person of a case cannot be read"), err)
	}
	own.Claims = append(own.Claims, claims...)
	own.Version++
	return f.putPerson(own)
}

// identityFor returns name, sex, birth and NIK of known, as far as p lacks them, as if they had
// been typed when c was opened.
func identityFor(c domain.Case, p, known domain.Person) (claims []domain.IdentityDetail) {
	kinds := []domain.DetailKind{domain.DetailName, domain.DetailSex, domain.DetailBorn, domain.DetailNIK}
	if !hasName(p) && known.Value(domain.DetailName) == "" {
		kinds = append(kinds, domain.DetailAlias)
	}
	for _, kind := range slices.DeleteFunc(kinds, func(k domain.DetailKind) bool { return p.Value(k) != "" || known.Value(k) == "" }) {
		claim, _ := known.Current(kind)
		claim.Source, claim.By, claim.At = "", c.By, c.Opened
		claims = append(claims, claim)
	}
	return claims
}

func hasName(p domain.Person) bool {
	return p.Value(domain.DetailName) != "" || p.Value(domain.DetailAlias) != ""
}
