package caseload

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// A Retraction is the line that stays of an entry that was entered in error. It has nothing of its content.
type Retraction struct {
	ID      string            `json:"id"`
	Kind    table.Name        `json:"kind" doc:"Of the entry"`
	Claim   domain.DetailKind `json:"claim,omitempty"`
	Change  ChangeKind        `json:"change,omitempty" doc:"As in listEntries"`
	Written time.Time         `json:"written" doc:"When the entry was written"`
	Reason  string            `json:"reason" doc:"wrong-person, wrong-content or duplicate"`
	Why     string            `json:"why,omitempty" doc:"Only for those who could read the entry"`
	At      time.Time         `json:"at"`
	By      domain.UserID     `json:"by,omitempty"`
	Balai   domain.BalaiCode  `json:"balai"`

	State     string        `json:"state" enum:"to review,undo asked,retracted,undone,destroyed,asked,declined" doc:"asked: it waits for a second person, and nothing has changed yet"`
	Until     time.Time     `json:"until" doc:"It can be undone until then"`
	UndoAsked domain.UserID `json:"undoAsked,omitempty" doc:"The first of the two people who undo it"`
	Reviewer  domain.UserID `json:"reviewer,omitempty"`
	MayAgree  bool          `json:"mayAgree,omitempty"`
	MayUndo   bool          `json:"mayUndo,omitempty"`

	Lost     bool            `json:"lost,omitempty" doc:"An earlier release may have taken out a true stay or plan with it, or left a true consent ended"`
	Moved    bool            `json:"moved,omitempty" doc:"The entry is in another case now. To undo that, move it back from there"`
	Letters  []QuotingLetter `json:"letters,omitempty" doc:"The signed letters that quote the entry"`
	Exposure *Exposure       `json:"exposure,omitempty" doc:"A possible leak through a move by an earlier release"`
}

// Waits reports whether a supervisor has to look at row, and who cannot be that supervisor.
func (row RetractionRow) Waits() (waits bool, not domain.UserID) {
	return row.InForce() && (row.ToReview || row.UndoAsked != ""), cmp.Or(row.UndoAsked, row.By)
}

func (row RetractionRow) state() string {
	switch {
	case !row.InForce():
		return "undone"
	case row.Destroyed && !row.Moved:
		return "destroyed"
	case row.UndoAsked != "":
		return "undo asked"
	case row.ToReview:
		return "to review"
	}
	return "retracted"
}

func (u entryUser) show(row RetractionRow) (Retraction, error) {
	letters, err := u.quotingLetters(row)
	waits, _ := row.Waits()
	out := Retraction{
		ID: row.ID, Kind: row.Rows[0].Table, Claim: row.Claim, Written: row.Origin.Written, Reason: row.Reason,
		At: row.At, By: row.By, Balai: row.Balai, State: row.state(), Until: row.Until, UndoAsked: row.UndoAsked, Reviewer: row.Reviewer,
		MayAgree: waits && u.mayAgree(row) == nil,
		MayUndo:  row.InForce() && row.UndoAsked != u.by && u.mayUndo(row) == nil,
		Change:   row.Change, Lost: row.Lost && waits,
		Moved: row.Moved, Letters: letters, Exposure: u.exposure(row),
	}
	if u.c.State != domain.HandedOver && (u.isAuthor(row.By, row.Balai) || u.sees(row.Visibility)) {
		out.Why = row.Why
	}
	return out, err
}

// knownRetractions are those that took something out here, and that the user may know of.
// After a handover, one from elsewhere could tell where the person is now.
func (u entryUser) knownRetractions() ([]RetractionRow, error) {
	rows, err := RetractionsTable.Rows(u.tx, u.c.ID)
	return slices.DeleteFunc(rows, func(row RetractionRow) bool {
		isElsewhere := u.c.State == domain.HandedOver && row.Balai != u.cfg.Balai && !row.ToReview
		return row.Until.IsZero() || isElsewhere || !u.reads && !u.isInvolvedIn(row)
	}), err
}

func (u entryUser) isInvolvedIn(row RetractionRow) bool {
	return u.isAuthor(row.By, row.Balai) || u.isAuthor(row.Origin.By, row.Origin.Balai)
}

// Retractions returns what was marked as entered in error in a case, newest first. The error is NotFound or Forbidden.
func (cs *Cases) Retractions(ctx context.Context, by domain.Actor, id domain.CaseID) (list []Retraction, err error) {
	err = cs.cfg.ForReading().ReadVia(ctx, by, domain.ReadCase, ofRetraction, func(r *domain.GuardedTx) error {
		u, err := cs.openEntries(r, by, id, actsToListEntries)
		if err != nil {
			return err
		}
		rows, err := u.knownRetractions()
		for _, row := range rows {
			shown, err := u.show(row)
			if err != nil {
				return err
			}
			list = append(list, shown)
		}
		return err
	})
	slices.SortStableFunc(list, func(a, b Retraction) int { return b.At.Compare(a.At) })
	return stored.ZeroOnError(list, err)
}

var errNeedsSecond = domain.Forbidden.Because("this needs a second person: the supervisor or the head")

func (u entryUser) mayAgree(row RetractionRow) error {
	if !u.supervises || u.by == row.By {
		return errNeedsSecond
	}
	return nil
}

func (u entryUser) mayUndo(row RetractionRow) error {
	mayAsk := u.isInvolvedIn(row) || u.by == u.c.Lead
	isSecond := row.UndoAsked != "" && row.UndoAsked != u.by
	switch {
	case !u.supervises && (isSecond || !mayAsk):
		return errNeedsSecond
	case row.Moved:
		return domain.Conflict.Because("this entry was moved to another case; move it back from there")
	case row.Change.endsConsents():
		return domain.Conflict.Because("if the person did say no, record that again")
	case row.Destroyed || u.now.After(row.Until) && !isOnLegalHold(u.tx, u.c.ID):
		return domain.Conflict.Because("the 30 days for undoing this are over; enter it again")
	}
	return nil
}

// isOnLegalHold is true if that cannot be read.
func isOnLegalHold(tx domain.Tx, id domain.CaseID) bool {
	held, err := privacy.IsHeld(tx, id)
	return held || err != nil
}

// A RetractionReview is what somebody decides about a retraction.
type RetractionReview struct {
	Undo    bool `json:"undo,omitempty" doc:"Ask to bring the entry back, or confirm that. Without it: agree that it stays out"`
	Checked bool `json:"checked,omitempty" doc:"Only note that you have looked into its exposure"`
}

// ReviewRetraction agrees to a retraction or undoes it. An undo takes two people, of whom the second is a
// supervisor or the head. The id of a retraction that is only asked for declines it.
// The error is NotFound, Forbidden, or Conflict after 30 days.
func (cs *Cases) ReviewRetraction(
	ctx context.Context, by domain.Actor, id domain.CaseID, retraction string, in RetractionReview,
) (out Retraction, err error) {
	err = cs.cfg.WriteVia(ctx, by, domain.Assign, ofRetractionReview, func(r *domain.GuardedTx) error {
		u, err := cs.openEntries(r, by, id, actsToRetract)
		if err != nil {
			return err
		}
		if declined, err := u.declineRequest(retraction); declined || err != nil {
			out = Retraction{ID: retraction, Kind: table.Changes, At: u.now, By: u.by, Balai: u.cfg.Balai, State: "declined"}
			return err
		}
		rows, err := u.knownRetractions()
		row, found := domain.First(rows, func(row RetractionRow) bool { return row.ID == retraction })
		if !found {
			return cmp.Or(err, errNoEntry)
		}
		switch {
		case in.Checked:
			err = u.checkExposure(&row)
		case row.InForce():
			err = u.review(&row, in.Undo)
		}
		if err != nil {
			return err
		}
		out, err = u.show(row)
		return err
	})
	return stored.ZeroOnError(out, err)
}

func (u entryUser) review(row *RetractionRow, undo bool) error {
	if !undo {
		if err := u.mayAgree(*row); err != nil {
			return err
		}
		row.ToReview, row.UndoAsked, row.Reviewer = false, "", u.by
		if row.Moved { // the remark may name the entry's owner
			row.Why = ""
		}
		return row.put(u.tx)
	}
	if err := u.mayUndo(*row); err != nil {
		return err
	}
	if row.UndoAsked == "" || row.UndoAsked == u.by {
		row.UndoAsked = u.by
		return row.put(u.tx)
	}
	row.Undone, row.Reviewer = u.now, u.by
	return u.correcting(func() error { return u.applyUndo(row, feature.Retracted{Notify: true}) })
}

// whyOneOfMany is what the supervisor reads beside such a retraction.
const whyOneOfMany = "Tindakan bersama dibatalkan. Satu pemeriksaan mewakili semua kasusnya."

// MarkAsOneOfMany says that an entry, which the caller has just retracted in tx, was part of an action on many cases.
// Only the retraction that stands for the others waits for the supervisor.
func MarkAsOneOfMany(tx domain.Tx, id domain.CaseID, entry string, standsForAll bool) error {
	rows, err := RetractionsTable.Rows(tx, id)
	if err != nil {
		return err
	}
	row, found := domain.First(rows, func(row RetractionRow) bool { return row.InForce() && row.Rows[0].Key == entry })
	if !found {
		return nil
	}
	row.Why = cmp.Or(row.Why, whyOneOfMany)
	row.ToReview = row.ToReview && standsForAll
	return row.put(tx)
}

// applyUndo puts back what row took out, and saves the case. It completes and raises fact.
func (f *caseTx) applyUndo(row *RetractionRow, fact feature.Retracted) error {
	if err := f.putBack(row); err != nil {
		return err
	}
	if err := f.Save(true); err != nil {
		return err
	}
	fact.Retraction, fact.Origin, fact.Case = row.Retraction, row.Origin, f.c
	return raise(f, fact)
}

// putBack stores row, which is undone. What another retraction names too goes into that one's hold.
func (f *caseTx) putBack(row *RetractionRow) error {
	row.Case, row.Handoff = f.c.ID, f.OutgoingTransfer()
	held, err := retractedRowsTable.Row(f.tx, f.c.ID, row.ID)
	if err != nil {
		return err
	}
	if err := row.put(f.tx); err != nil || len(held) == 0 {
		return err
	}
	for _, h := range held {
		putBack := entryKindOf(h.Table).putBack
		if putBack == nil {
			putBack = (*caseTx).putRowBack
		}
		if err := putBack(f, h); err != nil {
			return err
		}
	}
	if err := f.tx.Delete(table.RetractedRows, string(f.c.ID), row.ID); err != nil {
		return err
	}
	if err := f.writeRetractionLine(row.Retraction); err != nil {
		return err
	}
	if err := f.enforceRetractions(held); err != nil {
		return err
	}
	return f.reindexNumbers(nil)
}

func (f *caseTx) putRowBack(h heldRow) error {
	if h.Table == table.Circle { // the same person may have been listed again since, with a ban
		if listed, err := stored.Has(f.tx, h.Table, f.c.ID, h.ID); listed || err != nil {
			return err
		}
	}
	return put(f.tx, stored.JSON(h.Table), f.c.ID, h.ID, h.Row)
}

func (f *caseTx) putClaimBack(h heldRow) error {
	var claim domain.IdentityDetail
	own, err := f.ownPerson()
	if err := cmp.Or(err, json.Unmarshal(h.Row, &claim)); err != nil {
		return err
	}
	return f.addClaims(own.Lacks([]domain.IdentityDetail{claim}))
}

// putStepBack keeps a day that was corrected since.
func (f *caseTx) putStepBack(h heldRow) error {
	var before stepRow
	now, err := timeline.StepsTable.Row(f.tx, f.c.ID, h.ID)
	if err := cmp.Or(err, json.Unmarshal(h.Row, &before)); err != nil || now.ID == "" {
		return err
	}
	now.Words, now.Changes = before.Words, before.Changes
	return put(f.tx, timeline.StepsTable, f.c.ID, h.ID, now)
}

// putDosesBack keeps the doses that were written into the round since.
func (f *caseTx) putDosesBack(h heldRow) error {
	var round care.Record[care.Round]
	now, err := care.RoundsTable.Row(f.tx, f.c.ID, h.ID)
	if err := cmp.Or(err, json.Unmarshal(h.Row, &round)); err != nil {
		return err
	}
	if now.ID != "" {
		for _, d := range round.Data.Doses {
			isSame := func(has care.Dose) bool {
				return has.Medicine == d.Medicine && has.Time == d.Time && has.Extra == d.Extra && has.Step == d.Step && has.At.Equal(d.At)
			}
			if !slices.ContainsFunc(now.Data.Doses, isSame) {
				now.Data.Doses = append(now.Data.Doses, d)
			}
		}
		now.Version++
		round = now
	}
	return put(f.tx, care.RoundsTable, f.c.ID, h.ID, round)
}

// putStayBack takes the bed again. If that or the person is no longer free, the stay comes back as ended.
func (f *caseTx) putStayBack(h heldRow) error {
	var stay care.Record[care.Stay]
	current, err := f.stayNow()
	if err != nil {
		return err
	}
	if err := json.Unmarshal(h.Row, &stay); err != nil {
		return err
	}
	if stay.Balai == f.cfg.Balai && stay.Data.Until == "" {
		_, bed, missing := dormitoryOfBed(f.tx, stay.Data.Bed)
		if current == nil && !isOver(f.c) && missing == nil && !bed.Closed && checkNights(f.tx, stay, "from") == nil {
			err = f.takeBeds(stay)
			if err != nil {
				return err
			}
		} else {
			stay.Data.Until, stay.Data.Left, stay.Data.Away = stay.Data.From, "pindah kamar", nil
		}
	}
	return put(f.tx, care.StaysTable, f.c.ID, h.ID, stay)
}

// putProvisionBack says so if the workshop has withdrawn the order meanwhile, as it does for a device that is gone.
func (f *caseTx) putProvisionBack(h heldRow) error {
	var provision care.Record[care.Provision]
	if err := json.Unmarshal(h.Row, &provision); err != nil {
		return err
	}
	if order := &provision.Data.Order; order.ID != "" && (order.State == "queued" || order.State == "taken") {
		placed, err := stored.Has(f.tx, table.PlacedOrders, domain.NodeOwner, order.ID)
		if err != nil {
			return err
		}
		if !placed {
			order.State = "withdrawn"
		}
	}
	return put(f.tx, care.ProvisionsTable, f.c.ID, h.ID, provision)
}

// SweepRetracted destroys the content that can no longer be brought back, except under a legal hold.
func (cs *Cases) SweepRetracted(ctx context.Context) error {
	if cs.clockIsWrong() {
		return nil
	}
	due, err := stored.In(cs.cfg.Store.View, func(tx domain.Tx) ([]RetractionRow, error) {
		return RetractionsTable.Where(tx, cs.isDueForDestruction)
	})
	for _, row := range due {
		var blobs []string
		failed := cs.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
			blobs, err = cs.destroyHeldRows(tx, row.Case, row.ID)
			return err
		})
		if failed != nil {
			err = errors.Join(err, failed)
			continue
		}
		for _, blob := range blobs {
			err = errors.Join(err, cs.cfg.Blobs.DropBlob(blob))
		}
	}
	return err
}

func (cs *Cases) isDueForDestruction(row RetractionRow) bool {
	return row.InForce() && !row.Destroyed && !row.Until.IsZero() && (row.Moved || cs.now().After(row.Until))
}

// destroyHeldRows returns the blobs that no row names any more.
func (cs *Cases) destroyHeldRows(tx domain.Tx, id domain.CaseID, retraction string) ([]string, error) {
	row, err := RetractionsTable.Row(tx, id, retraction)
	if err != nil || !cs.isDueForDestruction(row) || isOnLegalHold(tx, id) {
		return nil, err
	}
	f, err1 := cs.loadCase(tx, id, "")
	held, err2 := retractedRowsTable.Row(tx, id, row.ID)
	if err := cmp.Or(err1, err2); err != nil {
		return nil, err
	}
	row.Destroyed, row.UndoAsked = true, ""
	if err := row.put(tx); err != nil {
		return nil, err
	}
	if err := tx.Delete(table.RetractedRows, string(id), row.ID); err != nil {
		return nil, err
	}
	return blobsOf(held), f.recordAsNode(ofRetractionEnd)
}

func blobsOf(held []heldRow) (names []string) {
	for _, h := range held {
		if h.Table == table.Documents {
			names = append(names, textsAt(h.Row, "blob")...)
		}
	}
	return names
}

func retractedFiles(tx domain.Tx, keep func(string)) error {
	return retractedRowsTable.All(tx, func(_, _ string, held []heldRow) error {
		for _, name := range blobsOf(held) {
			keep(name)
		}
		return nil
	})
}
