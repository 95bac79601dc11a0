package caseload

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

type stayRecord = care.Record[care.Stay]

func (v versions) current(row keptRow) (json.RawMessage, error) {
	return stored.JSON(row.Table).Row(v.f.tx, v.f.c.ID, row.ID)
}

// restoreRow puts back the version from before a change. The caller has made sure that its bed is free, and saves the case.
func (v versions) restoreRow(row keptRow) error {
	f := v.f
	if !row.Table.Table().Records() {
		return put(f.tx, stored.JSON(row.Table), f.c.ID, row.ID, row.Before)
	}
	var before care.Record[json.RawMessage]
	now, err := care.JSONRecords(row.Table).Row(f.tx, f.c.ID, row.ID)
	if err := cmp.Or(err, json.Unmarshal(row.Before, &before)); err != nil {
		return err
	}
	if now.Balai == f.cfg.Balai { // other balai take over a higher version; only its author counts those
		before.Version = now.Version + 1
	}
	before.Handoff = cmp.Or(f.OutgoingTransfer(), now.Handoff)
	switch row.Table {
	case table.Stays:
		return withType(before, v.restoreStay)
	case table.Services:
		if now.ID == "" { // it was retracted, and such an id never comes back
			before.ID = care.ID(f.cfg.NewID())
		}
		return withType(before, v.restoreService)
	}
	return put(f.tx, care.JSONRecords(row.Table), f.c.ID, row.ID, before)
}

func withType[T any](r care.Record[json.RawMessage], use func(care.Record[T]) error) error {
	text, err := json.Marshal(r)
	var typed care.Record[T]
	if err := cmp.Or(err, json.Unmarshal(text, &typed)); err != nil {
		return err
	}
	return use(typed)
}

func (v versions) restoreStay(stay stayRecord) error {
	f := v.f
	now, err := care.StaysTable.Row(f.tx, f.c.ID, stay.ID)
	if err != nil {
		return err
	}
	if isHere := stay.Balai == f.cfg.Balai; isHere && stay.Data.Until == "" {
		err = f.takeBeds(stay)
	} else if isHere && now.Data.Until == "" {
		err = f.freeBeds(now.Data)
	}
	if err != nil {
		return err
	}
	return put(f.tx, care.StaysTable, f.c.ID, string(stay.ID), stay)
}

func (v versions) restoreService(service serviceRecord) error {
	f := v.f
	if f.by == "" { // it is repeated after a restore, without the words that were typed
		f.whyAidChanges = retractedLabel
	}
	if err := (aidLog{f}).beforeSaving(service); err != nil {
		return err
	}
	return put(f.tx, care.ServicesTable, f.c.ID, string(service.ID), service)
}

var errHasOtherBed = domain.Conflict.Because("this person has a bed already, in another of their cases")

// checkResumes returns why an ended stay cannot go on, or nil. It is nil for any other row. of is the change that ended it.
func (v versions) checkResumes(row keptRow, of KeptChange) error {
	f := v.f
	var before stayRecord
	if row.Table != table.Stays || row.isNew() {
		return nil
	}
	now, err := care.StaysTable.Row(f.tx, f.c.ID, row.ID)
	if err := cmp.Or(err, json.Unmarshal(row.Before, &before)); err != nil || before.Data.Until != "" || now.Data.Until == "" {
		return err
	}
	current, err := f.stayNow()
	switch {
	case err != nil:
		return err
	case f.c.Died != "":
		return errDied
	case !f.c.InCare():
		return f.c.Editable()
	case current != nil && !of.names(table.Stays, string(current.ID)):
		return domain.Conflict.Because("case %s has a bed already: %s", f.c.Number, current.Data.Place)
	}
	return cmp.Or(v.checkNoOtherBed(), v.checkBedsAreFree(before, current))
}

func (v versions) checkNoOtherBed() error {
	cases, err := domain.CasesIncludingConfidential(v.f.tx, v.f.c)
	if err != nil || len(cases) == 1 {
		return err
	}
	taken, err := BedsTable.Rows(v.f.tx, domain.NodeOwner)
	isHoused := func(c domain.Case) bool {
		return slices.ContainsFunc(taken, func(b BedUse) bool { return b.Case == c.ID })
	}
	if err == nil && slices.ContainsFunc(cases[1:], isHoused) {
		return errHasOtherBed
	}
	return err
}

// checkBedsAreFree spares the beds of leaving, a stay that is about to be removed. That may be nil.
func (v versions) checkBedsAreFree(stay stayRecord, leaving *stayRecord) error {
	for _, id := range stay.Data.Beds() {
		if leaving != nil && slices.Contains(leaving.Data.Beds(), id) {
			continue
		}
		_, bed, err := dormitoryOfBed(v.f.tx, id)
		if err != nil {
			return err
		}
		nights := stayRecord{ID: stay.ID, Data: care.Stay{Bed: id, From: stay.Data.From}}
		if checkBedIsFree(v.f.tx, bed) != nil || checkNights(v.f.tx, nights, "from") != nil {
			return domain.Conflict.Because("the bed %s has been given to somebody else since, or is out of use; take that back first, "+
				"or give this person another bed", bed.Name)
		}
	}
	return nil
}

func isRefusal(err error) bool {
	return errors.Is(err, domain.Conflict) || errors.Is(err, domain.Frozen) || errors.Is(err, domain.NotFound)
}

// change takes a change back for a retraction, and holds its reversal for an undo. What somebody has built on stays:
// staff were told so before, and a retraction that is repeated after a restore has nobody to tell.
func (r *removal) change(id string) error {
	v := versions{r.caseTx}
	change, err := ChangesTable.Row(r.tx, r.c.ID, id)
	if err != nil || change.ID == "" {
		return err
	}
	isRepeated := r.by != r.of.By || !r.now.Equal(r.of.At)
	if isRepeated && change.Kind.endsConsents() { // the person may have said no in the time that a restore has lost
		return nil
	}
	if err := v.checkReversible(change); isRefusal(err) {
		return nil
	} else if err != nil {
		return err
	}
	reversal, err := v.reversalOf(change)
	if err != nil {
		return err
	}
	if err := r.hold(ChangesTable, id, reversal); err != nil {
		return err
	}
	if err := v.delete(change); err != nil {
		return err
	}
	for _, row := range slices.Backward(change.Rows) { // a new stay goes before the old one takes its bed again
		if err := r.reverse(row); err != nil {
			return err
		}
	}
	return nil
}

func (r *removal) reverse(row keptRow) error {
	v := versions{r.caseTx}
	switch {
	case !row.isNew():
		if row.Table == table.Consents {
			r.restored = append(r.restored, domain.ConsentID(row.ID))
		}
		return v.restoreRow(row)
	case row.Table == table.Circle: // only the ban goes, and the person stays listed by the form or consent that named them
		return r.remove(row.Table, row.ID)
	case row.Table == table.Tasks && !r.of.Names(revocation.RefOf(row.Table, row.ID)):
		now, err := v.current(row)
		if err != nil || digestOf(now) != row.After { // somebody has done it
			return err
		}
		return r.remove(row.Table, row.ID)
	}
	return r.row(revocation.RefOf(row.Table, row.ID))
}

// reversalOf describes taking a change back. The rows that the change made are held beside it.
func (v versions) reversalOf(change KeptChange) (KeptChange, error) {
	reversal := KeptChange{ID: change.ID, Kind: changeReversal, By: change.By, Balai: change.Balai, Written: change.Written, Reverses: &change}
	for _, row := range change.Rows {
		if row.isNew() {
			continue
		}
		now, err := v.current(row)
		if err != nil {
			return reversal, err
		}
		reversal.Rows = append(reversal.Rows, keptRow{Table: row.Table, ID: row.ID, Before: now, After: digestOf(row.Before)})
	}
	return reversal, nil
}

// putChangeBack undoes the retraction of a change, or of a record that changes had kept versions of.
func (f *caseTx) putChangeBack(h heldRow) error {
	var held KeptChange
	if err := json.Unmarshal(h.Row, &held); err != nil {
		return err
	}
	v := versions{f}
	if held.Kind != changeReversal {
		return v.put(held)
	}
	if err := v.checkReversible(held); err != nil {
		if f.by == "" && isRefusal(err) {
			return nil
		}
		return err
	}
	for _, row := range held.Rows {
		if err := v.restoreRow(row); err != nil {
			return err
		}
	}
	return v.add(*held.Reverses)
}

// keptVersions takes out the earlier versions of the rows that the removal has taken out, since they say the same.
func (r *removal) keptVersions() error {
	changes, err := versions{r.caseTx}.all()
	if err != nil {
		return err
	}
	gone := slices.Clone(r.held)
	isGone := func(row keptRow) bool {
		return slices.ContainsFunc(gone, heldRow{Table: row.Table, ID: row.ID}.isCopyOf)
	}
	for _, before := range changes {
		after := before.without(isGone)
		if len(after.Rows) == 0 && len(before.Rows) > 0 && !before.Kind.isState() {
			err = r.remove(table.Changes, before.ID)
		} else {
			err = r.replace(ChangesTable, before.ID, before, after)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (c KeptChange) without(isGone func(keptRow) bool) KeptChange {
	c.Rows = slices.DeleteFunc(slices.Clone(c.Rows), isGone)
	if c.Reverses != nil {
		c.Reverses = new(c.Reverses.without(isGone))
	}
	return c
}

// restoreState takes back the closures, deaths or joinings of the case, the newest first, and saves it. These must never be
// refused, so what somebody has changed since stays. It reports whether there was one: earlier releases kept none.
func (v versions) restoreState(kind ChangeKind, why string) (known bool, _ error) {
	changes, err := v.ofKind(kind)
	if err != nil || len(changes) == 0 {
		return false, err
	}
	for _, change := range slices.Backward(changes) {
		if err := v.delete(change); err != nil {
			return true, err
		}
		for _, row := range slices.Backward(change.Rows) {
			if err := v.restoreIfUntouched(row, change, why); err != nil {
				return true, err
			}
		}
	}
	return true, v.f.Save(true)
}

func (v versions) restoreIfUntouched(row keptRow, of KeptChange, why string) error {
	f := v.f
	now, err1 := v.current(row)
	later, err2 := v.laterChange(of, row)
	if err := cmp.Or(err1, err2); err != nil || later.ID != "" || digestOf(now) == digestOf(row.Before) {
		return err
	}
	switch {
	case row.isNew() && row.Table == table.Services: // the log of aid and a signed report must hear of it
		_, err := f.retract(rowStamp{}.entry(revocation.RefOf(row.Table, row.ID)), NewRetraction{Reason: revocation.WrongContent, Why: why})
		return err
	case row.isNew():
		return f.tx.Delete(row.Table, string(f.c.ID), row.ID)
	case now == nil && row.After != "":
		return nil
	}
	err := v.checkResumes(row, of)
	switch {
	case err == nil:
		return v.restoreRow(row)
	case !isRefusal(err):
		return err
	case !f.c.InCare() || f.c.Died != "":
		return nil
	}
	return casewrite.Of(f).Ask(askForBed+of.ID, askForBed)
}

// sayUnknown tells the lead that a state of an earlier release was taken back, and what it replaced could not be.
func (v versions) sayUnknown() error {
	return casewrite.Of(v.f).Ask(askAfterUnknown+v.f.cfg.NewID(), askAfterUnknown)
}
