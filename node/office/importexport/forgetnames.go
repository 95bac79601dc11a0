package importexport

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// labels are the texts of an upload that lie outside its rows and may name a person.
func (u *Upload) labels() []*string {
	all := []*string{&u.Name, &u.Defaults.Source}
	for i := range u.Sheets {
		all = append(all, &u.Sheets[i].Name)
	}
	return all
}

// searchable also has the words of "SitiAminah2024.xlsx".
func searchable(label string) string { return label + " " + strings.Join(signWords(label), " ") + " " }

func (svc *Service) searchLabels(tx domain.Tx, see func(feature.Row)) error {
	all, err := svc.allUploads(tx)
	for _, u := range all {
		row := feature.Row{Owner: string(u.ID), ID: "name", Day: domain.DayOf(u.At.In(svc.cfg.Zone))}
		for _, label := range u.labels() {
			row.Text += searchable(*label)
		}
		see(row)
	}
	return err
}

func (svc *Service) eraseLabels(tx domain.Tx, erased feature.Who, found feature.Row) error {
	u, err := svc.load(tx, ImportID(found.Owner))
	if errors.Is(err, domain.NotFound) { // discarded meanwhile
		return nil
	}
	if err != nil {
		return err
	}
	u.redactLabels(erased)
	return svc.save(tx, &u)
}

// redactLabels is for an upload that is known to be about the erased person, so one word of their name is enough.
func (u *Upload) redactLabels(erased feature.Who) {
	identifying := slices.Concat(foldWords(strings.Join(erased.Names, " ")), erased.NIKs)
	namesMayBeMissing := erased.IsNameWord != nil // after a repair; then every label goes, which costs only a file name
	for _, label := range u.labels() {
		text := searchable(*label)
		hasWord := slices.ContainsFunc(foldWords(text), func(w string) bool { return len(w) > 2 && slices.Contains(identifying, w) })
		if hasWord || namesMayBeMissing || erased.Is(feature.Who{Text: text}) != feature.Other {
			*label = redacted(*label)
		}
	}
}

// redacted keeps only what a name or title says about the other rows. Without its signs, the next dry run would
// make confidential rows ordinary.
func redacted(text string) string {
	kept := "[dihapus] " + wordsForSigns(signsAbove(text))
	if year := yearIn(text); year != 0 {
		kept += " " + strconv.Itoa(year)
	}
	return singleSpaced(kept)
}

// erasedRow returns what stands in place of a row that named an erased person.
func (u Upload) erasedRow(r ImportRow) ImportRow {
	text := strings.Join(r.Cells, " ")
	if !u.OfPeople() || r.Aside == "" || r.Aside == AsideSheet || r.Aside == AsideExample || len(signsAbove(text)) == 0 {
		return ImportRow{No: r.No, Sheet: r.Sheet, State: RowBad, Faults: []CellFault{{Column: -1, Words: struck}}}
	}
	cells := make([]string, len(r.Cells))
	cells[0] = "Catatan: " + redacted(text) // reads as a remark, and never as a person
	return ImportRow{No: r.No, Sheet: r.Sheet, Line: r.Line, State: RowAside, Aside: r.Aside, Cells: cells}
}
