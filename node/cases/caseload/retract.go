package caseload

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/cases/caseload/internal/stagework"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

// To retract an entry is to mark it as entered in error ("salah input").
//
//   - entries.go lists the entries of a file, and says who may retract each.
//   - removal.go moves its rows into table.RetractedRows.
//   - ownership.go says whose rows go, and whose stay.
//   - versions.go makes a change of a record an entry, by keeping the version that it replaced.
//   - retractpreview.go says beforehand what else goes with it.
//   - retractmove.go puts a note or a document into the right case.
//   - retractquotes.go finds the signed letters that quote the entry.
//   - retractreview.go has the supervisor's review, the undo, and the destruction after 30 days.
//   - retracttravel.go applies retractions from other balai, from the backup peers, and from the person's other cases.

// Words of the audit trail. They are stored: add, never rename.
const (
	ofEntries          = "entries"
	ofRetraction       = "entered in error"
	ofRetractionReview = "entered in error reviewed"
	ofRetractionEnd    = "entered in error destroyed"
)

// Words that go into the file, which is Indonesian. Programs read the first two.
const (
	retractedLabel  = "Salah input"
	undoneLabel     = retractedLabel + " dibatalkan"
	askAfterAllergy = "Sebuah daftar alergi PM ditandai salah input. Periksa daftar alergi yang berlaku sekarang"
	askAfterEnding  = "Entri tentang kematian atau terminasi ditandai salah input. Periksa status PM dan kasusnya"
)

var reasonWords = map[string]string{
	revocation.WrongPerson:  "milik orang lain",
	revocation.WrongContent: "isinya keliru",
	revocation.Duplicate:    "tercatat dua kali",
}

// A RetractionRow is a row of table.Retractions. It is kept as long as its case, so that the entry cannot come back.
type RetractionRow struct {
	revocation.Retraction
	letter.Quoted
	Case       domain.CaseID    `json:"case"`
	Why        string           `json:"why,omitempty"` // it may name the other person, so it stays at this balai
	Visibility visibility       `json:"visibility,omitzero"`
	Handoff    domain.HandoffID `json:"handoff,omitempty"` // the transfer that was under way

	Until     time.Time     `json:"until,omitzero"` // the content is held; zero: this case never had it
	Destroyed bool          `json:"destroyed,omitempty"`
	ToReview  bool          `json:"toReview,omitempty"`
	UndoAsked domain.UserID `json:"undoAsked,omitempty"`
	Reviewer  domain.UserID `json:"reviewer,omitempty"`

	BuiltOn bool `json:"builtOn,omitempty"` // rows of this balai rest on the entry, and its staff were told

	MoveKnown bool      `json:"moveKnown,omitempty"` // false in a row of an earlier release, which did not set Moved
	Exposure  *Exposure `json:"exposure,omitempty"`

	Change       ChangeKind `json:"change,omitempty"`       // of an entry that is one
	KeptVersions bool       `json:"keptVersions,omitempty"` // false in a row of an earlier release: see FindLostRecords
	Lost         bool       `json:"lost,omitempty"`         // more than the slip may have gone with it
}

var RetractionsTable = stored.Table[RetractionRow]{Name: table.Retractions}

func (row RetractionRow) put(tx domain.Tx) error {
	return put(tx, RetractionsTable, row.Case, row.ID, row)
}

// needsReview is false for a change that removed nothing, and for one that two people took back.
func (row RetractionRow) needsReview() bool {
	removesEntry := slices.ContainsFunc(row.Rows, func(r revocation.RowRef) bool { return r.Table == table.Notes })
	return row.Change == "" || removesEntry
}

func (row RetractionRow) fact(c domain.Case) feature.Retracted {
	return feature.Retracted{Retraction: row.Retraction, Origin: row.Origin, Case: c}
}

// A NewRetraction marks one entry as entered in error.
type NewRetraction struct {
	Entry  string `json:"entry" doc:"Its id in listEntries"`
	Reason string `json:"reason" enum:"wrong-person,wrong-content,duplicate"`
	Why    string `json:"why,omitempty" doc:"More words for the supervisor. They stay at this balai. Needed for aid in a signed report"`
	MoveTo string `json:"moveTo,omitempty" doc:"Id or number of the case to which this note or document belongs"`
	Doses  int    `json:"doses,omitempty" doc:"Needed for a day with several doses: how many listEntries shows. All of them go"`
}

func (in NewRetraction) check() error {
	var f domain.Checker
	f.NeedID("entry", in.Entry)
	f.OneOf("reason", in.Reason, revocation.Reasons...)
	f.Text("why", in.Why, domain.MaxValue)
	f.Text("moveTo", in.MoveTo, domain.MaxValue)
	return domain.JoinFieldErrors(f...)
}

// Retract marks an entry as entered in error, for its author or a supervisor, in any state of the case.
// Of a change, the version that it replaced comes back. An entry with NeedsSecond is only asked for by the first call.
// A second call changes nothing. The error is Invalid with the fields, NotFound, Forbidden or Conflict.
func (cs *Cases) Retract(ctx context.Context, by domain.Actor, id domain.CaseID, in NewRetraction) (out Retraction, err error) {
	move, err := cs.prepareMove(ctx, by, id, in)
	if err != nil {
		return out, err
	}
	err = cs.cfg.WriteVia(ctx, by, domain.AddToCase, ofRetraction, func(r *domain.GuardedTx) error {
		u, err := cs.openEntries(r, by, id, actsToRetract)
		if err := cmp.Or(err, in.check()); err != nil {
			return err
		}
		entry, found, err := u.entry(in.Entry)
		if err != nil {
			return err
		}
		if !found {
			out, err = u.earlierRetraction(in.Entry)
			return err
		}
		if err := u.checkLetterIsVoid(entry); err != nil {
			return err
		}
		if err := in.checkDoses(entry); err != nil {
			return err
		}
		if err := move.carryOut(r, u, entry); err != nil {
			return err
		}
		out, err = u.takeBack(entry, in)
		return err
	})
	if err == nil && out.Moved {
		cs.dropOriginal(move)
	}
	return stored.ZeroOnError(out, err)
}

// takeBack retracts an entry that the user may retract, or notes that they ask for it.
func (u entryUser) takeBack(e FileEntry, in NewRetraction) (Retraction, error) {
	out := Retraction{
		ID: e.ID, Kind: e.Kind, Change: e.Change, Written: e.Written, Reason: in.Reason, At: u.now, By: u.by, Balai: u.cfg.Balai,
		State: "retracted",
	}
	if e.isOfCase() {
		return out, u.takeBackState(e, strings.TrimSpace(in.Why), in.Reason)
	}
	if e.kept.ID != "" {
		if err := (versions{u.caseTx}).checkReversible(e.kept); err != nil {
			return out, err
		}
	}
	if e.NeedsSecond {
		if agreed, err := u.agreeOrAsk(e); !agreed {
			out.State = stateAsked
			return out, err
		}
	}
	u.whyAidChanges = in.Why
	row, err := u.retract(e, in)
	if err != nil {
		return out, err
	}
	return u.show(row)
}

// takeBackState needs no row of Retractions: the history has its own lines for these, and other balai their own notices.
func (u entryUser) takeBackState(e FileEntry, why, reason string) error {
	if err := u.authorizer.Check(u.tx, u.actor, domain.WriteCase, &u.c); err != nil {
		return err
	}
	switch e.Change {
	case ChangeReopening:
		return u.closeAgain(e.kept, why)
	case ChangeDeath:
		if err := u.checkInCareOrClosed(u.c); err != nil {
			return err
		}
		return u.takeBackDeath(cmp.Or(why, reasonWords[reason]))
	}
	if err := u.reopenable(u.c); err != nil {
		return err
	}
	return u.takeBackClosure(why)
}

// entry finds an entry, and checks that the user may retract it.
func (u entryUser) entry(id string) (_ FileEntry, found bool, _ error) {
	all, err := u.entries(EntryTables()...)
	e, found := domain.First(all, func(e FileEntry) bool { return e.ID == id })
	if !found {
		return e, false, err
	}
	return e, true, u.mayRetract(e)
}

func (u entryUser) earlierRetraction(entry string) (Retraction, error) {
	rows, err := u.knownRetractions()
	row, found := domain.First(rows, func(row RetractionRow) bool { return row.InForce() && row.Rows[0].Key == entry })
	if !found {
		return Retraction{}, cmp.Or(err, errNoEntry)
	}
	return u.show(row)
}

// checkLetterIsVoid refuses a letter of this balai that could still be signed, or that the register confirms as valid.
func (f *caseTx) checkLetterIsVoid(e FileEntry) error {
	if e.Kind != table.Letters || e.Balai != f.cfg.Balai {
		return nil
	}
	l, err := letter.LettersTable.Row(f.tx, f.c.ID, e.ID)
	if err == nil && l.State != letter.Dropped && l.Revoked.IsZero() {
		return domain.Conflict.Because("drop this draft, or have the head revoke this letter; then mark it as entered in error")
	}
	return err
}

// retract is for staff of this balai. The caller has checked that they may.
func (f *caseTx) retract(e FileEntry, in NewRetraction) (RetractionRow, error) {
	if err := (aidLog{f}).checkRetraction(e, in.Why); err != nil {
		return RetractionRow{}, err
	}
	row, err := f.newRetractionRow(e, in)
	if err != nil {
		return row, err
	}
	hasCopies := e.Kind != table.Changes || len(e.rows) > 1 // a restored version travels like any other
	err = f.correcting(func() error { return f.applyRetraction(&row, feature.Retracted{Notify: hasCopies, InOffer: e.InOffer}) })
	return row, err
}

// newRetractionRow names the rows that go with an entry. It stores nothing.
func (f *caseTx) newRetractionRow(e FileEntry, in NewRetraction) (RetractionRow, error) {
	if e.Change == ChangeRefusal {
		e.rows = append(slices.Clip(e.rows), revocation.RefOf(table.Changes, e.kept.ID))
	}
	rows, err := f.rowsToRetract(e)
	if err != nil {
		return RetractionRow{}, err
	}
	ends, err := f.endsOfChange(e.kept)
	if err != nil {
		return RetractionRow{}, err
	}
	row := RetractionRow{Why: strings.TrimSpace(in.Why), Visibility: e.visibility, Retraction: revocation.Retraction{
		Format: revocation.RetractionFormat, ID: f.cfg.NewID(), Rows: slices.Concat(rows, ends), Claim: e.Claim, Reason: in.Reason,
		By: f.by, Balai: f.cfg.Balai, At: f.now, Moved: strings.TrimSpace(in.MoveTo) != "",
	}}
	row.MoveKnown, row.KeptVersions, row.Change = true, true, e.Change
	if slices.Contains(reusesIDs, e.Kind) || slices.Contains(reusesIDs, e.Of) { // the author's clock may have been ahead
		row.At = later(f.now, e.Written)
	}
	return row, domain.JoinFieldErrors(row.Check()...)
}

// applyRetraction carries out a retraction that is new to the case, and saves the case. It completes and raises fact.
func (f *caseTx) applyRetraction(row *RetractionRow, fact feature.Retracted) error {
	before, err := f.StageWork().All()
	if err != nil {
		return err
	}
	row.Case, row.Handoff = f.c.ID, f.OutgoingTransfer()
	r, err := f.removeAndHold(row, nil)
	if err != nil {
		return err
	}
	if fact.Phrases, err = r.findQuotes(row, fact.Phrases); err != nil {
		return err
	}
	row.ToReview = row.ToReview && !fact.Shared && row.needsReview()
	if fact.Notify {
		row.Rows = union(row.Rows, r.signs)
		row.Rows = row.Rows[:min(len(row.Rows), revocation.MaxRetractedRows)]
	}
	if err := row.put(f.tx); err != nil {
		return err
	}
	if err := f.rollStageBack(before); err != nil {
		return err
	}
	if err := f.Save(true); err != nil {
		return err
	}
	if err := r.askAboutEnding(); err != nil {
		return err
	}
	if err := r.askAboutMergedAllergies(); err != nil {
		return err
	}
	if err := r.askToCompare(); err != nil {
		return err
	}
	for _, consent := range r.withdrawn {
		if fact.Notify {
			if err := raise(f, feature.SubjectNotice{Kind: feature.Withdrawal, Cases: []domain.Case{f.c}, Consent: consent}); err != nil {
				return err
			}
		}
	}
	fact.Retraction, fact.Origin, fact.Case, fact.Claims = row.Retraction, row.Origin, f.c, r.claims
	fact.Consents = r.restored
	return raise(f, fact)
}

// removeAndHold takes out what the file has of a retraction. The first copy of a row is held, unless an
// undo has just restored a fuller one. The caller stores row and saves the case.
func (f *caseTx) removeAndHold(row *RetractionRow, restored []heldRow) (*removal, error) {
	r, err := f.takeOut(*row)
	if err != nil {
		return r, err
	}
	if !row.BuiltOn && slices.Contains(r.builtOnBy, f.cfg.Balai) {
		row.BuiltOn = true
		if err := f.addRemovalNotice(RemovedEntry, nil); err != nil {
			return r, err
		}
	}
	if len(r.held) == 0 || row.Destroyed {
		return r, nil
	}
	if err := (aidLog{f}).retracted(r, row); err != nil {
		return r, err
	}
	if row.Until.IsZero() {
		row.Until = f.now.AddDate(0, 0, table.RetractedRows.Days())
		row.ToReview = f.c.State != domain.HandedOver || f.by != ""
		row.Origin, err = r.origin()
		if err != nil {
			return nil, err
		}
		row.Origin.Balai = r.author
		if err := f.writeRetractionLine(row.Retraction); err != nil {
			return nil, err
		}
	}
	if row.Moved && !isOnLegalHold(f.tx, f.c.ID) { // it is another person's, and their erasure would not reach it here
		row.Destroyed = true
		return r, f.tx.Delete(table.RetractedRows, string(f.c.ID), row.ID)
	}
	held, failed := retractedRowsTable.Row(f.tx, f.c.ID, row.ID)
	for _, h := range r.held {
		if !slices.ContainsFunc(held, h.isCopyOf) || slices.ContainsFunc(restored, h.isCopyOf) {
			held = append(held, h)
		}
	}
	if failed != nil {
		return r, failed
	}
	return r, put(f.tx, retractedRowsTable, f.c.ID, row.ID, held)
}

// writeRetractionLine puts who, when and why into the history. It has the same id at every balai, and earlier releases show it too.
func (f *caseTx) writeRetractionLine(of revocation.Retraction) error {
	title := EntryTitle(of.Rows[0].Table)
	s := domain.HistoryEntry{ID: signID("retracted", of.ID), Case: f.c.ID, What: domain.WasEdited, Stage: f.c.Stage}
	if of.InForce() {
		s.At, s.By, s.Balai = of.At, of.By, of.Balai
		s.Words = retractedLabel + ": " + joinFilled(", ", title, reasonWords[of.Reason])
	} else {
		s.ID, s.At, s.By, s.Balai = signID("undone", of.ID), of.Undone, f.by, f.cfg.Balai
		s.Words = undoneLabel + ": " + title
	}
	return put(f.tx, domain.StepsTable, f.c.ID, s.ID, s)
}

func tellsOfRetraction(s domain.HistoryEntry) bool {
	return s.What == domain.WasEdited && (strings.HasPrefix(s.Words, retractedLabel+": ") || strings.HasPrefix(s.Words, undoneLabel+": "))
}

// origin says who wrote the oldest of the rows, and which letters quote them.
func (r *removal) origin() (origin feature.EntryOrigin, _ error) {
	var texts []string
	for _, h := range r.held {
		var stamp rowStamp
		if err := json.Unmarshal(h.Row, &stamp); err != nil {
			return origin, err
		}
		if origin.Written.IsZero() || !stamp.time().IsZero() && stamp.time().Before(origin.Written) {
			origin = feature.EntryOrigin{Written: stamp.time(), By: stamp.By, Balai: stamp.Balai}
		}
		texts = append(texts, h.quotableTexts()...)
	}
	letters, err := letter.LettersTable.Rows(r.tx, r.c.ID)
	for _, l := range letters {
		isQuoted := func(text string) bool { return quotes(l, text) }
		isRetracted := r.of.Names(revocation.RefOf(table.Letters, string(l.ID)))
		if l.Number != "" && (isRetracted || !l.Signed().Before(origin.Written) && slices.ContainsFunc(texts, isQuoted)) {
			origin.Letters = append(origin.Letters, l.Number)
		}
	}
	return origin, err
}

// quotableTexts are the texts of a row that a letter may have taken over. Short ones would be found by chance.
func (h heldRow) quotableTexts() []string {
	const shortest = 6
	texts := textsAt(h.Row, "text", "title", "data.activity", "data.name", "data.to", "data.results", "data.destination", "data.goals.aim")
	var answer forms.SavedSection
	if h.Table == table.FormAnswers && json.Unmarshal(h.Row, &answer) == nil {
		for _, values := range answer.Values {
			texts = append(texts, values...)
		}
	}
	return slices.DeleteFunc(texts, func(text string) bool { return len(text) < shortest })
}

func quotes(l letter.Letter, text string) bool {
	inRow := func(row letter.Row) bool { return strings.Contains(row.Value, text) }
	return slices.ContainsFunc(l.Parts, func(p letter.Part) bool {
		return strings.Contains(p.Text, text) || slices.ContainsFunc(p.Rows, inRow)
	})
}

// rollStageBack deletes the latest moves that followed the work, back to the first that has lost its ground.
// A move that somebody made by hand stays, and so do all before it.
func (f *caseTx) rollStageBack(before stagework.Work) error {
	if f.c.State != domain.Open && f.c.State != domain.OnOffer {
		return nil
	}
	after, err1 := f.StageWork().All()
	moves, err2 := f.Timeline().DatedSteps()
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	keep := len(moves)
	for i := len(moves) - 1; i >= 0 && moves[i].ByWork; i-- {
		left := moves[i].Stage - 1
		_, lackedBefore := before.Ending(left, time.Time{})
		_, lacksNow := after.Ending(left, time.Time{})
		if lacksNow != "" && lacksNow != lackedBefore {
			keep, f.c.Stage = i, left
		}
	}
	for _, move := range moves[keep:] {
		if err := f.tx.Delete(table.Steps, string(f.c.ID), move.ID); err != nil {
			return err
		}
	}
	return nil
}

// askAboutEnding leaves it to a person whether a death or a closing goes with the record that told of it: it may be true all the same.
func (r *removal) askAboutEnding() error {
	toldOfEnding := slices.ContainsFunc(r.held, func(h heldRow) bool {
		toldOfDeath := len(textsAt(h.Row, "data.died")) > 0 || slices.Contains(textsAt(h.Row, "data.left"), care.LeftByDeath)
		return toldOfDeath && r.c.Died != "" || h.Table == table.Discharges && r.c.State == domain.Closed
	})
	if !toldOfEnding || r.c.State == domain.HandedOver {
		return nil
	}
	return casewrite.Of(r).Ask(askAfterEnding+r.of.ID, askAfterEnding)
}
