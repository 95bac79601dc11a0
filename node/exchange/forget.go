package exchange

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// struck replaces a removed row, so that the uploader notices if it was about somebody else.
const struck = "this row was about somebody who is erased; if it was somebody else, upload them again"

// identifiers are what a table may name a person by.
type identifiers struct {
	niks  []casework.NIK
	names []string
	born  string
}

// Forget removes the rows about the people of some cases that are about to be erased,
// and that were never opened as one. Where a row does not tell two people of one name
// apart it goes, too.
func (svc *Service) Forget(ctx context.Context, cases []casework.CaseID) error {
	svc.writing.Lock()
	defer svc.writing.Unlock()
	due := map[ImportID][]ImportRow{}
	err := svc.cfg.Store.View(func(tx casework.Tx) error {
		var who []identifiers
		numbers := map[string]bool{}
		for _, id := range cases {
			if c, err := casework.CaseOf(tx, id); err == nil {
				numbers[foldKey(c.Number)] = c.Number != ""
			} else if !errors.Is(err, casework.NotFound) {
				return err
			}
			people, err := casework.RowsOf[casework.Person](tx, table.Persons, id)
			if err != nil {
				return err
			}
			for _, p := range people {
				who = append(who, identifiersOf(p))
			}
		}
		all, err := svc.allUploads(tx)
		for _, u := range all {
			reader := svc.reader(u)
			rows, _, failed := svc.rows(tx, u.ID, 0, allRows, func(r ImportRow) bool {
				if len(r.Cells) == 0 {
					return false
				}
				if slices.Contains(cases, r.For) {
					return true
				}
				if r.Aside != "" && r.Aside != AsideSheet { // it has no columns to go by
					return slices.ContainsFunc(who, func(one identifiers) bool { return one.namedIn(r.Cells) })
				}
				read := reader.read(r)
				row := identifiersOf(read.person())
				if numbers[read.caseKeys()[0]] {
					return true
				}
				if reader.OfPeople() && len(row.names)+len(row.niks) == 0 && // these columns are not mapped
					slices.ContainsFunc(who, func(one identifiers) bool { return one.namedIn(r.Cells) }) {
					return true
				}
				twin := slices.ContainsFunc(r.Twins, func(id casework.CaseID) bool { return slices.Contains(cases, id) })
				return slices.ContainsFunc(who, func(one identifiers) bool { return one.is(row, twin) })
			})
			if err = errors.Join(err, failed); len(rows) > 0 {
				due[u.ID] = rows
			}
		}
		return err
	})
	if err != nil || len(due) == 0 {
		return err
	}
	return svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		for id, rows := range due {
			if err := svc.eraseRows(tx, id, rows); err != nil {
				return fmt.Errorf("forget rows of an import: %w", err)
			}
		}
		return nil
	})
}

func (svc *Service) eraseRows(tx casework.Tx, id ImportID, rows []ImportRow) error {
	u, err := svc.load(tx, id)
	if errors.Is(err, casework.NotFound) { // thrown away meanwhile
		return nil
	}
	for _, r := range rows {
		gone := ImportRow{No: r.No, Sheet: r.Sheet, State: RowBad, Faults: []CellFault{{Column: -1, Words: struck}}}
		if u.State != ImportMapping {
			u.count(r, -1)
			u.count(gone, 1)
		}
		err = errors.Join(err, putRow(tx, id, gone), dropFile(tx, id, r))
	}
	u.Words = slices.DeleteFunc(u.Words, func(w WordMeaning) bool { return w.Code == "" }) // they quote cells
	return errors.Join(err, svc.save(tx, &u))
}

// identifiersOf is what tells p from others.
func identifiersOf(p casework.Person) (e identifiers) {
	for _, c := range p.Claims {
		switch c.Kind {
		case casework.ClaimNIK:
			if n, err := casework.ParseNIK(c.Value); err == nil && n != "" {
				e.niks = append(e.niks, n)
			}
		case casework.ClaimName, casework.ClaimAlias:
			e.names = append(e.names, strings.ToLower(strings.Join(strings.Fields(c.Value), " ")))
		}
	}
	e.born = p.Value(casework.ClaimBorn)
	return e
}

// is reports whether a row is about e, or may be: the index took them for twins, or they
// have a name in common, and nothing tells them apart.
func (e identifiers) is(row identifiers, twin bool) bool {
	shared := func(a, b []string) bool {
		return slices.ContainsFunc(a, func(s string) bool { return slices.Contains(b, s) })
	}
	switch {
	case slices.ContainsFunc(row.niks, func(n casework.NIK) bool { return slices.Contains(e.niks, n) }):
		return true
	case !twin && !shared(row.names, e.names):
		return false
	case row.born != "" && e.born != "": // one may be less exact
		return strings.HasPrefix(row.born, e.born) || strings.HasPrefix(e.born, row.born)
	}
	return len(row.niks) == 0 || len(e.niks) == 0
}

// namedIn reports whether a name or a NIK of e stands anywhere in some cells.
func (e identifiers) namedIn(cells []string) bool {
	spaced := func(s string) string { return " " + strings.Join(foldWords(s), " ") + " " }
	text := spaced(strings.Join(cells, " "))
	return slices.ContainsFunc(slices.Concat(e.names, casework.StringsOf(e.niks...)), func(s string) bool {
		return strings.Contains(text, spaced(s))
	})
}
