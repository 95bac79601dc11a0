package caseload_test

import (
	"path"
	"slices"
	"strconv"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/testdata/long"
)

// A diligentWorker does each task on the day on which it is due, and counts the forms. Services are not among them.
type diligentWorker struct {
	*ward
	meets    bool // a weekly meeting reviews the plans of the week
	beds     []care.Bed
	admitted int
	atHome   []domain.CaseID // the clients who will leave, in that order
	forms    map[string]int
}

func TestFiftyFourClientsTakeAboutOneFormADay(t *testing.T) {
	long.Test(t)
	for name, row := range map[string]struct {
		meets bool
		most  float64
	}{"a weekly meeting": {true, 1.35}, "each review alone": {false, 2.3}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := &diligentWorker{ward: newWard(t, "SRK"), meets: row.meets, forms: map[string]int{}}
			dormitory := care.Dormitory{Name: "Melati"}
			for i := range 9 {
				dormitory.Beds = append(dormitory.Beds, care.Bed{Name: strconv.Itoa(i + 1)})
			}
			w.beds = surely(w.Care().PutDormitory(ctx, w.head, 0, dormitory)).Beds
			for range 53 { // the ward has the first
				w.admit()
				w.work(2)
			}
			w.work(130) // until the first paperwork of those is over
			w.workMonths(4)
			clear(w.forms)
			workingDays, total := w.workMonths(6), 0
			for _, n := range w.forms {
				total += n
			}
			perDay := float64(total) / float64(workingDays)
			t.Logf("%.2f forms a day: %v in %d working days", perDay, w.forms, workingDays)
			if perDay > row.most || w.forms["review"] < 3*5 {
				t.Errorf("want at most %.2f forms a day, and monthly reviews of the three people at risk", row.most)
			}
		})
	}
}

func (w *diligentWorker) today() domain.Day { return domain.DayOf(w.now().In(wib)) }

// admit gives every sixth person a bed. Three people are at risk.
func (w *diligentWorker) admit() {
	w.c = w.open(w.lead, domain.Intake{})
	w.forms["registration"]++
	switch w.admitted++; {
	case w.admitted%6 == 1 && len(w.beds) > 0:
		surely(w.Care().Admit(ctx, w.lead, w.c.ID, care.Admission{Bed: w.beds[0].ID, From: w.today()}))
		w.beds = w.beds[1:]
		w.forms["bed"]++
	case w.admitted%18 == 2 && w.admitted < 54:
		w.assess("rencana")
	default:
		w.atHome = append(w.atHome, w.c.ID)
	}
}

func (w *diligentWorker) discharge() {
	c := surely(w.Get(ctx, w.lead, w.atHome[0])).Case
	w.atHome = w.atHome[1:]
	ending := care.Discharge{Reason: "tujuan tercapai", Outcome: "tercapai", Destination: "rumah", After: "Puskesos"}
	surely(w.Care().Discharge(ctx, w.lead, c.ID, c.Version, ending))
	w.forms["termination"]++
}

// workMonths lets one client leave and one come in each.
func (w *diligentWorker) workMonths(n int) (workingDays int) {
	for range n {
		w.discharge()
		w.admit()
		workingDays += w.work(30)
	}
	return workingDays
}

func (w *diligentWorker) work(days int) (workingDays int) {
	calendar := surely(w.Care().Calendar(ctx, w.lead))
	for range days {
		if calendar.Works(w.today()) {
			workingDays++
			w.workOneDay(calendar.After(w.today().Plus(1), 0))
		}
		w.passDays(1)
	}
	return workingDays
}

// workOneDay leaves nothing that would be late on the next working day.
func (w *diligentWorker) workOneDay(next domain.Day) {
	if w.meets && w.now().In(wib).Weekday() == time.Wednesday {
		w.meet()
	}
	for _, e := range surely(w.taskIndex.TaskItems(ctx, w.lead, tasklist.TaskQuery{})).Items {
		if e.Due.Before(next.In(wib)) {
			w.forms[w.do(e)]++
		}
	}
}

func (w *diligentWorker) confer(id domain.CaseID) {
	c := care.Conference{Day: w.today(), People: []care.Participant{{Role: "psikolog", Name: "Contoh"}}, Decisions: "Dilanjutkan"}
	ok(w.t, w.Care().Confer(ctx, w.lead, id, c, nil))
}

// meet does what the action "review" of package batch does.
func (w *diligentWorker) meet() {
	dues := surely(w.Care().Tasks(ctx, w.lead, care.TaskQuery{Kind: care.DueReview, Within: 7})).Items
	dues = slices.DeleteFunc(dues, func(d care.Due) bool { return d.AtRisk })
	for _, d := range dues {
		w.confer(d.Case)
	}
	w.forms["meeting"] += min(len(dues), 1)
}

// do ends a task, and returns the name of its form.
func (w *diligentWorker) do(e todo.TaskItem) string {
	switch e.Kind {
	case "due stage":
		return w.finishStage(e.Case, e.Stage)
	case "due review":
		surely(w.Care().FinishTask(ctx, w.lead, e.Case, care.ID(path.Base(e.Form)), ""))
		return "review"
	case "due goal":
		plan := surely(w.Care().File(ctx, w.lead, e.Case, care.PartPlan)).Plan.Current
		goal, _ := domain.First(plan.Data.Goals, func(g care.Goal) bool { return g.Outcome == "" })
		surely(w.Care().EndGoal(ctx, w.lead, e.Case, plan.Version, goal.ID, care.GoalResult{Outcome: "sebagian"}))
		return "result of a goal"
	case "due aftercare":
		month := surely(strconv.Atoi(e.Form[len(e.Form)-1:]))
		surely(w.Care().Visits.Add(ctx, w.lead, e.Case, care.Visit{Day: w.today(), Way: "telepon", Month: month, Condition: "sehat"}))
		return "aftercare"
	case tasklist.Resting:
		surely(w.AddNote(ctx, w.lead, e.Case, domain.Note{Kind: "progress", Text: "sehat"}))
		return "note"
	case tasklist.ToProtect:
		complete(w.t, w.desk, e.Case, forms.SafetyPlan)
		return "safety plan"
	}
	w.t.Fatalf("the worker does not know the task %q", e.Kind)
	return ""
}

func (w *diligentWorker) finishStage(id domain.CaseID, stage domain.Stage) string {
	switch stage {
	case domain.Access:
		surely(w.AddNote(ctx, w.lead, id, domain.Note{Kind: "rapid assessment", Text: "aman"}))
		return "rapid assessment"
	case domain.Agreement:
		consent := domain.Consent{Scope: domain.ForProcessing, Purpose: "layanan", How: "written", GivenBy: "person"}
		surely(w.AddConsent(ctx, w.lead, id, consent))
		return "consent"
	case domain.Assessment:
		assessed(w.t, w.desk, id)
		w.forms["assessment"]++
		w.confer(id)
		return "conference"
	default:
		goal := aGoal()
		goal.Base, goal.From, goal.Until = "keluarga", w.today(), w.today().Months(3)
		plan := surely(w.Care().SendPlan(ctx, w.lead, id, 0, care.PlanHead{WithPerson: true}, []care.Goal{goal, goal}))
		surely(w.Care().ApprovePlan(ctx, w.chief, id, plan.Version))
		return "plan"
	}
}
