package tasklistui

import (
	"cmp"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/sliceutil"
)

// ownDay is what the first page holds for somebody who reads no files. Each person stands in at most one list.
type ownDay struct {
	inRows map[domain.CaseID]caseload.Assisted // those who have a row of tasklist.Day

	atRisk  []caseload.Assisted // with a task; never cut
	busy    []caseload.Assisted // the others with a task, the soonest first
	idle    []caseload.Assisted
	places  []access.Workplace
	letters []letter.Dispatch
	busyCut bool // somebody with a task is in no list

	allPeople, allBusy, allTasks, allLetters int
}

// leastOwnRows are shown however many other tasks wait.
const leastOwnRows = 5

func (v *pageRequest) ownDay(listed tasklist.Day) (day ownDay, err error) {
	room := max(spareRows(listed), leastOwnRows)
	if access.ProfessionOf(v.By.Roles) != "" {
		day.places, err = v.Cases.Assistance().Workplaces(v.Ctx, v.By)
		if err != nil {
			return day, err
		}
	}
	if v.onlyAssists() {
		people, err := v.Cases.Assistance().People(v.Ctx, v.By)
		if err != nil {
			return day, err
		}
		day.addPeople(people, casesWithRow(listed), room)
	}
	if v.OnlyDispatches() {
		letters, err := v.Letters.Dispatches(v.Ctx, v.By)
		if err != nil {
			return day, err
		}
		letters = careparts.DispatchesThat(letters, false)
		day.letters, day.allLetters = sliceutil.Take(letters, room), len(letters)
	}
	return day, nil
}

func (day *ownDay) addPeople(people []caseload.Assisted, hasRow map[domain.CaseID]bool, room int) {
	day.inRows = map[domain.CaseID]caseload.Assisted{}
	var idleAtRisk []caseload.Assisted
	for _, p := range people {
		day.allTasks += len(p.Tasks)
		busy := len(p.Tasks) > 0
		if busy {
			day.allBusy++
		}
		switch {
		case hasRow[p.Case]:
			day.inRows[p.Case] = p
		case busy && p.Danger.Stands():
			day.atRisk = append(day.atRisk, p)
		case busy:
			day.busy = append(day.busy, p)
		case p.Danger.Stands():
			idleAtRisk = append(idleAtRisk, p)
		case !careparts.LivesAt(day.places, p):
			day.idle = append(day.idle, p)
		}
	}
	day.allPeople = len(people)
	slices.SortStableFunc(day.atRisk, bySoonestTask)
	slices.SortStableFunc(day.busy, bySoonestTask)
	room -= len(day.atRisk) + len(idleAtRisk)
	busyRows := max(room, leastOwnRows)
	day.busyCut = len(day.busy) > busyRows
	day.busy = sliceutil.Take(day.busy, busyRows)
	day.idle = slices.Concat(idleAtRisk, sliceutil.Take(day.idle, max(room-len(day.busy), 0)))
}

func bySoonestTask(a, b caseload.Assisted) int {
	return cmp.Or(cmp.Compare(a.Tasks[0].Due, b.Tasks[0].Due), cmp.Compare(a.Tasks[0].At, b.Tasks[0].At))
}
