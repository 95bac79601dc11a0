package caseload

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// An EntryDose is one record of a dose that leaves the file with an entry.
type EntryDose struct {
	Day domain.Day `json:"day"`
	care.Dose
}

func (d EntryDose) isSame(other EntryDose) bool {
	return d.IsOfSlot(other) && d.Step == other.Step && d.At.Equal(other.At)
}

// IsOfSlot reports whether two records are about one dose, as a record and its correction are.
func (d EntryDose) IsOfSlot(other EntryDose) bool {
	return d.Medicine == other.Medicine && d.Day == other.Day && d.Time == other.Time && d.Extra == other.Extra
}

// An EntryOutline describes an entry that goes with another one, or stands in its way.
type EntryOutline struct {
	Kind    table.Name        `json:"kind"`
	Claim   domain.DetailKind `json:"claim,omitempty"`
	Change  ChangeKind        `json:"change,omitempty"`
	Text    string            `json:"text,omitempty"`
	Written time.Time         `json:"written"`
	By      domain.UserID     `json:"by,omitempty"`
	Balai   domain.BalaiCode  `json:"balai,omitempty"`
	InPart  bool              `json:"inPart,omitempty" doc:"It loses only the answers that were copied from the marked entry"`
	Danger  danger.Kind       `json:"danger,omitempty" doc:"Of a high-risk flag that rests on the marked answers"`

	Medicine *care.Medicine `json:"-"` // see FileEntry
}

// Outline returns what lists show of e.
func (e FileEntry) Outline() EntryOutline {
	return EntryOutline{
		Kind: cmp.Or(e.Of, e.Kind), Claim: e.Claim, Change: e.Change, Text: e.Text, Written: e.LastWritten(), By: e.By, Balai: e.Balai,
		Medicine: e.Medicine,
	}
}

// LastWritten is Written, except for the doses of a day. Their record grows all day, so it is the time of the newest.
func (e FileEntry) LastWritten() time.Time {
	last := e.Written
	if e.Kind == table.Rounds {
		for _, d := range e.Doses {
			last = later(last, d.At)
		}
	}
	return last
}

// checkDoses keeps somebody who means one dose from removing a whole day. It also notices a dose that was recorded
// after they had read the list.
func (in NewRetraction) checkDoses(e FileEntry) error {
	needsCount := e.Kind == table.Rounds && len(e.Doses) > 1
	if !needsCount || in.Doses == len(e.Doses) {
		return nil
	}
	var faults domain.Checker
	faults.Addf("doses", "this entry has %d records of doses; confirm that all of them are wrong, or correct one dose on the chart",
		len(e.Doses))
	return domain.JoinFieldErrors(faults...)
}

func (u entryUser) mayRead(e FileEntry) bool {
	return u.isAuthor(e.By, e.Balai) || u.sees(e.visibility)
}

// describeFirst says in e what the entry is that must be taken back before it, so that the user knows whom to ask.
func (u entryUser) describeFirst(e *FileEntry) error {
	if e.First == "" {
		return nil
	}
	all, err := u.entries(EntryTables()...)
	if err != nil {
		return err
	}
	first, found := domain.First(all, func(other FileEntry) bool { return other.ID == e.First })
	if !found {
		return nil
	}
	if !u.mayRead(first) {
		first.Text, first.Medicine = "", nil
	}
	e.FirstEntry, e.MayRetractFirst = new(first.Outline()), u.mayRetract(first) == nil
	return nil
}

// errPreviewed rolls back the transaction of a preview.
var errPreviewed = errors.New("the retraction was only tried")

// previewRetraction says in e what else would leave the file with it. It runs the removal itself and rolls it back,
// because a second set of rules for the preview would drift from the real ones. The caller has audited the read.
func (cs *Cases) previewRetraction(ctx context.Context, by domain.Actor, id domain.CaseID, e *FileEntry) error {
	if e.isOfCase() || e.Obstacle != "" {
		return nil
	}
	err := cs.cfg.WriteVia(ctx, by, domain.ReadCase, ofEntries, func(r *domain.GuardedTx) error {
		u, err := cs.openEntries(r, by, id, actsToListEntries)
		if err != nil {
			return err
		}
		if e.Kind == table.Rounds { // the doses of a day take nothing along
			err = u.noteMayCorrectDoses(r, e)
		} else {
			err = u.tryRemoval(e)
		}
		if err != nil {
			return err
		}
		return errPreviewed
	})
	if errors.Is(err, errPreviewed) {
		return nil
	}
	return err
}

func (u entryUser) noteMayCorrectDoses(r *domain.GuardedTx, e *FileEntry) error {
	may, err := u.Assistance().MedicineAccess(r, u.actor, u.c, u.reads)
	if err != nil {
		return err
	}
	e.MayCorrectDoses = may.Gives && checkInCare(u.c) == nil
	return nil
}

// tryRemoval takes e out, and notes in it which other entries and doses are gone afterwards.
func (u entryUser) tryRemoval(e *FileEntry) error {
	before, err := u.entries(EntryTables()...)
	if err != nil {
		return err
	}
	row, err := u.newRetractionRow(*e, NewRetraction{Reason: revocation.WrongContent})
	if err != nil {
		return err
	}
	removed, err := u.takeOut(row)
	if err != nil {
		return err
	}
	after, err := u.entries(EntryTables()...)
	if err != nil {
		return err
	}
	left := map[revocation.RowRef]FileEntry{}
	for _, other := range after {
		left[other.rows[0]] = other
	}
	for _, other := range before {
		rest, stays := left[other.rows[0]]
		switch {
		case other.rows[0] == e.rows[0]:
		case other.Kind == table.Rounds: // these doses are of the medicine e, which the user may read
			e.Doses = append(e.Doses, dosesNotIn(other.Doses, rest.Doses)...)
		case !u.mayRead(other):
		case !stays || removed.hasEmptiedAnswersOf(other):
			along := other.Outline()
			along.InPart = stays
			e.Along = append(e.Along, along)
		}
	}
	e.Along = append(e.Along, u.outlinesOfSigns(removed.lostSigns)...)
	slices.SortStableFunc(e.Doses, func(a, b EntryDose) int { return a.At.Compare(b.At) })
	return nil
}

// outlinesOfSigns describes high-risk flags that follow from answers. They have no row, and so are no entries.
func (u entryUser) outlinesOfSigns(signs []danger.Sign) (list []EntryOutline) {
	for _, s := range signs {
		sign := FileEntry{Kind: table.Dangers, Written: s.Since, By: s.By, Balai: s.Balai}
		sign.visibility.needs(s.Confidentiality)
		if u.mayRead(sign) {
			outline := sign.Outline()
			outline.Danger = s.Kind
			list = append(list, outline)
		}
	}
	return list
}

func dosesNotIn(all, rest []EntryDose) []EntryDose {
	return slices.DeleteFunc(slices.Clone(all), func(d EntryDose) bool { return slices.ContainsFunc(rest, d.isSame) })
}

func (r *removal) hasEmptiedAnswersOf(e FileEntry) bool {
	return e.Kind == table.FormAnswers && slices.ContainsFunc(r.held, func(h heldRow) bool {
		return slices.Contains(e.rows, revocation.RefOf(h.Table, h.ID))
	})
}
