package importexport

import (
	"cmp"
	"errors"
	"maps"
	"reflect"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport/rowmatch"
)

// knownCases are the cases that matter to the rows of one import, also those that are hidden from its uploader.
type knownCases struct {
	zone       *time.Location
	authorizer domain.Authorizer
	uploader   domain.Actor
	matters    func(*rowmatch.Case) bool

	moment  rowcache.Moment
	all     map[domain.CaseID]knownCase
	own     map[domain.CaseID]bool // opened by this import since the first reading; their rows stand for them
	changed bool
}

type knownCase struct {
	rowmatch.Case
	isHidden     bool
	ordinaryRows []rowmatch.Identity // only of a hidden case
}

// catchUp reads all cases once, and afterwards those that were written.
func (k *knownCases) catchUp(tx domain.Tx) error {
	written, isComplete := map[domain.CaseID]bool{}, true
	for _, t := range []table.Name{table.Cases, table.Persons, table.Decisions} {
		isComplete = k.moment.Written(tx, t, func(owner, _ string) { written[domain.CaseID(owner)] = true }) && isComplete
	}
	k.moment = rowcache.MomentOf(tx)
	if !isComplete {
		for id := range k.all {
			written[id] = true
		}
		err := tx.All(table.Cases, func(owner, _ string, _ func(any) error) (bool, error) {
			written[domain.CaseID(owner)] = true
			return true, nil
		})
		if err != nil {
			return err
		}
	}
	for id := range written {
		if err := k.read(tx, id, false); err != nil {
			return err
		}
	}
	return nil
}

// read takes in a case with the other cases of its person, if it matters or is wanted anyway.
func (k *knownCases) read(tx domain.Tx, id domain.CaseID, isWanted bool) error {
	_, isKept := k.all[id]
	if k.own[id] {
		return nil
	}
	c, err := domain.CaseOf(tx, id)
	if err == nil {
		err = k.keep(tx, c, isWanted || isKept)
	}
	if errors.Is(err, domain.NotFound) || errors.Is(err, rowcache.ErrDamaged) { // doctor tells of damage
		delete(k.all, id)
		k.changed = k.changed || isKept
		return nil
	}
	return err
}

func (k *knownCases) keep(tx domain.Tx, c domain.Case, isWanted bool) error {
	described, err := describeCase(tx, c, k.zone)
	if err != nil {
		return err
	}
	if !isWanted && !k.matters(&described) {
		return nil
	}
	related, err := c.OwnCases(tx)
	if err != nil {
		return err
	}
	described.Person = firstPerson(related)
	was, isKept := k.all[c.ID]
	if isKept { // only this import can have added rows
		described.Rows = was.Rows
	}
	now := knownCase{Case: described, isHidden: c.NeedsGrant() && k.authorizer.Check(tx, k.uploader, domain.Find, &c) != nil}
	if now.isHidden {
		if now.ordinaryRows, err = k.ordinaryRows(tx, c, described); err != nil {
			return err
		}
	}
	k.all[c.ID] = now
	k.changed = k.changed || !reflect.DeepEqual(was, now)
	if now.isHidden { // it must not decide which ordinary cases are compared
		related = slices.DeleteFunc(related, func(other domain.Case) bool { return !other.NeedsGrant() })
	}
	for _, other := range related {
		if err := k.include(tx, other.ID); err != nil {
			return err
		}
	}
	return nil
}

func (k *knownCases) include(tx domain.Tx, id domain.CaseID) error {
	if _, isKept := k.all[id]; isKept {
		return nil
	}
	return k.read(tx, id, true)
}

func firstPerson(related []domain.Case) domain.PersonID {
	return slices.MinFunc(related, func(a, b domain.Case) int {
		return cmp.Or(len(a.Groups())-len(b.Groups()), cmp.Compare(a.Person, b.Person))
	}).Person
}

// list returns the hidden cases or the others, always in the same order.
func (k *knownCases) list(hidden bool) (cases []rowmatch.Case) {
	for c := range maps.Values(k.all) {
		if c.isHidden == hidden {
			cases = append(cases, c.Case)
		}
	}
	slices.SortFunc(cases, byImport)
	return cases
}

func byImport(a, b rowmatch.Case) int {
	return cmp.Or(a.Imported.Compare(b.Imported), cmp.Compare(a.Case, b.Case))
}

// describeCase leaves the Person to its caller, who needs it for few cases.
func describeCase(tx domain.Tx, c domain.Case, zone *time.Location) (rowmatch.Case, error) {
	d := rowmatch.Case{Target: rowmatch.Target{Case: c.ID}, InCare: c.InCare(), CaseNumber: rowmatch.DigestOf(c.Number)}
	episodes, err := domain.EpisodesIncludingConfidential(tx, c)
	if err != nil {
		return d, err
	}
	d.Names, d.Claims = describePerson(episodes.PersonOf(c.ID))
	var imported domain.Person
	for _, e := range episodes {
		if e.Case.ID == c.ID {
			imported, d.Imported = asImported(e.Own)
		}
	}
	d.Stay = stayOfCase(c, d.Imported, zone)
	if !d.Imported.IsZero() {
		d.FirstRow = rowmatch.IdentityOf(imported, d.Stay)
	}
	former := rowmatch.DigestOf(c.FormerNumber)
	if c.From != "" {
		d.OtherNumbers = slices.DeleteFunc([]rowmatch.Digest{former, rowmatch.DigestOf(c.NumberThere)},
			func(number rowmatch.Digest) bool { return number == "" })
		former = ""
	}
	d.Rows, err = stored.Rows[rowmatch.Identity](tx, table.RegisterRows, c.ID)
	if len(d.Rows) == 0 && !d.Imported.IsZero() { // by 0.7 or earlier, or by another balai
		row := d.FirstRow
		row.Number = former
		d.Rows = []rowmatch.Identity{row}
	}
	return d, err
}

// describePerson also gives the names, NIKs and births that staff have since replaced, because a register may still have them.
func describePerson(p domain.Person) (names []string, all []rowmatch.Identity) {
	var current domain.Person
	for _, kind := range []domain.DetailKind{domain.DetailName, domain.DetailNIK, domain.DetailBorn, domain.DetailSex} {
		if claim, found := p.Current(kind); found {
			current.Claims = append(current.Claims, claim)
		}
	}
	all = []rowmatch.Identity{rowmatch.IdentityOf(current, rowmatch.Stay{})}
	for _, claim := range p.Claims {
		isName := claim.Kind == domain.DetailName || claim.Kind == domain.DetailAlias
		if isName && standsForNoName(claim.Value) {
			claim.Value = ""
		} else if isName {
			claim.Kind, names = domain.DetailName, append(names, claim.Value)
		}
		at := slices.IndexFunc(current.Claims, func(c domain.IdentityDetail) bool { return c.Kind == claim.Kind && c.Value != claim.Value })
		if at >= 0 {
			other := domain.Person{Claims: slices.Clone(current.Claims)}
			other.Claims[at] = claim
			all = append(all, rowmatch.IdentityOf(other, rowmatch.Stay{}))
		}
	}
	return names, all
}

func asImported(own domain.Person) (p domain.Person, at time.Time) {
	for _, claim := range own.Claims {
		if claim.Source == importSource {
			p.Claims, at = append(p.Claims, claim), cmp.Or(at, claim.At)
		}
	}
	return p, at
}

func stayOfCase(c domain.Case, imported time.Time, zone *time.Location) rowmatch.Stay {
	s := rowmatch.Stay{Died: c.Died != "" || c.Reason == reasonDied}
	if !c.Opened.Equal(imported) { // else the register had no day of intake
		s.From = domain.DayOf(c.Opened.In(zone))
	}
	if c.State == domain.Closed || c.State == domain.HandedOver {
		s.Until = domain.DayOf(c.Ended.In(zone))
	}
	return s
}
