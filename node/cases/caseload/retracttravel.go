package caseload

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

// TakeRetraction carries out a retraction or an undo of which another balai has told. The caller has made sure
// that the sender had the file. A second call changes nothing.
func (cs *Cases) TakeRetraction(tx domain.Tx, id domain.CaseID, heard revocation.Retraction) (feature.EntryOrigin, error) {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return feature.EntryOrigin{}, err
	}
	row, isNews, err := f.admitRetraction(heard)
	if err != nil || !isNews {
		return row.Origin, err
	}
	err = f.fromOtherBalai(func() error { return f.applyAsNode(&row, feature.Retracted{}) })
	return row.Origin, err
}

func (f *caseTx) applyAsNode(row *RetractionRow, fact feature.Retracted) error {
	if row.InForce() {
		if err := f.applyRetraction(row, fact); err != nil {
			return err
		}
		return f.recordAsNode(ofRetraction)
	}
	if err := f.applyUndo(row, fact); err != nil {
		return err
	}
	return f.recordAsNode(ofRetractionReview)
}

// rowFor returns the row of a retraction as it should be from now on, and whether that differs from what is stored.
func (f *caseTx) rowFor(heard revocation.Retraction) (_ RetractionRow, isNews bool, _ error) {
	row, err := RetractionsTable.Row(f.tx, f.c.ID, heard.ID)
	if row.ID == "" {
		return RetractionRow{Retraction: heard, Case: f.c.ID}, len(heard.Rows) > 0, err
	}
	if row.Moved { // only an earlier release would undo a move
		return row, false, err
	}
	isNews = row.InForce() && !heard.InForce()
	row.Undone = cmp.Or(row.Undone, heard.Undone)
	return row, isNews, err
}

// admitRetraction is rowFor for what another balai says. While this balai has the case, no other can undo what was
// retracted here since it came. What was written here, another can retract only if it was responsible for the case since.
func (f *caseTx) admitRetraction(heard revocation.Retraction) (RetractionRow, bool, error) {
	row, isNews, err := f.rowFor(heard)
	if err != nil || !isNews || f.was.State == domain.HandedOver || f.was.State == 0 {
		return row, isNews, err
	}
	arrived, err := lastArrival(f.tx, f.c, f.cfg.Balai)
	switch {
	case err != nil:
		return row, false, err
	case !row.InForce():
		return row, row.Balai != f.cfg.Balai || row.At.Before(arrived), nil
	case row.Balai == f.cfg.Balai: // it was lost in a restore
		return row, true, nil
	}
	if row.Rows, err = f.retractableRows(row.Retraction, arrived); err != nil || !row.Moved {
		return row, len(row.Rows) > 0, err
	}
	entries, err := f.entries(EntryTables()...)
	// A move destroys at once, so another balai is believed only about its own notes and documents.
	row.Moved = !slices.ContainsFunc(entries, func(e FileEntry) bool {
		return row.Names(e.rows[0]) && (e.Balai != row.Balai || !isMovableKind(e.Kind))
	})
	return row, len(row.Rows) > 0, err
}

// retractableRows leaves out the rows of this balai on which the author of a retraction has no say. It returns none if the entry
// itself is one.
func (f *caseTx) retractableRows(heard revocation.Retraction, ownSince time.Time) (rows []revocation.RowRef, err error) {
	if heard.Balai == f.was.From { // it stays responsible until the handover
		if f.was.State == domain.Arriving {
			return heard.Rows, nil
		}
		received, err := lastStepHere(f.tx, f.c, f.cfg.Balai, domain.WasReceived)
		if err != nil {
			return nil, err
		}
		ownSince = later(ownSince, received)
	}
	for i, ref := range heard.Rows {
		stamp, err := f.stampOf(ref)
		if err != nil {
			return nil, err
		}
		isOurs := stamp.Balai == f.cfg.Balai && !stamp.time().Before(ownSince)
		isSparedAnyway := care.KindOf(ref.Table).FollowsCustody && !heard.Names(refOfEdit(ref, f.cfg.Balai))
		switch {
		case !isOurs || isSparedAnyway:
			rows = append(rows, ref)
		case i == 0:
			return nil, nil
		}
	}
	return rows, nil
}

// maxRetractions bounds those of a file from another balai, because each is compared with the whole file.
const maxRetractions = 2000

func checkRetractions(list []revocation.Retraction) (f domain.Checker) {
	if len(list) > maxRetractions {
		f.Addf("retractions", "are %d; at most %d are possible", len(list), maxRetractions)
		return f
	}
	for i, r := range list {
		f.Within(domain.IndexedFieldName("retractions", i), r.Check())
	}
	return f
}

// retractions comes last in a merge. It takes over those of the file, and takes out again whatever has come
// from a balai that did not know of one. Nobody can have read that, because the transaction is not over.
func (m *merger) retractions(list []revocation.Retraction) error {
	for _, heard := range list {
		heard.Balai = m.origin(heard.Balai)
		row, isNews, err := m.admitRetraction(heard)
		switch {
		case err != nil || !isNews:
		case row.InForce():
			err = row.put(m.tx)
		default:
			err = m.putBack(&row)
		}
		if err != nil {
			return err
		}
		m.added = m.added || isNews
	}
	return m.enforceRetractions(nil)
}

// enforceRetractions runs every retraction of the case again. The caller saves the case.
func (f *caseTx) enforceRetractions(restored []heldRow) error {
	rows, err := RetractionsTable.Rows(f.tx, f.c.ID)
	if err != nil {
		return err
	}
	for _, row := range rows {
		if !row.InForce() {
			if err := f.dropLeftStop(row.Retraction); err != nil {
				return err
			}
			continue
		}
		wasBuiltOn := row.BuiltOn
		r, err := f.removeAndHold(&row, restored)
		if err != nil {
			return err
		}
		if len(r.held) == 0 && row.BuiltOn == wasBuiltOn {
			continue
		}
		if err := row.put(f.tx); err != nil {
			return err
		}
	}
	return nil
}

// RetractedDuring returns the retractions and undos since a case was sealed for a transfer.
func RetractedDuring(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (facts []feature.Retracted, _ error) {
	rows, err := RetractionsTable.Rows(tx, id)
	rows = slices.DeleteFunc(rows, func(row RetractionRow) bool { return row.Handoff != h })
	if len(rows) == 0 {
		return nil, err
	}
	c, err := domain.CaseOf(tx, id)
	for _, row := range rows {
		facts = append(facts, row.fact(c))
	}
	return stored.ZeroOnError(facts, err)
}

func readRetraction(tx domain.Tx, e revocation.Effect) (says string, known bool, err error) {
	r, err := revocation.RetractionsTable.Row(tx, e.Owner, e.ID)
	if r.ID != "" && r.InForce() {
		says = r.Encode()
	}
	return says, r.ID != "", err
}

// repeatRetraction is for a store from before the retraction. Its notice to the holders is repeated by itself.
func (f *caseTx) repeatRetraction(e revocation.Effect) error {
	heard, err := revocation.ParseRetraction(e.Says)
	if err != nil || !heard.InForce() {
		return err
	}
	row, isNews, err := f.rowFor(heard)
	if err != nil || !isNews {
		return err
	}
	return f.applyAsNode(&row, feature.Retracted{})
}

// answerRetracted repeats a retraction in the person's other cases. Their files show and carry what this one
// says about the person, so their holders must hear of it too. A confidential case lends them nothing.
func (cs *Cases) answerRetracted(tx domain.Tx, fact feature.Retracted) error {
	isAboutCase := func(row revocation.RowRef) bool { return !slices.Contains(lentTables, row.Table) }
	fact.Rows = slices.DeleteFunc(slices.Clone(fact.Rows), isAboutCase)
	if fact.Shared || !isOrdinary(fact.Case) || len(fact.Rows) == 0 {
		return nil
	}
	all, err := domain.CasesIncludingConfidential(tx, fact.Case)
	if err != nil {
		return err
	}
	for _, other := range all[1:] {
		if err := cs.caseIn(tx, other, "").shareRetraction(fact); err != nil {
			return err
		}
	}
	return nil
}

// lentTables have the rows that also travel in the files of the person's other cases.
var lentTables = []table.Name{table.Persons, table.Dangers, table.Allergies, table.ReportedFacts}

// askAboutMergedAllergies is for a list that was merged from several cases. The node cannot tell which of its items came
// from the retracted one, and must not remove a true allergy.
func (r *removal) askAboutMergedAllergies() error {
	if r.of.Rows[0].Table != table.Allergies || isOver(r.c) {
		return nil
	}
	lists, err := stored.JSON(table.Allergies).Rows(r.tx, r.c.ID)
	if !slices.ContainsFunc(lists, func(list json.RawMessage) bool { return len(textsAt(list, "data.replaces")) > 0 }) {
		return err
	}
	return casewrite.Of(r).Ask(askAfterAllergy+r.of.ID, askAfterAllergy)
}

func (f *caseTx) shareRetraction(fact feature.Retracted) error {
	shown, err1 := f.c.OwnCases(f.tx)
	own, err2 := f.ownPerson()
	if err := cmp.Or(err1, err2); err != nil || !fact.Case.Among(shown) {
		return err
	}
	for _, claim := range own.Claims { // a new case begins with copies of the name, sex, birth and NIK
		saysTheSame := func(c domain.IdentityDetail) bool {
			return c.Kind == claim.Kind && c.Value == claim.Value && c.Standing == claim.Standing
		}
		if f.c.Person == fact.Case.Person && slices.ContainsFunc(fact.Claims, saysTheSame) && len(fact.Rows) < revocation.MaxRetractedRows {
			fact.Rows = union(fact.Rows, []revocation.RowRef{revocation.RefOfClaim(claim)})
		}
	}
	row, isNews, err := f.rowFor(fact.Retraction)
	if err != nil || !isNews {
		return err
	}
	if row.Origin.Written.IsZero() {
		row.Origin = fact.Origin
	}
	return f.applyAsNode(&row, feature.Retracted{Notify: true, Shared: true, Phrases: fact.Phrases})
}

// lastArrival is when the file of c last came to this balai; zero if it never did.
func lastArrival(tx domain.Tx, c domain.Case, here domain.BalaiCode) (time.Time, error) {
	return lastStepHere(tx, c, here, domain.Came)
}

func lastStepHere(tx domain.Tx, c domain.Case, here domain.BalaiCode, what string) (last time.Time, err error) {
	if c.From == "" {
		return last, nil
	}
	steps, err := domain.StepsTable.Rows(tx, c.ID)
	for _, s := range steps {
		if at := cmp.Or(s.Written, s.At); s.What == what && s.Balai == here && at.After(last) {
			last = at
		}
	}
	return last, err
}
