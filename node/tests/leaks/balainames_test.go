package leaks_test

import (
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"serasi/node/client"
	"serasi/node/referrals/directory"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// The story fills every page and writes the letters, so this test uses it too. Its two balai say that they are
// units outside the demo, so that a name which is derived from a code is noticed as well.
func TestEveryPageAndLetterNamesItsBalai(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		w := newWorld(t)
		for code, name := range map[string]string{home: "Sentra Terpadu Kartini", away: "Sentra Efata"} {
			if _, err := w.cluster.Of(code).As("head").IdentifyBalai(t.Context(), client.BalaiIdentity{Name: name}); err != nil {
				t.Fatal(err)
			}
			w.cluster.WaitForName(code, name)
		}
		i := slices.IndexFunc(fates, func(f *fate) bool { return f.name == "handed over" })
		w.bring(fates[i], true)
		w.bring(fates[0], false)
		w.stopIfFailed()

		check := nameCheck{w, map[string]bool{}, map[string]bool{}}
		for _, b := range w.cluster.Balai {
			check.readPages(b, "*")
		}
		public := w.newAtlas(w.publicRoutes())
		check.read(public, "*", w.writers["partner"])
		w.cluster.Of(away).Stop()
		w.cluster.WaitFor("the outage to be reported", func() bool { return w.cluster.Of(home).Checkup().Has("voter.silent") })
		check.readPages(w.cluster.Of(home), "/, /pantau*, /antrean*, /rujukan/_, /kasus/_/rujuk, /anggota*")
		w.cluster.Of(away).Start()

		report(t, slices.Sorted(maps.Keys(check.faults)))
		for _, route := range []string{"/surat/_", "/rujukan/_", "/kasus/_/persetujuan", "/pantau"} {
			if !check.routes[route] {
				t.Errorf("%s was not read", route)
			}
		}
		t.Logf("%d routes were read", len(check.routes))
		w.cluster.Check()
	})
}

type nameCheck struct {
	w      *world
	routes map[string]bool
	faults map[string]bool
}

func (c nameCheck) readPages(b *nodetest.Balai, routes string) {
	a := c.w.staffAtlas()
	c.w.explore(b, a)
	var readers []*account
	for _, name := range []string{"head", "lead", "admin", "dpo"} {
		readers = append(readers, c.w.writers[at(name, b)])
		readers[len(readers)-1].openBrowser()
	}
	c.read(a, routes, readers...)
}

// read opens a list as each reader, and any other page as the first who may.
func (c nameCheck) read(a *atlas, routes string, readers ...*account) {
	wanted, opened := patternsOf(routes), map[string]int{}
	for i := 0; i < len(a.addresses); i++ {
		page := a.addresses[i]
		if channel(page.route) != "page" || !wanted.match(page.route) || c.isSampled(page.route, opened[page.route]) {
			continue
		}
		for _, by := range readers {
			got := by.get(page.url)
			if !got.ok() || !strings.HasPrefix(got.header.Get("Content-Type"), "text/html") {
				continue
			}
			opened[page.route]++
			a.learn(page, got)
			c.inspect(page.route, got.body)
			if !page.isList() || !page.isPlain() {
				break
			}
		}
	}
}

// isSampled reports whether enough pages of a route were read. All letters and referrals are.
func (c nameCheck) isSampled(route string, opened int) bool {
	return opened >= 6 && !long.Whole() && !strings.HasPrefix(route, "/surat/_") && route != "/rujukan/_"
}

var (
	// bareCode is a code that is no part of a case number, a letter number or a file name.
	bareCode  = regexp.MustCompile(`(^|[^-/@\w])(` + home + `|` + away + `)($|[^-/.\w]|\.($|\s))`)
	demoNames = regexp.MustCompile(`(?i)Soeharso|Antasena|Gau Mabaji|Sentra Satria|Pangudi Luhur`)

	// These pages tell the code beside the name, because commands, invitations and letter numbers use it.
	tellTheCode = patternsOf("/direktori, /anggota*, /pantau/*, /surat/pengaturan")
	// These pages list the ministry's units, members or not.
	listAllUnits = patternsOf("/direktori, /direktori/nama, /nasional*")
)

func (c nameCheck) inspect(route string, body []byte) {
	root, err := html.Parse(bytes.NewReader(body))
	if err != nil {
		c.w.t.Fatal(err)
	}
	c.routes[route] = true
	for n := range root.Descendants() {
		text := strings.Join(strings.Fields(n.Data), " ")
		if n.Type != html.TextNode || dom.Ancestor(n, "code") != nil || dom.Attr(n.Parent, "id") == "laporan" {
			continue
		}
		if bareCode.MatchString(text) && !(tellTheCode.match(route) && isOnlyALabel(text)) {
			c.faults[route+" shows a code for a name: "+text] = true
		}
		if listAllUnits.match(route) {
			continue
		}
		if demoNames.MatchString(text) || namesANonMember(text) {
			c.faults[route+" names or offers a balai that is no member: "+text] = true
		}
	}
}

// isOnlyALabel reports whether a code stands apart, and not as the subject of a sentence.
func isOnlyALabel(text string) bool {
	text = strings.NewReplacer("Ketik ", "", " untuk mengonfirmasi", "").Replace(text) // the code must be typed
	parts := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune("·():,", r) })
	return !slices.ContainsFunc(parts, func(part string) bool { return bareCode.MatchString(part) && len(strings.Fields(part)) > 1 })
}

func namesANonMember(text string) bool {
	return slices.ContainsFunc(directory.Sentras(), func(s directory.Sentra) bool {
		return strings.Contains(text, s.Name) && s.Name != "Sentra Terpadu Kartini" && s.Name != "Sentra Efata"
	})
}
