package features_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"serasi/node/care/workshop"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/batch"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
)

const (
	crowd     = 24
	mostAdded = 3 // tasks, notices and rows that one action may add for anybody
)

// A load is what one user's page of the day holds.
type load struct {
	rows  int
	kinds map[string]int // of tasks, notices and news
}

func (b batchBalai) loads() map[string]load {
	all := map[string]load{}
	for _, login := range []string{"head", "supervisor", "worker", "ayu", "dpo", "desk"} {
		var day tasklist.Day
		var tasks tasklist.TaskItems
		b.Must(login, http.MethodGet, "/day", nil, &day)
		b.Must(login, http.MethodGet, "/errands", nil, &tasks)
		kinds := map[string]int{"news": day.NewsTotal}
		for _, e := range tasks.Items {
			kinds[e.Kind]++
		}
		all[login] = load{len(day.Rows), kinds}
	}
	return all
}

// wantNoFlood allows many tasks only of the kinds that are the very work which act hands out. Even those must fold into a few rows.
func (b batchBalai) wantNoFlood(name string, act func(), work ...string) {
	b.t.Helper()
	before := b.loads()
	act()
	for login, now := range b.loads() {
		added := 0
		for kind, n := range now.kinds {
			if !slices.Contains(work, kind) {
				added += max(0, n-before[login].kinds[kind])
			}
		}
		if added > mostAdded || now.rows-before[login].rows > mostAdded {
			b.t.Errorf("%s took %s from %+v to %+v", name, login, before[login], now)
		}
	}
}

func TestNoActionOrUndoFloodsAnybody(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		ids, ayu := b.openMany(crowd), b.Hire("ayu", domain.Worker, "read")
		b.approvePlans(ids...)
		b.SetClock(time.Second) // the approvals are news from before the batches
		b.Must("head", http.MethodPost, "/partners", object{"name": "Dinsos Contoh", "kind": "dinsos"}, nil)
		var course workshop.CourseView
		details := object{"name": "Menjahit", "trade": care.Trades[0], "from": today(), "until": today().Plus(30), "places": crowd}
		b.Must("head", http.MethodPost, "/courses", details, &course)
		proposal := &batch.ProposalTerms{Programme: "PKH", Partner: "M00001", Basis: domain.ByVitalInterest, BasisWhy: "banjir"}
		closure := &care.Discharge{Reason: "meninggalkan balai tanpa izin", Outcome: "tidak"}
		inputs := map[string]batch.BatchInput{
			batch.RecordService: aid().BatchInput,
			batch.Assign:        {Workers: []domain.UserID{ayu}},
			batch.ScheduleVisit: {Visit: &batch.PlannedVisit{What: "Kunjungan", Due: today()}},
			batch.Review:        meeting(nil, ayu).BatchInput,
			batch.Propose:       {Proposal: proposal},
			batch.Enrol:         {Course: course.ID},
			batch.Close:         {Closure: closure},
		}
		work := map[string][]string{batch.Assign: {"due stage"}, batch.ScheduleVisit: {tasklist.IsDue}, batch.Close: {"due stage"}}
		for _, action := range batch.Actions {
			if action.Name == batch.Refer { // it is only previewed; package tasklist folds the tasks of the letter
				continue
			}
			login := "worker"
			if action.Permission == domain.Assign {
				login = "supervisor"
			}
			preview := b.preview(login, forCases(action.Name, ids, inputs[action.Name]), counts{batch.Ready: crowd})
			do := func() { b.press(login, "start", preview, counts{batch.Done: crowd}) }
			undo := func() { b.press(login, "undo", preview, counts{batch.TakenBack: crowd}) }
			b.wantNoFlood(action.Name, do, work[action.Name]...)
			b.wantNoFlood("the undo of "+action.Name, undo, work[action.Name]...)
		}
	})
}

func TestAnUndoIsCheckedOnceInEachUnit(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		ids := b.openMany(6)
		for i, id := range ids {
			b.Must("head", http.MethodPost, "/cases/"+string(id)+"/assign",
				nodetest.At{Version: b.caseOf(id).Version, Body: object{"lead": b.Worker(), "unit": fmt.Sprint("unit ", i%2)}}, nil)
		}
		done := b.press("worker", "start", b.preview("worker", aid(ids...), counts{batch.Ready: 6}), counts{batch.Done: 6})
		b.press("worker", "undo", done, counts{batch.TakenBack: 6})
		var tasks tasklist.TaskItems
		b.Must("head", http.MethodGet, "/errands?kind=retraction+review", nil, &tasks)
		if len(tasks.Items) != 2 {
			t.Errorf("the head is to check %+v, want one case of each unit", tasks.Items)
		}
	})
}

func TestNoImportOrUndoFloodsAnybody(t *testing.T) {
	atBatchBalai(t, func(_ *testing.T, b batchBalai) {
		b.Hire("ayu", domain.Worker, "read")
		register := "Nama;L/P\n"
		for i := range crowd {
			register += fmt.Sprintf("%c%cwarni %c%csari;P\n", 'A'+i, 'a'+i*7%26, 'Z'-i, 'a'+i*11%26)
		}
		upload := b.Upload(register)
		b.wantNoFlood("an import", func() { upload = b.RunImport(upload) }, tasklist.NoWorker)
		if n := len(b.Cases()); n != crowd {
			b.t.Fatalf("the import has opened %d cases", n)
		}
		b.wantNoFlood("its undo", func() {
			b.Must("head", http.MethodPost, "/imports/"+string(upload.ID)+"/undo", nodetest.At{Version: upload.Version}, nil)
			b.Imported(upload.ID)
		})
	})
}

func TestAClosedDayGivesOneNoticeForManyVisits(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		b.Hire("ayu", domain.Worker, "read")
		day := care.DefaultCalendar().After(today().Plus(7), 0)
		visit := batch.BatchInput{Visit: &batch.PlannedVisit{What: "Kunjungan", Due: day, At: "09:00"}}
		preview := b.preview("worker", forCases(batch.ScheduleVisit, b.openMany(crowd), visit), counts{batch.Ready: crowd})
		b.press("worker", "start", preview, counts{batch.Done: crowd})
		var calendar client.Calendar
		b.Must("head", http.MethodGet, "/calendar", nil, &calendar)
		closed := object{"holidays": []care.Holiday{{Day: day, Name: "Hari jadi", Kind: "libur balai"}}, "deadlines": calendar.Deadlines}
		b.wantNoFlood("closing a day", func() {
			b.Must("head", http.MethodPut, "/calendar", nodetest.At{Version: calendar.Version, Body: closed}, nil)
		})
		if got := b.loads()["worker"].kinds; got["notice closed day"] != 1 {
			t.Errorf("the worker has %v, want one notice", got)
		}
	})
}
