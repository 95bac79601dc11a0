package leaks_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"html"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"serasi/node/office/answers"
	"serasi/node/tests/nodetest"
)

// An address is one thing to read.
type address struct {
	url   string
	route string  // as the exceptions call it: the name of a call, or the path of a page without its ids
	of    *person // whose thing it is, if the story has met one of its ids
}

// isList reports whether the address is of no single thing.
func (at address) isList() bool { return !anID.MatchString(at.url) }

// isPlain reports whether it has no filter.
func (at address) isPlain() bool {
	return !strings.Contains(strings.TrimSuffix(at.url, "?limit=100"), "?")
}

// An atlas holds the addresses of one port. It begins with the routes that the document and the
// pages declare, and grows by the ids in lists and the links on pages.
type atlas struct {
	w         *world
	addresses []address
	known     map[string]bool
	explored  int             // how many of the addresses
	leads     map[string]bool // by route that was explored: whether it led to a new address
}

var (
	pathHole  = regexp.MustCompile(`\{(\w+)\}`)
	anID      = regexp.MustCompile(`[0-9a-f]{32}`)
	aDay      = regexp.MustCompile(`^\d{4}(-\d\d){0,2}$`)
	hasDigits = regexp.MustCompile(`/[^/]*\d[^/]*`)
)

// notRead are the pages that no reader opens.
var notRead = patternsOf(strings.Join([]string{
	"/aset/*, /layar/suara/*",           // files of the program
	"/bantuan/cara/*, /bantuan/untuk/*", // its handbook
	"/tutup",                            // the quick exit signs out
	"/perubahan, /layar/berikut",        // they answer only when something happens
}, ","))

// pageRoutes are the pages that can be opened at the public port, or at that of the staff.
func (w *world) pageRoutes(publicPort bool) (routes []string) {
	for _, r := range w.pages {
		if route := strings.TrimSuffix(r.Path, "{$}"); r.Method == http.MethodGet && r.PublicPort == publicPort && !notRead.match(route) {
			routes = append(routes, route)
		}
	}
	return routes
}

func (w *world) staffRoutes() []string  { return w.pageRoutes(false) }
func (w *world) publicRoutes() []string { return w.pageRoutes(true) }

func (w *world) newAtlas(routes []string) *atlas {
	a := &atlas{w: w, known: map[string]bool{}, leads: map[string]bool{}}
	for _, route := range routes {
		if !pathHole.MatchString(route) {
			a.addPage(route)
		}
	}
	return a
}

func (w *world) staffAtlas() *atlas {
	a := w.newAtlas(w.staffRoutes())
	for _, c := range w.document.calls {
		if !c.writes() && !pathHole.MatchString(c.path) {
			a.addCall(c, c.path)
		}
	}
	for _, thing := range []string{"/reports/$month", "/reports/$month/companions/$lead", "/counter/months/$month", "/national/$month"} {
		a.addThing(rest + w.common.expand(thing))
	}
	a.addThing(rest + "/questions/" + answers.InCareID)
	a.add(rest+w.common.expand("/calendar/booked?days=$today,$later"), "listBooked")
	for _, typed := range []string{"village", "activity", "item"} {
		a.add(withFilter("/case-list", "column="+typed), "filterCases")
		a.add(withFilter("/case-list/count", "by="+typed), "countCases")
	}
	return a
}

func (a *atlas) clone() *atlas {
	return &atlas{w: a.w, addresses: slices.Clone(a.addresses), known: maps.Clone(a.known)}
}

var ofACase = patternsOf("/kasus/*, /dampingan/*, /bahaya/*, /tanggung-jawab/*")

// addCase adds all that takes the id of a case and no other.
func (a *atlas) addCase(id string, pages []string) {
	a.addThing(rest + "/cases/" + id)
	a.addThing(rest + "/assisted/" + id)
	for _, route := range pages {
		if page := strings.Replace(route, "{id}", id, 1); !pathHole.MatchString(page) && ofACase.match(route) {
			a.addPage(page)
		}
	}
	for _, c := range a.w.document.calls {
		for _, p := range c.Parameters {
			if p.In == "query" && p.Name == "case" {
				a.add(c.path+"?case="+id, c.Name)
			}
		}
	}
}

// addThing adds the calls that read the thing at an address, or something below it.
func (a *atlas) addThing(thing string) {
	parts := strings.Split(thing, "/")
	for _, c := range a.w.document.calls {
		if c.writes() || strings.Count(c.path[:strings.LastIndex(c.path, "}")+1], "/") != len(parts)-1 {
			continue
		}
		route := strings.Split(c.path, "/")
		if slices.EqualFunc(route[:len(parts)], parts, func(want, have string) bool { return want == have || strings.HasPrefix(want, "{") }) {
			a.addCall(c, strings.Join(slices.Concat(parts, route[len(parts):]), "/"))
		}
	}
}

// addCall adds a call as it is, and with each value that the document names for a filter.
func (a *atlas) addCall(c *call, path string) {
	needed := url.Values{}
	for _, p := range c.Parameters {
		switch {
		case p.In != "query":
		case p.Name == "limit":
			needed.Set(p.Name, "100")
		case p.Required && len(p.Schema.Enum) > 0:
			needed.Set(p.Name, fmt.Sprint(p.Schema.Enum[0]))
		case p.Required:
			value, _ := a.w.values.lookUp(c.Name + "." + p.Name) // without one the call is never read, which fails the test
			needed.Set(p.Name, value)
		}
	}
	a.add(strings.TrimSuffix(path+"?"+needed.Encode(), "?"), c.Name)
	for _, p := range c.Parameters {
		for _, value := range p.Schema.Enum {
			query := maps.Clone(needed)
			query.Set(p.Name, fmt.Sprint(value))
			a.add(path+"?"+query.Encode(), c.Name)
		}
	}
}

func (a *atlas) addPage(link string) {
	link, _, _ = strings.Cut(link, "#") // redirects lead to several parts of one page
	if path, _, _ := strings.Cut(link, "?"); !notRead.match(path) && !strings.HasPrefix(path, rest) {
		a.add(link, hasDigits.ReplaceAllString(path, "/_"))
	}
}

// namesAnAttribute are parameters of the case list with hundreds of values. TestASecretCaseMakesNoDifference asks each.
var namesAnAttribute = patternsOf("atribut, formulir, column, by, sort")

// add takes an address if its path is new, or one value of its query is. That leaves out the countless
// ways to join filters, and what is below the side cases. Of days, and of the values of a filter on
// a single thing, it takes the first that is met.
func (a *atlas) add(link, route string) {
	path, query, _ := strings.Cut(link, "?")
	var of *person
	for _, id := range anID.FindAllString(link, -1) {
		of = cmp.Or(of, a.w.ownerOf[id])
		if a.w.sideCases[id] && !strings.HasSuffix(path, id) || a.w.readerIDs[id] {
			return
		}
	}
	parts := strings.Split(path, "/")
	for i, part := range parts {
		if aDay.MatchString(part) && part != a.w.common.knows["month"] {
			parts[i] = "another day"
		}
	}
	keys := []string{strings.Join(parts, "/")}
	values, _ := url.ParseQuery(query) // what can be read is enough
	for name, value := range values {
		if aDay.MatchString(value[0]) || strings.HasPrefix(value[0], "/") || anID.MatchString(path) || namesAnAttribute.match(name) {
			value[0] = ""
		}
		keys = append(keys, keys[0]+"?"+name+"="+value[0])
	}
	if slices.ContainsFunc(keys, func(key string) bool { return !a.known[key] }) {
		a.addresses = append(a.addresses, address{link, route, of})
	}
	for _, key := range keys {
		a.known[key] = true
	}
}

// learn adds what an answer leads to.
func (a *atlas) learn(from address, got answer) {
	if to := got.header.Get("Location"); strings.HasPrefix(to, "/") {
		a.addPage(to)
	}
	if !got.ok() {
		return
	}
	path, _, _ := strings.Cut(from.url, "?")
	if strings.HasPrefix(path, rest) {
		var lists map[string]any
		if a.w.leadsOn(from.route) && json.Unmarshal(got.body, &lists) == nil {
			for _, name := range slices.Sorted(maps.Keys(lists)) {
				items, _ := lists[name].([]any)
				for _, id := range idsOf(items) {
					a.addThing(path + "/" + id)
					a.addThing(path + "/" + name + "/" + id)
				}
			}
		}
		return
	}
	for _, after := range bytes.Split(got.body, []byte(` href="`))[1:] {
		link := html.UnescapeString(string(after[:max(0, bytes.IndexByte(after, '"'))]))
		if strings.HasPrefix(link, "?") {
			link = path + link
		}
		if strings.HasPrefix(link, "/") && !strings.HasPrefix(link, "//") && !a.known["link "+link] {
			a.known["link "+link] = true // most links stand on every page
			a.addPage(link)
		}
	}
}

// leadsOn reports whether some call reads a thing below what this one answers with.
func (w *world) leadsOn(name string) bool {
	from := w.document.call(name)
	return slices.ContainsFunc(w.document.calls, func(c *call) bool {
		below, is := strings.CutPrefix(c.path, from.path+"/")
		return is && !c.writes() && strings.Contains(below, "{")
	})
}

// idsOf returns the id or the code of each item of a list, or else those of its parts.
func idsOf(items []any) (ids []string) {
	for _, item := range items {
		fields, _ := item.(map[string]any)
		if id, has := fields["id"].(string); has {
			ids = append(ids, id)
		} else if code, has := fields["code"].(string); has {
			ids = append(ids, code)
		} else {
			for _, name := range slices.Sorted(maps.Keys(fields)) {
				ids = append(ids, idsOf([]any{fields[name]})...)
			}
		}
	}
	return ids
}

// explore has the lead, the head, the admin and a colleague, who may see everything between them, fill an atlas.
// They open each route once, and again only if it has led somewhere or is a list.
func (w *world) explore(b *nodetest.Balai, a *atlas) {
	pages := w.staffRoutes()
	for _, id := range w.cases[b.Code] {
		a.addCase(id, pages)
	}
	for _, link := range w.links {
		if strings.HasPrefix(link, rest) {
			a.addThing(link)
		}
		a.addPage(link)
	}
	lead, head, admin, colleague := w.writers[at("lead", b)], w.writers[at("head", b)], w.writers[at("admin", b)], w.writers["colleague"]
	for _, by := range []*account{lead, head, admin, colleague} {
		by.openBrowser()
	}
	for i := 0; i < len(a.addresses); i++ {
		at, had := a.addresses[i], len(a.addresses)
		leads, tried := a.leads[at.route]
		list := at.isList() && at.isPlain()
		if tried && (!leads || i < a.explored && !list) {
			continue
		}
		ok := w.allowed().open(lead, a, at).ok()
		if !ok || list {
			ok = w.allowed().open(head, a, at).ok() || ok
		}
		if !ok {
			ok = w.allowed().open(admin, a, at).ok()
		}
		if !ok && b == colleague.balai && ofTheTeam.match(at.route) {
			ok = w.allowed().open(colleague, a, at).ok()
		}
		if ok {
			a.leads[at.route] = leads || len(a.addresses) > had
		}
	}
	a.explored = len(a.addresses)
}

// allowed is a round of those from whom nothing is hidden.
func (w *world) allowed() round {
	return round{w: w, fate: func(*person, *account, string) string { return "" }}
}
