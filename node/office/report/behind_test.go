package report_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/office/registers"
	"serasi/node/office/report"
	"serasi/node/referrals/partner"
)

// full is a balai with something behind every figure that a program can count.
func full(t *testing.T) *world {
	w := newWorld(t)
	w.at("2026-01-05 09:00")
	c := w.serve(w.open("P", "2015", domain.Intake{Cluster: "anak", PPKS: []string{"02"}}))
	gone := w.serve(w.open("L", "1950", domain.Intake{Cluster: "lansia"}))
	w.at("2026-01-05 12:00")
	_, err := w.cases.AddNote(t.Context(), worker, c.ID, domain.Note{Kind: "rapid assessment", Text: "aman"})
	w.must(err)
	w.at("2026-01-12 09:00")
	w.put(func(tx domain.Tx) error { // the assessment is complete
		id := w.id()
		return tx.Put(table.Steps, string(c.ID), id, domain.HistoryEntry{
			ID: id, Case: c.ID, Balai: "SRK", What: domain.WasMoved, Stage: domain.Planning, At: w.now,
		})
	})
	w.close(gone, "meninggal dunia")
	assess(w, c, "2026-01-13 09:00", "1")
	assess(w, c, "2026-01-20 09:00", "3")
	house, bed, other := care.ID(w.id()), care.ID(w.id()), care.ID(w.id())
	w.put(func(tx domain.Tx) error {
		took := w.now.Add(30 * time.Hour)
		row := func(table table.Name, id string, v any) error { return tx.Put(table, domain.NodeOwner, id, v) }
		return errors.Join(
			row(table.Houses, string(house),
				care.Dormitory{ID: house, Name: "Melati", Beds: []care.Bed{{ID: bed, Name: "1"}, {ID: other, Name: "2"}}}),
			tx.Put(table.Stays, string(c.ID), w.id(), care.Record[care.Stay]{Case: c.ID, Balai: "SRK", Data: care.Stay{House: house, Bed: bed, From: "2026-01-06"}}),
			row(table.Partners, "M00001", partner.Partner{Code: "M00001", Details: partner.Details{
				Name: "LKS Invensi", Kind: "lks", Grade: "A",
				Agreements: []partner.Memo{{Number: "1/2025", From: "2025-01-01", Until: "2026-01-31"}},
			}}),
			row(table.Incidents, "1", privacy.Breach{ID: "1", NewBreach: privacy.NewBreach{Known: w.now, Kinds: []string{"identitas"}}}),
			row(table.Handoffs, "a1", referral.Handoff{
				ID: "a1", Box: referral.Out, From: "SRK", To: "MGL", Case: c.ID, Stage: "accepted", Created: w.now, Ticks: referral.Ticks{Answered: took},
			}),
			row(table.Handoffs, "a2", referral.Handoff{
				ID: "a2", Box: referral.In, From: "BKS", To: "SRK", Stage: "declined", Created: w.now, Ended: took,
			}),
		)
	})
	_, err = w.registers.AddStaff(t.Context(), chief, registers.NewStaff{
		Name: "Ibu Invensi", Profession: "perawat", Certificates: []registers.Certificate{{Kind: "profesi", Name: "STR", Until: "2026-06-30"}},
	})
	w.must(err)
	complaint, err := w.registers.Complain(t.Context(), worker, registers.NewComplaint{
		At: w.now.Add(-5 * time.Hour), Way: "langsung", Topic: "layanan", Words: "Menunggu lama.",
	})
	w.must(err)
	_, err = w.registers.AnswerComplaint(t.Context(), chief, complaint.ID, 1, "Loket kedua dibuka.")
	w.must(err)
	return w
}

// Every counted figure opens its list: medians, percentages and beds too, before
// the month is signed and after.
func TestEveryFigureOpensItsList(t *testing.T) {
	w := full(t)
	everyFigureOpensItsList(w, 30)
	w.at("2026-02-02 08:00")
	signed, err := w.desk.Sign(t.Context(), head, "2026-01", w.get("2026-01").Hash)
	w.must(err)
	if len(signed.Corrections) > 0 {
		t.Errorf("corrections of what was just signed: %+v", signed.Corrections)
	}
	everyFigureOpensItsList(w, 30)
	if f := w.get("2026-01").Figure("budget"); f.List || f.Known {
		t.Errorf("control: the budget, which nobody counts, opens a list: %+v", f)
	}
	for code, want := range map[string]string{
		"beds": "Melati 1", "staff.certified": "Ibu Invensi", "complaints.hours": "2026-00001 layanan", "agreements": "LKS Invensi 1/2025", "sent": "SRK → MGL",
	} {
		b, err := w.desk.Behind(t.Context(), head, "2026-01", code, "")
		w.must(err)
		if len(b.Things) == 0 || b.Things[0].Name != want {
			t.Errorf("behind %s stands %+v, want %s", code, b.Things, want)
		}
	}
	for code, want := range map[string]float64{"response.hours": 3, "assessed.on time": 5} {
		b, err := w.desk.Behind(t.Context(), head, "2026-01", code, "")
		w.must(err)
		if len(b.Items) != 1 || b.Items[0].Value == nil || *b.Items[0].Value != want {
			t.Errorf("behind %s stands %+v, want one that adds %v", code, b.Items, want)
		}
	}
	file, err := w.desk.People(t.Context(), head, "2026-01", "staff", "csv", domain.Indonesian)
	w.must(err)
	if !strings.Contains(string(file.Content), "Ibu Invensi") {
		t.Errorf("the list of staff to take away:\n%s", file.Content)
	}
}

// everyFigureOpensItsList opens the list of every figure and every cell of January, its quarter and its year, except
// for those entered by hand. A figure that counts has as many entries as it says, with those that the reader may not see.
func everyFigureOpensItsList(w *world, least int) {
	w.Helper()
	for _, period := range []report.Period{"2026-01", "2026-Q1", "2026"} {
		r, opened := w.get(period), 0
		for _, f := range r.Figures {
			if f.Known && !f.ByHand && w.opensItsList(period, f) {
				opened++
			}
		}
		if opened == 0 || period.Length() == report.OneMonth && opened < least { // some things end within the year
			w.Errorf("only %d figures of %s have something behind them", opened, period)
		}
		for _, b := range r.Breakdowns {
			for _, row := range b.Rows {
				for column, n := range map[string]int{"opening": row.Opening, "in": row.In, "out": row.Out, "closing": row.Closing} {
					w.opensItsList(period, report.Figure{Code: b.By + "/" + row.Group + "/" + column, Value: float64(n), List: true})
				}
			}
		}
	}
}

// opensItsList reports whether the list has any entries.
func (w *world) opensItsList(period report.Period, f report.Figure) bool {
	w.Helper()
	i, _ := report.IndicatorOf(f.Code)
	if i.Source == "event" && !f.List { // what it counts is deleted, so it must offer no list
		return false
	}
	entries := 0
	for cursor, more := "", true; more; more = cursor != "" {
		b, err := w.desk.Behind(w.Context(), head, period, f.Code, cursor)
		if err != nil || !f.List {
			w.Errorf("%s of %s opens no list: %v", f.Code, period, err)
		}
		entries, cursor = entries+len(b.Items)+len(b.Things)+b.Hidden, b.Next
	}
	isRate, isCount := i.Unit == "%" || i.Unit == "jam", !slices.Contains([]string{"%", "jam", "rupiah"}, i.Unit)
	if isRate && entries == 0 || isCount && entries != int(f.Value) {
		w.Errorf("%s of %s is %v, behind it stand %d", f.Code, period, f.Value, entries)
	}
	return entries > 0
}

// A case that counts several times must not be lost or repeated where a page ends.
func TestALongListHasEveryEntryOnce(t *testing.T) {
	w := newWorld(t)
	for _, categories := range [][]string{nil, {"16"}, nil} {
		c := w.serve(w.open("P", "1980", domain.Intake{PPKS: categories}))
		for _, name := range []string{"Adi", "Ida"} {
			putRecord(w, c, table.Members, "SRK", care.HouseholdMember{Name: name, Role: "child", Since: "2026-01-15"})
		}
		for range 20 {
			putRecord(w, c, table.Services, "SRK", care.Service{Day: "2026-01-15", Component: "K7", Activity: "tongkat", Base: "harian"})
		}
	}
	w.expect("2026-01", figures{"k7": 60, "devices.given": 60, "close.members": 6})
	everyFigureOpensItsList(w, 5)
}

func TestRegistersOfTheHouse(t *testing.T) {
	w := newWorld(t)
	desk := actor("f", domain.FrontDesk)
	complaint := registers.NewComplaint{At: w.now, Way: "telepon", Topic: "petugas", Words: "Tidak ramah."}
	c, err := w.registers.Complain(t.Context(), desk, complaint)
	w.must(err)
	if _, err := w.registers.Complaints(t.Context(), desk, false, ""); !isKind(err, domain.Forbidden) {
		t.Errorf("the front desk reads the register of complaints: %v", err)
	}
	if _, err := w.registers.Complain(t.Context(), admin, complaint); !isKind(err, domain.Forbidden) {
		t.Errorf("the admin IT takes complaints: %v", err)
	}
	w.now = w.now.Add(26 * time.Hour)
	c, err = w.registers.AnswerComplaint(t.Context(), chief, c.ID, c.Version, "Sudah ditegur.")
	w.must(err)
	w.now = w.now.Add(time.Hour)
	c, err = w.registers.AnswerComplaint(t.Context(), chief, c.ID, c.Version, "Sudah ditegur, pelapor dihubungi.")
	if err != nil || c.Hours() != 26 {
		t.Errorf("a mended answer took %v hours: %v", c.Hours(), err)
	}
	if _, err := w.registers.AnswerComplaint(t.Context(), chief, c.ID, 1, "lain"); !isKind(err, domain.Conflict) {
		t.Errorf("a stale answer: %v", err)
	}
	if open, err := w.registers.Complaints(t.Context(), head, true, ""); err != nil || len(open.Items) != 0 {
		t.Errorf("open complaints: %+v, %v", open, err)
	}
	w.at("2027-01-02 08:00")
	if c, err := w.registers.Complain(t.Context(), desk, complaint); err != nil || c.ID != "2027-00001" {
		t.Errorf("the first of a new year is %s, %v", c.ID, err)
	}

	person := registers.NewStaff{Name: "Bapak Invensi", Profession: "pekerja sosial", From: "2026-01-01"}
	person.Certificates = []registers.Certificate{
		{Kind: "kompetensi", Name: "Peksos ahli", Until: "2026-03-15"}, {Kind: "bimtek", Name: "ATENSI"},
	}
	s, err := w.registers.AddStaff(t.Context(), chief, person)
	w.must(err)
	w.figure("2026-02", "staff.certified", 1)
	w.figure("2026-03", "staff.certified", 0) // a course alone does not make up for it
	person.Until = "2026-04-10"
	if _, err = w.registers.ChangeStaff(t.Context(), chief, s.ID, s.Version, person); err != nil {
		t.Fatal(err)
	}
	w.figure("2026-03", "staff", 1)
	w.figure("2026-04", "staff", 0)
	if _, err := w.registers.ChangeStaff(t.Context(), chief, s.ID, s.Version, person); !isKind(err, domain.Conflict) {
		t.Errorf("a stale edit: %v", err)
	}
	here, err := w.registers.Staff(t.Context(), auditor, false)
	w.must(err)
	all, err := w.registers.Staff(t.Context(), auditor, true)
	w.must(err)
	if len(here) != 0 || len(all) != 1 {
		t.Errorf("%d work here, %d ever did", len(here), len(all))
	}
	if _, err := w.registers.Staff(t.Context(), worker, false); !isKind(err, domain.Forbidden) {
		t.Errorf("a worker reads the register of staff: %v", err)
	}
	for name, bad := range map[string]registers.NewStaff{
		"no name": {Profession: "perawat"}, "no such profession": {Name: "X", Profession: "raja"},
		"left before she came": {Name: "X", Profession: "perawat", From: "2026-02-01", Until: "2026-01-01"},
	} {
		if _, err := w.registers.AddStaff(t.Context(), chief, bad); !isKind(err, domain.Invalid) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
