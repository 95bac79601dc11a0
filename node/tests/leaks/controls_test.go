package leaks_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// everyReaderCouldRead fails for a reader who was signed out on the way, and whose silence would prove nothing.
func (w *world) everyReaderCouldRead(readers []*account) {
	for _, by := range readers {
		if by.token != "" && !(by.get(rest+"/me").ok() && by.get("/akun").ok()) {
			w.t.Errorf("%s is not signed in any more", by.name)
		}
	}
}

// unread names the routes that gave nobody an answer, unless testdata/unread.txt says why.
func (w *world) unread() (faults []string) {
	var paths, names []string
	w.answered.Range(func(path, route any) bool {
		paths, names = append(paths, path.(string)), append(names, route.(string))
		return true
	})
	missing := []string{"search by listCases", "search by searchCases", "search by searchInbox", "search by findDoubles", "search by /kasus", "archiveCase", "exportBehindFigure", "feedRegister"}
	for _, c := range w.document.calls {
		if !c.writes() {
			missing = append(missing, c.Name)
		}
	}
	missing = slices.DeleteFunc(missing, func(name string) bool { return slices.Contains(names, name) })
	pages := slices.Concat(w.staffRoutes(), w.publicRoutes())
	if len(pages) < 200 {
		faults = append(faults, "too few pages were declared")
	}
	for _, route := range pages {
		if !slices.ContainsFunc(paths, regexp.MustCompile("^"+pathHole.ReplaceAllString(route, "[^/]+")+"$").MatchString) {
			missing = append(missing, route)
		}
	}
	excused := readList(w.t, "unread.txt")
	for _, route := range missing {
		if _, found := excused.lookUp(route); !found {
			faults = append(faults, route+" gave nobody an answer: have testdata/story.txt make what it shows, or give a reason in testdata/unread.txt")
		}
	}
	return append(faults, excused.stale()...)
}

// secretOne is the person of the controls: one who was secret from the start.
func (w *world) secretOne() *person {
	return w.people[slices.IndexFunc(w.people, func(p *person) bool { return p.fate.name == "secret" })]
}

// readWithGrant has those who may read the secret person do so, at the addresses of the readers.
func (w *world) readWithGrant(a *atlas) {
	for _, at := range a.addresses {
		if at.of == w.secretOne() {
			w.allowed().open(w.writers["lead"], w.newAtlas(nil), at)
		}
	}
	w.allowed().ask(w.writers["head"])
	w.allowed().search(w.writers["lead"])
}

// blindSpots is the control: where markers may be, each way of looking must find them.
func (w *world) blindSpots() (faults []string) {
	secret, given := w.secretOne(), 0
	for _, m := range w.markers {
		if m.of == secret && !strings.Contains(m.written, ".prefill.") { // a prefill is compared, and never stored
			given++
		}
	}
	for _, control := range []struct {
		fate, channel, by string
		least             int
	}{
		// An edit takes the place of what was added, so nobody finds all.
		{secret.name, "call", "lead", given / 2},
		{secret.name, "page", "lead", given / 3},
		{secret.name, "archive", "head", given / 3},
		{secret.name, "row", "disk", given * 3 / 4},
		{secret.name, "search", "lead", 1},
		{"restricted*", "call", "supervisor", 2},
		{"restricted*", "page", "supervisor", 2},
		{"handed over*", "call", "supervisor@MGL", 2},
		{"handed over*", "page", "supervisor@MGL", 2},
		{"*", "page", "code@public", 1},
		{"*", "page", "partner@public", 1},
	} {
		found, fate := map[string]bool{}, patternsOf(control.fate)
		for h := range w.sights.all {
			if h.seen == control.channel && h.by == control.by && fate.match(h.fate) {
				found[h.written] = true
			}
		}
		if len(found) < control.least {
			faults = append(faults, fmt.Sprintf("%s finds only %d markers of %q by %s, and should find %d: the test is blind there",
				control.by, len(found), control.fate, control.channel, control.least))
		}
	}
	return faults
}
