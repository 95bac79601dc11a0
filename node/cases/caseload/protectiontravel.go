package caseload

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// WithProtection adds to a file what protects its person in those of their other cases that it may reveal. It uses
// the rows and fields that earlier releases obey too. It also returns the signs of danger that go with the file.
func (b Bundle) WithProtection(tx domain.Tx) (Bundle, []danger.Sign, error) {
	p, err1 := personFileOf(tx, b.Case)
	dangers, err2 := DangersOf(tx, b.Case, b.Balai)
	if err := errors.Join(err1, err2); err != nil {
		return b, nil, err
	}
	if err := b.addReportedAllergies(p); err != nil {
		return Bundle{}, nil, err
	}
	signs := dangers.Travelling()
	b, err := b.WithSigns(signs)
	if err == nil && len(p.Known()) > 1 {
		if err := b.addAllergies(p); err != nil {
			return Bundle{}, nil, err
		}
		if err := b.addWarnings(p); err != nil {
			return Bundle{}, nil, err
		}
		if err := b.addBans(p); err != nil {
			return Bundle{}, nil, err
		}
	}
	return b, signs, err
}

// WithProtectionAsSent adds allergies, warnings and bans for a balai that has lost the file. A case that was
// opened here since the handover is none of that balai's business.
func (b Bundle) WithProtectionAsSent(tx domain.Tx) (Bundle, error) {
	p, err := personFileAsSent(tx, b.Case)
	if err != nil {
		return b, err
	}
	if err := b.addReportedAllergies(p); err != nil {
		return Bundle{}, err
	}
	err = b.addAllergies(p)
	if errors.Is(err, domain.Conflict) { // nobody here can shorten the list now, and the file must not stay lost
		err = nil
	}
	if err != nil {
		return Bundle{}, err
	}
	if err := b.addWarnings(p); err != nil {
		return Bundle{}, err
	}
	if err := b.addBans(p); err != nil {
		return Bundle{}, err
	}
	return b, nil
}

// personFileAsSent leaves out the cases that were opened after c was handed over.
func personFileAsSent(tx domain.Tx, c domain.Case) (personFile, error) {
	p, err := personFileOf(tx, c)
	if err != nil {
		return p, err
	}
	stubs, err := stubsTable.Rows(tx, c.ID)
	for i := 1; i < len(p.Cases); i++ {
		other := &p.Cases[i]
		wasThere := len(stubs) == 0 || slices.ContainsFunc(stubs, func(s Stub) bool { return !other.Opened.After(s.At) })
		other.Known = other.Known && wasThere && (!c.Hidden || isOrdinary(other.Case))
	}
	return p, err
}

// WithSigns returns b with an entry for each of these signs. The other balai could not find those of
// other episodes in the answers, and an older node keeps the words of an entry.
func (b Bundle) WithSigns(signs []danger.Sign) (Bundle, error) {
	for _, s := range signs {
		if err := addRecord(&b, care.DangersTable, raisedRecord(b.Case.ID, s)); err != nil {
			return b, err
		}
	}
	return b, nil
}

var errLongAllergies = domain.Conflict.Because(
	"the allergies from all cases of this person are too long for one list; shorten it on the page of medicines, then send again")

func (b *Bundle) addAllergies(p personFile) error {
	all, err := p.allergies()
	if err != nil || len(all.inherited) == 0 {
		return err
	}
	list := all.List
	if len(list.Data.Check()) > 0 {
		return errLongAllergies
	}
	list.Data.Replaces = all.Current
	return addRecord(b, care.AllergiesTable, list)
}

func (b *Bundle) addWarnings(p personFile) error {
	list, err := p.warnings()
	if err != nil {
		return err
	}
	for _, w := range list {
		line := strings.TrimPrefix(b.Case.Alert+warningSeparator+w.Text, warningSeparator)
		switch {
		case !w.Inherited:
		case w.Source == "" && utf8.RuneCountInString(line) <= domain.MaxValue: // the alert would lose the source
			b.Case.Alert = line
		default:
			if err := b.addWarningEntry(w); err != nil {
				return err
			}
		}
	}
	return nil
}

func (b *Bundle) addWarningEntry(w PersonWarning) error {
	return addRecord(b, care.ProtectionsTable, care.Record[care.ProtectionEntry]{
		ID: care.ID(w.ID), Case: b.Case.ID, Balai: b.Balai, Written: b.Case.Changed, Version: 1,
		Data: care.ProtectionEntry{Warning: w.Text, Source: w.Source},
	})
}

func (b *Bundle) addBans(p personFile) error {
	rows, err1 := care.RecordsOf(p.Rows, care.CircleTable, b.Case.ID)
	people, err2 := p.withInheritedBans(intakePeople{}.with(b.Case, withConsentsOnly(b.Case, rows, b.Consents)))
	err := errors.Join(err1, err2)
	if err != nil {
		return err
	}
	for _, a := range people {
		if len(a.inheritedBans) > 0 {
			r := a.row
			r.Case, r.Balai, r.Written, r.Version = b.Case.ID, b.Balai, cmp.Or(r.Written, b.Case.Changed), r.Version+1
			r.Data.Bans = withBans(r.Data.Bans, care.Ban{Balai: r.Balai, Version: r.Version})
			if err := addRecord(b, care.CircleTable, r); err != nil {
				return err
			}
		}
	}
	return nil
}

// addRecord puts r into a table of Care.More, unless that has the same version of it or a later one.
func addRecord[T any](b *Bundle, t stored.Table[care.Record[T]], r care.Record[T]) error {
	var list []care.Record[T]
	if text := b.Care.More[t.Name]; text != nil {
		if err := json.Unmarshal(text, &list); err != nil {
			return fmt.Errorf("read %s of a file: %w", t.Name, err)
		}
	}
	switch i := slices.IndexFunc(list, func(has care.Record[T]) bool { return has.ID == r.ID }); {
	case i < 0:
		list = append(list, r)
	case list[i].Version < r.Version:
		list[i] = r
	}
	text, err := json.Marshal(list)
	more := map[table.Name]json.RawMessage{}
	maps.Copy(more, b.Care.More)
	more[t.Name], b.Care.More = text, more
	return err
}

// TakeSigns keeps the signs that the balai before tells of a case whose file is here already. The
// answers behind them follow with the addenda. The same sign twice has no effect. The error is
// NotFound, or Conflict while only an old copy of the case is here.
func (cs *Cases) TakeSigns(tx domain.Tx, id domain.CaseID, signs []danger.Sign) error {
	f, err := cs.loadCase(tx, id, "")
	if err == nil {
		_, err = cs.addition(f.c, true)
	}
	if err != nil {
		return err
	}
	isNew := false
	for _, s := range signs {
		added, err := f.raise(s.Bare())
		if err != nil {
			return err
		}
		isNew = isNew || added
	}
	if err := f.enforceRetractions(nil); err != nil {
		return err
	}
	return f.Save(isNew)
}
