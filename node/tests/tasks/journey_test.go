package tasks_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
)

const finalWords = "final dan tidak dapat dibatalkan"

// A journey is a resident of SRK with insulin that is due, whom MGL has accepted.
type journey struct{ *world }

func newJourney(t *testing.T) journey { return journeyIn(newWorld(t)) }

func journeyIn(w *world) journey {
	j := journey{w}
	j.vars["firstDose"] = j.expand("$clock")
	j.newRound(firstTime)
	j.meetPerson(firstTime)
	j.must(`head: POST /houses {"name":"Wisma","beds":[{"name":"1"}]} -> house=id bed=beds.0.id`)
	j.must(startingStates["accepted"]...)
	return j
}

func (j journey) must(steps ...string) {
	j.T.Helper()
	if err := j.doAll(steps); err != nil {
		j.T.Fatal(err)
	}
}

// offering returns the balai that offer the dose now.
func (j journey) offering() (codes []string) {
	j.T.Helper()
	for code, id := range map[string]string{"SRK": j.vars["case"], "MGL": j.vars["there"]} {
		var chart any
		if _, err := j.user("worker@"+code).call("GET", "/cases/"+id+"/medicines", "", "", &chart); err != nil {
			j.T.Fatal(err)
		}
		seen := view{}
		seen.add("", chart, nil)
		for value := range seen {
			if strings.HasSuffix(value, ".offered = true") && !slices.Contains(codes, code) {
				codes = append(codes, code)
			}
		}
	}
	return codes
}

// awaitOffer fails if both balai offer the dose at any time before only one does. "" stands for neither.
func (j journey) awaitOffer(at string) {
	j.T.Helper()
	var codes []string
	for range 600 {
		if codes = j.offering(); len(codes) > 1 {
			j.T.Fatal("both balai offer the dose")
		}
		if strings.Join(codes, "") == at {
			return
		}
		virtual.Sleep(250 * time.Millisecond)
	}
	j.T.Fatalf("the dose is offered at %v, and not at %q", codes, at)
}

func (j journey) wantPage(login, path string, words ...string) {
	j.T.Helper()
	u := j.user(login)
	err := eventually(func() error {
		if err := u.get(j.expand(path)); err != nil {
			return err
		}
		for _, word := range words {
			if !strings.Contains(dom.Text(u.page), j.expand(word)) {
				return u.explain(fmt.Errorf("the page lacks %q", word))
			}
		}
		return nil
	})
	if err != nil {
		j.T.Fatal(err)
	}
}

func TestADisputedArrivalNeverOffersADoseAtBothBalai(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.awaitOffer("SRK")
		if err := j.doAll([]string{"worker@MGL: form /rujukan/$handoff/tiba"}); !strings.Contains(fmt.Sprint(err), "belum mencatat") {
			t.Fatalf("an arrival without a departure is not asked about: %v", err)
		}
		j.must("worker@MGL: form /rujukan/$handoff/tiba sure=1", "head: GET /handoffs/$handoff -> arrived=arrived")
		j.wantPage("worker", "/wisma/$house/obat", "$name", "Apakah PM ini masih di sini?")
		j.wantPage("worker", "/", "apakah PM masih di sini?")

		j.Cut("MGL")
		j.must("worker: form /wisma/$house/obat")
		virtual.Sleep(time.Minute)
		j.wantPage("worker", "/wisma/$house/obat", "Kedatangan disanggah")
		if slices.Contains(j.offering(), "SRK") {
			t.Fatal("the sender offers the dose before the destination has heard")
		}
		j.Heal("MGL")
		j.awaitOffer("SRK")
	})
}

func TestThePersonTravelsAfterADepartureWasTakenBack(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must("head: POST /handoffs/$handoff/depart {}", "head@MGL: GET /handoffs/$handoff -> stage==departed")
		j.awaitOffer("")
		j.Cut("MGL") // taking it back needs neither the other balai nor a majority
		j.must("worker: form /rujukan/$handoff/salah-berangkat")
		j.awaitOffer("SRK")
		j.Heal("MGL")
		j.must(
			"head@MGL: GET /handoffs/$handoff -> stage==accepted",
			`worker: POST /cases/$case/doses {"medicine":"$insulin","time":"$firstDose","outcome":"taken"}`,
			`head: POST /handoffs/$handoff/depart {"form":{"handedBy":"Pak Budi"}} -> stage==departed`,
			"head@MGL: GET /handoffs/$handoff -> stage==departed talk.last.form.handedBy==Pak+Budi",
		)
		j.wantPage("worker@MGL", "/rujukan/$handoff/serah-terima", "$name", finalWords)
		j.must("worker@MGL: form /rujukan/$handoff/serah-terima", "head: GET /handoffs/$handoff -> stage==received")
		j.wantPage("worker@MGL", "/kasus/$there/obat", "Insulin", "Diberikan")
		_, err := j.user("head").call("POST", j.expand("/handoffs/$handoff/notes"), `{"kind":"not-departed"}`, "", new(any))
		if err == nil {
			t.Error("a departure is taken back after the handover")
		}
		j.Check()
	})
}

func TestAHandoverWithoutADepartureTellsTheSender(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must("worker@MGL: form /rujukan/$handoff/serah-terima sure=1", "head: GET /handoffs/$handoff -> stage==received")
		j.must("head: task no departure")
	})
}

func TestFinalActionsSaySo(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.wantPage("head", "/rujukan/$handoff/batalkan", "$name", finalWords)
		j.newRound(firstTime)
		j.meetPerson(firstTime)
		j.must(startingStates["accepted"][len(becomesResident)], "head@MGL: GET /handoffs/$handoff -> stage==offered")
		j.wantPage("head", "/rujukan/$handoff/tarik", "$name", finalWords)
		j.wantPage("head@MGL", "/rujukan/$handoff", finalWords)
		if u := j.user("head@MGL"); strings.Contains(dom.Text(u.page), j.vars["name"]) {
			t.Error(u.explain(errors.New("the destination reads the name before it has accepted")))
		}
	})
}

func TestADeathBeforeTheStayIsAskedAbout(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		const death = "worker: page /kasus/$case/kematian day.d=1 day.m=3 day.y=2018"
		if err := j.doAll([]string{death}); !strings.Contains(fmt.Sprint(err), "sesudah tanggal itu") {
			t.Fatalf("it is not asked about: %v", err)
		}
		j.must(death+" sure=1", "worker: GET /cases/$case -> case.died==2018-03-01")
	})
}

func TestAnArrivalOrADeathThatTheSenderCannotHearOfIsPhoned(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.Cut("MGL")
		j.must(arrives)
		virtual.Sleep(2 * time.Minute)
		j.wantTasks("worker@MGL", "note unheard", 1)
		j.Heal("MGL")
		j.wantTasks("worker@MGL", "note unheard", 0)

		j.Cut("MGL")
		j.wantTasks("head@MGL", "handover", 1)
		j.must(`worker@MGL: POST /cases/$there/death {"day":"$today"}`)
		j.wantTasks("head@MGL", "death tell", 1)
		j.wantTasks("head@MGL", "handover", 0)
	})
}

func TestNobodyIsAskedToCheckTheChartOfTheDead(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must(arrives, `worker: POST /cases/$case/medicines/$insulin/stop@1 {"why":"hasil laboratorium"}`)
		j.wantTasks("worker@MGL", "removed medicine", 1)
		j.must(`worker@MGL: POST /cases/$there/death {"day":"$today"}`)
		j.wantTasks("worker@MGL", "removed medicine", 0)
		j.must(`worker@MGL: POST /cases/$there/death/take-back {"why":"salah orang yang dicatat"}`)
		j.wantTasks("worker@MGL", "removed medicine", 1)
	})
}

func TestAStopThatComesDuringAMistakenDeathIsToldAfterwards(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must(arrives, `worker@MGL: POST /cases/$there/death {"day":"$today"}`,
			`worker: POST /cases/$case/medicines/$insulin/stop@1 {"why":"hasil laboratorium"}`,
			`worker@MGL: GET /cases/$there/medicines -> list.0.data.stopped==hasil+laboratorium`)
		j.wantTasks("worker@MGL", "removed medicine", 0)
		j.must(`worker@MGL: POST /cases/$there/death/take-back {"why":"salah orang yang dicatat"}`)
		j.wantTasks("worker@MGL", "removed medicine", 1)
	})
}

func (j journey) wantTasks(login, kind string, want int) {
	j.T.Helper()
	err := eventually(func() error {
		list, err := j.user(login).tasksOf(kind)
		if err == nil && len(list) != want {
			return fmt.Errorf("%s has %d tasks %q, want %d", login, len(list), kind, want)
		}
		return err
	})
	if err != nil {
		j.T.Fatal(err)
	}
}
