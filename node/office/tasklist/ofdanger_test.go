package tasklist_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
)

// toldOfDanger gives the handoff h1 news of a mark.
func (b *balai) toldOfDanger(unheard bool, groups ...domain.ConfidentialityGroup) {
	groups = append([]domain.ConfidentialityGroup{}, groups...)
	b.put(table.Correspondence, "h1", "h1", referral.Told{
		Summary:       &referral.Summary{Initials: "S. A.", Confidentiality: &groups},
		Danger:        &referral.DangerNews{Signs: []danger.Sign{{Kind: danger.SuicidePlan}}, At: now},
		DangerUnheard: unheard,
	})
	b.Stale()
}

func TestAMarkThatHasNotArrivedAsksForACall(t *testing.T) {
	b := newBalai(t)
	b.open("c1")
	b.handoff(referral.Out, referral.Transfer, "accepted", true)
	calls := func() bool { return slices.Contains(b.told()[domain.Worker], tasklist.DangerUnheard) }
	if b.toldOfDanger(true); calls() {
		t.Error("the message had no time to arrive")
	}
	if b.now = now.Add(16 * time.Minute); !calls() || b.asks(domain.Worker)[0].Kind != tasklist.DangerUnheard {
		t.Errorf("the worker is asked for %v", b.told()[domain.Worker])
	}
	if b.toldOfDanger(false); calls() {
		t.Error("the other balai has heard")
	}
}

func TestSomebodyInDangerIsExpectedBeforeTheirFile(t *testing.T) {
	b := newBalai(t)
	b.handoff(referral.In, referral.Transfer, "accepted", true)
	if b.toldOfDanger(false); b.asks(domain.Supervisor)[0].Kind != tasklist.DangerComes {
		t.Errorf("told: %v", b.told())
	}
	b.toldOfDanger(false, domain.SecretHIV)
	for _, e := range b.asks(domain.Head) {
		if e.Kind == tasklist.DangerComes || e.Dangers != nil {
			t.Errorf("a head without the grant learns %+v", e)
		}
	}
}

func TestARecordThatHasNotArrivedAsksTheLeadToPhone(t *testing.T) {
	b := newBalai(t)
	b.open("c1")
	b.put(table.Handoffs, "", "h1", struct {
		referral.Handoff
		Withheld time.Time `json:"withheld"`
	}{referral.Handoff{ID: "h1", Box: referral.Out, Kind: referral.Transfer, Stage: "accepted", Case: "c1"}, now})
	b.Stale()
	if told := b.told(); !slices.Contains(told[domain.Worker], tasklist.RecordUnheard) || slices.Contains(told[domain.Head], tasklist.RecordUnheard) {
		t.Errorf("told: %v", told)
	}
}

func TestADeathSuspendsTheCallAboutAMark(t *testing.T) {
	b := newBalai(t)
	b.open("c1")
	b.handoff(referral.Out, referral.Transfer, "accepted", true)
	b.toldOfDanger(true)
	b.now = now.Add(time.Hour)
	expectCall := func(when string, want bool) {
		t.Helper()
		told := b.told()
		for _, role := range []domain.Role{domain.Worker, domain.Head} {
			if slices.Contains(told[role], tasklist.DangerUnheard) != want {
				t.Errorf("%s, the %s has the tasks %q", when, role, told[role])
			}
		}
	}
	die := func(c *domain.Case) { c.Died = domain.DayOf(now) }
	expectCall("before the death", true)

	b.open("c1", die)
	expectCall("after the death", false)
	if told := b.told()[domain.Head]; !slices.Contains(told, todo.ToTellOfDeath) {
		t.Errorf("the head is not asked to tell of the death: %q", told)
	}
	b.open("c1")
	expectCall("when the death is taken back at once", true)

	b.open("c1", die)
	b.now = now.Add(72 * time.Hour)
	expectCall("days after the death", false)
	b.put(table.Steps, "c1", "s1", domain.HistoryEntry{What: domain.WasEdited, Words: "Catatan kematian ditarik: keliru orang", At: b.now})
	b.open("c1")
	expectCall("when the death is taken back after days", true)
	b.now = b.now.Add(25 * time.Hour)
	expectCall("a day after that", false)
}

func TestNobodyIsWarnedOfTheArrivalOfSomebodyWhoHasDied(t *testing.T) {
	b := newBalai(t)
	b.handoff(referral.In, referral.Transfer, "accepted", true)
	b.toldOfDanger(false)
	for _, hasDied := range []bool{false, true, false} {
		h := referral.Handoff{ID: "h1", Kind: referral.Transfer, Box: referral.In, From: "GWA", To: "SRK", Stage: "accepted", Died: hasDied}
		b.put(table.Handoffs, "", "h1", referral.Stored{Handoff: h, Held: "h1"})
		if told := b.told()[domain.Supervisor]; slices.Contains(told, tasklist.DangerComes) == hasDied {
			t.Errorf("died: %t, and the supervisor has the tasks %q", hasDied, told)
		}
	}
}
