package privacy

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A hold on erasure goes with the file of a transfer, and package handoff sends each later change. Every balai ends the holds
// on its own copy. Another balai's word never ends the last one, because an erasure cannot be undone.

// A SentHold is a hold as it goes to another balai. Origin and Since identify it.
type SentHold struct {
	Origin domain.BalaiCode `json:"origin"` // where it was recorded
	Since  time.Time        `json:"since"`
	NewHold

	Groups  []domain.ConfidentialityGroup `json:"secrecy,omitempty"` // whose grants it takes to read the reason
	EndedBy domain.BalaiCode              `json:"endedBy,omitempty"` // a balai that has ended it for its own copy
}

// WithoutReason is all that a balai gets which no longer answers for the case.
func (h SentHold) WithoutReason() SentHold {
	return SentHold{Origin: h.Origin, Since: h.Since, EndedBy: h.EndedBy}
}

// maxHolds is far above the number of balai that ever have one case.
const maxHolds = 100

// CheckSentHolds returns what is wrong with the holds that another balai has sent.
func CheckSentHolds(holds []SentHold) []domain.FieldError {
	if len(holds) > maxHolds {
		return tooManyHolds(len(holds))
	}
	var f domain.Checker
	for i, h := range holds {
		f.Within(domain.IndexedFieldName("holds", i), h.check())
	}
	return f
}

func tooManyHolds(n int) []domain.FieldError {
	var f domain.Checker
	f.Addf("holds", "are %d; at most %d are possible", n, maxHolds)
	return f
}

func (h SentHold) check() []domain.FieldError {
	var f domain.Checker
	f.NeedBalai("origin", h.Origin)
	if h.Since.IsZero() {
		f.Addf("since", "is missing")
	}
	f.Prose("needed", h.Needed, domain.MaxText, false)
	f.Text("paper", h.Paper, domain.MaxValue)
	if h.EndedBy != "" {
		f.NeedBalai("endedBy", h.EndedBy)
	}
	if len(h.Groups) > domain.MaxCodes {
		f.Addf("secrecy", "are %d; at most %d are possible", len(h.Groups), domain.MaxCodes)
	}
	return f
}

// HoldsToSend returns the holds that stand on c, and without their reasons those that this balai has ended.
func HoldsToSend(tx domain.Tx, c domain.Case, here domain.BalaiCode) (standing []SentHold, ended []EndedHold, _ error) {
	rows, err := holdRows(tx, c.ID)
	if err != nil {
		return nil, nil, err
	}
	for _, r := range rows {
		h := SentHold{Origin: cmp.Or(r.From, here), Since: r.Since, NewHold: r.NewHold, EndedBy: r.EndedBy}
		if r.stands() {
			h.Groups = joinGroups(r.Groups, c.Confidentiality)
			standing = append(standing, h)
			continue
		}
		h.EndedBy = here
		ended = append(ended, EndedHold{h.WithoutReason(), r.Ended})
	}
	return standing, ended, nil
}

// An EndedHold is one that this balai has ended, at a time of its own clock.
type EndedHold struct {
	SentHold
	At time.Time
}

func joinGroups(a, b []domain.ConfidentialityGroup) []domain.ConfidentialityGroup {
	all := slices.Concat(a, b)
	slices.Sort(all)
	return slices.Compact(all)
}

// TakeHoldsOfFile stores the holds that come with the file of a new transfer. They stand again even if this balai has
// ended them for an earlier copy, because the responsible balai still keeps them.
func TakeHoldsOfFile(tx domain.Tx, id domain.CaseID, here domain.BalaiCode, holds []SentHold) error {
	for _, h := range holds {
		known, err := knownHold(tx, id, here, h.Origin)
		if err != nil {
			return err
		}
		isEndedHere := known.Since.Equal(h.Since) && !known.stands() && h.Origin != here
		if !h.Since.After(known.Since) && !isEndedHere {
			continue
		}
		if err := putInheritedHold(tx, id, h); err != nil {
			return err
		}
	}
	return nil
}

// TakeHoldNews stores the holds that are new here, and notes which ones another balai has ended. It returns such a balai
// if this is news about a hold that stands here. A repetition changes nothing.
func TakeHoldNews(
	tx domain.Tx, id domain.CaseID, here domain.BalaiCode, holds []SentHold, now time.Time,
) (endedBy domain.BalaiCode, _ error) {
	for _, h := range holds {
		known, err := knownHold(tx, id, here, h.Origin)
		if err != nil {
			return "", err
		}
		isNew := h.Since.After(known.Since) && h.Needed != ""
		standsHere := known.From != "" && known.stands()
		// The end of a later hold also ends the earlier one whose place it took.
		isEnded := h.EndedBy != "" && !known.Since.After(h.Since)
		switch {
		case isNew:
			err = putInheritedHold(tx, id, h)
		case standsHere && isEnded && known.EndedBy == "":
			endedBy = h.EndedBy
			err = noteEndElsewhere(tx, known, h.EndedBy, now)
		}
		if err != nil {
			return "", err
		}
	}
	return endedBy, nil
}

// knownHold returns the newest hold of an origin, which may have ended. It is zero if there is none.
func knownHold(tx domain.Tx, id domain.CaseID, here, origin domain.BalaiCode) (newest holdRow, _ error) {
	rows, err := holdRows(tx, id)
	for _, r := range rows {
		if cmp.Or(r.From, here) == origin && !r.Since.Before(newest.Since) {
			newest = r
		}
	}
	return newest, err
}

func putInheritedHold(tx domain.Tx, id domain.CaseID, h SentHold) error {
	row := holdRow{Case: id, Since: h.Since.UTC(), NewHold: h.NewHold, From: h.Origin, EndedBy: h.EndedBy, Groups: h.Groups}
	if err := row.put(tx); err != nil {
		return err
	}
	// Writing the open requests again makes the task list notice that their next step has changed.
	return changeOpenRequests(tx, id, []string{AskErase}, func(*SubjectRequest) {})
}

// noteEndElsewhere keeps the hold until staff here end it. If another hold protects the case, it ends at once, so that
// staff need not end both to be rid of one.
func noteEndElsewhere(tx domain.Tx, row holdRow, by domain.BalaiCode, now time.Time) error {
	all, err := standingHolds(tx, row.Case)
	if err != nil {
		return err
	}
	row.EndedBy = by
	if slices.ContainsFunc(all, func(other holdRow) bool { return other.From != row.From && other.EndedBy == "" }) {
		return row.end(tx, now)
	}
	return row.put(tx)
}

// FirstHold returns one of the holds that stand on a case, or nil. Release 1.1 takes only one in a merger.
func FirstHold(tx domain.Tx, id domain.CaseID) (*Hold, error) {
	row, found, err := holdOf(tx, id)
	if !found {
		return nil, err
	}
	return &Hold{Case: id, Since: row.Since, By: row.By, NewHold: row.NewHold}, nil
}

// InheritHold makes the hold of a merged balai this balai's own, unless it has come as a SentHold too. It reports whether it wrote.
func InheritHold(tx domain.Tx, id domain.CaseID, h Hold) (bool, error) {
	rows, err := holdRows(tx, id)
	if err != nil {
		return false, err
	}
	if slices.ContainsFunc(rows, func(r holdRow) bool { return r.Since.Equal(h.Since) || r.From == "" && r.stands() }) {
		return false, nil
	}
	return true, holdRow{Case: id, Since: h.Since, NewHold: h.NewHold}.put(tx)
}

// IsHeld reports whether a hold keeps a case from being erased.
func IsHeld(tx domain.Tx, id domain.CaseID) (bool, error) {
	_, found, err := holdOf(tx, id)
	return found, err
}

// A holdRow is one hold as table.Holds stores it.
type holdRow struct {
	Case  domain.CaseID `json:"case"`
	Since time.Time     `json:"since"`
	By    domain.UserID `json:"by"`
	NewHold

	From    domain.BalaiCode              `json:"from,omitempty"` // empty: it was recorded here
	Groups  []domain.ConfidentialityGroup `json:"secrecy,omitempty"`
	EndedBy domain.BalaiCode              `json:"endedBy,omitempty"`

	// Ended is when it ended here. The row stays, so that other balai can be told, and so that no repeated message renews it.
	Ended time.Time `json:"ended,omitzero"`
}

var holdsTable = stored.Table[holdRow]{Name: table.Holds}

// otherHolds is the second row that a case may have in table.Holds. The first has the id of the case, and is this balai's
// own hold while it stands.
type otherHolds struct {
	Holds []holdRow `json:"holds"` // sorted by From
}

var otherHoldsTable = stored.Table[otherHolds]{Name: table.Holds}

const otherHoldsRow = "others"

func (o otherHolds) without(from domain.BalaiCode) []holdRow {
	return slices.DeleteFunc(slices.Clone(o.Holds), func(r holdRow) bool { return r.From == from })
}

func (r holdRow) stands() bool { return r.Ended.IsZero() }

// put stores r in place of the earlier hold of its balai.
func (r holdRow) put(tx domain.Tx) error {
	if r.From == "" && r.stands() {
		return holdsTable.Put(tx, r.Case, r.Case, r)
	}
	others, err := otherHoldsTable.Row(tx, r.Case, otherHoldsRow)
	if err != nil {
		return err
	}
	others.Holds = append(others.without(r.From), r)
	if r.From != "" && len(others.without("")) >= maxHolds { // with one of its own, this balai could not send the file on
		return domain.JoinFieldErrors(tooManyHolds(len(others.Holds) + 1)...)
	}
	slices.SortFunc(others.Holds, func(a, b holdRow) int { return cmp.Compare(a.From, b.From) })
	return otherHoldsTable.Put(tx, r.Case, otherHoldsRow, others)
}

// end destroys the reason.
func (r holdRow) end(tx domain.Tx, now time.Time) error {
	if r.From == "" {
		if err := tx.Delete(table.Holds, string(r.Case), string(r.Case)); err != nil {
			return err
		}
	}
	return holdRow{Case: r.Case, Since: r.Since, From: r.From, EndedBy: r.EndedBy, Ended: now.UTC()}.put(tx)
}
