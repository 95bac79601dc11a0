package tasklist

import (
	"cmp"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/todo"
)

// The kinds of task about a copy of an entry that was entered in error.
const (
	ToReplaceLetter = "replace letter" // a signed letter quotes the entry
	ToCheckExposure = "exposure"       // an earlier release moved the entry, and may have exposed it
)

// ofRetractionAndCopies adds the tasks about its copies to the review of a retraction.
func ofRetractionAndCopies(r *todo.Reader, row caseload.RetractionRow) ([]todo.Task, error) {
	list, err := ofRetraction(r, row)
	if err != nil || !row.IsExposureOpen() && len(row.QuotedBy)+len(row.Origin.Letters) == 0 {
		return list, err
	}
	c, err := r.About(row.Case)
	if c == nil || err != nil {
		return list, err
	}
	if row.IsExposureOpen() {
		e := todo.TaskItem{Kind: ToCheckExposure, Case: c.ID, Number: c.Number, Since: row.At}
		e.Path = "/kasus/" + string(c.ID) + "/salah-input?tinjau=" + row.ID
		right := domain.ReadCase
		if c.State == domain.HandedOver {
			right = domain.FollowUp
		}
		list = append(list, todo.Task{TaskItem: e, For: r.Staff.FirstActiveOrChiefs(right, c.Lead)})
	}
	letters, err := ofQuotingLetters(r, *c, row)
	return append(list, letters...), err
}

// ofQuotingLetters gives one task for each letter, however many of its quotes are wrong. Once a correction is begun, that
// draft has its own tasks. After a handover nobody here can open the letter, and the next balai has been told of the retraction.
func ofQuotingLetters(r *todo.Reader, c domain.Case, row caseload.RetractionRow) (list []todo.Task, _ error) {
	if c.State == domain.HandedOver {
		return nil, nil
	}
	letters, err1 := letter.LettersTable.Rows(r.Tx, c.ID)
	retractions, err2 := caseload.RetractionsTable.Rows(r.Tx, c.ID)
	for _, l := range letters {
		first, _ := domain.First(retractions, func(other caseload.RetractionRow) bool { return other.IsQuotedBy(l) })
		isBegun := slices.ContainsFunc(letters, func(next letter.Letter) bool { return next.Replaces == l.ID && next.State != letter.Dropped })
		if first.ID != row.ID || !l.IsValid() || l.Balai != r.Balai || isBegun {
			continue
		}
		e := todo.TaskItem{Kind: ToReplaceLetter, Case: c.ID, Number: c.Number, Since: row.At, Path: "/surat/" + string(l.ID)}
		list = append(list, todo.Task{TaskItem: e, For: r.Staff.FirstActiveOrChiefs(domain.PrepareOffer, c.Lead)})
	}
	return list, cmp.Or(err1, err2)
}
