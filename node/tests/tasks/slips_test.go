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

	"golang.org/x/net/html"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/testdata/long"
)

// Each story in testdata/slips does something by mistake for one of two identical people, and takes it back. It has the
// steps of package tasks, and these:
//
//	in STATE...                 the states to begin from; without it: all
//	before STEP                 for both people
//	instead STEP                for the other person: what the slip has caused for good
//	stays TEXT                  what may differ afterwards: a list item with this text is not compared
//	worker: form /path a=b      opens a page, and sends its main form
//	worker: back                follows "Urungkan" in the notice of that form, and marks the entry
//	worker: back /path TITLE    the same from the page that shows the result, for the newest entry with this title

// startingStates are the steps that bring a new case into each state.
var startingStates = map[string][]string{
	"new":      nil,
	"resident": becomesResident,
	"hospital": slices.Concat(becomesResident, []string{
		`worker: POST /cases/$case/stays/away@/cases/$case/stays {"kind":"rumah sakit","from":"$today"}`,
	}),
	"accepted": slices.Concat(becomesResident, []string{
		`head: POST /cases/$case/transfers {"to":"MGL","reason":"perlu asrama","wanted":"asrama","residential":true,` +
			`"basis":"vital interest","basisWhy":"darurat"} -> handoff=id`,
		`head@MGL: POST /handoffs/$handoff/accept {"worker":"$workerThere"}`,
		`head@MGL: GET /handoffs/$handoff -> packet==here there=case`,
	}),
}

var becomesResident = []string{
	`worker: POST /cases/$case/stays {"bed":"$bed","from":"$today"}`,
	`worker: POST /cases/$case/medicines {"name":"Insulin","dose":"10 unit","prescriber":"dokter","times":["$firstDose","23:30"]} -> insulin=id`,
}

// mostClicks is how many it may take from a result to having taken it back.
const mostClicks = 3

// A pair is the variables of two identical people after a slip was taken back for the second.
type pair struct {
	title            string
	untouched, fixed map[string]string
	mayStay          []string
}

func TestDoingAndUndoingEqualsNothing(t *testing.T) {
	long.Test(t)
	virtual.Each(t, slices.Sorted(maps.Keys(startingStates)), func(t *testing.T, state string) {
		stories := parseStories(readFile(t, "testdata/slips/actions.txt"))
		w := newWorld(t)
		w.play(stories[0], firstTime)
		prepared := w.vars
		var pairs []pair
		for _, s := range stories[1:] {
			if states := linesAfter(s, "in "); states != nil && !slices.Contains(strings.Fields(states[0]), state) {
				continue
			}
			p, err := w.slipAndTakeBack(s, state, prepared)
			if err != nil {
				t.Errorf("%s: %v", s.title, err)
				continue
			}
			pairs = append(pairs, p)
		}
		if err := w.pass("24h"); err != nil {
			t.Fatal(err)
		}
		w.wake()
		for _, p := range pairs {
			if err := eventually(func() error { return w.compare(p) }); err != nil {
				t.Errorf("%s, a day later: %v", p.title, err)
			}
		}
		w.Check()
	})
}

func linesAfter(s story, prefix string) (rests []string) {
	for _, step := range s.steps {
		if rest, found := strings.CutPrefix(step.text, prefix); found {
			rests = append(rests, rest)
		}
	}
	return rests
}

func (w *world) slipAndTakeBack(s story, state string, prepared map[string]string) (p pair, err error) {
	p = pair{title: s.title, mayStay: linesAfter(s, "stays ")}
	firstDose := w.expand("$clock")
	for _, vars := range []*map[string]string{&p.untouched, &p.fixed} {
		w.vars = maps.Clone(prepared)
		w.vars["firstDose"] = firstDose
		w.newRound(firstTime)
		w.meetPerson(firstTime)
		house := `head: POST /houses {"name":"Wisma $n","beds":[{"name":"1"},{"name":"2"}]} -> house=id bed=beds.0.id otherBed=beds.1.id`
		if err := w.doAll(slices.Concat([]string{house}, startingStates[state], linesAfter(s, "before "))); err != nil {
			return p, err
		}
		*vars = w.vars
	}
	w.vars = p.untouched
	if err := w.doAll(linesAfter(s, "instead ")); err != nil {
		return p, err
	}
	w.vars = p.fixed
	before, err := w.figures()
	if err != nil {
		return p, err
	}
	for _, step := range s.steps {
		if word, _, _ := strings.Cut(step.text, " "); slices.Contains([]string{"in", "before", "instead", "stays"}, word) {
			continue
		}
		if err := w.doAll([]string{step.text}); err != nil {
			return p, err
		}
	}
	return p, eventually(func() error {
		after, err := w.figures()
		return errors.Join(err, differences("figures", before, after), w.compare(p))
	})
}

func (w *world) doAll(steps []string) error {
	for _, text := range steps {
		m := stepSyntax.FindStringSubmatch(w.expand(text))
		path, rest, _ := strings.Cut(m[4], " ")
		var err error
		switch m[2] {
		case "form":
			err = w.user(m[1]).sendMainForm(path, rest)
		case "back":
			err = w.user(m[1]).takeBack(w.vars["name"], path, rest)
		default:
			err = w.do(text, nil)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", text, err)
		}
	}
	return nil
}

func (u *user) sendMainForm(path, fields string) error {
	if err := u.get(path); err != nil {
		return err
	}
	return u.pressMain(fields)
}

func (u *user) pressMain(fields string) error {
	for _, button := range dom.Elements(u.page, "button") {
		if slices.Contains(namesOf(button), "main") {
			return u.press(button, pairsOf(fields))
		}
	}
	return u.explain(errors.New("the page has no main button"))
}

func linkWith(under *html.Node, address, words string) *html.Node {
	for _, a := range dom.Elements(under, "a") {
		if strings.Contains(dom.Attr(a, "href"), address) && strings.Contains(dom.Text(a), words) {
			return a
		}
	}
	return nil
}

// takeBack begins at the notice of the last form if path is empty.
func (u *user) takeBack(name, path, title string) error {
	const label = "Urungkan"
	from := dom.WithClass(u.page, "notice-good")
	if path != "" {
		if err := u.get(path); err != nil {
			return err
		}
		from = u.page
	} else if from == nil || linkWith(from, "/", name) == nil {
		return u.explain(errors.New("no notice names the person"))
	}
	link, clicks := linkWith(from, "/salah-input?bagian=", label), 1 // the button
	if path == "" || link == nil {
		link = linkWith(from, "/salah-input", label)
	}
	for ; link != nil && u.at.Query().Get("entri") == ""; clicks++ {
		if err := u.press(link, nil); err != nil {
			return err
		}
		link = linkWith(u.page, "?entri=", title)
	}
	if u.at.Query().Get("entri") == "" || clicks > mostClicks || !strings.Contains(dom.Text(u.page), name) {
		return u.explain(fmt.Errorf("%d clicks lead to no form that names the person", clicks))
	}
	return u.pressMain("reason=wrong-content")
}

func TestEveryFormDeclaresItsWayBack(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		declared := web.WaysBack()
		unused := maps.Clone(declared)
		for _, r := range nodetest.Start(t, nil, "SRK").Of("SRK").Routes() {
			if r.Method == http.MethodGet {
				continue
			}
			path := web.FormPath(r.Path)
			way := declared[path]
			ways := []web.Way{web.ByEntry, web.FromHere, web.SetAgain, web.NoChange, web.NoWayBack}
			if !slices.Contains(ways, way.Way) || way.How == "" {
				t.Errorf("waysback.txt of package web says neither how %s is taken back, nor why it is final", path)
			}
			delete(unused, path)
		}
		for path := range unused {
			t.Errorf("waysback.txt names %s, which is no form", path)
		}
	})
}

func TestTheWayBackHasOneLabel(t *testing.T) {
	books, err := i18n.Open(time.UTC)
	if err != nil {
		t.Fatal(err)
	}
	withObject := strings.Fields(`undo.entry death.undo reopen.title mistake.registration double.undo import.undo
		handoff.step.salah-berangkat handoff.step.salah-tiba`)
	for _, book := range books {
		ctx := i18n.With(t.Context(), book)
		for _, id := range withObject {
			if label := i18n.T(ctx, id); !strings.HasPrefix(label, i18n.T(ctx, "undo.do")+" ") {
				t.Errorf("%s is %q", id, label)
			}
		}
	}
}
