package integration_test

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

func (m groupMove) adults(n int) (ids []domain.CaseID) {
	for i := range n {
		ids = append(ids, m.person(fmt.Sprintf("Warga %c", 'A'+i), 20+2*i))
	}
	return ids
}

func (m groupMove) addBeds(n int) (ids []string) {
	m.Helper()
	plan := client.HousePlan{Name: "Melati"}
	for i := range n {
		plan.Beds = append(plan.Beds, client.Bed{Name: strconv.Itoa(i + 1)})
	}
	house, err := m.to.As("head").AddHouse(m.Context(), plan)
	m.ok(nil, err)
	for _, bed := range house.Beds {
		ids = append(ids, bed.ID)
	}
	return ids
}

func (m groupMove) wantFree(want int) {
	m.Helper()
	vacancies, err := m.to.As("head").GetVacancies(m.Context())
	m.ok(nil, err)
	profile, err := m.to.As("head").OwnProfile(m.Context())
	if err != nil || vacancies.Free != want || profile.Places[0].Free != want {
		m.Errorf("want %d free beds; the bed plan has %+v and the directory %+v, %v", want, vacancies, profile.Places, err)
	}
}

// wantTasks checks kind and count of the tasks about handoffs, and returns the key of the last.
func (m groupMove) wantTasks(b *nodetest.Balai, login string, want ...string) (key string) {
	m.Helper()
	page, err := b.As(login).ListErrands(m.Context(), client.ListErrandsQuery{})
	var got []string
	for _, e := range page.Items {
		if e.Handoff != "" {
			got, key = append(got, fmt.Sprint(e.Kind, " ", e.Count)), e.Key
		}
	}
	if err != nil || !slices.Equal(got, want) {
		m.Errorf("%s at %s has the tasks %q, want %q: %v", login, b.Code, got, want, err)
	}
	return key
}

func (m groupMove) wantLetters(b *nodetest.Balai, numbers, sheets int) {
	m.Helper()
	register, err := b.As("head").LetterRegister(m.Context(), client.LetterRegisterQuery{})
	seen := map[string]bool{}
	for _, e := range register.Items {
		seen[e.Number] = true
	}
	if err != nil || len(seen) != numbers || len(register.Items) != sheets {
		m.Fatalf("%s has %d sheets under the numbers %v, want %d under %d: %v", b.Code, len(register.Items), seen, sheets, numbers, err)
	}
	last := register.Items[sheets-1]
	v, err := b.As("head").VerifyLetter(m.Context(), client.VerifyLetterInput{Code: last.Code, Number: last.Number})
	if err != nil || !v.Here {
		m.Errorf("the last sheet is %+v, %v", v, err)
	}
}

func TestAGroupIsOneTaskOneNumberAndOneCountOfBeds(t *testing.T) {
	long.Test(t)
	runGroupMove(t, func(m groupMove) {
		m.addBeds(24)
		made := m.offer(m.adults(22)...)
		id, bus := made[0].Group, made[:21]
		m.wantLetters(m.from, 1, 22)
		m.wantTasks(m.to, "head", "answer 22")
		m.accept(id, made...)
		m.wantFree(2)
		m.ok(nil, m.to.As("head").AcknowledgeErrand(m.Context(), m.wantTasks(m.to, "head", "bed ahead 22")))
		m.wantTasks(m.to, "head", "travels 22") // nobody leaves the list before the handover

		m.wantTasks(m.from, "worker", "journey 22")
		plan := stepFor(groupEscort, made...)
		plan.When = time.Now().Add(time.Hour)
		for range 2 {
			m.ok(m.from.As("worker").PlanGroup(m.Context(), id, plan))
		}
		if notes := m.from.Handoff(made[0].ID).Notes; len(notes) != 1 || notes[0].Escort != "Pak Darto" {
			m.Errorf("the plan is %+v", notes)
		}
		m.wantTasks(m.from, "head", "journey out 22")
		m.depart(id, bus...)
		m.wantFree(2)
		m.receive(id, bus...)
		m.wantFree(2)
		m.wantLetters(m.to, 2, 43)
		if board, err := m.to.As("head").ListHouses(m.Context()); err != nil || len(board.Unhoused) != 21 {
			m.Errorf("%d people are listed without a bed: %v", len(board.Unhoused), err)
		}
		if stayed, err := m.from.Case(made[21].Case); err != nil || stayed.Case.State != domain.OnOffer {
			m.Errorf("the one who missed the bus is %s: %v", stayed.Case.State, err)
		}
	})
}

func TestAGroupKeepsItsTaskWhileItsMembersChange(t *testing.T) {
	long.Test(t)
	runGroupMove(t, func(m groupMove) {
		made := m.offer(m.adults(3)...)
		key := m.wantTasks(m.to, "head", "answer 3")
		tasks, err := m.to.As("head").ListErrands(m.Context(), client.ListErrandsQuery{})
		m.ok(nil, err)
		task, _ := domain.First(tasks.Items, func(e client.Errand) bool { return e.Key == key })
		first, _ := domain.First(made, func(h referral.Handoff) bool { return string(h.ID) == task.Handoff })
		m.accept(first.Group, first)
		tasks, err = m.to.As("head").ListErrands(m.Context(), client.ListErrandsQuery{})
		m.ok(nil, err)
		if task, _ = domain.First(tasks.Items, func(e client.Errand) bool { return e.Key == key }); task.Count != 2 {
			m.Errorf("the other two have a new task: %+v", tasks.Items)
		}
	})
}

func TestAGroupStepSurvivesADoubleClickAndACrash(t *testing.T) {
	long.Test(t)
	runGroupMove(t, func(m groupMove) {
		made := m.offer(m.adults(4)...)
		id, head := made[0].Group, m.to.As("head")
		var clicks sync.WaitGroup
		for range 2 {
			clicks.Go(func() {
				if _, err := head.AnswerGroup(m.Context(), id, stepFor(client.Said{}, made...)); err != nil {
					m.Error(err)
				}
			})
		}
		clicks.Wait()
		m.wait("accepted", made...)

		crash := func(b *nodetest.Balai, point string, pass int, phase string, all client.Said) {
			trap := m.c.CrashAt(point, []int{pass}, nil, b)
			_ = b.Do("head", http.MethodPost, "/groups/"+id+"/"+phase, stepFor(all, made...), nil) // the answer may be lost
			m.c.WaitFor("the crash", trap.Sprung)
			m.c.Kill(string(b.Code))
			b.Start()
		}
		crash(m.from, "act.queued", 1, "departure", groupEscort)
		m.wait("departed", made...)
		m.depart(id, made...)
		crash(m.to, "outbox.after-send", 2, "arrival", groupArrival)
		m.receive(id, made...)
		for _, h := range made {
			if talk := m.from.Handoff(h.ID).Talk; len(talk) != 1 {
				m.Errorf("the sender has %d handover records", len(talk))
			}
		}
		m.wantLetters(m.to, 2, 8)
	})
}

func TestARefusalOfAGroupSaysWhomItConcerns(t *testing.T) {
	long.Test(t)
	runGroupMove(t, func(m groupMove) {
		ids := m.adults(5)
		elsewhere := m.from.Offer(ids[0], "PLU", nil)
		m.from.Must("head", http.MethodPut, "/cases/"+string(ids[1])+"/restriction", map[string]string{"why": "diminta oleh orangnya"}, nil)
		offer := map[string]any{"kind": "transfer", "cases": ids[:3], "to": "KPG", "reason": "banjir", "wanted": "tempat"}
		for _, err := range []error{
			m.from.Do("worker", http.MethodPost, "/prepared", map[string]any{"offer": offer, "ask": true}, nil),
			m.from.Do("head", http.MethodPost, "/groups", offer, nil),
		} {
			m.refused(err, "cases."+string(ids[0]), "withdraw that offer", "cases."+string(ids[1]), "lift that", "grounds."+string(ids[2]))
			if strings.Contains(err.Error(), "Warga") {
				m.Errorf("the error has a name: %v", err)
			}
		}

		made := m.offer(ids[2:]...)
		answer := func(login string, step client.GroupStep) error {
			_, err := m.to.As(login).AnswerGroup(m.Context(), made[0].Group, step)
			return err
		}
		m.refused(answer("head", stepFor(client.Said{}, made[0], elsewhere)), "not in this group")
		m.refused(answer("head", stepFor(client.Said{}, made[0], made[0])), "twice")
		m.refused(answer("worker", stepFor(client.Said{}, made...)), "")
		m.from.Act(made[2].ID, "withdraw", client.Said{Reason: "rencana berubah"})
		m.wait("withdrawn", made[2])
		m.refused(answer("head", stepFor(client.Said{}, made...)), "people."+string(made[2].ID), "withdrawn")
		if h := m.to.Handoff(made[0].ID); h.Stage != "offered" || h.Pending != "" {
			m.Errorf("a refused answer was taken in part: %+v", h)
		}
	})
}
