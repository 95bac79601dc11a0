package tasklist_test

import (
	"encoding/json"
	"errors"
	"os"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/familytracing"
	"serasi/node/cases/privacy"
	"serasi/node/cases/restorereview"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
)

// taskOf returns the first task of a kind on the day of a role, and its section, which is "" if there is none.
func (b *balai) taskOf(r domain.Role, kind string) (todo.TaskItem, string) {
	for _, s := range b.day(r).Sections {
		if i := slices.IndexFunc(s.Items, func(e todo.TaskItem) bool { return e.Kind == kind }); i >= 0 {
			return s.Items[i], s.Name
		}
	}
	return todo.TaskItem{}, ""
}

func (b *balai) acknowledge(r domain.Role, e todo.TaskItem) error {
	return b.Acknowledge(b.t.Context(), domain.Actor{User: user(r), Roles: []domain.Role{r}, Unit: "anak"}, e.Key)
}

func TestHarmComesBeforeTheDeadline(t *testing.T) {
	b := newBalai(t)
	b.open("c1")
	due := now.Add(72 * time.Hour)
	b.put(table.Incidents, "", "b1", privacy.Breach{ID: "b1", Due: due})
	b.put(table.Requests, "c1", "r1", privacy.SubjectRequest{At: now, Due: due})
	b.put(table.TracingMatters, "", "m1", familytracing.TrackingRecord{Case: "c1", Wants: familytracing.WantsDecision, WantedSince: now})
	b.put(table.Partners, "", "p1", partner.Partner{Details: partner.Details{GradeUntil: domain.DayOf(now).Plus(25)}})
	var places []string
	for _, want := range []struct {
		role          domain.Role
		kind, section string
	}{
		{domain.Worker, familytracing.WantsDecision, todo.SectionPriority},
		{domain.DPO, tasklist.ToTell, todo.SectionPriority},
		{domain.DPO, tasklist.ToAnswerAsked, todo.SectionPriority},
		{domain.Supervisor, tasklist.AccreditationEnds, todo.SectionSoon},
	} {
		task, section := b.taskOf(want.role, want.kind)
		places = append(places, tasklist.Place(task))
		if section != want.section {
			t.Errorf("%s stands under %q, want %q", want.kind, section, want.section)
		}
	}
	if !slices.IsSorted(places) {
		t.Errorf("not in the order of harm: %q", places)
	}
}

func TestAnAcknowledgementIsOnesOwnAndReplacesNoForm(t *testing.T) {
	b := newBalai(t)
	b.put(table.Settings, "", access.SuspensionRow.ID, access.Suspension{Since: now})
	review, _ := b.taskOf(domain.Head, restorereview.ToReadmit)
	if err := b.acknowledge(domain.Head, review); !errors.Is(err, domain.Conflict) {
		t.Errorf("acknowledging a task that has a form: %v", err)
	}
	told, _ := b.taskOf(domain.Worker, restorereview.Suspended)
	if err := b.acknowledge(domain.Worker, told); err != nil {
		t.Fatal(err)
	}
	_, own := b.taskOf(domain.Worker, restorereview.Suspended)
	_, colleagues := b.taskOf(domain.FrontDesk, restorereview.Suspended)
	b.now = now.Add(25 * time.Hour)
	_, tomorrow := b.taskOf(domain.Worker, restorereview.Suspended)
	if own != "" || colleagues == "" || tomorrow == "" {
		t.Errorf("it stands under %q, for a colleague under %q, and tomorrow under %q", own, colleagues, tomorrow)
	}
}

// The keys are hashes, so a change to what they cover would bring every acknowledged task back.
func TestStoredAcknowledgementsStillHideTheirTasks(t *testing.T) {
	row, err := os.ReadFile("testdata/acknowledgements-1.json")
	if err != nil {
		t.Fatal(err)
	}
	b := newBalai(t)
	b.put(table.Settings, "", access.SuspensionRow.ID, access.Suspension{Since: now})
	_, before := b.taskOf(domain.Worker, restorereview.Suspended)
	b.put(table.Acknowledgements, "", string(user(domain.Worker)), json.RawMessage(row))
	if task, after := b.taskOf(domain.Worker, restorereview.Suspended); before == "" || after != "" {
		t.Errorf("the task with the key %q stood under %q, and now under %q", task.Key, before, after)
	}
}

func TestAnAnswerThatIsStuckInTheOutboxIsATaskAgain(t *testing.T) {
	b := newBalai(t)
	b.handoff(referral.In, referral.Transfer, "offered", false)
	offer, _ := b.taskOf(domain.Head, tasklist.ToAnswer)
	b.put(table.Outbox, "", "1", referral.Queued{Handoff: offer.Handoff, Act: "accept", Created: now})
	_, sent := b.taskOf(domain.Head, tasklist.ToAnswer)
	b.now = now.Add(16 * time.Minute)
	if _, stuck := b.taskOf(domain.Head, tasklist.ToAnswer); sent != "" || stuck == "" {
		t.Errorf("it stands under %q at first, and then under %q", sent, stuck)
	}
}

func TestAStepThatCommitsAfterTheRefreshIsNoTask(t *testing.T) {
	b := newBalai(t)
	b.handoff(referral.In, referral.Transfer, "offered", false)
	offer, _ := b.taskOf(domain.Head, tasklist.ToAnswer)
	b.put(table.Outbox, "", "1", referral.Queued{Handoff: offer.Handoff, Act: "read", Created: now})
	_, before := b.taskOf(domain.Head, tasklist.ToAnswer)
	b.afterView = func() { b.handoff(referral.In, referral.Transfer, "accepted", false) } // the next view is that of Refresh
	if _, after := b.taskOf(domain.Head, tasklist.ToAnswer); before == "" || after != "" {
		t.Errorf("it stands under %q before the answer, and under %q after it", before, after)
	}
}
