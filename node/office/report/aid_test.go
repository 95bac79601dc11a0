package report_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/office/report"
)

func mattress(day domain.Day) care.Service {
	return care.Service{Day: day, Component: "K6", Activity: "bantuan", Base: "keluarga", Item: "Kasur untuk Darmi", Amount: 1, Value: 650_000}
}

func (w *world) giveAid(c domain.Case, s care.Service) care.Record[care.Service] {
	w.Helper()
	w.now = w.now.Add(time.Minute)
	r, err := w.cases.Care().Services.Add(w.Context(), worker, c.ID, s)
	w.must(err)
	return r
}

func (w *world) editAid(r *care.Record[care.Service], change func(*care.Service)) error {
	w.now = w.now.Add(time.Minute)
	s := r.Data
	change(&s)
	saved, err := w.cases.Care().Services.Edit(w.Context(), worker, r.Case, r.ID, r.Version, s)
	if err == nil {
		*r = saved
	}
	return err
}

func (w *world) signPeriod(period report.Period) {
	w.Helper()
	w.now = w.now.Add(time.Minute)
	_, err := w.desk.Sign(w.Context(), head, period, w.get(period).Hash)
	w.must(err)
	w.now = w.now.Add(time.Minute)
}

func (w *world) needsReason(err error) {
	w.Helper()
	if !slices.Contains(domain.FieldErrors(err), caseload.AidNeedsReason) {
		w.Fatalf("signed aid is changed without a reason: %v", err)
	}
}

// audit holds the rule: the changes after the signature account for the whole difference.
func (w *world) audit(by domain.Actor, period report.Period, today int64, newest care.AidChangeKind) report.AidAudit {
	w.Helper()
	a, err := w.desk.AidChanges(w.Context(), by, period, report.AidQuery{AfterSigning: true})
	w.must(err)
	total := *a.Signed
	for _, c := range a.Items {
		total += c.Difference
	}
	if a.Today != today || total != today || a.Unexplained != 0 || a.Items[0].Kind != newest {
		w.Fatalf("want Rp%d after %q, have %+v", today, newest, a)
	}
	w.now = w.now.Add(time.Minute)
	return a
}

func TestSignedAidCanBeAudited(t *testing.T) {
	w := newWorld(t)
	c := w.client()
	aid := w.giveAid(c, mattress("2026-01-15"))
	w.giveAid(w.open("L", "1960", domain.Intake{}), mattress("2026-01-15")) // before any consent
	w.at("2026-02-03 09:00")
	w.signPeriod("2026-01")
	behind, err := w.desk.Behind(w.Context(), head, "2026-01", "aid.rupiah", "")
	if err != nil || behind.Total != 2 || *behind.Items[0].Value+*behind.Items[1].Value != 1_300_000 {
		t.Errorf("behind the rupiah: %+v, %v", behind, err)
	}

	w.must(w.editAid(&aid, func(s *care.Service) { s.Remark = "diantar ke rumah" }))
	w.needsReason(w.editAid(&aid, func(s *care.Service) { s.Item, s.Value = "Motor", 65_000_000 }))
	w.must(w.editAid(&aid, func(s *care.Service) { s.Item, s.Value, s.Why = "Motor", 65_000_000, "Darmi minta motor" }))
	change := w.audit(head, "2026-01", 65_650_000, care.AidEdited).Items[0]
	before := care.AidVersion{AidFacts: mattress("2026-01-15").AidFacts(), By: worker.User, At: aid.Written}
	if *change.Before != before || change.After.Item != "Motor" || change.Why != "Darmi minta motor" || change.Card.ID != c.ID {
		t.Errorf("the head reads %+v, with %+v before", change, change.Before)
	}
	if aid.Data.Why != "" {
		t.Error("the reason is stored in the service, and would travel")
	}
	text, err := json.Marshal(w.audit(auditor, "2026-01", 65_650_000, care.AidEdited))
	w.must(err)
	for _, secret := range []string{"Darmi", "Motor", c.Number, string(c.ID)} {
		if strings.Contains(string(text), secret) {
			t.Errorf("the auditor reads %q in %s", secret, text)
		}
	}
	w.figure("2026-01", "aid.rupiah", 1_300_000)
	if got := w.get("2026-01").Corrections; !slices.Equal(got, []report.Correction{{Code: "aid.rupiah", Was: "1300000", Now: "65650000"}}) {
		t.Errorf("the differences are %+v", got)
	}
	if _, err := w.desk.AidChanges(w.Context(), worker, "2026-01", report.AidQuery{}); !isKind(err, domain.Forbidden) {
		t.Errorf("a worker reads the changes of the balai: %v", err)
	}
}

func TestEveryWayToChangeSignedAidIsAccountedFor(t *testing.T) {
	w := newWorld(t)
	c, ctx := w.client(), t.Context()
	aid := w.giveAid(c, mattress("2026-01-15"))
	w.at("2026-02-03 09:00")
	w.signPeriod("2026-01")

	w.needsReason(w.editAid(&aid, func(s *care.Service) { s.Day = "2026-02-01" }))
	w.needsReason(w.editAid(&aid, func(s *care.Service) { s.Item, s.Value = "", 0 }))
	w.must(w.editAid(&aid, func(s *care.Service) { s.Day, s.Why = "2026-02-01", "salah bulan" }))
	w.audit(auditor, "2026-01", 0, care.AidEdited)
	w.needsReason(w.editAid(&aid, func(s *care.Service) { s.Day = "2026-01-20" }))
	w.must(w.editAid(&aid, func(s *care.Service) { s.Day, s.Why = "2026-01-20", "memang Januari" }))
	w.giveAid(c, mattress("2026-01-21"))
	w.audit(auditor, "2026-01", 1_300_000, care.AidAdded)

	in := caseload.NewRetraction{Entry: string(aid.ID), Reason: revocation.WrongPerson}
	_, err := w.cases.Retract(ctx, worker, c.ID, in)
	w.needsReason(err)
	in.Why = "milik tetangga"
	retraction, err := w.cases.Retract(ctx, worker, c.ID, in)
	w.must(err)
	changes := w.audit(head, "2026-01", 650_000, care.AidRetracted).Items
	if changes[0].Why != in.Why || changes[0].Before.Value != 650_000 || changes[0].Before.Item+changes[2].After.Item+changes[2].Why != "" {
		t.Errorf("a retraction must keep the numbers and no typed word of the entry: %+v", changes)
	}
	for _, by := range []domain.Actor{worker, head} {
		_, err = w.cases.ReviewRetraction(ctx, by, c.ID, retraction.ID, caseload.RetractionReview{Undo: true})
		w.must(err)
	}
	if why := w.audit(head, "2026-01", 1_300_000, care.AidRestored).Items[3].Why; why != "memang Januari" {
		t.Errorf("after the undo, the earlier reason is %q", why)
	}

	now, err := w.cases.Get(ctx, head, c.ID)
	w.must(err)
	c = w.did(w.cases.TakeBackRegistration(ctx, head, c.ID, now.Case.Version, "terdaftar dua kali"))
	w.audit(auditor, "2026-01", 0, care.AidVoided)
	w.did(w.cases.TakeBackClosure(ctx, worker, c.ID, c.Version, ""))
	w.audit(auditor, "2026-01", 1_300_000, care.AidRestored)

	w.put(func(tx domain.Tx) error { return tx.Delete(table.Services, string(c.ID), string(aid.ID)) })
	if a, err := w.desk.AidChanges(ctx, auditor, "2026-01", report.AidQuery{}); err != nil || a.Unexplained != -650_000 {
		t.Errorf("a service is gone without a change: %+v, %v", a, err)
	}
}

func TestASignedQuarterOrYearAlsoAsksForAReason(t *testing.T) {
	for _, period := range []report.Period{"2026-Q1", "2026"} {
		w := newWorld(t)
		c := w.client()
		w.at("2027-01-05 09:00")
		aid, later := w.giveAid(c, mattress("2026-03-31")), w.giveAid(c, mattress("2027-01-01"))
		w.must(w.editAid(&aid, func(s *care.Service) { s.Value++ }))
		w.signPeriod(period)
		w.needsReason(w.editAid(&aid, func(s *care.Service) { s.Value++ }))
		w.must(w.editAid(&later, func(s *care.Service) { s.Value++ }))
		a, err := w.desk.AidChanges(w.Context(), auditor, period, report.AidQuery{})
		if err != nil || a.Total != 1 || a.Items[0].AfterSigning || a.Items[0].Before.Value != 650_000 {
			t.Errorf("%s: the change before the signature is %+v, %v", period, a, err)
		}
	}
}

func TestAReportSignedWithoutRupiahShowsNoDifference(t *testing.T) {
	w := newWorld(t)
	w.giveAid(w.client(), mattress("2026-01-15"))
	w.at("2026-02-03 09:00")
	w.signPeriod("2026-01")
	hash := w.get("2026-01").Signed.Hash
	w.put(func(tx domain.Tx) error {
		var row json.RawMessage
		if _, err := tx.Get(table.Reports, domain.NodeOwner, "2026-01", &row); err != nil {
			return err
		}
		return tx.Put(table.Reports, domain.NodeOwner, "2026-01", json.RawMessage(strings.ReplaceAll(string(row), `"aid.`, `"gone.`)))
	})
	if r := w.get("2026-01"); len(r.Corrections) > 0 || r.Signed.Hash != hash || r.Figure("aid.rupiah").Code != "" {
		t.Errorf("the report has %+v", r.Corrections)
	}
	a, err := w.desk.AidChanges(w.Context(), auditor, "2026-01", report.AidQuery{})
	if err != nil || a.Signed != nil || a.Unexplained != 0 || a.Today != 650_000 {
		t.Errorf("the audit is %+v, %v", a, err)
	}
}

func TestOutsidersGetTheRupiahOfFiveOrMore(t *testing.T) {
	w := newWorld(t)
	for people := 1; people <= 5; people++ {
		w.giveAid(w.client(), mattress("2026-01-15"))
		r, err := w.desk.Get(w.Context(), head, "2026-01", true)
		if f := r.Figure("aid.rupiah"); err != nil || f.Known != (people == 5) || !f.Known && f.Value != 0 {
			t.Errorf("%d people: %+v, %v", people, f, err)
		}
	}
}

func TestTheFileNamesBalaiPeriodAndSigner(t *testing.T) {
	w := newWorld(t)
	w.at("2026-02-03 09:00")
	want := func(lines ...string) {
		t.Helper()
		file, err := w.desk.Download(w.Context(), auditor, "2026-01", "xlsx", false, domain.Indonesian)
		w.must(err)
		for _, line := range lines {
			if !strings.Contains(string(file.Content), line+"\n") {
				t.Errorf("the file lacks %q", line)
			}
		}
	}
	want("Kode,SRK", "Periode,2026-01", "Keadaan,belum ditandatangani")
	w.signPeriod("2026-01")
	want("Ditandatangani oleh,"+head.Name, "Ditandatangani pada,2026-02-03 09:01 WITA", "Versi,1", "SHA-256,"+w.get("2026-01").Hash)
}

func TestEarlierAidComesOnlyFromReadableCases(t *testing.T) {
	w := newWorld(t)
	first := w.client()
	w.giveAid(first, mattress("2026-01-15"))
	w.giveAid(w.client(), mattress("2026-01-15")) // somebody else
	w.close(first, "reunifikasi")
	colleague := actor("f", domain.Worker)
	again := w.open("P", "1980", domain.Intake{Again: first.ID})
	w.put(func(tx domain.Tx) error {
		again.Lead = colleague.User
		return tx.Put(table.Cases, string(again.ID), string(again.ID), again)
	})
	list, err := w.cases.Care().EarlierAid(w.Context(), head, again.ID, "KASUR")
	if err != nil || len(list) != 1 || list[0].Number != first.Number || list[0].Day != "2026-01-15" {
		t.Errorf("the head hears %+v, %v", list, err)
	}
	if list, err := w.cases.Care().EarlierAid(w.Context(), colleague, again.ID, "KASUR"); err != nil || len(list) > 0 {
		t.Errorf("the lead of only the new case hears %+v, %v", list, err)
	}
	if _, err := w.cases.Care().EarlierAid(w.Context(), auditor, again.ID, "KASUR"); !isKind(err, domain.Forbidden) {
		t.Errorf("the auditor hears %v", err)
	}
}
