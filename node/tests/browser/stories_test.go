package browser_test

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// A runningDemo is what make demo starts.
type runningDemo struct {
	startPage, dir string
	output         *bufio.Scanner
	ended          chan struct{} // closed when the process has ended

	// After awaitAll:
	Password string
	Nodes    []struct{ URL, Public string }
	Cases    map[string]string
}

// startDemo returns when the start page is open. The demo runs until the test ends.
func startDemo(t *testing.T, program string, flags ...string) *runningDemo {
	demo := &runningDemo{dir: filepath.Join(t.TempDir(), "demo"), ended: make(chan struct{})}
	cmd := exec.CommandContext(t.Context(), program, "demo", "--dir", demo.dir, "--port", "0", "--lang", "en")
	cmd.Args = append(cmd.Args, flags...)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	out, in, err := os.Pipe() // Wait would close a StdoutPipe before its last lines are read
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stdout, cmd.Stderr = in, in
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	_ = in.Close() // the demo has its own
	go func() {
		defer close(demo.ended)
		_ = cmd.Wait() // it is interrupted in the end
	}()
	demo.output = bufio.NewScanner(out)
	t.Cleanup(func() {
		for demo.output.Scan() {
			t.Log(demo.output.Text())
		}
		<-demo.ended
		_ = out.Close()
	})
	demo.startPage = regexp.MustCompile(`http://\S+`).FindString(demo.awaitLine(t, "The start page is open"))
	return demo
}

func (demo *runningDemo) mustRun(t testing.TB) {
	t.Helper()
	select {
	case <-demo.ended:
		t.Fatal("the demo has ended; its last lines follow")
	default:
	}
}

func (demo *runningDemo) awaitLine(t *testing.T, words string) string {
	t.Helper()
	var before []string
	for demo.output.Scan() {
		if strings.Contains(demo.output.Text(), words) {
			return demo.output.Text()
		}
		before = append(before, demo.output.Text())
	}
	t.Fatalf("the demo ended before it said %q:\n%s", words, strings.Join(before, "\n"))
	return ""
}

func (demo *runningDemo) awaitAll(t *testing.T) {
	demo.awaitLine(t, "Ctrl-C")
	for _, name := range []string{"state.json", "demo.json"} {
		text, err := os.ReadFile(filepath.Join(demo.dir, name))
		if err := errors.Join(err, json.Unmarshal(text, demo)); err != nil {
			t.Fatal(err)
		}
	}
}

// TestTheStoriesOfTheDemo knows no story. It does what the start page prints: in Indonesian as soon as the page
// offers it, and in English after all is ready. Loading the demo costs most, so the sample has each story in one language.
func TestTheStoriesOfTheDemo(t *testing.T) {
	long.Test(t)
	needBrowser(t)
	program := filepath.Join(t.TempDir(), "serasi")
	build := exec.CommandContext(t.Context(), "go", "build", "-ldflags=-s", "-o", program, "serasi/cmd/serasi")
	if said, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v:\n%s", err, said)
	}
	if !long.Whole() {
		playDemo(t, program, func(title string) string {
			if long.Drawn(title, 2) {
				return "en"
			}
			return "id"
		})
		return
	}
	for _, lang := range []string{"id", "en"} {
		t.Run("all in "+lang, func(t *testing.T) { playDemo(t, program, func(string) string { return lang }) })
	}
}

// playDemo starts a demo, and plays each story in the language that goes with its English title.
func playDemo(t *testing.T, program string, languageOf func(title string) string) {
	demo := startDemo(t, program, "--year")
	v := &visitor{tab: openAt(t, demo.startPage), demo: demo}
	v.visit("/?lang=en")
	v.see("SERASI", "To start afresh", demo.dir)
	var stories []struct {
		Title string
		Steps int
	}
	v.must(`[...document.querySelectorAll('.tours ol')].map(list =>
		({Title: list.closest('details, section').firstElementChild.textContent, Steps: list.children.length}))`, &stories)
	if len(stories) < 4 || len(stories) > 6 {
		t.Fatalf("the start page has %d stories", len(stories))
	}
	order := v.storyOrder()
	for _, v.lang = range []string{"id", "en"} {
		if v.lang == "en" {
			demo.awaitAll(t)
		}
		for _, story := range order {
			if languageOf(stories[story].Title) != v.lang {
				continue
			}
			t.Run(fmt.Sprint("story ", story+1, " in ", v.lang), func(t *testing.T) {
				v.in(t)
				v.visit("/?lang=" + v.lang)
				for step := range stories[story].Steps {
					v.play(story, step)
				}
				v.seeFinished(story)
			})
			demo.mustRun(t)
		}
	}
	v.in(t)
	v.visit("/?lang=en")
	v.awaitWords("Surakarta took a case over from Gowa")
	v.width(360)
	v.narrow("the start page on a phone")
	v.measureBanner()
}

// measureBanner keeps the budgets of the case list below the demo's banner, at the balai with the longest name.
func (v *visitor) measureBanner() {
	v.t.Helper()
	v.pressInThisTab(`document.querySelector('.row [value="SRK kepala /"]')`)
	startPage := v.origin
	v.must("location.origin", &v.origin)
	defer func() { v.origin = startPage }()
	for _, s := range firstScreens {
		v.screen(s.width, s.height)
		v.cold()
		v.visit("/kasus")
		v.lean()
		shoot(v.tab, fmt.Sprint("demo-banner-", s.width))
		v.narrow("below the demo's banner")
		var people int64
		v.must(`[...document.querySelectorAll('main tbody tr')]
			.filter(row => row.getBoundingClientRect().bottom <= innerHeight).length`, &people)
		if people < s.people {
			v.t.Errorf("%d × %d: %d people below the demo's banner, want %d", s.width, s.height, people, s.people)
		}
	}
}

func storyList(story int) string {
	return fmt.Sprintf("document.querySelectorAll('.tours ol')[%d]", story)
}

// seeFinished wants a story marked as finished, with none of its steps offered as the next.
func (v *visitor) seeFinished(story int) {
	v.t.Helper()
	v.waitFor("the story to be finished", "!!"+storyList(story)+".parentElement.querySelector('.tag.good')")
	if v.has("#story .main") {
		v.t.Errorf("the finished story offers a step:\n%s", v.textOf("#story"))
	}
}

func (v *visitor) pressInThisTab(button string) {
	v.t.Helper()
	v.must("void setTimeout(b => { b.formTarget = '_self'; b.click(); }, 0, "+button+")", nil)
	v.waitFor("the first page at the balai", loaded+" && location.origin !== "+quote(v.origin))
}

// storyOrder puts a story last that cuts the power, because it waits until the demo has loaded.
func (v *visitor) storyOrder() (order []int) {
	v.must(`(lists => [...lists.keys()].sort((a, b) => !!lists[a].querySelector('[name=off]') - !!lists[b].querySelector('[name=off]')))
		(document.querySelectorAll('.tours ol'))`, &order)
	return order
}

// A visitor follows the stories.
type visitor struct {
	*tab
	demo *runningDemo
	lang string
	near string // what the step last said to look for
}

// A mark is a part of a step's text that is set off: B is pressed, KBD typed, and Q looked for.
type mark struct{ Tag, Text string }

// play begins on the start page, and returns there by the link in the banner.
func (v *visitor) play(story, step int) {
	v.t.Helper()
	item := fmt.Sprintf("%s.children[%d]", storyList(story), step)
	button := item + ".querySelector('button')"
	v.awaitStory(button)
	if step == 0 {
		v.must("void "+item+".closest('details:not([open])')?.querySelector('summary').click()", nil)
	}
	v.waitFor(fmt.Sprint("step ", step+1, " to be offered as the next"), button+".matches('.main') && "+button+".checkVisibility()")
	var pressed struct{ Name, Value string }
	v.must("(b => ({Name: b.name, Value: b.value}))("+button+")", &pressed)
	if pressed.Name != "as" {
		v.hit(button, "the power button")
		v.waitFor("the server to be "+pressed.Name, "document.getElementById("+quote(pressed.Value)+").dataset.power === "+quote(pressed.Name))
		return
	}
	var marks []mark
	v.must("[..."+item+".querySelectorAll('.how > *')].filter(e => e.checkVisibility())"+
		".map(e => ({Tag: e.tagName, Text: e.textContent}))", &marks)
	if len(marks) == 0 {
		v.t.Fatalf("step %d does not show what to press", step+1)
	}
	v.pressInThisTab(button)
	v.must(seemVisible, nil)
	v.near = ""
	for len(marks) > 0 {
		v.waitFor("the mark of the demo", "document.querySelector('.demo')?.checkVisibility() && document.documentElement.lang === "+quote(v.lang))
		marks = marks[v.follow(marks):]
		if v.isError() || v.has(".summary[role=alert]") {
			v.t.Fatalf("step %d meets a refusal:\n%s", step+1, v.text())
		}
	}
	v.must("void (document.querySelector('.demo a').target = '_self')", nil)
	v.hit("document.querySelector('.demo a')", "the link to the start page")
	v.waitFor("the start page", loaded+" && location.origin === "+quote(v.origin)+" && document.documentElement.lang === "+quote(v.lang))
}

// awaitStory relies on the page to renew itself.
func (v *visitor) awaitStory(button string) {
	v.t.Helper()
	isOpen := false
	for left := wait.Patience(10 * time.Minute); v.js("!"+button+".disabled", &isOpen) != nil || !isOpen; {
		v.demo.mustRun(v.t)
		if !left.Rest(0, 200*time.Millisecond) {
			v.t.Fatalf("the story never opens:\n%s", v.text())
		}
	}
}

func (v *visitor) has(selector string) (found bool) {
	_ = v.js("!!document.querySelector("+quote(selector)+")", &found) // a page that is changing has nothing
	return found
}

// follow acts on the first mark, and returns how many it has used.
func (v *visitor) follow(marks []mark) int {
	v.t.Helper()
	first, second := marks[0], append(marks, mark{})[1]
	switch {
	case first.Tag == "Q":
		v.near = first.Text
		v.awaitShown(first.Text, "document.querySelector('main').innerText.includes("+quote(first.Text)+")")
	case second.Tag == "KBD":
		v.typeInto(first.Text, second.Text)
		return 2
	default:
		v.pressPrinted(first.Text)
	}
	return 1
}

// awaitShown never reloads, because no story asks for that.
func (v *visitor) awaitShown(what, expr string) {
	v.t.Helper()
	for left := wait.Patience(time.Minute); ; {
		if found := false; v.js(expr, &found) == nil && found {
			return
		}
		if !left.Rest(0, 300*time.Millisecond) {
			v.t.Fatalf("%s never shows %q; it shows:\n%s", v.where(), what, v.text())
		}
	}
}

// printed finds the visible control with exactly these words, or the label that begins with them.
// Of several it takes the one in the row of what the step named last.
func (v *visitor) printed(words, selector string) string {
	return `(() => {
		const words = ` + quote(words) + `, near = ` + quote(v.near) + `;
		const unsaid = e => e.closest('nav') ? '.vh, .count, .soft' : '.vh, .count';
		const said = e => { const c = e.cloneNode(true); c.querySelectorAll(unsaid(e)).forEach(h => h.remove());
			return c.textContent.trim().replace(/\s+/g, ' '); };
		const fits = e => words === '☐' ? e.type === 'checkbox' : said(e) === words || e.matches('label, summary') && said(e).startsWith(words) ||
			e.firstElementChild && said(e.firstElementChild) === words;
		const all = [...document.querySelectorAll('main :is(` + selector + `)')].filter(e => e.checkVisibility() && fits(e));
		const isElsewhere = e => near && !e.closest('nav') && e.closest('li, tr') && !e.closest('li, tr').textContent.includes(near) &&
			[...document.querySelectorAll('main :is(li, tr)')].some(row => row.textContent.includes(near) && row.querySelector('a, button'));
		return all.find(e => !isElsewhere(e));
	})()`
}

func (v *visitor) typeInto(label, text string) {
	v.t.Helper()
	field := v.printed(label, "label") + "?.control"
	v.waitFor("the field "+label, "!!"+field)
	v.must("(e => { e.focus(); e.select(); })("+field+")", nil)
	v.typeOver(text)
}

// hitUnlessMoved presses again if the page updated itself between aiming and pressing. A page ignores a press on a button
// that has just moved, and a transfer's page updates about a second after it was first read.
func (v *visitor) hitUnlessMoved(control, words string) {
	v.t.Helper()
	for wasIgnored := true; wasIgnored; {
		v.must(`(e => {
			const press = window.__press = {};
			window.__before = document.querySelector('main').innerText;
			addEventListener('renewed', () => { press.isRenewed = true; });
			e.addEventListener('click', click => { press.isTaken = !click.defaultPrevented; });
		})(`+control+`)`, nil)
		v.hit(control, words)
		if v.js("!!window.__press?.isRenewed && !window.__press.isTaken", &wasIgnored) != nil {
			return // the next page is loading
		}
	}
}

func (v *visitor) pressPrinted(words string) {
	v.t.Helper()
	control := v.printed(words, "a, button, summary, label, input[type=checkbox]")
	v.awaitShown(words, "!!"+control)
	var leaves bool
	v.must("(e => e.matches('a, button') && !e.closest('[data-field]'))("+control+")", &leaves)
	switch {
	case leaves:
		v.hitUnlessMoved(control, words)
		v.waitFor("what "+words+" leads to", loaded+` && (!window.__before || window.__before !== document.querySelector('main').innerText &&
			!document.querySelector('[aria-busy=true], [aria-disabled=true]'))`)
	case v.has("[data-field]"): // notices about sending move this page at any time
		v.must(control+".click()", nil)
	default:
		v.hit(control, words)
	}
}
