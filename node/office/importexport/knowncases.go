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

	follower rowcache.Follower
	all      map[domain.CaseID]knownCase
	own      map[domain.CaseID]bool // opened by this import since the first reading; their rows stand for them
	changed  bool
	related  []domain.CaseID // of the cases that were just read; they are wanted too
}

type knownCase struct {
	rowmatch.Case
	isHidden     bool
	ordinaryRows []rowmatch.Identity // only of a hidden case
}

// catchUp reads all cases once, and afterwards those whose rows have changed.
func (k *knownCases) catchUp(tx domain.Tx) (err error) {
	stale, all := k.follower.Stale(tx, time.Time{})
	ids := map[domain.CaseID]bool{}
	for _, key := range stale {
		ids[domain.CaseID(key.Owner)] = true
	}
	if all {
		for id := range k.all {
			ids[id] = true
		}
		err = stored.AllIDs(tx, table.Cases, func(owner, _ string) (bool, error) {
			ids[domain.CaseID(owner)] = true
			return true, nil
		})
	}
	tracker := rowcache.Track(tx)
	for id := range ids {
		if err == nil {
			err = k.read(tracker, id, false)
		}
	}
	if err != nil {
		k.follower.Reset()
		return err
	}
	return k.include(tx)
}

// read takes in a case if it matters or is wanted anyway.
func (k *knownCases) read(tx *rowcache.Tracker, id domain.CaseID, isWanted bool) error {
	_, isKept := k.all[id]
	if k.own[id] {
		return nil
	}
	err := k.follower.Derive(tx, rowcache.Key{Owner: string(id)}, func() error {
		c, err := domain.CaseOf(tx, id)
		if err != nil {
			return err
		}
		return k.keep(tx, c, isWanted || isKept)
	})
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
		k.related = append(k.related, other.ID)
	}
	return nil
}

// include takes in cases whether or not they matter, and the other cases of all people who are kept.
func (k *knownCases) include(tx domain.Tx, ids ...domain.CaseID) error {
	tracker := rowcache.Track(tx)
	for k.related = append(k.related, ids...); len(k.related) > 0; k.related = k.related[1:] {
		if _, isKept := k.all[k.related[0]]; isKept {
			continue
		}
		if err := k.read(tracker, k.related[0], true); err != nil {
			return err
		}
	}
	return nil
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
	d.Rows, err = registerRowsTable.Rows(tx, c.ID)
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
