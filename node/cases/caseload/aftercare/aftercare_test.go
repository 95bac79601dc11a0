package aftercare_test

import (
	"fmt"
	"io"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/office/report"
	"serasi/node/tests/featuretest"
	"serasi/node/tests/tasktest"
)

var (
	lead      = actor(1, domain.Worker)
	head      = actor(2, domain.Head)
	confidant = actor(3, domain.Head, domain.SecretHIV)
)

func actor(n int, role domain.Role, grants ...domain.ConfidentialityGroup) domain.Actor {
	return domain.Actor{User: domain.UserID(fmt.Sprintf("%032d", n)), Roles: []domain.Role{role}, Grants: grants, StepUp: true}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, domain.FieldErrors(err)))
	}
	return value
}

type balai struct {
	*featuretest.Balai
	t       *testing.T
	now     time.Time
	reports *report.Service
}

func newBalai(t *testing.T) *balai {
	b := &balai{t: t, now: time.Date(2027, 1, 10, 5, 0, 0, 0, time.UTC)}
	b.Balai = featuretest.New(t, "SRK", func() time.Time { return b.now })
	b.Store.KeepHistory()
	tasktest.IndexOver(b.Cases)
	noSheets := func(io.Writer, string, []report.Worksheet) error { return nil }
	b.reports = must(report.New(report.Config{Base: b.Base, Spread: noSheets, Calendar: caseload.CalendarOf}))
	must(0, b.Store.Update(t.Context(), func(tx domain.Tx) error {
		return tx.Put(table.Users, domain.NodeOwner, string(lead.User), domain.User{ID: lead.User, Roles: lead.Roles})
	}))
	return b
}

func (b *balai) wait(months int) { b.now = b.now.AddDate(0, months, 0) }

func (b *balai) open(again domain.CaseID, groups ...domain.ConfidentialityGroup) domain.CaseID {
	c, _, _, err := b.Cases.Open(b.t.Context(), lead, domain.Intake{
		Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: "Sumini", Standing: domain.Stated}},
		Again:  again, Confidentiality: groups, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask,
	})
	return must(c.ID, err)
}

func (b *balai) version(id domain.CaseID) uint64 {
	return must(b.Cases.Get(b.t.Context(), lead, id)).Case.Version
}

func (b *balai) discharge(id domain.CaseID) domain.CaseID {
	in := care.Discharge{Reason: "reunifikasi", Outcome: "tercapai", Destination: "rumah", After: "Puskesos"}
	return must(b.Cases.Care().Discharge(b.t.Context(), lead, id, b.version(id), in)).ID
}

func (b *balai) wantVisits(by domain.Actor, id domain.CaseID, want int) {
	b.t.Helper()
	all := must(b.Cases.Care().Tasks(b.t.Context(), by, care.TaskQuery{Whose: care.TasksAll, Kind: care.DueAftercare})).Items
	if got := slices.DeleteFunc(all, func(d care.Due) bool { return d.Case != id }); len(got) != want {
		b.t.Errorf("%d visits are due, want %d", len(got), want)
	}
}

func (b *balai) wantCounted(month report.Month, want float64) {
	b.t.Helper()
	if got := must(b.reports.Get(b.t.Context(), head, month, false)).Figure("aftercare.due"); got.Value != want {
		b.t.Errorf("%s counts %v visits as due, want %v", month, got.Value, want)
	}
}

func TestAReturnEndsAftercareAndLeavesEarlierMonthsAlone(t *testing.T) {
	b := newBalai(t)
	first := b.discharge(b.open(""))
	b.wait(4)
	b.wantVisits(lead, first, 2)
	b.wantCounted("2027-04", 1)
	second := b.open(first)
	b.wantVisits(lead, first, 0)
	b.wait(2) // to the day of the second visit
	b.discharge(second)
	b.wait(4)
	b.wantVisits(lead, first, 0)
	b.wantVisits(lead, second, 2)
	b.wantCounted("2027-04", 1)
	b.wantCounted("2027-07", 0)
	b.wantCounted("2027-10", 1)
}

func TestAftercareGoesOnIfTheNewCaseEndsWithoutAService(t *testing.T) {
	for _, reason := range []string{domain.EndedHere, "tidak memenuhi kriteria", "mengundurkan diri"} {
		b := newBalai(t)
		first := b.discharge(b.open(""))
		b.wait(2)
		second := b.open(first)
		b.wantVisits(lead, first, 0)
		must(b.Cases.Close(t.Context(), lead, second, b.version(second), reason, ""))
		b.wantVisits(lead, first, 2)
		b.wait(2)
		b.wantCounted("2027-04", 1)
	}
}

func TestEndingAJoinedDuplicateCausesNoVisits(t *testing.T) {
	b := newBalai(t)
	kept, duplicate := b.open(""), b.open("")
	judge := func(v domain.Verdict) {
		b.now = b.now.Add(time.Minute)
		supervisor := actor(4, domain.Supervisor)
		must(b.Cases.Judge(t.Context(), supervisor, kept, duplicate, domain.Judgement{Verdict: v, Why: "dibandingkan dengan KTP"}))
	}
	judge(domain.SameOne)
	b.discharge(duplicate)
	b.wait(4)
	b.wantVisits(lead, duplicate, 0)
	b.wantCounted("2027-04", 0)
	judge(domain.Different)
	b.wantVisits(lead, duplicate, 2)
	b.wantCounted("2027-04", 1)
}

func TestOnlyReadersOfAConfidentialCaseSeeAftercareEnd(t *testing.T) {
	b := newBalai(t)
	first := b.discharge(b.open(""))
	b.wait(2)
	b.open(first, domain.SecretHIV)
	b.wait(2)
	b.wantVisits(head, first, 2)
	b.wantCounted("2027-04", 1)
	b.wantVisits(confidant, first, 0)
	b.wantVisits(lead, first, 0)
}

// moveAway hands a case over as a merger does, which leaves a closed case its dates.
func (b *balai) moveAway(id domain.CaseID) {
	handoff := domain.HandoffID(id)
	must(0, b.Store.Update(b.t.Context(), func(tx domain.Tx) error {
		must(0, caseload.BeginSuccession(tx, id, handoff, b.now))
		must(b.Cases.Freeze(tx, head.User, id, must(b.Cases.MarkOf(tx, id)), handoff, "MGL"))
		_, err := b.Cases.HandOver(tx, caseload.Stub{Case: id, Handoff: handoff, To: "MGL", Epoch: 1, At: b.now})
		return err
	}))
}

func TestAMergerLeavesTheVisitsOfEarlierMonthsAlone(t *testing.T) {
	for _, reason := range []string{"mengundurkan diri", domain.EndedReferred} {
		b := newBalai(t)
		first := b.discharge(b.open(""))
		b.wait(1)
		second := b.open(first)
		in := care.Discharge{Reason: reason, Outcome: "tercapai", Destination: "RSUD Contoh", After: "Puskesos"}
		must(b.Cases.Care().Discharge(t.Context(), lead, second, b.version(second), in))
		b.wait(3)
		third := b.open(second)
		b.wait(3)
		b.wantCounted("2027-04", 1)
		b.wantCounted("2027-07", 0)
		for _, id := range []domain.CaseID{second, third, first} {
			b.moveAway(id)
			b.wantCounted("2027-04", 1)
			b.wantCounted("2027-07", 0)
		}
	}
}
