package features_test

import (
	"encoding/json"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/care/shift"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// roundTime is when virtual time begins, at the balai.
const roundTime = "09:00"

// shiftBalai is a whole node with a house of two rooms, two nurses and a carer.
type shiftBalai struct {
	*nodetest.Balai
	t       *testing.T
	cluster *nodetest.Cluster
	house   care.Dormitory
	staff   map[string]access.Assignee
}

func atShiftBalai(t *testing.T, test func(*testing.T, shiftBalai)) {
	virtual.Test(t, func(t *testing.T) { test(t, furnish(t, nodetest.Start(t, nil, "TMG"))) })
}

func furnish(t *testing.T, cluster *nodetest.Cluster) shiftBalai {
	b := shiftBalai{Balai: cluster.Of("TMG"), t: t, cluster: cluster, staff: map[string]access.Assignee{}}
	b.house = b.addDormitory("Cempaka")
	b.assign(b.house.ID, b.hire("yanti", staffing.Nurse), b.hire("wulan", staffing.Nurse), b.hire("painem", staffing.Carer))
	return b
}

func (b shiftBalai) today() domain.Day { return domain.DayOf(b.Now().UTC()) }

func (b shiftBalai) hire(login string, role domain.Role) access.Assignee {
	b.staff[login] = access.Assignee{User: b.Hire(login, role, "read", "write"), As: role}
	return b.staff[login]
}

// addDormitory enters the beds of its two rooms in turns.
func (b shiftBalai) addDormitory(name string) (dormitory care.Dormitory) {
	var beds []care.Bed
	for i := range 6 {
		beds = append(beds, care.Bed{Room: []string{"A", "B"}[i%2], Name: strconv.Itoa(i)})
	}
	b.Must("head", http.MethodPost, "/houses", object{"name": name, "beds": beds}, &dormitory)
	return dormitory
}

func staffPath(place care.ID) string                  { return "/workplaces/" + string(place) + "/staff" }
func casePath(id domain.CaseID, rest string) string   { return "/cases/" + string(id) + rest }
func (b shiftBalai) dormitoryPath(rest string) string { return "/houses/" + string(b.house.ID) + rest }

func (b shiftBalai) assign(place care.ID, staff ...access.Assignee) {
	b.Must("supervisor", http.MethodPost, staffPath(place), access.NewAssignments{Staff: staff}, nil)
}

func (b shiftBalai) unassign(login string) {
	b.Must("head", http.MethodDelete, staffPath(b.house.ID)+"/"+string(b.staff[login].User), nil, nil)
}

func (b shiftBalai) admit(name string, bed int) domain.CaseID {
	id := b.Open(name, nil).ID
	b.Must("worker", http.MethodPost, casePath(id, "/stays"), care.Admission{Bed: b.house.Beds[bed].ID, From: b.today()}, nil)
	return id
}

func (b shiftBalai) caseOf(id domain.CaseID) domain.Case {
	var o struct{ Case domain.Case }
	b.Must("worker", http.MethodGet, casePath(id, ""), nil, &o)
	return o.Case
}

func (b shiftBalai) hide(id domain.CaseID) {
	b.Edit(b.caseOf(id), domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}})
}

func tablet(name string) object {
	return object{"name": name, "dose": "1 tablet", "prescriber": "dr. Laksmi", "times": []string{roundTime}}
}

// prescribe returns the round in which all is taken.
func (b shiftBalai) prescribe(id domain.CaseID, names ...string) medicines.GivenRound {
	round := medicines.GivenRound{Time: roundTime}
	for _, name := range names {
		var made struct{ ID care.ID }
		b.Must("worker", http.MethodPost, casePath(id, "/medicines"), tablet(name), &made)
		round.Doses = append(round.Doses, medicines.GivenDose{Medicine: made.ID, Step: 1, Outcome: care.DoseTaken})
	}
	return round
}

func (b shiftBalai) daysLater(days int) {
	b.SetClock(time.Duration(days) * 24 * time.Hour)
}

func (b shiftBalai) shift(login, query string) (h shift.DormitoryShift) {
	b.t.Helper()
	b.Must(login, http.MethodGet, b.dormitoryPath("/shift"+query), nil, &h)
	return h
}

// text returns an answer, or its error.
func (b shiftBalai) text(login, path string) string {
	var answer json.RawMessage
	if err := b.Do(login, http.MethodGet, path, nil, &answer); err != nil {
		return "refused"
	}
	return string(answer)
}

// wantAccess asks every call by which a member of the house's staff reaches a person.
func (b shiftBalai) wantAccess(want bool, login string, id domain.CaseID) {
	b.t.Helper()
	for _, path := range []string{"/assisted", "/assisted/" + string(id), b.dormitoryPath("/shift")} {
		if strings.Contains(b.text(login, path), string(id)) != want {
			b.t.Errorf("%s reads %s: want access to be %v", login, path, want)
		}
	}
	if !want && (b.text(login, casePath(id, "/medicines")) != "refused" || strings.Contains(b.text(login, "/errands?kind=dose"), string(id))) {
		b.t.Errorf("%s still learns of the medicines", login)
	}
}

func (b shiftBalai) wantTasks(login, kind string, want int) (tasks []todo.TaskItem) {
	b.t.Helper()
	var page tasklist.TaskItems
	b.Must(login, http.MethodGet, "/errands", nil, &page)
	for _, e := range page.Items {
		if e.Kind == kind {
			tasks = append(tasks, e)
		}
	}
	if len(tasks) != want {
		b.t.Fatalf("%s has %d tasks of the kind %q, want %d", login, len(tasks), kind, want)
	}
	return tasks
}

func (b shiftBalai) refuses(status int, login, path string, in any) {
	b.t.Helper()
	if err := b.Do(login, http.MethodPost, path, in, nil); !client.IsStatus(err, status) {
		b.t.Errorf("POST %s as %s with %+v: %v, want %d", path, login, in, err, status)
	}
}

func (b shiftBalai) post(login, path string, in any) {
	b.t.Helper()
	b.Must(login, http.MethodPost, path, in, nil)
}
