package caseload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// BedUse is a row of Beds: who has a bed that is taken. There is one row per bed, so no bed can go
// to two people.
type BedUse care.BedUse

var BedsTable = stored.Table[BedUse]{Name: table.Beds}

// Admit gives a person a bed from a day on. The error is Invalid if the house is for others,
// Conflict if the bed is taken or closed or the person has one or died before, else those of Cases.Edit.
// During a transfer it is Frozen only at the destination, until the person has arrived.
func (k *Care) Admit(ctx context.Context, by domain.Actor, id domain.CaseID, in care.Admission) (care.Record[care.Stay], error) {
	by.ForCare = true
	var r care.Record[care.Stay]
	err := k.stay(ctx, by, id, func(f *caseTx, now *care.Record[care.Stay]) (err error) {
		// An admission from before the death can be entered late, but not for a person who died on the way here.
		if f.c.Died != "" && (in.From > f.c.Died || f.c.State == domain.Arriving) {
			return errDied
		}
		if now != nil {
			return domain.Conflict.Because("case %s has a bed already: %s", f.c.Number, now.Data.Place)
		}
		r, err = f.admit(in)
		return err
	})
	return stored.ZeroOnError(r, err)
}

// ErrSameBeds comes with the Conflict of a move that would change nothing.
var ErrSameBeds = errors.New("the same beds")

// MoveBed ends the stay that the caller saw at version and begins another one
// the same day. An absence goes on. The errors are those of Admit; Conflict also if the person has
// no bed.
func (k *Care) MoveBed(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, in care.Admission) (care.Record[care.Stay], error) {
	by.ForCare = true
	return k.changeStay(ctx, by, id, version, func(f *caseTx, now *care.Record[care.Stay]) (err error) {
		if now.Data.Bed == in.Bed && slices.Equal(now.Data.FamilyBeds, in.FurtherBeds()) {
			return errors.Join(domain.Conflict.Because("case %s has this bed already", f.c.Number), ErrSameBeds)
		}
		return versions{f}.keep(ChangeBed, allRowsOf(table.Stays), func() error {
			if err := f.leave(now, in.From, "pindah kamar"); err != nil {
				return err
			}
			*now, err = f.admit(in)
			return err
		})
	})
}

// Leave ends the stay that the caller saw at version. An absence goes on until
// ComeBack. The errors are those of MoveBed.
func (k *Care) Leave(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, day domain.Day, why string) (care.Record[care.Stay], error) {
	return k.changeStay(ctx, by, id, version, func(f *caseTx, now *care.Record[care.Stay]) error { return f.leave(now, day, why) })
}

// GoAway notes that the person is elsewhere for a while, as in a hospital. The
// bed is kept, and this balai stays responsible. The errors are those of
// MoveBed; Conflict also if the person is away already. An absence that begins before the last return
// may be an earlier one that is entered late, so it is Invalid at the field sureOfTime until that is true.
func (k *Care) GoAway(
	ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, a care.Absence, sureOfTime bool,
) (care.Record[care.Stay], error) {
	return k.changeStay(ctx, by, id, version, func(f *caseTx, now *care.Record[care.Stay]) error {
		if now.Data.NowAway() != nil {
			return domain.Conflict.Because("case %s is away already", f.c.Number)
		}
		var hourFaults []domain.FieldError
		a.Until, a.BackAt = "", time.Time{}
		a.LeftAt, hourFaults = f.instantOn(a.From, a.LeftAt, time.Time{})
		s := now.Data.WithAbsence(a)
		faults := slices.Concat(a.Check(), f.futureDayFieldErrors("from", a.From), hourFaults)
		if a.From.Valid() && a.From < min(s.From, f.day(f.now)) {
			faults = append(faults, domain.FieldError{Field: "from", Words: "is before it begins"})
		}
		if err := domain.JoinFieldErrors(faults...); err != nil {
			return err
		}
		if !sureOfTime && now.Data.BeginsBeforeReturn(a, f.now.In(f.cfg.Zone)) {
			return domain.JoinFieldErrors(domain.FieldError{Field: "sureOfTime", Words: "that time is before the person's last return"})
		}
		return changeRecord(f, ChangeAbsence, care.StaysTable, now, now.Version, s)
	})
}

// ComeBack ends the absence under way, also if its stay has ended. The errors
// are those of MoveBed; Conflict also if the person is not away.
func (k *Care) ComeBack(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, day domain.Day) (care.Record[care.Stay], error) {
	return k.ComeBackAt(ctx, by, id, version, day, time.Time{})
}

// instantOn checks the time that somebody gave for a day. Without one it is now for today, and else stays unknown.
func (f *caseTx) instantOn(day domain.Day, given, earliest time.Time) (time.Time, []domain.FieldError) {
	var faults domain.Checker
	switch {
	case given.IsZero() && day == f.day(f.now):
		return f.now, nil
	case given.IsZero():
	case f.day(given) != day || given.After(f.now):
		faults.Addf("at", "must be a time on that day that has passed")
	case given.Before(earliest.Truncate(time.Minute)):
		faults.Addf("at", "is before it begins")
	}
	return given.UTC(), faults
}

// ComeBackAt is ComeBack with the time of the return, which may be zero.
func (k *Care) ComeBackAt(
	ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, day domain.Day, at time.Time,
) (care.Record[care.Stay], error) {
	var r care.Record[care.Stay]
	err := k.stay(ctx, by, id, func(f *caseTx, _ *care.Record[care.Stay]) error {
		latest, err := f.latestStay()
		if err != nil {
			return err
		}
		r = latest
		if err := f.comeBack(&r, day, at); err != nil {
			return err
		}
		if latest.Version != version {
			return domain.Stale(latest.Data, r.Data)
		}
		return nil
	})
	return stored.ZeroOnError(r, err)
}

func (f *caseTx) comeBack(r *care.Record[care.Stay], day domain.Day, at time.Time) error {
	if r.Data.NowAway() == nil || f.c.Died != "" {
		return domain.Conflict.Because("case %s is not away", f.c.Number)
	}
	s := r.Data.WithReturn(day, time.Time{}, f.now.In(f.cfg.Zone))
	last := &s.Away[len(s.Away)-1]
	backAt, hourFaults := f.instantOn(day, at, last.LeftAt)
	last.BackAt = backAt
	if err := domain.JoinFieldErrors(slices.Concat(dayFieldErrors(f, "day", day), last.Check(), hourFaults)...); err != nil {
		return err
	}
	if err := changeRecord(f, ChangeReturn, care.StaysTable, r, r.Version, s); err != nil {
		return err
	}
	return f.raisePresence(true)
}

// stay runs do with the stay under way here, or nil.
func (k *Care) stay(ctx context.Context, by domain.Actor, id domain.CaseID, do func(*caseTx, *care.Record[care.Stay]) error) error {
	return k.cs.write(ctx, by, domain.AddToCase, ofStay, id, func(f *caseTx) error {
		if err := checkInCare(f.c); err != nil {
			return err
		}
		now, err := f.stayNow()
		if err != nil {
			return err
		}
		return do(f, now)
	})
}

// changeStay lets do change the current stay, which the caller saw at version. If that version is
// stale, do still runs so that the error can show both results; the error then rolls back what do
// wrote.
func (k *Care) changeStay(
	ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, do func(*caseTx, *care.Record[care.Stay]) error,
) (care.Record[care.Stay], error) {
	var r care.Record[care.Stay]
	err := k.stay(ctx, by, id, func(f *caseTx, now *care.Record[care.Stay]) error {
		if now == nil {
			return domain.Conflict.Because("case %s has no bed here", f.c.Number)
		}
		r = *now
		if err := do(f, &r); err != nil || now.Version == version {
			return err
		}
		return domain.Stale(now.Data, r.Data)
	})
	return stored.ZeroOnError(r, err)
}

// stayNow returns the stay here that has not ended, or nil.
func (f *caseTx) stayNow() (*care.Record[care.Stay], error) {
	all, err := care.RecordsOf(f.tx, care.StaysTable, f.c.ID)
	if err != nil {
		return nil, err
	}
	r, ok := care.CurrentStay(all, f.cfg.Balai)
	if !ok {
		return nil, nil
	}
	return &r, nil
}

// latestStay is zero if the case has never had a bed here.
func (f *caseTx) latestStay() (care.Record[care.Stay], error) {
	all, err := care.RecordsOf(f.tx, care.StaysTable, f.c.ID)
	return care.LatestStay(all, f.cfg.Balai), err
}

// admit begins a stay.
func (f *caseTx) admit(in care.Admission) (care.Record[care.Stay], error) {
	var r care.Record[care.Stay]
	h, bed, err := dormitoryOfBed(f.tx, in.Bed)
	if err != nil {
		return r, err
	}
	p, err := domain.PersonOf(f.tx, f.c)
	if err != nil {
		return r, err
	}
	faults := slices.Concat(dayFieldErrors(f, "from", in.From), beforeBirthFieldErrors("from", in.From, p), h.Suits(p, f.now.In(f.cfg.Zone)))
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return r, err
	}
	if err := checkBedIsFree(f.tx, bed); err != nil {
		return r, err
	}
	further, err := f.checkFamilyBeds(in, h)
	if err != nil {
		return r, err
	}
	place := strings.Join(append([]string{placeOfBed(h, bed)}, further...), "; ")
	before, err := care.RecordsOf(f.tx, care.StaysTable, f.c.ID)
	if err != nil {
		return r, err
	}
	r = newRecord(f, care.Stay{House: h.ID, Bed: in.Bed, Place: place, From: in.From, Companion: in.Companion, FamilyBeds: in.FurtherBeds()})
	away, err := f.absenceBeforeAdmission(before)
	if err != nil {
		return r, err
	}
	if away != nil { // a new bed brings nobody back
		r.Data.Away = []care.Absence{*away}
	}
	for _, one := range before { // whoever saw the stay before has not seen this one
		r.Version = max(r.Version, one.Version+1)
		if one.Balai == f.cfg.Balai && in.From < one.Data.Until {
			return r, domain.JoinFieldErrors(domain.FieldError{
				Field: "from",
				Words: "is before the person left the bed they had until then",
			})
		}
	}
	if err := checkNights(f.tx, r, "from"); err != nil {
		return r, err
	}
	if err := f.takeBeds(r); err != nil {
		return r, err
	}
	if err := saveRecord(f, care.StaysTable, r); err != nil {
		return r, err
	}
	if err := f.fitStay(&r); err != nil {
		return r, err
	}
	if err := f.raisePresence(false); err != nil {
		return r, err
	}
	return care.StaysTable.Row(f.tx, f.c.ID, r.ID) // with the absence that another case may have given it
}

func checkBedIsFree(tx domain.Tx, bed care.Bed) error {
	var taken BedUse
	found, err := BedsTable.Get(tx, domain.NodeOwner, bed.ID, &taken)
	switch {
	case err != nil:
		return fmt.Errorf("read who has a bed: %w", err)
	case found && !caseErased(tx, taken.Case):
		return domain.Conflict.Because("the bed %s is taken", bed.Name)
	case bed.Closed:
		return domain.Conflict.Because("the bed %s is out of use", bed.Name)
	}
	return nil
}

func placeOfBed(h care.Dormitory, bed care.Bed) string {
	return strings.Join(slices.DeleteFunc([]string{h.Site, h.Name, bed.Room, bed.Name}, func(s string) bool { return s == "" }), ", ")
}

func (f *caseTx) takeBeds(r care.Record[care.Stay]) (err error) {
	for _, bed := range r.Data.Beds() {
		if err := put(f.tx, BedsTable, domain.NodeOwner, string(bed), BedUse{f.c.ID, r.ID}); err != nil {
			return err
		}
	}
	return nil
}

func (f *caseTx) freeBeds(s care.Stay) (err error) {
	for _, bed := range s.Beds() {
		if err := f.tx.Delete(table.Beds, domain.NodeOwner, string(bed)); err != nil {
			return err
		}
	}
	return nil
}

// caseErased reports whether a case was erased, and its stay with it.
func caseErased(tx domain.Tx, id domain.CaseID) bool {
	_, err := domain.UnopenedCase(tx, id)
	return errors.Is(err, domain.NotFound)
}

// leave ends a stay and frees its bed. It brings nobody back, so an absence stays open.
func (f *caseTx) leave(r *care.Record[care.Stay], day domain.Day, why string) error {
	s := r.Data
	s.Until, s.Left = day, why
	faults := dayFieldErrors(f, "day", day)
	for _, x := range s.Check() {
		if x.Field == "until" {
			x.Field = "day"
		}
		faults = append(faults, x)
	}
	if why == "" {
		faults = append(faults, domain.FieldError{Field: "left", Words: "is missing"})
	}
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return err
	}
	if err := f.freeBeds(s); err != nil {
		return fmt.Errorf("free a bed: %w", err)
	}
	kind := ChangeStayEnd
	if why == care.LeftByDeath { // it is taken back with the death
		kind = ChangeDeath
	}
	return changeRecord(f, kind, care.StaysTable, r, r.Version, s)
}

// vacate frees the bed of a case that ended here or went elsewhere. Whoever
// closes a case or follows the ledger need not think of beds.
func (f *caseTx) vacate() error {
	was, now := f.was.State, f.c.State
	if was == now || now != domain.Closed && now != domain.HandedOver {
		return nil
	}
	why := "selesai"
	switch {
	case now == domain.HandedOver:
		why = leftForOtherBalai
	case f.c.Reason == "meninggal dunia":
		why = "meninggal"
	case f.c.Reason == "meninggalkan balai tanpa izin":
		why = "tanpa izin"
	case f.c.Reason == "reunifikasi":
		why = "keluarga"
	}
	_, err := f.putStayEnd(why)
	return err
}

const leftForOtherBalai = "pindah balai"

// putStayEnd is leave for an end that follows from another fact, and so can neither be refused nor taken back. The balai no
// longer expects the person, so their absence ends too, also if they have no bed. It reports whether it changed anything.
func (f *caseTx) putStayEnd(why string) (bool, error) {
	r, err := f.latestStay()
	if err != nil {
		return false, err
	}
	day, hasBed := f.day(f.EventTime()), r.ID != "" && r.Data.Until == ""
	if !hasBed {
		return r.Data.NowAway() != nil, f.putAbsenceEnd(cmp.Or(f.c.Died, day))
	}
	r.Data.Until, r.Data.Left = max(day, r.Data.From), why
	r.Data, r.Version = r.Data.WithoutAbsence(r.Data.Until), r.Version+1
	if err := f.freeBeds(r.Data); err != nil {
		return false, fmt.Errorf("free a bed: %w", err)
	}
	return true, put(f.tx, care.StaysTable, f.c.ID, string(r.ID), r)
}

// putAbsenceEnd ends an open absence without a return.
func (f *caseTx) putAbsenceEnd(day domain.Day) error {
	r, err := f.latestStay()
	if err != nil {
		return err
	}
	if r.Data.NowAway() == nil {
		return nil
	}
	r.Data, r.Version = r.Data.WithoutAbsence(day), r.Version+1
	return put(f.tx, care.StaysTable, f.c.ID, string(r.ID), r)
}
