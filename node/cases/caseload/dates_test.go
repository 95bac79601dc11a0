package caseload_test

import (
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// months later everything is typed in that happened while there was no power.
func TestWrittenDownLate(t *testing.T) {
	d := newDesk(t, "SRK", wib) // 2 March 2026
	in := domain.Intake{
		Claims:  []domain.IdentityDetail{named("Siti"), {Kind: domain.DetailBorn, Value: "2026-02-10"}},
		Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, At: start.AddDate(0, 0, -25),
	}
	_, _, _, err := d.Open(ctx, worker, in)
	fault(t, err, "at") // before she was born
	in.At = start.AddDate(0, 0, -10)
	c, _, _, err := d.Open(ctx, worker, in)
	ok(t, err)

	for day, why := range map[domain.Day]string{"2026-03-03": "tomorrow", "2026-02-19": "before she came", "2026-02-30": "no day"} {
		_, err = d.MoveStage(ctx, worker, c.ID, c.Version, domain.Agreement, "menyusul", day)
		t.Log(why)
		fault(t, err, "day")
	}
	c, err = d.MoveStage(ctx, worker, c.ID, c.Version, domain.Agreement, "menyusul", "2026-02-24")
	ok(t, err)
	_, err = d.Close(ctx, worker, c.ID, c.Version, "reunifikasi", "2026-02-23")
	fault(t, err, "day") // before the step before it
	c, err = d.Care().Discharge(ctx, worker, c.ID, c.Version, care.Discharge{
		Reason: "reunifikasi", Outcome: "tercapai", Destination: "rumah", After: "Puskesos", Day: "2026-02-24",
	})
	ok(t, err)
	if got := domain.DayOf(c.Ended.In(wib)); got != "2026-02-24" {
		t.Errorf("she left on %s", got)
	}
	page, err := d.History(ctx, worker, c.ID, "step", "", 0)
	ok(t, err)
	if first := page.Items[0].Step; first.What != domain.WasClosed || first.Written.IsZero() {
		t.Errorf("the newest step is %+v", first)
	}

	_, err = d.Redate(ctx, worker, c.ID, c.Version, page.Items[0].Step.ID, "2026-02-21")
	fault(t, err, "day") // she went on after that
	c, err = d.Redate(ctx, worker, c.ID, c.Version, page.Items[0].Step.ID, "2026-02-28")
	ok(t, err)
	f, err := d.Care().File(ctx, worker, c.ID, care.PartEnding)
	ok(t, err)
	if got := domain.DayOf(c.Ended.In(wib)); got != "2026-02-28" || f.Care.Discharges[0].Data.Day != got {
		t.Errorf("corrected to %s, and the record says %s", got, f.Care.Discharges[0].Data.Day)
	}
	_, err = d.Redate(ctx, worker, c.ID, c.Version, "", "2026-02-26")
	fault(t, err, "day") // she had gone on by then
	c, err = d.Redate(ctx, worker, c.ID, c.Version, "", "2026-02-11")
	ok(t, err)
	if got := domain.DayOf(c.Opened.In(wib)); got != "2026-02-11" {
		t.Errorf("she came on %s", got)
	}
}

func TestAClockThatWasOff(t *testing.T) {
	off := true
	d := newDesk(t, "SRK", wib)
	d.conf.ClockIsWrong = func() bool { return off }
	cs, err := caseload.New(d.conf)
	ok(t, err)
	ok(t, cs.Rebuild(ctx, nil))
	d.Cases = cs
	d.at(start.AddDate(0, 0, 40))
	c := opened(t, d)
	c, err = d.MoveStage(ctx, worker, c.ID, c.Version, domain.Agreement, "menyusul", "")
	ok(t, err)
	off = false
	d.at(start)
	c, err = d.Close(ctx, worker, c.ID, c.Version, "lainnya", "")
	ok(t, err)
	page, err := d.History(ctx, worker, c.ID, "step", "", 0)
	ok(t, err)
	moved, closed := page.Items[0].Step, page.Items[1].Step
	if !c.Clock || !moved.Clock || closed.Clock || moved.What != domain.WasMoved {
		t.Fatalf("marked are: the case %v, %+v and %+v", c.Clock, moved, closed)
	}
	c, err = d.Redate(ctx, worker, c.ID, c.Version, "", "2026-03-01")
	ok(t, err)
	c, err = d.Redate(ctx, worker, c.ID, c.Version, moved.ID, "2026-03-01")
	ok(t, err)
	page, err = d.History(ctx, worker, c.ID, "step", "", 0)
	ok(t, err)
	if last := page.Items[1].Step; c.Clock || last.Clock || last.ID != moved.ID || last.At.Before(c.Opened) {
		t.Errorf("after the correction: opened %s, then %+v", c.Opened.Format(time.RFC3339), last)
	}
}

func TestBirthsThatCannotBe(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	born := func(day string) domain.IdentityDetail {
		return domain.IdentityDetail{Kind: domain.DetailBorn, Value: day}
	}
	for day, want := range map[string]string{"2026-03-02": "", "2026": "", "2026-03-03": "claims.0.value", "2062-03-05": "claims.0.value", "2027": "claims.0.value"} {
		_, _, _, err := d.Open(ctx, worker,
			domain.Intake{Claims: []domain.IdentityDetail{born(day)}, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask})
		if want == "" {
			ok(t, err)
		} else {
			fault(t, err, want)
		}
	}
	c := opened(t, d)
	_, _, err := d.AddClaims(ctx, worker, c.ID, []domain.IdentityDetail{born("2027-01-01")})
	fault(t, err, "claims.0.value")
	for day, asks := range map[string]bool{"1890-01-01": true, "1915..1917": false, "1916": false} {
		_, doubts, err := d.AddClaims(ctx, worker, opened(t, d).ID, []domain.IdentityDetail{born(day)})
		ok(t, err)
		if (len(doubts) == 1 && doubts[0].Field == "born") != asks {
			t.Errorf("born in %s: %v", day, doubts)
		}
	}
}

// fault asserts that err names one field.
func fault(t *testing.T, err error, field string) {
	t.Helper()
	if f := domain.FieldErrors(err); len(f) != 1 || f[0].Field != field {
		t.Fatalf("error %v names %v, want %s", err, f, field)
	}
}
