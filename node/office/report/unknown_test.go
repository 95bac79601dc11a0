package report_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/office/report"
)

// imported enters somebody from a register, who came on an earlier day.
func (w *world) imported(came domain.Day, stage domain.Stage) (c domain.Case) {
	in := domain.Intake{At: came.In(w.zone), Urgency: domain.NotUrgent, Basis: domain.ByPublicTask}
	in.Claims = []domain.IdentityDetail{claim(domain.DetailName, "Siti Invensi")}
	w.put(func(tx domain.Tx) (err error) {
		c, _, err = w.cases.Enter(tx, head, caseload.Legacy{Intake: in, Stage: stage})
		return err
	})
	return c
}

// movedIn is a balai that imported three clients on 20 November. It is January.
func movedIn(t *testing.T) *world {
	w := newWorld(t)
	w.at("2026-11-20 09:00")
	for _, came := range []domain.Day{"2025-03-01", "2026-10-12", "2026-11-02"} {
		w.imported(came, domain.Implementation)
	}
	w.at("2027-01-05 09:00")
	return w
}

func (w *world) download(period report.Period) string {
	file, err := w.desk.Download(w.Context(), head, period, "csv", false, domain.English)
	w.must(err)
	return string(file.Content)
}

func TestTheTimeBeforeSERASIHasNoFigures(t *testing.T) {
	w := movedIn(t)
	for _, period := range []report.Period{"2026-10", "2026-Q3", "2025"} {
		r := w.get(period)
		hasFigures := slices.ContainsFunc(r.Figures, func(f report.Figure) bool { return f.Known })
		if !r.Before || r.Began != "2026-11-20" || hasFigures || r.Breakdown(report.BySex) != nil {
			t.Errorf("%s: %+v", period, r)
		}
		if _, err := w.desk.Sign(t.Context(), head, period, r.Hash); !isKind(err, domain.Conflict) {
			t.Errorf("signing %s: %v", period, err)
		}
		if _, err := w.desk.Behind(t.Context(), head, period, "open", ""); !isKind(err, domain.NotFound) {
			t.Errorf("the list behind the opening of %s: %v", period, err)
		}
		if !strings.Contains(w.download(period), "before the balai began") {
			t.Errorf("the file of %s is not marked", period)
		}
	}
	own, err := w.desk.Companion(t.Context(), worker, "2026-10", worker.User)
	if err != nil || slices.ContainsFunc(own.Figures, func(f report.Figure) bool { return f.Known }) {
		t.Errorf("a worker's own report: %+v, %v", own, err)
	}
	months, err := w.desk.Months(t.Context(), head, "")
	w.must(err)
	compared, err := w.desk.Compare(t.Context(), head, "2026-12")
	w.must(err)
	if len(months) != 3 || len(compared.Trend) != 2 {
		t.Errorf("months %+v, trend %+v", months, compared.Trend)
	}
}

func TestAPartialYearCountsFromItsFirstMonth(t *testing.T) {
	w := movedIn(t)
	for _, period := range []report.Period{"2026-11", "2026-Q4", "2026"} {
		w.expect(period, figures{"open": 2, "in": 1, "close": 3})
		if first, isPartial := w.get(period).CountsFrom(); first != "2026-11" || isPartial != (period != "2026-11") {
			t.Errorf("%s counts from %s, partial: %t", period, first, isPartial)
		}
		if !strings.Contains(w.download(period), "counted from the month 2026-11") {
			t.Errorf("the file of %s does not say from when it counts", period)
		}
	}
	if r := w.get("2026-12"); r.Began != "" {
		t.Errorf("a whole month began on %s", r.Began)
	}
}

func TestCompleteRecordsMoveTheBeginningButNoSignedReport(t *testing.T) {
	w := movedIn(t)
	_, err := w.desk.Sign(t.Context(), head, "2026", w.get("2026").Hash)
	w.must(err)
	declare := func(version uint64, value string) {
		_, err := w.desk.Enter(t.Context(), head, version, report.Entries{Month: "2026-09", Values: map[string]string{"complete": value}})
		w.must(err)
	}
	declare(0, report.Complete)
	w.expect("2026-Q4", figures{"open": 1, "in": 2})
	_, err = w.desk.Sign(t.Context(), head, "2026-10", w.get("2026-10").Hash)
	w.must(err)
	if !w.get("2026-08").Before || len(w.get("2026").Corrections) > 0 {
		t.Errorf("August has figures, or the signed year has changed: %+v", w.get("2026").Corrections)
	}
	declare(1, "") // October now stands as if an earlier release had signed it
	if r := w.get("2026-10"); r.Before || r.Figure("close").Value != 2 || len(r.Corrections) > 0 || !w.get("2026-09").Before {
		t.Errorf("the signed October: %+v", r)
	}
}

func TestTheBeginningFollowsTheFirstCaseThatCounts(t *testing.T) {
	w := newWorld(t)
	w.put(func(tx domain.Tx) error {
		return tx.Put(table.Users, domain.NodeOwner, string(head.User), domain.User{ID: head.User, Created: w.now})
	})
	if !w.get("2025-12").Before || w.get("2026-01").Before {
		t.Error("a balai without cases does not begin with its first account")
	}
	trial := w.client()
	w.at("2026-03-02 09:00")
	first := w.client()
	w.figure("2026-02", "close", 1)
	w.did(w.cases.TakeBackRegistration(t.Context(), chief, trial.ID, trial.Version, "percobaan"))
	if r := w.get("2026-02"); !r.Before || r.Began != "2026-03-02" {
		t.Errorf("a mistaken registration began the balai on %s", r.Began)
	}
	w.close(first, "lainnya")
	w.at("2030-01-05 09:00")
	w.client()
	if r, err := w.newService(w.db).Get(t.Context(), head, "2029-12", false); err != nil || r.Before {
		t.Errorf("a case that ended long ago does not count as the first: %v", err)
	}
}

func TestTheRateOfAssessmentsCountsAllWhoFellDue(t *testing.T) {
	w := newWorld(t)
	w.at("2026-07-01 09:00") // the deadline is 21 July
	punctual, late, gone := w.client(), w.client(), w.client()
	w.client() // never assessed
	w.imported("2020-01-01", domain.Assessment)
	w.imported("2020-01-01", domain.Implementation)
	assessed := domain.HistoryEntry{What: domain.WasMoved, Stage: domain.Planning}
	w.step(&punctual, "2026-07-10 09:00", domain.Open, assessed)
	w.close(gone, "mengundurkan diri")
	w.at("2026-07-21 23:00")
	w.figure("2026-07", "assessed.on time", 100)
	w.at("2026-07-22 00:30")
	w.figure("2026-07", "assessed.on time", 25)
	w.at("2026-08-03 09:00")
	_, err := w.desk.Sign(t.Context(), head, "2026-07", w.get("2026-07").Hash)
	w.must(err)
	w.step(&late, "2026-08-04 09:00", domain.Open, assessed)
	if w.figure("2026-08", "assessed", 1); w.get("2026-08").Figure("assessed.on time").Known || len(w.get("2026-07").Corrections) > 0 {
		t.Error("a late assessment counts a second time")
	}
	behind, err := w.desk.Behind(t.Context(), head, "2026-07", "assessed.on time", "")
	w.must(err)
	if late := slices.DeleteFunc(behind.Items, func(c report.Counted) bool { return !c.Late || c.Value != nil }); len(late) != 3 {
		t.Errorf("%d of %d are listed as late", len(late), behind.Total)
	}
}

func TestADraftIsNoReassessment(t *testing.T) {
	w := newWorld(t)
	c := w.client()
	assess(w, c, "2026-01-16 09:00", "1")
	assess(w, c, "2026-02-16 09:00", "3")
	w.figure("2026-02", "functioning", 100)
	w.put(func(tx domain.Tx) error {
		sheets, err := forms.FormSheetsTable.Rows(tx, c.ID)
		if err != nil {
			return err
		}
		sheets[1].Signatures = nil
		return tx.Put(table.FormSheets, string(c.ID), string(sheets[1].ID), sheets[1])
	})
	if f := w.get("2026-02").Figure("functioning"); f.Known {
		t.Errorf("%+v", f)
	}
}

func TestDevicesGivenAsServicesCountOnce(t *testing.T) {
	for name, tt := range map[string]struct {
		service care.Service
		want    float64
	}{
		"an activity":         {care.Service{Component: "K7", Activity: "Bantuan  Tongkat", Amount: 3}, 2},
		"goods":               {care.Service{Component: "K6", Item: "Kruk ketiak", Amount: 2}, 3},
		"an unlisted device":  {care.Service{Component: "K7", Item: "papan braille"}, 2},
		"money as the amount": {care.Service{Component: "K7", Item: "kruk", Amount: 650_000}, 2},
		"the recorded device": {care.Service{Component: "K6", Item: "KURSI RODA standar"}, 1},
		"a later one":         {care.Service{Component: "K6", Item: "kursi roda", Day: "2026-01-28"}, 2},
		"a repair":            {care.Service{Component: "K7", Activity: "perbaikan tongkat"}, 1},
		"training":            {care.Service{Component: "K4a", Activity: "tongkat putih"}, 1},
		"other goods":         {care.Service{Component: "K6", Item: "kasur"}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c := w.client()
			if tt.service.Day == "" {
				tt.service.Day = "2026-01-21"
			}
			device := care.Provision{Kind: care.ProvisionAid, Item: "Kursi roda", State: care.HandedOver, Since: "2026-01-20"}
			putRecord(w, c, table.Provisions, "SRK", device)
			putRecord(w, c, table.Services, "SRK", tt.service)
			w.figure("2026-01", "devices.given", tt.want)
		})
	}
}

func TestAgeStopsAtDeath(t *testing.T) {
	w := newWorld(t)
	c := w.serve(w.open("L", "1967-06-01", domain.Intake{}))
	w.now = w.now.Add(24 * time.Hour)
	w.close(c, care.EndedByDeath)
	w.at("2027-07-01 09:00")
	behind, err := w.desk.Behind(t.Context(), head, "2026", "age/dewasa/out", "")
	if err != nil || len(behind.Items) != 1 || behind.Items[0].AgeBand != "18-59" {
		t.Errorf("%+v, %v", behind, err)
	}
}
