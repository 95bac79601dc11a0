package caseload

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"serasi/node/cases/caseload/internal/casewrite"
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
	claims    []domain.Claim
	withdrawn []domain.Consent    // that stood until now
	restored  []domain.ConsentID  // that a change in error had ended
	signs     []revocation.RowRef // under which signs that are gone may have travelled with another case of the person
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

func (r *removal) hold(t table.Name, id string, row any) error {
	text, err := json.Marshal(row)
	r.held = append(r.held, heldRow{t, id, text})
	return err
}

func (r *removal) remove(t table.Name, id string) error {
	if id == "" { // an optional reference; the store refuses to look for it
		return nil
	}
	row, err := stored.Row[json.RawMessage](r.tx, t, r.c.ID, id)
	if err != nil || row == nil {
		return err
	}
	if err := voidDoseDigest(r.tx, t, r.c.ID, id); err != nil {
		return err
	}
	return cmp.Or(r.hold(t, id, row), r.tx.Delete(t, string(r.c.ID), id))
}

func (r *removal) replace(t table.Name, id string, before, after any) error {
	old, err1 := json.Marshal(before)
	redacted, err2 := json.Marshal(after)
	if err := cmp.Or(err1, err2); err != nil || bytes.Equal(old, redacted) {
		return err
	}
	return cmp.Or(r.hold(t, id, before), put(r.tx, t, r.c.ID, id, after))
}

func (r *removal) claim(key string) error {
	own, err := r.ownPerson()
	isIt := func(c domain.Claim) bool { return revocation.RefOfClaim(c).Key == key }
	claim, found := domain.First(own.Claims, isIt)
	if !found {
		return err
	}
	r.claims = append(r.claims, claim)
	own.Claims = slices.DeleteFunc(own.Claims, isIt)
	own.Version++
	text, err := json.Marshal(claim) // only a part of its row
	return cmp.Or(err, r.hold(table.Persons, key, json.RawMessage(text)), r.putPerson(own))
}

func (r *removal) note(id string) error {
	notes, err := stored.Rows[domain.Note](r.tx, table.Notes, r.c.ID)
	if err != nil {
		return err
	}
	n, found := domain.First(notes, func(n domain.Note) bool { return string(n.ID) == id })
	correctionStays := found && slices.ContainsFunc(notes, func(newer domain.Note) bool {
		return slices.Contains(earlierVersions(notes, newer), n.ID) && !r.of.Names(revocation.RefOf(table.Notes, string(newer.ID)))
	})
	if correctionStays {
		return cmp.Or(r.replace(table.Notes, id, n, withoutText(n)), r.remove(table.Tasks, id))
	}
	return cmp.Or(r.remove(table.Notes, id), r.remove(table.Tasks, id), r.incident(id))
}

func (r *removal) registeredIncident(id string) error {
	return cmp.Or(r.remove(table.CareIncidents, id), r.incident(id))
}

// incident takes out what the report of an incident has caused.
func (r *removal) incident(id string) error {
	entries, err := records[danger.Entry](r.tx, table.Dangers, r.c.ID)
	for _, e := range entries {
		switch data := e.Data; {
		case data.Reported == id:
			err = cmp.Or(err, r.remove(table.Dangers, string(e.ID)))
		case data.Raised != nil && data.Raised.ID == signID("incident", id):
			err = cmp.Or(err, r.sign(data.Raised.ID))
		case data.Handled != nil && data.Handled.Incident == id:
			if !r.spares(revocation.RefOf(table.Dangers, string(e.ID)), e.Balai) {
				err = cmp.Or(err, r.remove(table.Dangers, string(e.ID)), r.remove(table.Tasks, data.Handled.Task))
			}
		}
	}
	if err != nil {
		return err
	}
	return r.remove(table.Tasks, casewrite.IDAbout(r.c, askToConfirm+id))
}

// signsOfAnswers takes out the signs of danger that the sheets gave before, and give no more.
func (r *removal) signsOfAnswers(before []watchedSheet) error {
	after, err := watchedSheets(r.tx, r.c.ID)
	standing := danger.Mark{Signs: signsOfSheets(after)}
	for _, s := range signsOfSheets(before) {
		if !standing.Has(s.ID) {
			err = cmp.Or(err, r.sign(s.ID), r.sign(typedID(s.ID)))
		}
	}
	return err
}

// sign also forgets who knew of it and that it was lowered: a true answer that is given later gets the same id.
func (r *removal) sign(id string) error {
	raised := signID("raised", id)
	r.signs = append(r.signs, revocation.RefOf(table.Dangers, raised))
	entries, err1 := records[danger.Entry](r.tx, table.Dangers, r.c.ID)
	readings, err2 := stored.Rows[danger.Reading](r.tx, table.DangerReadings, r.c.ID)
	err := cmp.Or(err1, err2, r.remove(table.Dangers, raised))
	for _, e := range entries {
		if e.Data.Lowered != nil && slices.Contains(e.Data.Lowered.Signs, id) {
			err = cmp.Or(err, r.signOfLowering(e, id))
		}
	}
	for _, reading := range readings {
		if !reading.Signs[id].IsZero() {
			delete(reading.Signs, id)
			err = cmp.Or(err, put(r.tx, table.DangerReadings, r.c.ID, cmp.Or(string(reading.User), planRow), reading))
		}
	}
	return err
}

func (r *removal) signOfLowering(before care.Record[danger.Entry], sign string) error {
	lowering := *before.Data.Lowered
	lowering.Signs = slices.DeleteFunc(slices.Clone(lowering.Signs), func(id string) bool { return id == sign })
	if len(lowering.Signs) == 0 {
		return r.remove(table.Dangers, string(before.ID))
	}
	after := before
	after.Data.Lowered = &lowering
	return r.replace(table.Dangers, string(before.ID), before, after)
}

// consent leaves a withdrawn consent without words. If the row went, so would a refusal that it records.
func (r *removal) consent(id string) error {
	c, err := stored.Row[domain.Consent](r.tx, table.Consents, r.c.ID, id)
	if err != nil || c.ID == "" {
		return err
	}
	if c.Withdrawn.IsZero() {
		c.InError = true
		err = r.withdrawals().EndConsent(&c, r.of.At)
		r.withdrawn = append(r.withdrawn, c)
	}
	endCameFirst := r.by == "" && !c.Refused && endedByError(c, r.of.At)
	if endCameFirst && !c.InError {
		c.InError = true
		err = put(r.tx, table.Consents, r.c.ID, id, c)
	}
	after := c.Outline()
	after.Purpose, after.InError = retractedLabel, c.InError || c.Refused
	if after.Partner != "" {
		after.Partner = retractedLabel
	}
	return cmp.Or(err, r.replace(table.Consents, id, c, after))
}

func (r *removal) someone(id string) error {
	row, err1 := stored.Row[care.Record[care.Someone]](r.tx, table.Circle, r.c.ID, id)
	consents, err2 := stored.Rows[domain.Consent](r.tx, table.Consents, r.c.ID)
	err := cmp.Or(err1, err2, r.remove(table.Circle, id))
	for _, c := range consents {
		outsider, _ := outsiderOf(c)
		if row.ID != "" && namedBy(row, outsider.Key) { // whichever balai recorded it: nobody may hear who is not listed
			err = cmp.Or(err, r.consent(string(c.ID)))
		}
	}
	return err
}

// stepWords keeps the step, because reports count it.
func (r *removal) stepWords(id string) error {
	before, err := stored.Row[stepRow](r.tx, table.Steps, r.c.ID, id)
	if err != nil || tellsOfRetraction(before.Step) {
		return err
	}
	after := before
	after.Words, after.Changes = "", nil
	return cmp.Or(r.replace(table.Steps, id, before, after), r.objection(before.Words))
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
	before, err := stored.Row[letter.Letter](r.tx, table.Letters, r.c.ID, id)
	if err != nil || before.ID == "" {
		return err
	}
	after := before
	after.Subject, after.Parts, after.To = retractedLabel, []letter.Part{}, letter.Addressee{Name: letter.NotTold}
	after.Enclosures, after.RevokedWhy, after.Delivered, after.Copies, after.Boxes = "", "", "", nil, nil
	after.Steps = clearedCopy(before.Steps, func(s *letter.Step) { s.Words = "" })
	return r.replace(table.Letters, id, before, after)
}

func isRetractedLetter(l letter.Letter) bool { return l.Subject == retractedLabel && len(l.Parts) == 0 }

// answer leaves an empty version, so that the section's next version gets an id that no balai has yet.
func (r *removal) answer(key string) error {
	answers, err := stored.Rows[forms.Answer](r.tx, table.FormAnswers, r.c.ID)
	a, _ := domain.First(answers, func(a forms.Answer) bool { return revocation.RefOf(table.FormAnswers, a.RowID()).Key == key })
	if len(a.Values) == 0 {
		return err
	}
	for _, next := range answers {
		isOfSection := next.Sheet == a.Sheet && next.Section == a.Section
		if isOfSection && next.Version > a.Version {
			r.sparesAnswer(next)
		}
	}
	return cmp.Or(r.emptyAnswer(a), r.copiesOf(a), r.drafts(a.Sheet, a.Section))
}

func (r *removal) sparesAnswer(a forms.Answer) bool {
	return len(a.Values) > 0 && r.spares(revocation.RefOf(table.FormAnswers, a.RowID()), a.Balai)
}

func (r *removal) emptyAnswer(before forms.Answer) error {
	after := before
	after.Values = forms.Values{}
	return r.replace(table.FormAnswers, before.RowID(), before, after)
}

// copiesOf takes an answer out of the later sheets that began with it, and out of the programmes that were noted from it.
func (r *removal) copiesOf(a forms.Answer) error {
	sheets, err1 := stored.Rows[forms.Sheet](r.tx, table.FormSheets, r.c.ID)
	programmes, err2 := records[care.Programme](r.tx, table.Programmes, r.c.ID)
	err := cmp.Or(err1, err2)
	for _, s := range sheets {
		if s.After != a.Sheet {
			continue
		}
		id := forms.Answer{Sheet: s.ID, Section: a.Section, Version: 1}.RowID()
		copied, failed := stored.Row[forms.Answer](r.tx, table.FormAnswers, r.c.ID, id)
		if len(copied.Values) > 0 && copied.At.Equal(a.At) && copied.By == a.By {
			if err := r.emptyAnswer(copied); err != nil {
				return err
			}
			failed = r.copiesOf(copied)
		}
		err = cmp.Or(err, failed)
	}
	for _, p := range programmes {
		if a.Section == sectionProgrammes && p.Written.Equal(a.At) && p.Version == 1 {
			err = cmp.Or(err, r.remove(table.Programmes, string(p.ID)))
		}
	}
	return err
}

// drafts removes what was typed into a section and not saved, with its signs of danger. An empty section means all.
func (r *removal) drafts(sheet forms.SheetID, section string) error {
	ids, err1 := stored.IDs(r.tx, table.Drafts, string(r.c.ID))
	entries, err2 := records[danger.Entry](r.tx, table.Dangers, r.c.ID)
	err := cmp.Or(err1, err2)
	for _, id := range ids {
		_, key, ofSheet := strings.Cut(id, " "+SectionDraft(string(sheet), ""))
		if ofSheet && key == cmp.Or(section, key) {
			err = cmp.Or(err, r.tx.Delete(table.Drafts, string(r.c.ID), id))
		}
	}
	for _, e := range entries {
		if s := e.Data.Raised; s != nil && s.Sheet == string(sheet) && s.Section == cmp.Or(section, s.Section) {
			err = cmp.Or(err, r.sign(s.ID))
		}
	}
	return err
}

// sheet only empties the author's answers if another balai has written on it too.
func (r *removal) sheet(id string) error {
	answers, err := stored.WithPrefix[forms.Answer](r.tx, table.FormAnswers, r.c.ID, id+".")
	if err != nil {
		return err
	}
	own := slices.DeleteFunc(slices.Clone(answers), r.sparesAnswer)
	if len(own) == len(answers) {
		return r.wholeSheet(id, answers)
	}
	for _, a := range own {
		if len(a.Values) == 0 || a.At.After(r.of.At) {
			continue
		}
		if err := r.emptyAnswer(a); err != nil {
			return err
		}
		if err := r.copiesOf(a); err != nil {
			return err
		}
	}
	return nil
}

func (r *removal) wholeSheet(id string, answers []forms.Answer) error {
	isOnIt := func(request forms.Request) bool { return string(request.Sheet) == id }
	err := cmp.Or(r.remove(table.FormSheets, id), r.endRequests(isOnIt, forms.RequestWithdrawn, ""), r.drafts(forms.SheetID(id), ""))
	requests, failed := requestsOf(r.tx, r.c.ID)
	for _, a := range answers {
		err = cmp.Or(err, r.remove(table.FormAnswers, a.RowID()), r.copiesOf(a))
	}
	for _, request := range requests {
		if isOnIt(request) {
			err = cmp.Or(err, r.remove(table.SectionRequests, string(request.ID)))
		}
	}
	return cmp.Or(err, failed)
}

func (r *removal) stay(id string) error {
	stay, err := stored.Row[care.Record[care.Stay]](r.tx, table.Stays, r.c.ID, id)
	if err != nil || stay.Data.Bed == "" {
		return cmp.Or(err, r.remove(table.Stays, id))
	}
	for _, bed := range stay.Data.Beds() {
		use, err := stored.Row[BedUse](r.tx, table.Beds, domain.NodeOwner, bed)
		if use == (BedUse{r.c.ID, stay.ID}) {
			err = r.tx.Delete(table.Beds, domain.NodeOwner, string(bed))
		}
		if err := cmp.Or(err, r.tx.Delete(table.BedNights, domain.NodeOwner, string(bed)+"/"+id)); err != nil {
			return err
		}
	}
	return r.remove(table.Stays, id)
}

// searchableNumbers are the senders' numbers in the file, by which a search finds the case.
func (f *caseTx) searchableNumbers() (numbers []string, _ error) {
	answers, err1 := stored.Rows[forms.Answer](f.tx, table.FormAnswers, f.c.ID)
	people, err2 := records[care.Someone](f.tx, table.Circle, f.c.ID)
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
	for _, number := range before {
		err = cmp.Or(err, f.tx.Delete(table.SenderNumbers, domain.NodeOwner, senderKey(number)+string(f.c.ID)))
	}
	for _, number := range now {
		err = cmp.Or(err, IndexSenderNumber(f.tx, f.c.ID, number))
	}
	return err
}
