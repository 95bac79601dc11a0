package caseload

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
)

// A heldRow is a row, or a part of one, as it was before a retraction.
type heldRow struct {
	Table table.Name      `json:"table"`
	ID    string          `json:"id"`
	Row   json.RawMessage `json:"row"`
}

var retractedRowsTable = stored.Table[[]heldRow]{Name: table.RetractedRows}

func (h heldRow) isCopyOf(other heldRow) bool { return h.Table == other.Table && h.ID == other.ID }

// A removal takes the rows of one retraction out of their tables, with the rows that repeat them or rest on them.
// So no reader has to filter. A row that others count on keeps its place and loses its words.
// A second run finds only what has come into the file since the first.
type removal struct {
	*caseTx
	of     revocation.Retraction
	author domain.BalaiCode // of the entry

	builtOnBy []domain.BalaiCode // whose rows rest on the entry, and stay

	held      []heldRow
	claims    []domain.IdentityDetail
	withdrawn []domain.Consent    // that stood until now
	restored  []domain.ConsentID  // that a change in error had ended
	signs     []revocation.RowRef // under which signs that are gone may have travelled with another case of the person
	lostSigns []danger.Sign       // that the removed answers gave
}

func (f *caseTx) takeOut(of RetractionRow) (*removal, error) {
	author, err := f.authorOf(of)
	if err != nil {
		return nil, err
	}
	r := &removal{caseTx: f, of: of.Retraction, author: author}
	sheets, err1 := watchedSheets(f.tx, f.c.ID)
	numbers, err2 := f.searchableNumbers()
	if err := cmp.Or(err1, err2); err != nil {
		return nil, err
	}
	for _, row := range of.Rows {
		if err := r.row(row); err != nil {
			return nil, err
		}
	}
	if len(r.held) == 0 {
		return r, nil
	}
	if err := r.findPointers(); err != nil {
		return r, err
	}
	if err := r.signsOfAnswers(sheets); err != nil {
		return r, err
	}
	if err := r.keptVersions(); err != nil {
		return r, err
	}
	return r, f.reindexNumbers(numbers)
}

// reusesIDs are the tables in which the node derives ids, so that a later, correct row can get the id of a retracted one.
var reusesIDs = []table.Name{table.Dangers, table.Tasks, table.Circle}

func (r *removal) row(row revocation.RowRef) error {
	if EntryTitle(row.Table) == "" { // of a later release, or no part of the file
		return nil
	}
	stamp, err := r.stampOf(row)
	isLaterRow := slices.Contains(reusesIDs, row.Table) && stamp.time().After(r.of.At)
	if err != nil || isLaterRow {
		return err
	}
	if stays, err := r.sparesNamed(row, stamp); err != nil || stays {
		return err
	}
	if takeOut := entryKindOf(row.Table).takeOut; takeOut != nil {
		return takeOut(r, row.Key)
	}
	return r.remove(row.Table, row.Key)
}

func (r *removal) hold[T any](t stored.Table[T], id string, row T) error {
	text, err := json.Marshal(row)
	r.held = append(r.held, heldRow{t.Name, id, text})
	return err
}

func (r *removal) remove(t table.Name, id string) error {
	if id == "" { // an optional reference; the store refuses to look for it
		return nil
	}
	row, err := stored.JSON(t).Row(r.tx, r.c.ID, id)
	if err != nil || row == nil {
		return err
	}
	if err := voidDoseDigest(r.tx, t, r.c.ID, id); err != nil {
		return err
	}
	if err := r.hold(stored.JSON(t), id, row); err != nil {
		return err
	}
	return r.tx.Delete(t, string(r.c.ID), id)
}

func (r *removal) replace[T any](t stored.Table[T], id string, before, after T) error {
	old, err1 := json.Marshal(before)
	redacted, err2 := json.Marshal(after)
	if err := cmp.Or(err1, err2); err != nil || bytes.Equal(old, redacted) {
		return err
	}
	if err := r.hold(t, id, before); err != nil {
		return err
	}
	return put(r.tx, t, r.c.ID, id, after)
}

func (r *removal) claim(key string) error {
	own, err := r.ownPerson()
	isIt := func(c domain.IdentityDetail) bool { return revocation.RefOfClaim(c).Key == key }
	claim, found := domain.First(own.Claims, isIt)
	if !found {
		return err
	}
	r.claims = append(r.claims, claim)
	own.Claims = slices.DeleteFunc(own.Claims, isIt)
	own.Version++
	text, err := json.Marshal(claim) // only a part of its row
	if err != nil {
		return err
	}
	if err := r.hold(stored.JSON(table.Persons), key, json.RawMessage(text)); err != nil {
		return err
	}
	return r.putPerson(own)
}

func (r *removal) note(id string) error {
	notes, err := domain.NotesTable.Rows(r.tx, r.c.ID)
	if err != nil {
		return err
	}
	n, found := domain.First(notes, func(n domain.Note) bool { return string(n.ID) == id })
	correctionStays := found && slices.ContainsFunc(notes, func(newer domain.Note) bool {
		return slices.Contains(earlierVersions(notes, newer), n.ID) && !r.of.Names(revocation.RefOf(table.Notes, string(newer.ID)))
	})
	if correctionStays {
		if err := r.replace(domain.NotesTable, id, n, withoutText(n)); err != nil {
			return err
		}
		return r.remove(table.Tasks, id)
	}
	if err := r.remove(table.Notes, id); err != nil {
		return err
	}
	if err := r.remove(table.Tasks, id); err != nil {
		return err
	}
	return r.incident(id)
}

func (r *removal) registeredIncident(id string) error {
	if err := r.remove(table.CareIncidents, id); err != nil {
		return err
	}
	return r.incident(id)
}

// incident takes out what the report of an incident has caused.
func (r *removal) incident(id string) error {
	entries, err := care.RecordsOf(r.tx, care.DangersTable, r.c.ID)
	if err != nil {
		return err
	}
	for _, e := range entries {
		switch data := e.Data; {
		case data.Reported == id:
			if err := r.remove(table.Dangers, string(e.ID)); err != nil {
				return err
			}
		case data.Raised != nil && data.Raised.ID == signID("incident", id):
			if err := r.sign(data.Raised.ID); err != nil {
				return err
			}
		case data.Handled != nil && data.Handled.Incident == id:
			if !r.spares(revocation.RefOf(table.Dangers, string(e.ID)), e.Balai) {
				if err := r.remove(table.Dangers, string(e.ID)); err != nil {
					return err
				}
				if err := r.remove(table.Tasks, data.Handled.Task); err != nil {
					return err
				}
			}
		}
	}
	return r.remove(table.Tasks, casewrite.IDAbout(r.c, askToConfirm+id))
}

// signsOfAnswers takes out the signs of danger that the sheets gave before, and give no more.
func (r *removal) signsOfAnswers(before []watchedSheet) error {
	after, err := watchedSheets(r.tx, r.c.ID)
	if err != nil {
		return err
	}
	standing := danger.Mark{Signs: signsOfSheets(after)}
	for _, s := range signsOfSheets(before) {
		if !standing.Has(s.ID) {
			r.lostSigns = append(r.lostSigns, s)
			if err := r.sign(s.ID); err != nil {
				return err
			}
			if err := r.sign(typedID(s.ID)); err != nil {
				return err
			}
		}
	}
	return nil
}

// sign also forgets who knew of it and that it was lowered: a true answer that is given later gets the same id.
func (r *removal) sign(id string) error {
	raised := signID("raised", id)
	r.signs = append(r.signs, revocation.RefOf(table.Dangers, raised))
	entries, err1 := care.RecordsOf(r.tx, care.DangersTable, r.c.ID)
	readings, err2 := dangerReadingsTable.Rows(r.tx, r.c.ID)
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	if err := r.remove(table.Dangers, raised); err != nil {
		return err
	}
	for _, e := range entries {
		if e.Data.Lowered != nil && slices.Contains(e.Data.Lowered.Signs, id) {
			if err := r.signOfLowering(e, id); err != nil {
				return err
			}
		}
	}
	for _, reading := range readings {
		if !reading.Signs[id].IsZero() {
			delete(reading.Signs, id)
			if err := put(r.tx, dangerReadingsTable, r.c.ID, cmp.Or(string(reading.User), planRow), reading); err != nil {
				return err
			}
		}
	}
	return nil
}

func (r *removal) signOfLowering(before care.Record[danger.Entry], sign string) error {
	lowering := *before.Data.Lowered
	lowering.Signs = slices.DeleteFunc(slices.Clone(lowering.Signs), func(id string) bool { return id == sign })
	if len(lowering.Signs) == 0 {
		return r.remove(table.Dangers, string(before.ID))
	}
	after := before
	after.Data.Lowered = &lowering
	return r.replace(care.DangersTable, string(before.ID), before, after)
}

// consent leaves a withdrawn consent without words. If the row went, so would a refusal that it records.
func (r *removal) consent(id string) error {
	c, err := domain.ConsentsTable.Row(r.tx, r.c.ID, id)
	if err != nil || c.ID == "" {
		return err
	}
	if c.Withdrawn.IsZero() {
		c.InError = true
		err = r.withdrawals().EndConsent(&c, r.of.At)
		if err != nil {
			return err
		}
		r.withdrawn = append(r.withdrawn, c)
	}
	endCameFirst := r.by == "" && !c.Refused && endedByError(c, r.of.At)
	if endCameFirst && !c.InError {
		c.InError = true
		err = put(r.tx, domain.ConsentsTable, r.c.ID, id, c)
		if err != nil {
			return err
		}
	}
	after := c.Outline()
	after.Purpose, after.InError = retractedLabel, c.InError || c.Refused
	if after.Partner != "" {
		after.Partner = retractedLabel
	}
	return r.replace(domain.ConsentsTable, id, c, after)
}

func (r *removal) someone(id string) error {
	row, err1 := care.CircleTable.Row(r.tx, r.c.ID, id)
	consents, err2 := domain.ConsentsTable.Rows(r.tx, r.c.ID)
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	if err := r.remove(table.Circle, id); err != nil {
		return err
	}
	for _, c := range consents {
		outsider, _ := outsiderOf(c)
		if row.ID != "" && namedBy(row, outsider.Key) { // whichever balai recorded it: nobody may hear who is not listed
			if err := r.consent(string(c.ID)); err != nil {
				return err
			}
		}
	}
	return nil
}

// stepWords keeps the step, because reports count it.
func (r *removal) stepWords(id string) error {
	before, err := timeline.StepsTable.Row(r.tx, r.c.ID, id)
	if err != nil || tellsOfRetraction(before.HistoryEntry) {
		return err
	}
	after := before
	after.Words, after.Changes = "", nil
	if err := r.replace(timeline.StepsTable, id, before, after); err != nil {
		return err
	}
	return r.objection(before.Words)
}

// objection takes the words of a line in the history out of the objection that repeats them. The work stays sent back.
func (r *removal) objection(line string) error {
	return r.changeReview(func(review *reviewRow) {
		for i, s := range review.SentBack {
			if sentBackLabels[s.Subject]+s.Reason == line {
				review.SentBack[i].Reason = retractedLabel
			}
		}
	})
}

// letter keeps the number and the seal, to which the register of letters points.
func (r *removal) letter(id string) error {
	before, err := letter.LettersTable.Row(r.tx, r.c.ID, id)
	if err != nil || before.ID == "" {
		return err
	}
	after := before
	after.Subject, after.Parts, after.To = retractedLabel, []letter.Part{}, letter.Addressee{Name: letter.NotTold}
	after.Enclosures, after.RevokedWhy, after.Delivered, after.Copies, after.Boxes = "", "", "", nil, nil
	after.Steps = clearedCopy(before.Steps, func(s *letter.Step) { s.Words = "" })
	return r.replace(letter.LettersTable, id, before, after)
}

func isRetractedLetter(l letter.Letter) bool { return l.Subject == retractedLabel && len(l.Parts) == 0 }

func (r *removal) stay(id string) error {
	stay, err := care.StaysTable.Row(r.tx, r.c.ID, id)
	if err != nil {
		return err
	}
	if stay.Data.Bed == "" {
		return r.remove(table.Stays, id)
	}
	for _, bed := range stay.Data.Beds() {
		use, err := BedsTable.Row(r.tx, domain.NodeOwner, bed)
		if err != nil {
			return err
		}
		if use == (BedUse{r.c.ID, stay.ID}) {
			err = r.tx.Delete(table.Beds, domain.NodeOwner, string(bed))
			if err != nil {
				return err
			}
		}
		if err := r.tx.Delete(table.BedNights, domain.NodeOwner, string(bed)+"/"+id); err != nil {
			return err
		}
	}
	return r.remove(table.Stays, id)
}

// searchableNumbers are the senders' numbers in the file, by which a search finds the case.
func (f *caseTx) searchableNumbers() (numbers []string, _ error) {
	answers, err1 := forms.FormAnswersTable.Rows(f.tx, f.c.ID)
	people, err2 := care.RecordsOf(f.tx, care.CircleTable, f.c.ID)
	for _, a := range answers {
		numbers = append(numbers, senderNumbersIn(a)...)
	}
	for _, someone := range people {
		numbers = append(numbers, someone.Data.Numbers...)
	}
	return numbers, cmp.Or(err1, err2)
}

func (f *caseTx) reindexNumbers(before []string) error {
	now, err := f.searchableNumbers()
	if err != nil {
		return err
	}
	for _, number := range before {
		if err := f.tx.Delete(table.SenderNumbers, domain.NodeOwner, senderKey(number)+string(f.c.ID)); err != nil {
			return err
		}
	}
	for _, number := range now {
		if err := IndexSenderNumber(f.tx, f.c.ID, number); err != nil {
			return err
		}
	}
	return nil
}
