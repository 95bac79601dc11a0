package leaks_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A step is one line of testdata/story.txt, whose head says what the parts mean.
type step struct {
	at               string
	who, call, use   string
	arguments, keeps string
	hints            string
	mayFail          bool
}

var stepForm = regexp.MustCompile(`^(?:([\w@]+): )?(\w+)(\([\w ]+\))?([^{]*?)( \{.*\})?(?: -> (.*?))?( \?)?$`)

// readStory returns the steps of each chapter.
func readStory(t *testing.T) map[string][]step {
	story, chapter := map[string][]step{}, ""
	for _, l := range linesOf(t, "story.txt") {
		if title, is := strings.CutPrefix(l.text, "== "); is {
			chapter = title
		} else if m := stepForm.FindStringSubmatch(l.text); m != nil {
			story[chapter] = append(story[chapter], step{at: l.at, who: m[1], call: m[2], use: m[3], arguments: m[4], hints: m[5], keeps: m[6], mayFail: m[7] != ""})
		} else {
			t.Fatalf("%s: this is no step", l.at)
		}
	}
	return story
}

// tell takes a person through chapters of the story.
func (w *world) tell(p *person, chapters ...string) {
	for _, chapter := range chapters {
		if w.story[chapter] == nil {
			w.t.Fatalf("the story has no chapter %q", chapter)
		}
		for _, s := range w.story[chapter] {
			w.take(p, s)
		}
	}
}

func (w *world) take(p *person, s step) {
	switch s.call {
	case "EVERYTHING":
		for _, c := range w.untold() {
			w.write(p, step{at: s.at, call: c.Name})
		}
	case "SIDES":
		main := p.knows["cases"]
		for _, p.knows["cases"] = range p.sides {
			w.tell(p, strings.TrimSpace(s.arguments))
		}
		p.knows["cases"] = main
	case "WAIT":
		w.await(p, s)
	case "LINK":
		w.links = append(w.links, strings.Fields(p.expand(s.arguments))...)
	case "FORMS":
		w.answerForms(p, s)
	case "FIELD":
		w.sendFromField(p, s)
	case "PAGE":
		w.sendPage(p, s)
	default:
		w.write(p, s)
	}
}

// untold are the writing calls that neither the story nor the list of unmarked calls names.
func (w *world) untold() (all []*call) {
	told := map[string]bool{"beginSheet": true, "saveSection": true} // FORMS makes them
	for _, steps := range w.story {
		for _, s := range steps {
			isOfAllTests := !strings.Contains(s.at, "story_forms.txt")
			told[s.call] = told[s.call] || isOfAllTests
		}
	}
	for _, c := range w.document.calls {
		listed := slices.ContainsFunc(w.unmarked, func(l listed) bool { return l.names.match(c.Name) })
		if c.writes() && !told[c.Name] && !listed {
			all = append(all, c)
		}
	}
	return all
}

// write makes one call about a person. If the story names nobody, the first who may do it does it.
func (w *world) write(p *person, s step) (got answer) {
	c := w.document.call(s.call)
	if c == nil {
		w.t.Fatalf("%s: there is no call %s", s.at, s.call)
	}
	var hints map[string]any
	if err := json.Unmarshal([]byte(cmp.Or(p.expand(s.hints), "{}")), &hints); err != nil {
		w.t.Fatalf("%s: %v", s.at, err)
	}
	given := pairs(p.expand(s.arguments))
	address := c.path
	for _, part := range pathHole.FindAllStringSubmatchIndex(c.path, -1) {
		name, list := c.path[part[2]:part[3]], path.Base(c.path[:part[0]])
		address = strings.Replace(address, "{"+name+"}", cmp.Or(given[name], p.knows[list], "unknown"), 1)
	}
	f := &filling{w: w, of: p, call: c, label: s.call + s.use, refused: map[string]string{}}
	refusals := ""
	for _, name := range strings.Fields(cmp.Or(s.who, "lead head dpo")) {
		got = f.send(w.writer(s, name), address, hints)
		if refusals += fmt.Sprintf("\n%s: %d %.600s", name, got.status, got.body); got.status != http.StatusForbidden {
			break
		}
	}
	if !got.ok() {
		if !s.mayFail || !p.fate.secretAtOnce {
			w.t.Errorf("%s: %s for %s:%s", s.at, s.call, p.name, refusals)
		}
		return got
	}
	if made := cmp.Or(got.text("id"), lastPart(got.header.Get("Location"))); made != "" && c.method == http.MethodPost && path.Base(c.path) != "cases" {
		p.knows[path.Base(c.path)] = made
	}
	w.keep(p, s, got)
	return got
}

func lastPart(address string) string { return address[strings.LastIndex(address, "/")+1:] }

func (w *world) writer(s step, name string) *account {
	if w.writers[name] == nil {
		w.t.Fatalf("%s: there is no writer %s", s.at, name)
	}
	return w.writers[name]
}

// pairs reads "a=1 b=2".
func pairs(text string) map[string]string {
	all := map[string]string{}
	for pair := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(pair, "=")
		all[name] = value
	}
	return all
}

// keep remembers what a step takes from its answer.
func (w *world) keep(p *person, s step, got answer) {
	for _, id := range anID.FindAllString(string(got.body), -1) {
		w.ownerOf[id] = cmp.Or(w.ownerOf[id], p)
	}
	for name, place := range pairs(s.keeps) {
		value := got.text(place)
		if value == "" {
			w.t.Errorf("%s: the answer has no %s: %.600s", s.at, place, got.body)
			continue
		}
		p.knows[name] = value
		switch name {
		case "cases", "other":
			w.register(value, p, home)
		case "side":
			p.sides = append(p.sides, value)
			w.sideCases[value] = true
			w.register(value, p, home)
		case "there":
			w.register(value, p, away)
		case "code":
			p.codes = append(p.codes, value)
		}
	}
}

func (w *world) register(id string, of *person, balai string) {
	w.caseOf[id], w.cases[balai] = of, append(w.cases[balai], id)
}

// await reads an address until its answer has the values that the step names.
func (w *world) await(p *person, s step) {
	address, wanted, _ := strings.Cut(strings.TrimSpace(p.expand(s.arguments)), " ")
	var got answer
	tries := 0
	w.cluster.WaitFor(s.at+" for "+p.name, func() bool {
		got = w.writer(s, cmp.Or(s.who, "head")).get(rest + address)
		if tries++; tries > 60 && w.t.Failed() { // what it waits for may be the step that failed
			w.t.Errorf("%s: gave up waiting: %d %.600s", s.at, got.status, got.body)
			return true
		}
		for place, value := range pairs(wanted) {
			if !patternsOf(value).match(got.text(place)) || got.text(place) == "" {
				return false
			}
		}
		return got.ok()
	})
	w.keep(p, s, got)
}

// sendPage sends a form for which REST has no call. A field whose value is * gets a marker.
func (w *world) sendPage(p *person, s step) {
	var fields map[string]string
	if err := json.Unmarshal([]byte(p.expand(s.hints)), &fields); err != nil {
		w.t.Fatalf("%s: %v", s.at, err)
	}
	address, form := strings.TrimSpace(p.expand(s.arguments)), map[string][]string{}
	for name, value := range fields {
		if value == "*" {
			value = w.markers.word(p, strings.Trim(s.use, "()")+"."+name)
		}
		form[name] = []string{value}
	}
	got := w.writer(s, cmp.Or(s.who, "lead")).submit(address, form)
	if got.status >= http.StatusBadRequest {
		w.t.Errorf("%s: %s for %s: %d %.300s", s.at, address, p.name, got.status, got.body)
	}
	p.knows["page"] = got.header.Get("Location")
}
