package importexport

import (
	"slices"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport/rowmatch"
)

// importSource is the source of the claims that an import makes.
const importSource = "impor"

// comparesPeople is false for an archive, which names its case itself.
func (u Upload) comparesPeople() bool { return u.OfPeople() && u.Format.Type != formatArchive }

var ofRowNumbers = wordsOf("no id number urut baris row")

// judgeNumbers finds the columns that only count the rows. Sorting the register gives such a number to somebody else.
func (u *Upload) judgeNumbers(rows []ImportRow) {
	u.RowNumbers = nil
	for i, t := range u.Targets {
		isVague := ofRowNumbers.all(foldWords(u.Headings[i]))
		mayCount := t == "number" || t == "note" && isVague
		if mayCount && countsRows(rows, i, isVague) {
			u.RowNumbers = append(u.RowNumbers, i)
		}
	}
}

// countsRows holds for 1, 2, 3, also if a group begins at 1 again. Under a vague heading, order and gaps do not matter.
func countsRows(rows []ImportRow, column int, isVague bool) bool {
	last := 0
	for _, r := range rows {
		cell := foldKey(clean(cellAt(r.Cells, column)))
		if r.Aside != "" || cell == "" {
			continue
		}
		n, err := strconv.Atoi(cell)
		follows := n == 1 || n == last+1
		if isVague {
			follows = n <= 2*len(rows)
		} else if cell[0] == '0' {
			return false
		}
		if err != nil || !follows {
			return false
		}
		last = n
	}
	return last > 0
}

func (r *rowReader) stayOf() (s rowmatch.Stay) {
	if at := r.legacy.Intake.At; !at.IsZero() {
		s.From = domain.DayOf(at)
	}
	if ended := r.legacy.Ended; !ended.IsZero() {
		s.Until, s.Died = domain.DayOf(ended), r.legacy.Reason == reasonDied
	}
	return s
}

func (r *rowReader) identity() rowmatch.Identity {
	id := rowmatch.IdentityOf(r.person(), r.stayOf())
	var cells []string
	for i, t := range r.Targets {
		cell := clean(cellAt(r.row.Cells, i))
		isRegisterNumber := t == "number" && countDigits(cell) > 0 && !saysNo(cell)
		switch {
		case t == Ignored, cell == "", slices.Contains(r.RowNumbers, i):
			continue
		case isRegisterNumber:
			id.Number = rowmatch.DigestOf(cell)
		case t == "name" && r.unnamed:
			id.Label = rowmatch.DigestOf(cell)
		}
		cells = append(cells, r.Headings[i], cell)
	}
	id.Cells = rowmatch.DigestOf(cells...)
	return id
}

func rememberedID(id ImportID, row int) string { return string(id) + "/" + rowID(row) }

// remember lets later imports know the row by its identity, unless the case has that already.
func (r *rowReader) remember(tx domain.Tx, of domain.CaseID) error {
	c, err := domain.CaseOf(tx, of)
	if err != nil {
		return err
	}
	id := r.identity()
	id.WhileOrdinary = !c.NeedsGrant()
	known, err := registerRowsTable.Rows(tx, of)
	isKnown := slices.ContainsFunc(known, func(have rowmatch.Identity) bool {
		if id.HasIdentifier() {
			have.Cells = id.Cells
		}
		have.WhileOrdinary = have.WhileOrdinary && id.WhileOrdinary // a row that has the mark needs no copy without it
		return have == id
	})
	if err != nil || isKnown {
		return err
	}
	return registerRowsTable.Put(tx, of, rememberedID(r.ID, r.row.No), id)
}

var registerRowsTable = stored.Table[rowmatch.Identity]{Name: table.RegisterRows}

// forgetRow takes back a wrong answer about whose a row is, together with its import.
func forgetRow(tx domain.Tx, id ImportID, r ImportRow) error {
	found, err := registerRowsTable.Get(tx, r.For, rememberedID(id, r.No), new(rowmatch.Identity))
	if !found {
		return err
	}
	return tx.Delete(table.RegisterRows, string(r.For), rememberedID(id, r.No))
}
