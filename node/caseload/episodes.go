package caseload

import (
	"errors"
	"slices"
	"sort"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// newPerson is the row of a case that has no other episode yet.
func (f *caseTx) newPerson(id casework.PersonID, claims []casework.Claim) casework.Person {
	f.c.Person = id
	return casework.Person{ID: id, Claims: claims, Cases: []casework.CaseID{f.c.ID}, Version: 1, Created: f.now}
}

// putPerson writes the row of the person that lies under the case.
func (f *caseTx) putPerson(own casework.Person) error {
	f.own = &own
	return put(f.tx, table.Persons, f.c.ID, string(own.ID), f.own)
}

// putEpisode writes the row of a new case, and lists the case in the rows of the earlier ones.
// Their versions stay: the new one may be secret.
func (f *caseTx) putEpisode(own casework.Person, earlier casework.Episodes) error {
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
		if err := put(f.tx, table.Persons, e.Case.ID, string(own.ID), e.Own); err != nil {
			return err
		}
	}
	return f.putPerson(own)
}

// episodes are those of the person of the case, secret ones too. Right after a first one was
// written it reads nothing.
func (f *caseTx) episodes() (casework.Episodes, error) {
	if f.own != nil && len(f.own.Cases) == 1 {
		return casework.Episodes{{Case: f.c, Own: *f.own}}, nil
	}
	return casework.EpisodesWithSecret(f.tx, f.c)
}

// addClaims writes claims down with the case.
func (f *caseTx) addClaims(claims []casework.Claim) error {
	var own casework.Person
	if found, err := f.tx.Get(table.Persons, string(f.c.ID), string(f.c.Person), &own); err != nil || !found {
		return errors.Join(errors.New("the person of a case cannot be read"), err)
	}
	own.Claims = append(own.Claims, claims...)
	own.Version++
	return f.putPerson(own)
}

// identityFor returns name, sex, birth and NIK of known, as far as p lacks them, as if they had
// been typed when c was opened.
func identityFor(c casework.Case, p, known casework.Person) (claims []casework.Claim) {
	kinds := []casework.ClaimKind{casework.ClaimName, casework.ClaimSex, casework.ClaimBorn, casework.ClaimNIK}
	if !hasName(p) && known.Value(casework.ClaimName) == "" {
		kinds = append(kinds, casework.ClaimAlias)
	}
	for _, kind := range slices.DeleteFunc(kinds, func(k casework.ClaimKind) bool { return p.Value(k) != "" || known.Value(k) == "" }) {
		claim, _ := known.Current(kind)
		claim.Source, claim.By, claim.At = "", c.By, c.Opened
		claims = append(claims, claim)
	}
	return claims
}

func hasName(p casework.Person) bool {
	return p.Value(casework.ClaimName) != "" || p.Value(casework.ClaimAlias) != ""
}
