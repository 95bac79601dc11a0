package tasklist

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/todo"
)

func TestAKeptGivesBackWhatWasRead(t *testing.T) {
	var likes likeTasks // shared by all tries, as by all cases
	rapid.Check(t, func(t *rapid.T) {
		id := domain.CaseID(rapid.SampledFrom([]string{"", "c1", strings.Repeat("ab", 16)}).Draw(t, "case"))
		text := rapid.SampledFrom([]string{"", string(id), "other", "SRK-1", "/kasus/" + string(id) + "/" + string(id), strings.Repeat("0F", 16), strings.Repeat("0f", 16)})
		moment := rapid.SampledFrom([]time.Time{
			{}, time.Unix(0, 0).UTC(), time.Date(1950, 1, 1, 0, 0, 0, 0, time.UTC), time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC),
			time.Date(2027, 1, 2, 3, 4, 5, 6, time.UTC), time.Date(2027, 1, 2, 3, 4, 5, 0, time.FixedZone("WIT", 9*3600)),
		})
		e := &entry{on: subject{id: id, changed: moment.Draw(t, "changed"), confidentiality: []domain.ConfidentialityGroup{"abh", "hiv"}}}
		for range rapid.IntRange(0, 3).Draw(t, "waits") {
			who := todo.Assignees{Roles: todo.Chiefs[:rapid.IntRange(0, 2).Draw(t, "roles")]}
			e.tasks = append(e.tasks, todo.Task{For: who, TaskItem: todo.TaskItem{
				Case: domain.CaseID(text.Draw(t, "of")), Number: text.Draw(t, "number"), Path: text.Draw(t, "path"),
				Since: moment.Draw(t, "since"), Due: moment.Draw(t, "due"),
			}})
			e.dues = append(e.dues, care.Due{ID: care.ID(text.Draw(t, "id")), Case: domain.CaseID(text.Draw(t, "of")), Number: text.Draw(t, "number")})
		}
		k := new(slabs).copy(*likes.keep(rowOf(id), e))
		got, want := fmt.Sprint(k.allTasks(), k.duesWhere(anyDue)), fmt.Sprint(e.tasks, e.dues)
		if !reflect.DeepEqual(k.on(), e.on) || got != want {
			t.Fatalf("got  %v %s\nwant %v %s", k.on(), got, e.on, want)
		}
	})
}

func TestCasesShareWhatWaitsAlike(t *testing.T) {
	var likes likeTasks
	keep := func(id domain.CaseID, opened time.Time) *kept {
		c := domain.Case{ID: id, Number: "SRK-" + string(id), State: domain.Open, Opened: opened, Changed: opened}
		return likes.keep(rowOf(id), &entry{isCase: true, on: subjectOf(c), tasks: ofCase(caseFile{Case: c, Since: opened}, nil)})
	}
	a, b := keep("c1", time.Unix(1.8e9, 0)), keep("c2", time.Unix(1.9e9, 0))
	if len(a.tasks) != 1 || a.tasks[0].like != b.tasks[0].like || a.shared != b.shared || a.rare != nil {
		t.Errorf("two cases without a worker take room twice: %+v, %+v", a, b)
	}
}
