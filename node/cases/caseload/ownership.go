package caseload

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
)

// Rows belong to the balai that wrote them. A retraction removes the rows of the entry's author, and those of the balai
// that marks it. These differ only if the responsible balai corrects its case. What any other balai has built on the entry stays.

const askAfterBuiltOn = "Sebuah entri ditandai salah input, padahal sudah dipakai di balai lain. " +
	"Cocokkan obat dan larangan kontak lewat telepon hari ini"

// stampOf says who wrote a row. It is zero if the case has no such row.
func (f *caseTx) stampOf(ref revocation.RowRef) (stamp rowStamp, err error) {
	switch {
	case EntryTitle(ref.Table) == "" || ref.Key == "":
	case ref.Table == table.Persons:
		var own domain.Person
		own, err = f.ownPerson()
		claim, _ := domain.First(own.Claims, func(c domain.IdentityDetail) bool { return revocation.RefOfClaim(c) == ref })
		stamp = rowStamp{At: claim.At, By: claim.By, Balai: claim.Balai}
	case ref.Table == table.FormAnswers:
		var answers []forms.SavedSection
		answers, err = forms.FormAnswersTable.Rows(f.tx, f.c.ID)
		answer, _ := domain.First(answers, func(a forms.SavedSection) bool { return revocation.RefOf(ref.Table, a.RowID()) == ref })
		stamp = rowStamp{At: answer.At, By: answer.By, Balai: answer.Balai}
	default:
		stamp, err = stored.As[rowStamp](ref.Table).Row(f.tx, f.c.ID, ref.Key)
	}
	return stamp, err
}

// authorOf returns the balai that wrote the retracted entry, as far as this case knows.
func (f *caseTx) authorOf(row RetractionRow) (domain.BalaiCode, error) {
	if row.Origin.Balai != "" {
		return row.Origin.Balai, nil
	}
	stamp, err := f.stampOf(row.Rows[0])
	return cmp.Or(stamp.Balai, row.Balai), err
}

// writerOf returns the balai that wrote a row which is stored under the name of storedAs.
func (r *removal) writerOf(ref revocation.RowRef, storedAs domain.BalaiCode) domain.BalaiCode {
	if r.sentBack[ref] {
		return r.cfg.Balai
	}
	return storedAs
}

// spares reports whether a row that rests on the entry must stay, and notes that it does.
func (r *removal) spares(ref revocation.RowRef, storedAs domain.BalaiCode) bool {
	writer := r.writerOf(ref, storedAs)
	if slices.Contains([]domain.BalaiCode{"", r.author, r.of.Balai}, writer) {
		return false
	}
	r.noteBuiltOn(writer)
	return true
}

func (r *removal) noteBuiltOn(by domain.BalaiCode) {
	r.builtOnBy = union(r.builtOnBy, []domain.BalaiCode{by})
}

// sparesNamed is spares for a row that the retraction names. Release 0.7 also names the later versions of other balai.
func (r *removal) sparesNamed(ref revocation.RowRef, stamp rowStamp) (bool, error) {
	isCopy := ref.Table == table.Persons || ref.Table == table.Dangers // the node copies these between the cases of a person
	switch {
	case stamp.Balai == "" || isCopy:
		return false, nil
	case care.KindOf(ref.Table).FollowsCustody:
		return r.sparesShared(ref, stamp)
	case ref == r.of.Rows[0]:
		return false, nil
	}
	return r.spares(ref, stamp.Balai), nil
}

// Several balai edit the same row of a contact or a household member. A retraction that is meant to remove the work of
// another balai in such a row names that work. Earlier releases find no row under these names.

func refOfEdit(row revocation.RowRef, by domain.BalaiCode) revocation.RowRef {
	return revocation.RefOf(row.Table, fmt.Sprintf("%s edited at %s", row.Key, by))
}

func refOfBan(row revocation.RowRef, ban care.Ban) revocation.RowRef {
	return revocation.RefOf(row.Table, fmt.Sprintf("%s barred at %s %d", row.Key, ban.Balai, ban.Version))
}

func (r *removal) sparesShared(ref revocation.RowRef, stamp rowStamp) (bool, error) {
	bans, err := r.standingBans(ref)
	if err != nil {
		return false, err
	}
	for _, ban := range bans {
		if ban.Balai != r.of.Balai && !r.of.Names(refOfBan(ref, ban)) {
			r.noteBuiltOn(ban.Balai)
			return true, nil
		}
	}
	writer := r.writerOf(ref, stamp.Balai)
	isMeant := writer == r.of.Balai || r.of.Names(refOfEdit(ref, writer))
	if isMeant || r.isByLaterHolder() {
		return false, nil
	}
	r.noteBuiltOn(writer)
	return true, nil
}

// isByLaterHolder reports whether another balai made the retraction after this one had handed the case over.
func (r *removal) isByLaterHolder() bool {
	isHandedOver := r.c.State == domain.HandedOver && !r.c.Ended.IsZero()
	return isHandedOver && r.of.Balai != r.cfg.Balai && r.of.At.After(r.c.Ended)
}

// rowsToRetract returns what a retraction of e by this balai names.
func (f *caseTx) rowsToRetract(e FileEntry) ([]revocation.RowRef, error) {
	rows := []revocation.RowRef{e.rows[0]}
	for _, ref := range e.rows[1:] {
		stamp, err := f.stampOf(ref)
		if err != nil {
			return nil, err
		}
		if stamp.Balai == "" || e.takesAlong(stamp.Balai, f.cfg.Balai) {
			rows = append(rows, ref)
		}
	}
	isResponsible := f.c.State != domain.HandedOver && f.c.State != domain.Arriving
	if !isResponsible || !care.KindOf(e.Kind).FollowsCustody {
		return rows, nil
	}
	if e.Balai != f.cfg.Balai {
		rows = append(rows, refOfEdit(rows[0], e.Balai))
	}
	bans, err := f.standingBans(rows[0])
	for _, ban := range bans {
		// A ban that the destination has just put on a contact of this balai is not what staff mean to mark.
		isOfDestination := f.isAtTwoBalai() && e.Balai == f.cfg.Balai
		if ban.Balai != f.cfg.Balai && !isOfDestination {
			rows = append(rows, refOfBan(rows[0], ban))
		}
	}
	return rows, err
}

// isAtTwoBalai reports whether what is written now goes to the other end of a transfer, which may have lapsed.
func (f *caseTx) isAtTwoBalai() bool { return f.OutgoingTransfer() != "" || f.c.Lapsed != "" }

// takesAlong reports whether a row that rests on e goes with it, when it is marked here.
func (e FileEntry) takesAlong(writer, here domain.BalaiCode) bool {
	return writer == e.Balai || writer == here
}

// pointers says by which field the rows of a table point to an entry of another.
var pointers = map[table.Name]struct {
	from table.Name
	path string
}{
	table.Allergies:  {table.Allergies, "data.replaces"},
	table.Notes:      {table.Notes, "corrects"},
	table.Plans:      {table.Services, "data.goal"},
	table.Provisions: {table.Provisions, "data.continues"},
}

// findPointers notes the other balai whose rows point to what was removed. Such rows never go with it.
func (r *removal) findPointers() error {
	for _, gone := range r.held {
		pointer, found := pointers[gone.Table]
		if !found {
			continue
		}
		ids := append(textsAt(gone.Row, "data.goals.id"), gone.ID)
		isGone := func(id string) bool { return slices.Contains(ids, id) }
		err := stored.JSON(pointer.from).Each(r.tx, r.c.ID, "", func(id string, row json.RawMessage) error {
			if slices.ContainsFunc(textsAt(row, pointer.path), isGone) {
				r.spares(revocation.RefOf(pointer.from, id), domain.BalaiCode(strings.Join(textsAt(row, "balai"), "")))
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// askToCompare gives the lead a task if another balai's order, dose or ban rests on what was just marked here. The task
// travels, so it also reaches a balai with release 0.7, which removes those rows without telling anybody.
func (r *removal) askToCompare() error {
	isVital := slices.Contains([]table.Name{table.Medicines, table.Circle}, r.of.Rows[0].Table)
	isMarkedInTransfer := r.by != "" && r.isAtTwoBalai()
	needsCall := isVital && isMarkedInTransfer && len(r.builtOnBy) > 0
	if !needsCall {
		return nil
	}
	return casewrite.Of(r).Ask(askAfterBuiltOn+r.of.ID, askAfterBuiltOn)
}
