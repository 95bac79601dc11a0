package caseload_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
)

func (d *desk) passDays(n int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.time = d.time.Add(time.Duration(n) * 24 * time.Hour)
}

func TestABedIsCheckedOverAllItsDays(t *testing.T) {
	for _, upgraded := range []bool{false, true} {
		d := newDesk(t, "SRK", wib) // on 2 March
		k := d.Care()
		_, all := asylum(t, k)
		bed, yatmi, wartini := all.Beds[0].ID, opened(t, d), opened(t, d)
		stay, err := k.Admit(ctx, worker, yatmi.ID, care.Admission{Bed: bed, From: "2026-03-02"})
		ok(t, err)
		d.passDays(20)
		_, err = k.Leave(ctx, worker, yatmi.ID, stay.Version, "2026-03-20", "keluarga")
		ok(t, err)
		if upgraded { // an earlier release kept no nights
			ok(t, d.store.Update(ctx, func(tx domain.Tx) error {
				return tx.Delete(table.BedNights, domain.NodeOwner, string(bed)+"/"+string(stay.ID))
			}))
			ok(t, d.store.Update(ctx, func(tx domain.Tx) error { return caseload.NoteEarlierNights(ctx, tx) }))
		}
		_, err = k.Admit(ctx, worker, wartini.ID, care.Admission{Bed: bed, From: "2026-03-05"})
		if faults := domain.FieldErrors(err); len(faults) != 1 || !strings.Contains(faults[0].Words, "2026-03-20") {
			t.Fatalf("upgraded %t: a bed that was taken then: %v", upgraded, err)
		}
		_, err = k.Admit(ctx, worker, wartini.ID, care.Admission{Bed: bed, From: "2026-03-20"})
		ok(t, err)
	}
}

func TestACorrectedEndingPutsNobodyIntoAnothersBed(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	k := d.Care()
	_, all := asylum(t, k)
	bed, first, next := all.Beds[0].ID, opened(t, d), opened(t, d)
	_, err := k.Admit(ctx, worker, first.ID, care.Admission{Bed: bed, From: "2026-03-02"})
	ok(t, err)
	d.passDays(1)
	first, err = d.Close(ctx, worker, first.ID, first.Version, "reunifikasi", "")
	ok(t, err)
	d.passDays(5)
	_, err = k.Admit(ctx, worker, next.ID, care.Admission{Bed: bed, From: "2026-03-05"})
	ok(t, err)
	var closing string
	ok(t, d.store.View(func(tx domain.Tx) error {
		steps, err := domain.StepsTable.Rows(tx, first.ID)
		step, _ := domain.First(steps, func(s domain.HistoryEntry) bool { return s.What == domain.WasClosed })
		closing = step.ID
		return err
	}))
	_, err = d.Redate(ctx, worker, first.ID, first.Version, closing, "2026-03-06")
	kind(t, err, domain.Invalid)
	_, err = d.Redate(ctx, worker, first.ID, first.Version, closing, "2026-03-05")
	ok(t, err)
}

func TestADormitoryIsHeldAgainstThoseWhoLiveInIt(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	k := d.Care()
	_, dormitory := asylum(t, k)
	woman := opened(t, d, domain.IdentityDetail{Kind: domain.DetailSex, Value: "P"},
		domain.IdentityDetail{Kind: domain.DetailBorn, Value: "1956-01-01"})
	_, err := k.Admit(ctx, worker, woman.ID, care.Admission{Bed: dormitory.Beds[1].ID, From: "2026-03-02"})
	ok(t, err)
	forMen, forChildren, forWomen := dormitory, dormitory, dormitory
	forMen.Sex, forChildren.AgeMax, forWomen.Sex = "L", 17, "P"
	for _, h := range []care.Dormitory{forMen, forChildren} {
		_, err = k.PutDormitory(ctx, supervisor, dormitory.Version, h)
		if faults := domain.FieldErrors(err); len(faults) != 1 || !strings.HasSuffix(faults[0].Words, ": A 2") {
			t.Errorf("sex %q, up to %d years: %v", h.Sex, h.AgeMax, err)
		}
	}
	_, err = k.PutDormitory(ctx, supervisor, dormitory.Version, forWomen)
	ok(t, err)
}
