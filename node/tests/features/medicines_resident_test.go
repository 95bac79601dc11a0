package features_test

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// jan is a time in January 2027 at the balai. The 4th is a Monday, and the 32nd is 1 February.
func jan(day, hour, minute int) time.Time {
	return time.Date(2027, 1, day, hour, minute, 0, 0, time.FixedZone("WIB", 7*3600))
}

// A resident is a case on a whole node. Its lead is "worker".
type resident struct {
	*nodetest.Balai
	t     *testing.T
	id    domain.CaseID
	house care.Dormitory
}

// withResident begins on the 2nd at 05:00.
func withResident(t *testing.T, test func(resident)) {
	virtual.TestAt(t, jan(2, 5, 0), func(t *testing.T) { test(firstResident(t, nodetest.Start(t, nil, "TMG").Of("TMG"))) })
}

func firstResident(t *testing.T, b *nodetest.Balai) resident {
	r := resident{Balai: b, t: t}
	var beds []care.Bed
	for i := range 20 {
		beds = append(beds, care.Bed{Name: strconv.Itoa(i)})
	}
	b.Must("head", http.MethodPost, "/houses", object{"name": "Cempaka", "beds": beds}, &r.house)
	return r.neighbour(0)
}

func (r resident) neighbour(bed int) resident {
	r.id = r.Open(fmt.Sprintf("Warga %c Contoh", 'A'+bed), nil).ID
	r.post("/stays", care.Admission{Bed: r.house.Beds[bed].ID, From: "2027-01-02"}, nil)
	return r
}

func (r resident) path(rest string) string { return "/cases/" + string(r.id) + rest }
func (r resident) clock(to time.Time)      { r.SetClock(time.Until(to)) }

func (r resident) post(path string, in, out any) {
	r.t.Helper()
	r.Must("worker", http.MethodPost, r.path(path), in, out)
}

func (r resident) refuses(status int, login, path string, in any) {
	r.t.Helper()
	if err := r.Do(login, http.MethodPost, path, in, nil); !client.IsStatus(err, status) {
		r.t.Errorf("POST %s with %+v: %v, want %d", path, in, err, status)
	}
}

func (r resident) assign(login string, role domain.Role) access.Assignee {
	one := access.Assignee{User: r.Hire(login, role, "read", "write"), As: role}
	r.Must("head", http.MethodPost, r.staffPath(), access.NewAssignments{Staff: []access.Assignee{one}}, nil)
	return one
}

func (r resident) staffPath() string { return "/workplaces/" + string(r.house.ID) + "/staff" }

func (r resident) rollCall(state string) {
	changes := []object{{"case": r.id, "state": state}}
	r.Must("worker", http.MethodPost, "/houses/"+string(r.house.ID)+"/roll-call", object{"changes": changes}, nil)
}

// order takes further fields as pairs.
func order(name, dose, times string, more ...any) object {
	o := object{"name": name, "dose": dose, "prescriber": "dr. Laksmi", "times": strings.Fields(times)}
	for ; len(more) > 0; more = more[2:] {
		o[more[0].(string)] = more[1]
	}
	return o
}

func (r resident) add(order any) care.ID {
	r.t.Helper()
	var made medchart.Step
	r.post("/medicines", order, &made)
	return made.ID
}

// step sends the next step of a line: "" for a change, "/stop", "/continue" or "/confirm".
func (r resident) step(line care.ID, kind string, body any) {
	r.t.Helper()
	head, _ := domain.First(r.chart("").List, func(s medchart.Step) bool { return s.Data.Line == line })
	method := http.MethodPost
	if kind == "" {
		method = http.MethodPut
	}
	r.Must("worker", method, r.path("/medicines/"+string(line)+kind), nodetest.At{Version: head.Data.Step, Body: body}, nil)
}

func (r resident) setAllergies(body object) {
	r.t.Helper()
	at := nodetest.At{Body: body}
	if listed := r.chart("").Listed; listed != nil {
		at.Version = listed.Step
	}
	r.Must("worker", http.MethodPut, r.path("/allergies"), at, nil)
}

func (r resident) write(in medicines.NewDose) (slot care.Slot) {
	r.t.Helper()
	r.post("/doses", in, &slot)
	return slot
}

func taken(line care.ID, clock string) medicines.NewDose {
	return medicines.NewDose{Medicine: line, Time: clock, Outcome: care.DoseTaken}
}

func (r resident) chart(day domain.Day) medicines.MedicineChart { return r.chartOf("worker", day) }

func (r resident) chartOf(login string, day domain.Day) (chart medicines.MedicineChart) {
	r.t.Helper()
	r.Must(login, http.MethodGet, r.path("/medicines?day="+string(day)), nil, &chart)
	return chart
}

func (r resident) same(got any, want string) {
	r.t.Helper()
	if fmt.Sprint(got) != want {
		r.t.Errorf("got  %v\nwant %s", got, want)
	}
}

// wantDoses compares the days from first to last. Each dose has its day, time and amount.
func (r resident) wantDoses(first, last int, want string) {
	r.t.Helper()
	var doses []string
	for day := first; day <= last; day++ {
		for _, row := range r.chart(domain.DayOf(jan(day, 0, 0))).Rows {
			for _, s := range row.Slots {
				if s.State != care.DoseBefore {
					doses = append(doses, strings.Replace(s.At.Format("2 Jan 15:04 "), " Jan", "", 1)+s.Dose)
				}
			}
		}
	}
	r.same(strings.Join(doses, ", "), want)
}

// wantOpen compares the open doses, the newest first. One without holds is offered.
func (r resident) wantOpen(want string) {
	r.t.Helper()
	var doses []string
	for _, s := range r.chart("").OpenDoses {
		doses = append(doses, fmt.Sprint(s.At.Format("2 15:04 "), s.Holds))
	}
	r.same(strings.Join(doses, ", "), want)
}

func (r resident) tasks(login, kind string) (tasks []todo.TaskItem) {
	var page tasklist.TaskItems
	r.Must(login, http.MethodGet, "/errands", nil, &page)
	for _, e := range page.Items {
		if e.Kind == kind {
			tasks = append(tasks, e)
		}
	}
	return tasks
}
