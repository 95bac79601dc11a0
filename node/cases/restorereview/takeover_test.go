package restorereview_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/cases/privacy"
	"serasi/node/cases/restorereview"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/revocation"
	"serasi/node/tests/featuretest"
)

var (
	ctx        = context.Background()
	worker     = domain.Actor{User: domain.UserID(strings.Repeat("1", 32)), Roles: []domain.Role{domain.Worker}, Via: "api"}
	supervisor = domain.Actor{User: domain.UserID(strings.Repeat("2", 32)), Roles: []domain.Role{domain.Supervisor}, Via: "api"}
)

// A history is one copy of a balai with one case. Each of its saves takes a minute.
type history struct {
	*featuretest.Balai
	t   *testing.T
	now *time.Time
	ids *atomic.Int64

	id       domain.CaseID
	medicine care.ID
}

// newHistory begins at 07:00 of the day after a medicine was ordered for that time.
func newHistory(t *testing.T) history {
	h := history{t: t, now: new(time.Date(2027, 3, 1, 12, 0, 0, 0, time.UTC)), ids: new(atomic.Int64)}
	h.Balai = h.newBalai()
	intake := domain.Intake{
		Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: "Sumirah"}}, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask,
	}
	c, _, _, err := h.Cases.Open(ctx, worker, intake)
	h.did(err)
	h.id = c.ID
	h.medicine = h.order("Parasetamol")
	*h.now = time.Date(2027, 3, 2, 0, 0, 0, 0, time.UTC)
	return h
}

func (h history) newBalai() *featuretest.Balai {
	return featuretest.New(h.t, "MGL", func() time.Time { return *h.now }, func(c *caseload.Config) { c.NewID = h.newID })
}

func (h history) newID() string { return fmt.Sprintf("%032x", h.ids.Add(1)) }

// fork returns a copy that goes on by itself, as a reverted node does.
func (h history) fork() history {
	other := h
	other.Balai = h.newBalai()
	other.update(func(tx domain.Tx) error {
		for key, row := range h.Store.Rows() {
			if err := tx.Put(key.Table, key.Owner, key.ID, json.RawMessage(row)); err != nil {
				return err
			}
		}
		return nil
	})
	return other
}

func (h history) did(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
	*h.now = h.now.Add(time.Minute)
}

func (h history) update(change func(domain.Tx) error) {
	h.t.Helper()
	h.did(h.Store.Update(ctx, change))
}

func rowsOf[T any](h history, t table.Name, owner string) []T {
	h.t.Helper()
	rows, err := stored.In(h.Store.View, func(tx domain.Tx) ([]T, error) { return stored.As[T](t).Rows(tx, owner) })
	if err != nil {
		h.t.Fatal(err)
	}
	return rows
}

func (h history) chartService() medicines.Service { return medicines.Over(h.Cases) }

func (h history) order(name string) care.ID {
	h.t.Helper()
	prescription := care.Prescription{Name: name, Dose: "1 tablet", Times: []string{"07:00"}, Prescriber: "dokter"}
	step, err := h.chartService().Add(ctx, worker, h.id, medicines.NewPrescription{Prescription: prescription})
	h.did(err)
	return step.Data.Line
}

// dose answers the dose of 07:00. corrects is how many entries it has already.
func (h history) dose(outcome string, corrects uint64) {
	h.t.Helper()
	in := medicines.NewDose{Medicine: h.medicine, Time: "07:00", Outcome: outcome, Corrects: corrects, Remark: "catatan"}
	_, err := h.chartService().WriteDose(ctx, worker, h.id, in)
	h.did(err)
}

func (h history) chart() medicines.MedicineChart {
	h.t.Helper()
	chart, err := h.chartService().Chart(ctx, worker, h.id, "")
	if err != nil {
		h.t.Fatal(err)
	}
	return chart
}

func (h history) setAllergies(to string) {
	h.t.Helper()
	var step uint64
	if list := h.chart().Allergies; list != nil {
		step = list.Data.Step
	}
	_, err := h.chartService().SetAllergies(ctx, worker, h.id, step, to)
	h.did(err)
}

func (h history) note(n domain.Note) domain.Note {
	h.t.Helper()
	n.Kind = "progress"
	n, err := h.Cases.AddNote(ctx, worker, h.id, n)
	h.did(err)
	return n
}

func (h history) retract(entry string) {
	h.t.Helper()
	_, err := h.Cases.Retract(ctx, worker, h.id, caseload.NewRetraction{Entry: entry, Reason: "wrong-person"})
	h.did(err)
}

// reportViolence returns the sign of danger that the report has raised.
func (h history) reportViolence() string {
	h.t.Helper()
	incident, err := h.Cases.ReportIncident(ctx, worker, h.id, caseload.IncidentReport{Event: "kekerasan", Account: "dipukul"})
	h.did(err)
	raised, _ := domain.First(h.dangers(), func(r care.Record[danger.Entry]) bool {
		return r.Data.Raised != nil && r.Data.Raised.Incident == incident.ID
	})
	return raised.Data.Raised.ID
}

func (h history) dangers() []care.Record[danger.Entry] {
	return rowsOf[care.Record[danger.Entry]](h, table.Dangers, string(h.id))
}

func (h history) lower(sign, reason string) {
	h.t.Helper()
	lowering := danger.Lowering{Signs: []string{sign}, Reason: reason, Words: "Sudah ditelusuri bersama."}
	_, err := h.Cases.LowerDanger(ctx, supervisor, h.id, lowering)
	h.did(err)
}

// restoreBeside does what a restore does with the folder that it has set aside.
func (h history) restoreBeside(former history) {
	h.t.Helper()
	var found restorereview.Found
	h.did(former.Store.View(func(was domain.Tx) error {
		return h.Store.View(func(now domain.Tx) (err error) {
			found, err = restorereview.Compare("MGL", was, now)
			return err
		})
	}))
	found.KeepForTakeOver(ctx, former.Blobs, h.Blobs, h.newID)
	h.update(func(tx domain.Tx) error {
		return found.Store(tx, restorestate.Folder{Name: h.newID()}, *h.now, h.newID)
	})
}

func (h history) start() { restorereview.New(h.Base, h.Cases, h.Blobs, nil).TakeOverSavedWork(ctx) }

func (h history) takeOver(former history) {
	h.t.Helper()
	h.restoreBeside(former)
	h.start()
}

// wantListed checks the kinds of the entries that staff must still enter again.
func (h history) wantListed(want ...table.Name) {
	h.t.Helper()
	var kinds []table.Name
	for _, work := range rowsOf[restorestate.SetAsideWork](h, table.SetAside, domain.NodeOwner) {
		for _, e := range work.Entries {
			kinds = append(kinds, table.Name(e.Kind))
		}
	}
	if !slices.Equal(kinds, want) {
		h.t.Errorf("the lists have %v, want %v", kinds, want)
	}
}

func (h history) wantNotes(want ...string) {
	h.t.Helper()
	var texts []string
	for _, n := range rowsOf[domain.Note](h, table.Notes, string(h.id)) {
		texts = append(texts, n.Text)
	}
	if !slices.Equal(texts, want) {
		h.t.Errorf("the case has the notes %q, want %q", texts, want)
	}
}

func (h history) isNurseTold() bool {
	at, err := stored.In(h.Store.View, func(tx domain.Tx) (time.Time, error) { return caseload.ChartRestoredAt(tx, h.id) })
	h.did(err)
	return !at.IsZero()
}

func TestEntriesKeepTheirAuthorTimeAndConfidentiality(t *testing.T) {
	h := newHistory(t)
	former := h.fork()
	note := former.note(domain.Note{Text: "reaktif", Confidential: true})
	scan, err := former.Cases.AddDocument(ctx, worker, h.id, domain.Document{Kind: "medical", Title: "Lab"}, strings.NewReader("hasil"))
	h.did(err)
	h.takeOver(former)

	h.wantListed()
	if got := rowsOf[domain.Note](h, table.Notes, string(h.id)); !slices.Equal(got, []domain.Note{note}) {
		t.Errorf("the notes are %+v, want %+v", got, note)
	}
	got, content, err := h.Cases.OpenDocument(ctx, worker, h.id, scan.ID)
	h.did(err)
	text, err := io.ReadAll(content)
	h.did(err)
	if string(text) != "hasil" || got.By != scan.By || !got.At.Equal(scan.At) {
		t.Errorf("the document is %+v with %q, want %+v", got, text, scan)
	}
	if h.isNurseTold() {
		t.Error("the nurse is told, although the chart has not changed")
	}
}

func TestADocumentWithoutItsContentStaysListed(t *testing.T) {
	h := newHistory(t)
	former := h.fork()
	scan, err := former.Cases.AddDocument(ctx, worker, h.id, domain.Document{Kind: "medical", Title: "Lab"}, strings.NewReader("hasil"))
	h.did(err)
	h.did(former.Blobs.DropBlob(scan.Blob))
	former.note(domain.Note{Text: "makan"})
	h.takeOver(former)
	h.wantListed(table.Documents)
	h.wantNotes("makan")
}

func TestDosesOfBothHistoriesNeverHideEachOther(t *testing.T) {
	const taken, refused, slip = care.DoseTaken, care.DoseRefused, care.DoseSlip
	for name, c := range map[string]struct {
		before, here, there []string // the entries about one dose: before the histories parted, and in each of them
		want                string   // the outcomes that are stored afterwards, and then the state on the chart
		listed              int
	}{
		"only there":                    {there: []string{taken}, want: "[taken] taken"},
		"given in both":                 {here: []string{taken}, there: []string{taken}, want: "[taken taken] taken"},
		"corrected there":               {there: []string{refused, taken}, want: "[taken] taken"},
		"given later there":             {before: []string{refused}, there: []string{taken}, want: "[refused taken] taken"},
		"given here, corrected there":   {here: []string{taken}, there: []string{taken, refused}, want: "[taken refused] taken"},
		"given there, taken back here":  {here: []string{taken, slip}, there: []string{taken}, want: "[taken slip taken] taken"},
		"given here, taken back there":  {here: []string{taken}, there: []string{taken, slip}, want: "[taken] taken", listed: 2},
		"given before, corrected there": {before: []string{taken}, there: []string{refused}, want: "[taken] taken", listed: 1},
	} {
		t.Run(name, func(t *testing.T) {
			write := func(h history, outcomes []string, earlier int) {
				for i, outcome := range outcomes {
					h.dose(outcome, uint64(earlier+i))
				}
			}
			h := newHistory(t)
			write(h, c.before, 0)
			former := h.fork()
			write(h, c.here, len(c.before))
			write(former, c.there, len(c.before))
			h.takeOver(former)

			slot := h.chart().Rows[0].Slots[0]
			var outcomes []string
			for _, d := range slices.SortedFunc(slices.Values(slot.Written), func(a, b care.WrittenDose) int { return a.At.Compare(b.At) }) {
				outcomes = append(outcomes, d.Outcome)
			}
			if got := fmt.Sprint(outcomes, " ", slot.State); got != c.want {
				t.Errorf("the dose is %s, want %s", got, c.want)
			}
			h.wantListed(slices.Repeat([]table.Name{table.Rounds}, c.listed)...)
			if isTold, isTaken := h.isNurseTold(), c.listed == 0; isTold != isTaken {
				t.Errorf("the nurse is told: %t, want %t", isTold, isTaken)
			}
			if warns, isListed := h.chart().SetAside, c.listed > 0; warns != isListed {
				t.Errorf("the chart warns: %t, want %t", warns, isListed)
			}
		})
	}
}

func TestAnOrderAndItsDosesStayListedAndTheChartWarns(t *testing.T) {
	h := newHistory(t)
	*h.now = h.now.Add(-time.Hour)
	former := h.fork()
	former.medicine = former.order("Tenofovir")
	*h.now = h.now.Add(time.Hour)
	former.dose(care.DoseTaken, 0)
	former.setAllergies("penisilin")
	h.takeOver(former)

	h.wantListed(table.Medicines, table.Rounds)
	if h.Store.Holds(table.Rounds, "Tenofovir") {
		t.Error("a dose has come without the order that makes it confidential")
	}
	if !h.chart().SetAside {
		t.Error("the chart does not warn")
	}
}

func TestNoAllergyIsLost(t *testing.T) {
	for name, c := range map[string]struct {
		before, here, there []string
		want                []string
		listed              int
	}{
		"the first list":      {there: []string{"udang"}, want: []string{"udang"}},
		"one more":            {before: []string{"udang"}, there: []string{"udang, sulfa"}, want: []string{"sulfa", "udang"}},
		"one in each":         {here: []string{"udang", "udang, telur"}, there: []string{"sulfa"}, want: []string{"sulfa", "telur", "udang"}},
		"none found there":    {here: []string{"udang"}, there: []string{""}, want: []string{"udang"}},
		"struck out there":    {before: []string{"udang"}, there: []string{"sulfa"}, want: []string{"sulfa", "udang"}, listed: 1},
		"a slip, there alone": {there: []string{"udang", "sulfa"}, want: []string{"sulfa"}},
	} {
		t.Run(name, func(t *testing.T) {
			write := func(h history, lists []string) {
				for _, list := range lists {
					h.setAllergies(list)
				}
			}
			h := newHistory(t)
			write(h, c.before)
			former := h.fork()
			write(h, c.here)
			write(former, c.there)
			h.takeOver(former)

			if got := slices.Sorted(slices.Values(care.AllergyItems(h.chart().Allergies.Data.To))); !slices.Equal(got, c.want) {
				t.Errorf("the allergies are %q, want %q", got, c.want)
			}
			h.wantListed(slices.Repeat([]table.Name{table.Allergies}, c.listed)...)
			if !h.isNurseTold() {
				t.Error("the nurse is not told")
			}
		})
	}
}

func TestANewDangerComesBackAndNoMarkIsLowered(t *testing.T) {
	h := newHistory(t)
	old := h.reportViolence()
	former := h.fork()
	former.lower(old, danger.Slip)
	former.lower(former.reportViolence(), danger.Slip)
	fresh := former.reportViolence()
	h.takeOver(former)

	var signs []string
	for _, r := range h.dangers() {
		if r.Data.Lowered != nil {
			t.Error("a lowering was taken over")
		}
		if r.Data.Raised != nil {
			signs = append(signs, r.Data.Raised.ID)
		}
	}
	if len(signs) != 2 || !slices.Contains(signs, old) || !slices.Contains(signs, fresh) {
		t.Errorf("the signs are %v, want %s and %s", signs, old, fresh)
	}
}

func TestNothingThatWasMarkedAsAnErrorComesBack(t *testing.T) {
	t.Run("in the former folder", func(t *testing.T) {
		h := newHistory(t)
		former := h.fork()
		former.retract(string(former.note(domain.Note{Text: "salah"}).ID))
		h.takeOver(former)
		h.wantNotes()
	})
	t.Run("here, and corrected there", func(t *testing.T) {
		h := newHistory(t)
		wrong := h.note(domain.Note{Text: "salah"})
		former := h.fork()
		h.retract(string(wrong.ID))
		former.note(domain.Note{Text: "masih salah", Corrects: wrong.ID})
		h.takeOver(former)
		h.wantNotes()
	})
	t.Run("by a revocation that the start reapplies", func(t *testing.T) {
		h := newHistory(t)
		former := h.fork()
		wrong := former.note(domain.Note{Text: "salah"})
		h.restoreBeside(former)
		former.retract(string(wrong.ID))
		retraction := rowsOf[revocation.Retraction](former, table.Retractions, string(h.id))[0]
		h.update(func(tx domain.Tx) error { return tx.Put(table.Retractions, string(h.id), retraction.ID, retraction) })
		h.start()
		h.wantNotes()
		h.wantListed()
	})
}

func TestNothingComesBackAboutSomebodyWhoseErasureIsNotFinished(t *testing.T) {
	confirm := func(h history) {
		erasure := privacy.Erasure{ID: h.newID(), Cases: []domain.CaseID{h.id}, Confirmed: *h.now}
		h.update(func(tx domain.Tx) error { return tx.Put(table.Erasures, domain.NodeOwner, erasure.ID, erasure) })
	}
	hear := func(h history) {
		pending := revocation.Pending{Effect: revocation.Effect{Table: table.Cases, Owner: string(h.id)}, Kind: table.Erasure}
		h.update(func(tx domain.Tx) error { return revocation.Mark(tx, pending) })
	}
	for name, c := range map[string]struct{ there, atStart func(history) }{
		"confirmed in the former folder": {confirm, func(history) {}},
		"confirmed here":                 {func(history) {}, confirm},
		"heard from a backup peer":       {func(history) {}, hear},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHistory(t)
			former := h.fork()
			former.note(domain.Note{Text: "dihapus"})
			c.there(former)
			h.restoreBeside(former)
			c.atStart(h)
			h.start()
			h.wantNotes()
		})
	}
}

func TestACaseThatHasLeftTakesNothingOver(t *testing.T) {
	h := newHistory(t)
	former := h.fork()
	former.note(domain.Note{Text: "terlambat"})
	h.setState(domain.HandedOver)
	h.takeOver(former)
	h.wantNotes()
	h.wantListed(table.Notes)
}

func (h history) setState(state domain.State) (transfer domain.HandoffID) {
	c := rowsOf[domain.Case](h, table.Cases, string(h.id))[0]
	c.State, c.To, c.Handoff = state, "SRK", domain.HandoffID(h.newID())
	h.update(func(tx domain.Tx) error { return tx.Put(table.Cases, string(c.ID), string(c.ID), c) })
	return c.Handoff
}

func TestWorkOnAnOfferedCaseFollowsTheTransfer(t *testing.T) {
	h := newHistory(t)
	former := h.fork()
	former.note(domain.Note{Text: "susulan"})
	former.dose(care.DoseTaken, 0)
	former.setAllergies("udang")
	transfer := h.setState(domain.OnOffer)
	h.takeOver(former)

	sent, err := stored.In(h.Store.View, func(tx domain.Tx) (caseload.Addenda, error) {
		file, err := h.Cases.Export(tx, domaintest.Release(tx, h.id))
		if err != nil {
			return caseload.Addenda{}, err
		}
		return file.Addenda(tx, caseload.Owed{Handoff: transfer})
	})
	h.did(err)
	if faults := sent.Check(); len(sent.Notes) != 1 || sent.Care.Rows() != 2 || len(faults) > 0 {
		t.Errorf("%d notes and %d records follow with the faults %v, want 1 and 2", len(sent.Notes), sent.Care.Rows(), faults)
	}
}

func TestWorkIsTakenOverOnce(t *testing.T) {
	h := newHistory(t)
	former := h.fork()
	former.note(domain.Note{Text: "makan"})
	former.dose(care.DoseTaken, 0)
	h.restoreBeside(former)
	h.restoreBeside(former) // the same rows, as if a backup had brought back lists that still had theirs
	h.start()
	h.start()

	h.wantNotes("makan")
	h.wantListed()
	if rounds := h.Store.Count(table.Rounds); rounds != 1 {
		t.Errorf("the dose is in %d rounds", rounds)
	}
}

func TestTheNextStartFinishesATakeOverThatWasCutShort(t *testing.T) {
	h := newHistory(t)
	former := h.fork()
	former.note(domain.Note{Text: "makan"})
	h.restoreBeside(former)
	h.Store.Fail = func() error { return errors.New("the power is cut") }
	h.start()
	h.Store.Fail = nil
	h.wantListed(table.Notes)
	h.start()
	h.wantNotes("makan")
	h.wantListed()
}

func TestStaffMayRetypeWhatAFailedTakeOverHasLeft(t *testing.T) {
	h := newHistory(t)
	former := h.fork()
	former.note(domain.Note{Text: "makan"})
	h.restoreBeside(former)
	h.Store.Fail = func() error {
		h.Store.Fail = nil
		return errors.New("one write fails")
	}
	h.start()
	h.wantListed(table.Notes)
	h.note(domain.Note{Text: "makan"})
	h.start()
	h.wantNotes("makan")
}

func TestAListWithSavedRowsReadsAsItWasWritten(t *testing.T) {
	h := newHistory(t)
	golden, err := os.ReadFile("testdata/set-aside-1.2.json")
	h.did(err)
	var work restorestate.SetAsideWork
	h.did(json.Unmarshal(golden, &work))
	h.update(func(tx domain.Tx) error { return tx.Put(table.SetAside, domain.NodeOwner, work.ID, work) })
	h.start()
	h.wantListed()
	h.wantNotes("makan")
}
