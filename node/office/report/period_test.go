package report_test

import (
	"maps"
	"reflect"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/report"
)

func FuzzPeriod(f *testing.F) {
	for _, seed := range []string{"2026", "2026-Q4", "2026-11", "2026-Q5", "", "2026-", "2026-Q1-01"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		p := report.Period(text)
		if len(p.CheckPeriod()) > 0 {
			return
		}
		from, until := p.Bounds(time.UTC)
		if report.PeriodOf(from, p.Length()) != p || report.PeriodOf(until, p.Length()) != p.Add(1) {
			t.Errorf("%q lasts from %s until %s", p, from, until)
		}
		if isMonth := len(p.Check()) == 0; isMonth != (len(p.Months()) == 1) {
			t.Errorf("%q has the months %v", p, p.Months())
		}
	})
}

func TestAYearCountsEachPersonOnce(t *testing.T) {
	w := newWorld(t)
	c := w.client()
	w.give(c, "2026-01-15")
	assess(w, c, "2026-01-16 09:00", "2")
	assess(w, c, "2026-02-16 09:00", "1")
	assess(w, c, "2026-03-16 09:00", "3")
	w.close(c, "reunifikasi")
	w.expect("2026", figures{"close": 0})
	w.at("2026-05-05 10:00")
	w.give(w.serve(w.open("P", "1980", domain.Intake{Again: c.ID, Source: "datang sendiri"})), "2026-05-05")
	w.expect("2026-Q1", figures{"in.new": 1, "out.reunified": 1, "close": 0, "functioning": 100})
	w.expect("2026-Q2", figures{"open": 0, "in.again": 1, "close": 1})
	w.expect("2026", figures{"in": 1, "in.new": 1, "out": 0, "close": 1, "reunified": 1, "served": 1, "k1": 2})
	w.expect("2026-06", figures{"aftercare.due": 0}) // she is back
	if rows := w.get("2026").Breakdown(report.BySource); rows[0].Group != "" {
		t.Errorf("the year has the source of the second case: %+v", rows)
	}
	w.addsUp(w.get("2026"))
}

func TestAQuarterHidesWhatOneOfItsMonthsHides(t *testing.T) {
	w := newWorld(t)
	for range 6 {
		w.give(w.client(), "2026-01-15")
	}
	w.at("2026-02-05 10:00")
	w.client()
	r, err := w.desk.Get(t.Context(), head, "2026-Q1", true)
	w.must(err)
	if r.Figure("in").Known || r.Figure("served").Value != 6 || !r.Breakdown(report.BySex)[1].Hidden {
		t.Errorf("%+v, %+v, %+v", r.Figure("in"), r.Figure("served"), r.Breakdown(report.BySex))
	}
	w.expect("2026-Q1", figures{"in": 7})
}

func (w *world) warns(period report.Period, want map[string]int) {
	w.Helper()
	got := map[string]int{}
	for _, c := range w.get(period).Warnings {
		got[c.Code] = c.Count
		if b, err := w.desk.Behind(w.Context(), head, period, c.Code, ""); c.List && b.Total != c.Count {
			w.Errorf("behind %+v: %d, %v", c, b.Total, err)
		}
	}
	if !maps.Equal(got, want) {
		w.Errorf("%s warns of %v, want %v", period, got, want)
	}
}

func TestTheReportListsWhatLooksWrong(t *testing.T) {
	w := newWorld(t)
	c := w.client()
	candidate := w.open("L", "1970", domain.Intake{})
	w.give(candidate, "2026-01-15")
	w.warns("2026-01", nil)
	w.admit(candidate, w.house().Beds[0])
	w.at("2026-03-02 10:00")
	_, err := w.desk.Sign(t.Context(), head, "2026-01", w.get("2026-01").Hash)
	w.must(err)
	w.warns("2026-01", nil)
	w.give(c, "2026-01-04")
	w.did(w.cases.RecordDeath(t.Context(), worker, c.ID, caseload.DeathReport{Day: "2026-01-30"}))
	w.warns("2026-01", map[string]int{"check.beds": 1, "check.housed": 1, "check.died": 1, "check.dates": 1})
	w.warns("2026-02", map[string]int{"check.beds": 1, "check.housed": 1, "check.candidates": 1, "check.opening": 1})
}

func TestACorrectionLeavesTheSignedReportAsItWas(t *testing.T) {
	for _, period := range []report.Period{"2026-01", "2026-Q1", "2026"} {
		t.Run(string(period), func(t *testing.T) { signAndCorrect(newWorld(t), period) })
	}
}

func signAndCorrect(w *world, period report.Period) {
	ctx, c := w.Context(), w.client()
	refused := func(by domain.Actor, hash, reason string, kind domain.ErrorKind) {
		w.Helper()
		if _, err := w.desk.SignCorrection(ctx, by, period, hash, reason); !isKind(err, kind) {
			w.Errorf("got %v, want %v", err, kind)
		}
	}
	w.at("2027-01-05 10:00")
	refused(head, w.get(period).Hash, "belum ditandatangani", domain.Conflict)
	first, err := w.desk.Sign(ctx, head, period, w.get(period).Hash)
	w.must(err)
	refused(head, first.Hash, "tidak berubah", domain.Conflict)
	for signed := range 2 {
		w.give(c, "2026-01-20")
		w.expect(period, figures{"k1": float64(signed)})
		why, err := w.desk.Changes(ctx, head, period, "")
		if err != nil || len(why.Items) != 1 || why.Items[0].Card.ID != c.ID || why.Items[0].Cause != "late" {
			w.Fatalf("why it differs: %+v, %v", why, err)
		}
		hash := w.get(period).CurrentHash
		refused(head, first.Hash, "basi", domain.Conflict)
		refused(head, hash, " ", domain.Invalid)
		refused(auditor, hash, "susulan", domain.Forbidden)
		_, err = w.desk.SignCorrection(ctx, head, period, hash, "susulan")
		w.must(err)
	}
	outside, err := w.desk.Get(ctx, head, period, true)
	if err != nil || outside.Signed.Reason != "" || outside.Earlier != nil {
		w.Errorf("outsiders read of the corrections: %v", err)
	}
	if r := w.get(period); r.Revision() != 3 || r.Figure("k1").Value != 2 || len(r.Corrections) > 0 || r.Signed.Reason != "susulan" {
		w.Errorf("revision %d, %+v, %+v", r.Revision(), r.Signed, r.Corrections)
	}
	kept, err := w.desk.AsSigned(ctx, head, period, 1)
	if err != nil || kept.Hash != first.Hash || !reflect.DeepEqual(kept.Figures, first.Figures) {
		w.Errorf("the first revision has changed: %v", err)
	}
}
