package importexport

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/importexport/rowmatch"
)

// A register is imported again and again, and a person in it may become confidential between two imports. Her row must
// then open no second case, which would put her name back into everybody's lists.
//
// So a row that was imported while the case was ordinary stays known, also to an uploader without the grant. That tells
// them that the case has closed to them, which they can see anyway because it has left their lists. No other row is
// treated so. Otherwise anybody could upload names, and see from the result who has a confidential case.

// ordinaryRows returns the rows that were imported for a hidden case while it was ordinary.
func (k *knownCases) ordinaryRows(tx domain.Tx, c domain.Case, described rowmatch.Case) ([]rowmatch.Identity, error) {
	_, since, err := caseload.HiddenSince(tx, k.authorizer, k.uploader, c.ID)
	if err != nil {
		return nil, err
	}
	// Release 1.1 did not mark such rows. Of its rows, only the one that opened the case can be dated.
	isImportedHere := c.From == "" && !described.Imported.IsZero()
	wasOpenedOrdinary := isImportedHere && described.Imported.Before(since)
	return slices.DeleteFunc(slices.Clone(described.Rows), func(row rowmatch.Identity) bool {
		openedCase := wasOpenedOrdinary && row.DescribesSame(described.FirstRow)
		return !row.WhileOrdinary && !openedCase
	}), nil
}

// findFormerlyOrdinary notes the rows that stay known although their case is hidden. It takes them out of the comparison
// with the visible cases, so that nobody is asked about them and no later row rests on a case that they would open.
func (c *comparison) findFormerlyOrdinary(visible []rowmatch.Case) {
	rowsOf := map[domain.PersonID][]rowmatch.Identity{}
	for _, known := range c.cases.all {
		rowsOf[known.Person] = append(rowsOf[known.Person], known.ordinaryRows...)
	}
	c.formerlyOrdinary = map[int]domain.CaseID{}
	for _, r := range c.rows {
		hidden := c.hidden[r.No]
		isPlacedOtherwise := c.ungranted[r.No] || isOfCase(c.visible[r.No])
		if isPlacedOtherwise || !isOfCase(hidden) {
			continue
		}
		if slices.ContainsFunc(rowsOf[c.cases.all[hidden.Case].Person], r.Repeats) {
			c.formerlyOrdinary[r.No] = hidden.Case
		}
	}
	if len(c.formerlyOrdinary) > 0 {
		others := slices.DeleteFunc(slices.Clone(c.rows), func(r rowmatch.Row) bool { return c.formerlyOrdinary[r.No] != "" })
		c.visible = rowmatch.Match(others, visible)
	}
}

func isOfCase(result rowmatch.Result) bool {
	return result.Verdict == rowmatch.Known && result.Case != ""
}

// followHidden is follow for a row that findFormerlyOrdinary has found.
func (r *ImportRow) followHidden(id domain.CaseID) {
	r.State, r.Known, r.News = RowDouble, knownHidden, nil
	r.For, r.Twins, r.Same, r.FirstRow = id, nil, 0, 0
}

// concealHiddenCase lets such a row read like that of any case which the uploader may not open, without naming the case.
func (r *ImportRow) concealHiddenCase() {
	if r.Known == knownHidden {
		r.Known, r.For, r.Twins = knownNotCompared, "", nil
	}
}
