package tasks_test

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// Each story in testdata/slips/builton.txt is about a resident of SRK who has arrived at MGL, before the handover.
// Its plain steps make a slip and build on it. The others are:
//
//	undo STEP          once both balai have all of that, and after the backups
//	tells CODE KIND    the nurse and the lead of that balai then have this task
//	leaves TEXT        what both balai show from then on: see summary

const (
	arrives    = `head@MGL: POST /handoffs/$handoff/notes {"kind":"arrived","text":"Tiba.","when":"$now"}`
	signedForm = `{"form":{"time":"09.41","place":"Gerbang","handedBy":"Budi","receivedBy":"Sari","condition":"sehat","belongings":"tas"}}`
)

var (
	refers  = startingStates["accepted"][len(becomesResident):]
	movesIn = []string{
		`head: POST /handoffs/$handoff/depart {}`,
		`head@MGL: GET /handoffs/$handoff -> stage==departed`,
		arrives,
		`head@MGL: POST /houses {"name":"Wisma $n","beds":[{"name":"1"}]} -> houseThere=id bedThere=beds.0.id`,
		`head@MGL: POST /workplaces/$houseThere/staff {"staff":[{"user":"$nurseThere","as":"perawat"}]}`,
		`worker@MGL: POST /cases/$there/stays {"bed":"$bedThere","from":"$today"}`,
	}
	cancels = []string{
		`head: POST /handoffs/$handoff/cancel {"reason":"rencana berubah"}`,
		`head@MGL: POST /handoffs/$handoff/confirm-cancel {}`,
		`head: GET /handoffs/$handoff -> stage==cancelled`,
	}
	handsOver = []string{
		`head@MGL: POST /handoffs/$handoff/receive ` + signedForm,
		`head: GET /handoffs/$handoff -> stage==received`,
	}
	// After a handover the sender reads its copy only if the case comes back.
	refersBack = []string{
		`head@MGL: POST /cases/$there/transfers {"to":"SRK","reason":"perlu asrama","wanted":"asrama",` +
			`"basis":"vital interest","basisWhy":"darurat"} -> handoff=id`,
		`head: POST /handoffs/$handoff/accept {"worker":"$worker"}`,
		`head: GET /handoffs/$handoff -> packet==here`,
	}
)

// A sequel is what happens after the slips were taken back.
type sequel struct {
	restores string // this balai, from before that
	passes   string // this long
	steps    []string
}

var sequels = map[string]sequel{
	"handover":             {steps: slices.Concat(handsOver, refersBack)},
	"second-referral":      {steps: slices.Concat(cancels, refers)},
	"deadline":             {passes: "360h", steps: slices.Concat([]string{`head: GET /handoffs/$handoff -> stage==lapsed`}, refers)},
	"sender-restored":      {restores: "SRK"},
	"destination-restored": {restores: "MGL"},
}

func TestBothBalaiAgreeAfterASlipThatWasBuiltOn(t *testing.T) {
	virtual.Each(t, slices.Sorted(maps.Keys(sequels)), func(t *testing.T, name string) {
		if name != "handover" {
			long.Test(t)
		}
		then, w := sequels[name], newWorldForRestore(t)
		w.vars["nurseThere"] = string(w.Of("MGL").Hire("nurse", "perawat"))
		w.vars["nurse"] = string(w.Of("SRK").Hire("nurse", "perawat"))
		stories := parseStories(readFile(t, "testdata/slips/builton.txt"))[1:]
		people := make([]map[string]string, len(stories))
		for i := range people {
			people[i] = maps.Clone(w.vars)
		}
		forEach := func(when string, play func(story) error) {
			for i, s := range stories {
				w.vars = people[i]
				if err := play(s); err != nil {
					t.Errorf("%s, %s: %v", s.title, when, err)
				}
			}
		}
		forEach("the slip", w.slipAndBuild)
		var backup nodetest.Saved
		if then.restores != "" {
			backup = w.Of(then.restores).Backup()
		}
		forEach("taking it back", w.undoAndTell)
		if then.restores != "" {
			w.restoreFrom(then.restores, backup)
		}
		if then.passes != "" {
			journey{w}.must("after " + then.passes)
		}
		forEach("in the end", func(s story) error {
			if err := w.doAll(then.steps); err != nil {
				return err
			}
			return w.bothShow(linesAfter(s, "leaves ")[0])
		})
		w.Check()
	})
}

func (w *world) restoreFrom(code string, backup nodetest.Saved) {
	b := w.Of(code)
	b.WaitKept()
	virtual.Sleep(10 * time.Second) // the list of revocations follows the copy by up to two seconds, and no call tells of it
	b.Stop()
	b.Restore(backup)
	b.Start()
	clear(w.users)
}

func (w *world) slipAndBuild(s story) error {
	w.vars["firstDose"], w.vars["firstDay"] = w.expand("$clock"), w.expand("$today")
	w.newRound(firstTime)
	w.meetPerson(firstTime)
	steps := slices.Concat([]string{
		`head: POST /houses {"name":"Wisma $n","beds":[{"name":"1"}]} -> house=id bed=beds.0.id`,
		`head: POST /workplaces/$house/staff {"staff":[{"user":"$nurse","as":"perawat"}]}`,
	}, startingStates["accepted"], movesIn)
	for _, step := range s.steps {
		if word, _, _ := strings.Cut(step.text, " "); strings.HasSuffix(word, ":") {
			steps = append(steps, step.text)
		}
	}
	if err := w.doAll(steps); err != nil {
		return err
	}
	return w.bothShow("")
}

func (w *world) undoAndTell(s story) error {
	if err := w.doAll(linesAfter(s, "undo ")); err != nil {
		return err
	}
	if err := w.bothShow(linesAfter(s, "leaves ")[0]); err != nil {
		return err
	}
	for _, line := range linesAfter(s, "tells ") {
		code, kind, _ := strings.Cut(line, " ")
		if err := errors.Join(w.awaitTask("nurse@"+code, kind), w.awaitTask("worker@"+code, kind)); err != nil {
			return err
		}
	}
	return nil
}

func (w *world) awaitTask(login, kind string) error {
	return eventually(func() error {
		list, err := w.user(login).tasksOf(kind)
		if err == nil && !slices.ContainsFunc(list, w.isOfStory) {
			return fmt.Errorf("%s has no task %q", login, kind)
		}
		return err
	})
}

// bothShow waits until both balai have the same summary. That must be want, unless want is empty.
func (w *world) bothShow(want string) error {
	return eventually(func() error {
		here, err1 := w.summary("worker", w.vars["case"])
		there, err2 := w.summary("worker@MGL", w.vars["there"])
		if err := errors.Join(err1, err2); err != nil {
			return err
		}
		isWanted := want == "" || here == want
		if here != there || !isWanted {
			return fmt.Errorf("SRK shows %q, and MGL %q; want %q", here, there, want)
		}
		return nil
	})
}

// summary lists the orders, the doses of the first day, the allergies, bans and consents of a case, and a death.
func (w *world) summary(login, id string) (string, error) {
	var (
		file     struct{ Case domain.Case }
		chart    medicines.MedicineChart
		circle   caseload.Circle
		consents struct{ Items []domain.Consent }
	)
	answers := map[string]any{"": &file, "/medicines?day=" + w.vars["firstDay"]: &chart, "/people": &circle, "/consents": &consents}
	for path, into := range answers {
		if _, err := w.user(login).call(http.MethodGet, "/cases/"+id+path, "", "", into); err != nil {
			return "", fmt.Errorf("%s %s: %w", login, path, err)
		}
	}
	facts := factsOfChart(chart)
	for _, someone := range circle.People {
		if someone.Barred {
			facts = append(facts, someone.Name+" barred")
		}
	}
	for _, c := range consents.Items {
		switch {
		case c.InError:
			facts = append(facts, "consent in error")
		case c.Withdrawn.IsZero():
			facts = append(facts, "consent holds")
		default:
			facts = append(facts, "consent withdrawn")
		}
	}
	if file.Case.Died != "" {
		facts = append(facts, "dead")
	}
	slices.Sort(facts)
	return strings.Join(facts, "; "), nil
}

func factsOfChart(chart medicines.MedicineChart) (facts []string) {
	for _, order := range chart.List {
		state := order.Data.Dose
		if order.Data.Stopped != "" {
			state = "stopped"
		}
		facts = append(facts, order.Data.Name+" "+state)
	}
	for _, row := range chart.Rows {
		for _, slot := range row.Slots {
			for _, dose := range slot.Written {
				facts = append(facts, "given at "+string(dose.Balai))
			}
		}
	}
	if chart.Allergies != nil {
		facts = append(facts, "allergic to "+chart.Allergies.Data.To)
	}
	return facts
}
