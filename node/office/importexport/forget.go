package importexport

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// struck replaces a removed row, so that the uploader notices if it was about somebody else.
const struck = "this row was about somebody who is erased; if it was somebody else, upload them again"

// tableHooks look after the rows of uploads that were never opened as a case, and the names of all uploads.
func (svc *Service) tableHooks() []feature.TableHooks {
	eraseWith := func(erase func(domain.Tx, feature.Who, feature.Row) error) func(context.Context, feature.Who, []feature.Row) error {
		return func(ctx context.Context, erased feature.Who, rows []feature.Row) error {
			svc.writing.Lock()
			defer svc.writing.Unlock()
			svc.running = nil
			return feature.Change(ctx, svc.cfg.Store, rows, func(tx domain.Tx, r feature.Row) error { return erase(tx, erased, r) })
		}
	}
	return []feature.TableHooks{{
		Table:  table.ImportRows,
		Label:  domain.Label{ID: "Tabel yang diunggah, baris", EN: "An uploaded table, row"},
		Sweep:  svc.sweep,
		Search: svc.searchRows,
		Erase:  eraseWith(svc.eraseRow),
	}, {
		Table:  table.ImportRows,
		Label:  domain.Label{ID: "Nama tabel yang diunggah", EN: "The name of an uploaded table"},
		Search: svc.searchLabels,
		Erase:  eraseWith(svc.eraseLabels),
	}}
}

func (svc *Service) searchRows(tx domain.Tx, see func(feature.Row)) error {
	all, err := svc.allUploads(tx)
	for _, u := range all {
		reader := svc.reader(u)
		_, _, failed := svc.rows(tx, u.ID, 0, allRows, func(r ImportRow) bool {
			if len(r.Cells) > 0 {
				see(feature.Row{Who: reader.about(r), Owner: string(u.ID), ID: rowID(r.No), Number: strconv.Itoa(r.No), Day: domain.DayOf(u.At.In(svc.cfg.Zone))})
			}
			return false
		})
		err = errors.Join(err, failed)
	}
	return err
}

// about goes by the words of a row if it has no columns to go by, or they are not mapped.
func (t *tableReader) about(r ImportRow) (w feature.Who) {
	if r.Aside == "" || r.Aside == AsideSheet {
		read := t.read(r)
		w = feature.WhoIs(read.person().Claims...)
		w.Numbers, w.Resembles = []string{read.seek("case")}, r.Twins
	}
	if !t.OfPeople() { // an earlier release may have found a person's case by the name alone, so the two who erase judge it
		w.Cases = []domain.CaseID{r.For}
	}
	if w.Numbers == nil || t.OfPeople() && len(w.Names)+len(w.NIKs) == 0 {
		w.Text = strings.Join(r.Cells, " ")
	}
	return w
}

func (svc *Service) eraseRow(tx domain.Tx, erased feature.Who, found feature.Row) error {
	id := ImportID(found.Owner)
	u, err := svc.load(tx, id)
	if errors.Is(err, domain.NotFound) { // thrown away meanwhile
		return nil
	}
	var r ImportRow
	if there, failed := importRowsTable.Get(tx, found.Owner, found.ID, &r); err != nil || !there {
		return errors.Join(err, failed)
	}
	u.redactLabels(erased)
	gone := u.erasedRow(r)
	if u.State != ImportMapping {
		u.count(r, -1)
		u.count(gone, 1)
	}
	u.Words = slices.DeleteFunc(u.Words, func(w WordMeaning) bool { return w.Code == "" }) // they quote cells
	if err := putRow(tx, id, gone); err != nil {
		return err
	}
	if err := dropFile(tx, id, r); err != nil {
		return err
	}
	return svc.save(tx, &u)
}
