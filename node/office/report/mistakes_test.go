package report_test

import (
	"errors"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/office/report"
)

type figures = map[string]float64

// expect takes a figure that is not known for 0.
func (w *world) expect(period report.Period, want figures) {
	w.Helper()
	r := w.get(period)
	for code, n := range want {
		if f := r.Figure(code); f.Code == "" || f.Value != n {
			w.Errorf("%s of %s is %+v, want %v", code, period, f, n)
		}
	}
}

func (w *world) did(c domain.Case, err error) domain.Case {
	w.Helper()
	w.must(err)
	return c
}

func (w *world) client() domain.Case { return w.serve(w.open("P", "1980", domain.Intake{})) }

func (w *world) give(c domain.Case, day domain.Day) {
	w.Helper()
	service := care.Service{Day: day, Component: "K1", Activity: "pakaian", Base: "harian"}
	_, err := w.cases.Care().Services.Add(w.Context(), worker, c.ID, service)
	w.must(err)
}

func (w *world) house() care.Dormitory {
	h := care.Dormitory{ID: care.ID(w.id()), Name: "Melati"}
	for _, name := range []string{"1", "2", "3", "4"} {
		h.Beds = append(h.Beds, care.Bed{ID: care.ID(w.id()), Name: name})
	}
	w.put(func(tx domain.Tx) error { return tx.Put(table.Houses, domain.NodeOwner, string(h.ID), h) })
	return h
}

func (w *world) admit(c domain.Case, bed care.Bed) {
	w.Helper()
	_, err := w.cases.Care().Admit(w.Context(), worker, c.ID, care.Admission{Bed: bed.ID, From: domain.DayOf(w.now)})
	w.must(err)
}

func TestAClosedCaseIsCorrectedWithoutAnEvent(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	c := w.client()
	w.at("2026-02-20 10:00")
	c = w.close(c, "lainnya")
	w.at("2026-03-05 10:00")
	_, _, err := w.cases.AddClaims(ctx, worker, c.ID, []domain.IdentityDetail{
		claim(domain.DetailName, "Sitti Invensi"), claim(domain.DetailNIK, "3372014101800001"),
	})
	w.must(err)
	w.give(c, "2026-02-10")
	c = w.did(w.cases.Edit(ctx, worker, c.ID, c.Version, domain.Patch{Cluster: new("lansia")}))
	c = w.did(w.cases.CorrectClosure(ctx, worker, c.ID, c.Version, "meninggal dunia"))
	w.expect("2026-02", figures{"died": 1})
	c = w.did(w.cases.CorrectClosure(ctx, worker, c.ID, c.Version, "reunifikasi"))
	if c.State != domain.Closed || c.Died != "" {
		t.Errorf("the case is %s, died %q", c.State, c.Died)
	}
	w.expect("2026-02", figures{"out": 1, "out.reunified": 1, "died": 0, "k1": 1})
	w.expect("2026-03", figures{"in": 0, "out": 0, "close": 0, "nik.issued": 0})
}

func TestAMistakenEndingCountsNowhere(t *testing.T) {
	for _, reason := range []string{"reunifikasi", "meninggal dunia"} {
		t.Run(reason, func(t *testing.T) {
			w, ctx := newWorld(t), t.Context()
			c := w.client()
			w.admit(c, w.house().Beds[0])
			w.at("2026-02-20 10:00")
			c = w.close(c, reason)
			w.expect("2026-02", figures{"out": 1, "occupied": 0})
			w.at("2026-04-05 10:00")
			if c.Died == "" {
				c = w.did(w.cases.TakeBackClosure(ctx, worker, c.ID, c.Version, ""))
			} else {
				c = w.did(w.cases.TakeBackDeath(ctx, worker, c.ID, "salah orang"))
			}
			if c.Stage != domain.Assessment {
				t.Errorf("stage %d", c.Stage)
			}
			for _, month := range []report.Month{"2026-02", "2026-03", "2026-04"} {
				w.expect(month, figures{"in": 0, "out": 0, "died": 0, "close": 1, "occupied": 1})
			}
			w.did(w.cases.Close(ctx, worker, c.ID, c.Version, "tujuan tercapai", "2026-02-10"))
			w.expect("2026-02", figures{"out": 1, "out.goal": 1, "occupied": 0})
		})
	}
}

func TestABedThatWasGivenAwayDoesNotComeBack(t *testing.T) {
	w := newWorld(t)
	c, bed := w.client(), w.house().Beds[0]
	w.admit(c, bed)
	w.at("2026-02-20 10:00")
	c = w.close(c, "lainnya")
	w.admit(w.client(), bed)
	w.did(w.cases.TakeBackClosure(t.Context(), worker, c.ID, c.Version, ""))
	w.expect("2026-02", figures{"close": 2, "occupied": 1})
}

func TestAMistakenRegistrationCountsNowhere(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	c := w.client()
	w.admit(c, w.house().Beds[0])
	w.give(c, "2026-01-15")
	w.at("2026-02-20 10:00")
	c = w.did(w.cases.TakeBackRegistration(ctx, head, c.ID, c.Version, "tidak pernah datang"))
	w.expect("2026-01", figures{"in": 0, "k1": 0, "occupied": 0})
	if _, err := w.cases.AddNote(ctx, worker, c.ID, domain.Note{Kind: "visit", Text: "x"}); !isKind(err, domain.Conflict) {
		t.Errorf("a note that would count nowhere: %v", err)
	}
	c = w.did(w.cases.TakeBackClosure(ctx, worker, c.ID, c.Version, ""))
	w.expect("2026-01", figures{"in": 1, "k1": 1, "occupied": 1})
	w.did(w.cases.TakeBackRegistration(ctx, head, c.ID, c.Version, "memang tidak"))
	w.serve(w.open("P", "1980", domain.Intake{Again: c.ID}))
	w.expect("2026-02", figures{"in.new": 1, "in.again": 0, "out": 0})
}

func TestADeathCountsOnItsDay(t *testing.T) {
	w := newWorld(t)
	c := w.client()
	w.admit(c, w.house().Beds[0])
	w.at("2026-04-05 10:00")
	die := func(day domain.Day) {
		c = w.did(w.cases.RecordDeath(t.Context(), worker, c.ID, caseload.DeathReport{Day: day}))
	}
	die("2026-02-27")
	w.expect("2026-02", figures{"died": 1, "out.died": 1, "close": 0, "occupied": 0})
	w.close(c, "meninggal dunia")
	die("2026-03-01")
	w.expect("2026-02", figures{"died": 0, "close": 1, "occupied": 1})
	w.expect("2026-03", figures{"died": 1, "close": 0, "occupied": 0})
	w.expect("2026-04", figures{"died": 0, "open": 0, "out": 0})
}

func TestACorrectedNIKIsNotNewlyIssued(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	c := w.serve(w.open("P", "1980", domain.Intake{Claims: []domain.IdentityDetail{claim(domain.DetailNIK, "3372014101800001")}}))
	w.at("2026-02-05 10:00")
	entries, err := w.cases.Entries(ctx, worker, c.ID, caseload.EntryQuery{Kind: table.Persons})
	w.must(err)
	nik, _ := domain.First(entries.Items, func(e caseload.FileEntry) bool { return e.Claim == domain.DetailNIK })
	_, err = w.cases.Retract(ctx, worker, c.ID, caseload.NewRetraction{Entry: nik.ID, Reason: revocation.WrongContent})
	w.must(err)
	_, _, err = w.cases.AddClaims(ctx, worker, c.ID, []domain.IdentityDetail{claim(domain.DetailNIK, "3372014101800002")})
	w.must(err)
	w.expect("2026-Q1", figures{"nik.none": 0, "nik.issued": 0})
}

// step writes a step and the state after it, as an earlier release or a transfer does.
func (w *world) step(c *domain.Case, at string, state domain.State, s domain.HistoryEntry) {
	w.at(at)
	s.ID, s.Case, s.At, s.Balai = w.id(), c.ID, w.now, "SRK"
	c.State, c.Changed, c.Ended = state, w.now, time.Time{}
	if state == domain.Closed || state == domain.HandedOver {
		c.Ended = w.now
	}
	w.put(func(tx domain.Tx) error {
		return errors.Join(tx.Put(table.Steps, string(c.ID), s.ID, s), tx.Put(table.Cases, string(c.ID), string(c.ID), c))
	})
}

func TestReopeningsOfEarlierReleases(t *testing.T) {
	for name, tt := range map[string]struct {
		next            domain.HistoryEntry
		state           domain.State
		february, april figures
	}{
		"a mistake":    {domain.HistoryEntry{What: domain.WasEdited}, domain.Open, figures{"out": 0}, figures{"in": 0, "close": 1}},
		"a correction": {domain.HistoryEntry{What: domain.WasClosed}, domain.Closed, figures{"out.reunified": 1}, figures{"in": 0, "out": 0}},
		"a return": {
			domain.HistoryEntry{What: domain.WasMoved, Stage: domain.Assessment}, domain.Open, figures{"out.reunified": 1}, figures{"in.again": 1},
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c := w.client()
			w.at("2026-02-20 10:00")
			c = w.close(c, "reunifikasi")
			w.step(&c, "2026-04-05 10:00", domain.Open, domain.HistoryEntry{What: domain.WasReopened, Stage: domain.Termination})
			w.step(&c, "2026-04-05 10:10", tt.state, tt.next)
			w.expect("2026-02", tt.february)
			w.expect("2026-04", tt.april)
		})
	}
}

func TestANIKCountsByItsOwnDayNotByWhenItIsTyped(t *testing.T) {
	w := newWorld(t)
	nik := []domain.IdentityDetail{claim(domain.DetailNIK, "3372014101800001")}
	w.serve(w.open("P", "1980", domain.Intake{At: w.now.AddDate(0, 0, -3), Claims: nik}))
	w.expect("2026-01", figures{"nik.none": 0, "nik.issued": 0})
	c := w.client()
	w.at("2026-02-02 10:00")
	putRecord(w, c, table.CivilPapers, "SRK", care.CivilPaper{Kind: "nik", State: "terbit", Since: "2026-01-30"})
	_, _, err := w.cases.AddClaims(t.Context(), worker, c.ID, []domain.IdentityDetail{claim(domain.DetailNIK, "3372014101800002")})
	w.must(err)
	w.expect("2026-01", figures{"nik.none": 1, "nik.issued": 1})
	w.expect("2026-02", figures{"nik.issued": 0})
}

func TestADeathBeforeTheArrivalCountsAtOneBalai(t *testing.T) {
	for recordedAt, want := range map[domain.BalaiCode]float64{"TMG": 0, "SRK": 1} {
		t.Run(string(recordedAt), func(t *testing.T) {
			w := newWorld(t)
			c := w.arriving()
			w.step(&c, "2026-01-18 10:00", domain.Open, domain.HistoryEntry{What: domain.WasReceived, Stage: domain.Planning})
			w.did(w.cases.RecordDeath(t.Context(), worker, c.ID, caseload.DeathReport{Day: "2026-01-17"}))
			w.put(func(tx domain.Tx) error {
				steps, err := domain.StepsTable.Rows(tx, c.ID)
				if err != nil {
					return err
				}
				line, _ := domain.First(steps, func(s domain.HistoryEntry) bool { return s.What == domain.WasEdited && s.At.Equal(w.now) })
				line.Balai = recordedAt
				return tx.Put(table.Steps, string(c.ID), line.ID, line)
			})
			w.expect("2026-01", figures{"in.handoff": want, "out.died": want, "died": want, "close": 0})
		})
	}
}
