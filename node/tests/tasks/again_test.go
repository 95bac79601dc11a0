package tasks_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/nodetest/virtual"
)

const (
	agreesToService = `worker: POST /cases/$case/consents {"scope":"processing","purpose":"layanan","givenBy":"person","how":"spoken"}` +
		` -> consent=id`
	restriction = `/restriction {"why":"diminta oleh PM sendiri"}`
)

// stillShow also looks a minute later, when each balai has had the other's answer.
func (j journey) stillShow(want string) {
	j.T.Helper()
	first := j.bothShow(want)
	virtual.Sleep(time.Minute)
	if err := errors.Join(first, j.bothShow(want)); err != nil {
		j.T.Fatal(err)
	}
}

func TestANewReferralUndoesADeathThatWasTakenBack(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must(`worker: POST /cases/$case/death {"day":"$today"}`)
		j.stillShow("Insulin 10 unit; dead")
		j.awaitOffer("")
		j.must("head: GET /handoffs/$handoff -> stage==accepted")
		if err := errors.Join(j.awaitTask("head", "death tell"), j.awaitTask("head@MGL", "death tell")); err != nil {
			t.Fatal(err)
		}
		j.must(cancels...)
		j.must(`worker: POST /cases/$case/death/take-back {"why":"salah orang yang dicatat"}`)
		j.must(refers...)
		j.must(arrives)
		j.stillShow("Insulin 10 unit")
	})
}

func TestANewReferralUndoesARefusalThatWasTakenBack(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must(agreesToService, `worker: POST /cases/$case/consents `+
			`{"scope":"processing","refused":true,"purpose":"layanan","givenBy":"person","how":"spoken"} -> refusal=id`)
		j.stillShow("Insulin 10 unit; consent withdrawn; consent withdrawn")
		j.must(cancels...)
		j.must(`worker: POST /cases/$case/retractions {"entry":"$refusal","reason":"wrong-person"}`, "supervisor: task retraction confirm")
		j.must(refers...)
		j.stillShow("Insulin 10 unit; consent holds; consent in error")
	})
}

func TestANewReferralLiftsOnlyItsSendersRestriction(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must("head: PUT /cases/$case"+restriction, "head@MGL: GET /cases/$there/restriction -> from==SRK")
		j.must(cancels[1:]...)
		j.must("head: DELETE /cases/$case/restriction")
		j.must(refers...)
		virtual.Sleep(time.Minute)
		if err := j.doAll([]string{"head@MGL: GET /cases/$there/restriction"}); !strings.Contains(fmt.Sprint(err), "404") {
			t.Fatalf("the restriction stays: %v", err)
		}

		j.must(cancels...)
		j.must("head@MGL: PUT /cases/$there"+restriction, "after 1m", "head: DELETE /cases/$case/restriction")
		j.must(refers...)
		j.must("after 1m", "head@MGL: GET /cases/$there/restriction -> from== since=since")
	})
}

func TestARestoredNodeRelearnsWhatItTookBack(t *testing.T) {
	slips := map[string][]string{
		"SRK": {"head: POST /handoffs/$handoff/depart {}", "head@MGL: GET /handoffs/$handoff -> stage==departed"},
		"MGL": {arrives, "head: GET /handoffs/$handoff -> arrived=arrived"},
	}
	takeBack := map[string]string{
		"SRK": "worker: form /rujukan/$handoff/salah-berangkat",
		"MGL": "worker@MGL: form /rujukan/$handoff/salah-tiba",
	}
	isHome := []string{
		"head: GET /handoffs/$handoff -> stage==accepted arrived==",
		"head@MGL: GET /handoffs/$handoff -> stage==accepted arrived== copy.state==current",
	}
	virtual.Each(t, []string{"SRK", "MGL"}, func(t *testing.T, code string) {
		j := journeyIn(newWorldForRestore(t))
		j.must(slips[code]...)
		backup := j.Of(code).Backup()
		j.must(takeBack[code])
		j.must(isHome...)
		j.restoreFrom(code, backup)
		j.must(isHome...)
		j.awaitOffer("SRK")
	})
}

func TestAConsentInErrorIsNoWithdrawalAfterARestore(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := journey{newWorldForRestore(t)}
		j.newRound(firstTime)
		j.meetPerson(firstTime)
		j.must(agreesToService, `worker: POST /cases/$case/consents `+
			`{"scope":"photo","purpose":"arsip","givenBy":"person","how":"spoken"} -> photo=id`)
		backup := j.Of("SRK").Backup()
		j.must(
			`worker: POST /cases/$case/retractions {"entry":"$consent","reason":"wrong-person"}`,
			`worker: POST /cases/$case/consents/$photo/withdraw`,
			`worker: POST /cases/$case/retractions {"entry":"$photo","reason":"wrong-content"}`,
		)
		j.restoreFrom("SRK", backup)
		j.must("head: POST /keepers/go-on") // the backup is older than the peers' copy
		j.must(refers...)
		j.stillShow("consent in error; consent withdrawn")
		j.must(slices.Concat(handsOver, []string{"worker@MGL: GET /errands?kind=basis -> items.0.kind=="})...)
	})
}

// atOnce makes a call as soon as it succeeds. Unlike a step, it leaves the nodes' background work no time to spare.
func (j journey) atOnce(login, method, args string) {
	j.T.Helper()
	var err error
	for range 5000 {
		if err = j.call(j.user(login), method, j.expand(args)); err == nil {
			return
		}
		virtual.Sleep(2 * time.Millisecond)
	}
	j.T.Fatal(args, err)
}

// The sender looks for changes at intervals. A destination that is fetching the file anyway can learn of a departure
// that is taken back before the next look.
func TestACopyIsCurrentHoweverSoonADepartureIsTakenBack(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		for _, pause := range []time.Duration{0, 100 * time.Millisecond, 300 * time.Millisecond, 5 * time.Second} {
			j.newRound(firstTime)
			j.meetPerson(firstTime)
			j.must(refers[:2]...)
			j.atOnce("head", "GET", "/handoffs/$handoff -> stage==accepted")
			virtual.Sleep(pause)
			j.atOnce("head", "POST", "/handoffs/$handoff/depart {}")
			j.atOnce("head@MGL", "GET", "/handoffs/$handoff -> copy.state==complete")
			j.atOnce("head", "POST", `/handoffs/$handoff/notes {"kind":"not-departed"}`)
			j.must("after 10s", "head@MGL: GET /handoffs/$handoff -> stage==accepted copy.state==current")
		}
		for range 3 {
			j.must(`worker: POST /cases/$case/notes {"kind":"progress","text":"Tidur nyenyak.","addendum":true}`)
			j.atOnce("head", "GET", "/handoffs/$handoff -> delivery.missing.0==notes")
			j.atOnce("head", "POST", "/handoffs/$handoff/depart {}")
			j.atOnce("head@MGL", "GET", "/handoffs/$handoff -> copy.state==complete")
			j.atOnce("head", "POST", `/handoffs/$handoff/notes {"kind":"not-departed"}`)
			j.must("after 10s", "head@MGL: GET /handoffs/$handoff -> copy.state==current")
		}
	})
}

// After a restore, the former balai sends its late entries again.
func TestAnOldCopyDoesNotRepeatADeathThatWasTakenBack(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must(`worker: POST /cases/$case/medicines/$insulin/stop@1 {"why":"hasil laboratorium"}`, arrives)
		j.must(handsOver...)
		j.must(`worker@MGL: POST /cases/$there/death {"day":"$today"}`, "dpo: task wish decide")
		j.must(`worker@MGL: POST /cases/$there/death/take-back {"why":"salah orang yang dicatat"}`)
		destination := j.Of("MGL")
		backup := destination.Backup()
		destination.Stop()
		destination.Restore(backup)
		destination.Start()
		virtual.Sleep(3 * time.Minute)
		file, err := destination.Case(domain.CaseID(j.vars["there"]))
		if err != nil || file.Case.Died != "" {
			t.Errorf("the day of death is %q: %v", file.Case.Died, err)
		}
	})
}

func TestACaseComesBackToABalaiThatErasedItsCopy(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := newJourney(t)
		j.must(arrives)
		j.must(handsOver...)
		j.must(`head: POST /cases/$case/erasure {"reason":"permintaan penerima manfaat","letter":"7/2026"} -> erasure=id`,
			`dpo: POST /erasures/$erasure/confirm`)
		j.must(refersBack...)
		j.must(`head: GET /handoffs/$handoff -> back=case`,
			`head: POST /handoffs/$handoff/receive `+signedForm,
			`worker: GET /cases/$back -> case.state==open`,
			`worker: GET /cases/$back/medicines -> status.lines.0.line==$insulin`)
		if _, err := j.Of("SRK").Case(domain.CaseID(j.vars["case"])); err == nil {
			t.Error("the erased case opens again")
		}

		// MGL has left the first request undecided. It must not take SRK's new copy for erased.
		j.must(`head: POST /cases/$back/transfers {"to":"MGL","reason":"perlu asrama","wanted":"asrama",`+
			`"basis":"vital interest","basisWhy":"darurat"} -> handoff=id`,
			`head@MGL: POST /handoffs/$handoff/accept {"worker":"$workerThere"}`,
			`head@MGL: GET /handoffs/$handoff -> packet==here`)
		j.must(handsOver...)
		erased, err := j.Of("MGL").Case(domain.CaseID(j.vars["there"]))
		if err != nil {
			t.Fatal(err)
		}
		j.Erased(erased.Case)
		j.must(`worker@MGL: POST /cases/$there/close@/cases/$there {"reason":"mengundurkan diri"}`,
			`head@MGL: POST /cases/$there/erasure {"reason":"permintaan penerima manfaat","letter":"8/2026"} -> erasure=id`,
			`dpo@MGL: POST /erasures/$erasure/confirm`)
		j.wantTasks("dpo", "wish decide", 1)
		j.Check()
	})
}
