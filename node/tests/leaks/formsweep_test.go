package leaks_test

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"serasi/node/tests/nodetest/dom"
	"serasi/node/web"
)

// A formSweep opens pages between the steps of the story, and hands each form that posts to look.
type formSweep struct {
	w       *world
	look    func(route web.Route, action string, form *html.Node)
	gets    []web.Route
	posts   []web.Route
	reached map[string]bool     // the paths of the POST routes whose form was seen
	links   map[string][]string // by the path of their GET route, the newest last
	known   map[string]bool     // links
	queue   []string            // links that are still to be opened
	opened  map[string]bool     // shapes that have answered since the last restart
	excused list
	prose   proseCheck
	pages   int
	faults  []string
}

func (w *world) newFormSweep(look func(web.Route, string, *html.Node)) *formSweep {
	s := &formSweep{
		w: w, look: look, excused: readList(w.t, "unreached.txt"), prose: proseCheck{tried: map[string]bool{}},
		reached: map[string]bool{}, links: map[string][]string{}, known: map[string]bool{}, opened: map[string]bool{},
	}
	for _, r := range w.pages {
		r.Path = strings.TrimSuffix(r.Path, "{$}")
		if r.Method == http.MethodPost {
			s.posts = append(s.posts, r)
		} else if !hasNoForm.match(r.Path) {
			s.gets = append(s.gets, r)
		}
	}
	return s
}

// hasNoForm are files, streams, the handbook, and the quick exit, which signs out.
var hasNoForm = patternsOf("/aset/*, /layar/*/*, /bantuan/*, /tutup, /perubahan, /layar/berikut")

// routeOf returns the route that serves an address: of those that fit, the one with the fewest variable parts.
func routeOf(routes []web.Route, address string) (best web.Route, found bool) {
	path, _, _ := strings.Cut(address, "?")
	parts := strings.Split(path, "/")
	fits := func(want, have string) bool { return want == have || strings.HasPrefix(want, "{") }
	for _, r := range routes {
		if strings.Count(r.Path, "/") != len(parts)-1 || !slices.EqualFunc(strings.Split(r.Path, "/"), parts, fits) {
			continue
		}
		if !found || strings.Count(r.Path, "{") < strings.Count(best.Path, "{") {
			best, found = r, true
		}
	}
	return best, found
}

// shapesOf returns what makes an address worth opening: its path without ids and numbers, and each name in its query.
func (s *formSweep) shapesOf(address string) []string {
	path, query, _ := strings.Cut(address, "?")
	if route, _ := routeOf(s.gets, path); isDrawnFromData.match(route.Path) {
		path = route.Path
	}
	shapes := []string{numberedPart.ReplaceAllString(path, "/{}")}
	if isList.match(path) {
		return shapes
	}
	values, _ := url.ParseQuery(query) // what can be read is enough
	for name := range values {
		shapes = append(shapes, shapes[0]+"?"+name)
	}
	return shapes
}

var (
	numberedPart    = regexp.MustCompile(`/[^/]*\d\d[^/]*`)
	isDrawnFromData = patternsOf("/susun-formulir/*") // one template for hundreds of questions
	isList          = patternsOf("/kasus, /kasus/saring, /kasus/hitung")
)

func (s *formSweep) addLink(link string) {
	link, _, _ = strings.Cut(link, "#")
	if s.known[link] {
		return
	}
	s.known[link] = true
	if route, found := routeOf(s.gets, link); found {
		s.links[route.Path] = append(s.links[route.Path], link)
		s.queue = append(s.queue, link)
	}
}

// users may open every page between them.
func (s *formSweep) users() []*account {
	w := s.w
	return []*account{
		w.writers["lead"], w.writers["head"], w.writers["admin"], w.writers["dpo"], w.writers["colleague"],
		w.reader("perawat"), w.reader("desk"), w.writers["supervisor"],
	}
}

// sweepAll opens one address of each shape, beginning with the lists and the pages of p's case.
func (s *formSweep) sweepAll(p *person, users ...*account) {
	s.known, s.opened, s.queue = map[string]bool{}, map[string]bool{}, nil
	for _, by := range users {
		by.openBrowser() // some pages are only for who has just signed in
	}
	for _, link := range slices.Backward(s.w.links) {
		s.addLink(link)
	}
	for _, r := range s.gets {
		if link := strings.Replace(r.Path, "{id}", p.knows["cases"], 1); !strings.Contains(link, "{") {
			s.addLink(link)
		}
	}
	s.follow(users...)
}

// follow opens the queued links of a new shape.
func (s *formSweep) follow(users ...*account) {
	for ; len(s.queue) > 0; s.queue = s.queue[1:] {
		link := s.queue[0]
		shapes := s.shapesOf(link)
		if !slices.ContainsFunc(shapes, func(shape string) bool { return !s.opened[shape] }) {
			continue
		}
		if !s.tryAll(link, users) {
			continue
		}
		for _, shape := range shapes {
			s.opened[shape] = true
		}
	}
}

// saves is false for a form that only signs in, reads or previews. A batch is filled in at its preview.
func saves(route web.Route) bool {
	return waysBack[web.FormPath(route.Path)].Way != web.NoChange || route.Path == "/kasus/bersama"
}

var waysBack = web.WaysBack()

func (s *formSweep) isExcused(route web.Route) bool {
	isListed := func(entry listed) bool { return entry.names.match(web.FormPath(route.Path)) }
	return !saves(route) || slices.ContainsFunc(s.excused, isListed)
}

// unreached names the forms that save and were on no page, unless testdata/unreached.txt says why.
func (s *formSweep) unreached() (faults []string) {
	for _, route := range s.posts {
		if s.reached[route.Path] || !saves(route) {
			continue
		}
		if _, isListed := s.excused.lookUp(web.FormPath(route.Path)); !isListed {
			faults = append(faults, "no page showed the form "+web.FormPath(route.Path)+
				": have testdata/story_forms.txt or rarestates_test.go make what it needs")
		}
	}
	return faults
}

func (s *formSweep) lacksFormOf(link string) bool {
	page, _ := routeOf(s.gets, link)
	return slices.ContainsFunc(s.posts, func(r web.Route) bool {
		if s.reached[r.Path] || s.isExcused(r) {
			return false
		}
		below, isBelow := strings.CutPrefix(web.FormPath(r.Path)+"/", web.FormPath(page.Path)+"/")
		return isBelow && strings.Count(below, "/") <= 1
	})
}

// before opens the pages that a step names, or that offer its call. Many forms exist only at that moment.
func (s *formSweep) before(p *person, next step) {
	if next.call == "LINK" {
		s.openLinks(p, next)
	}
	for _, form := range s.posts {
		if !slices.Contains(strings.Fields(form.Calls), next.call) {
			continue
		}
		links := s.pagesAbove(p, form)
		users := []*account{s.w.writer(next, cmp.Or(next.who, "lead"))}
		if s.reached[form.Path] {
			links = links[:min(1, len(links))]
		} else {
			users = append(users, s.users()...)
		}
		for _, link := range links {
			s.tryAll(link, users)
		}
	}
}

func (s *formSweep) openLinks(p *person, links step) {
	users := s.users()
	if links.who != "" {
		users = []*account{s.w.writer(links, links.who)}
	}
	for link := range strings.FieldsSeq(p.expand(links.arguments)) {
		if !strings.HasPrefix(link, rest) {
			s.tryAll(link, users)
		}
	}
}

// tryAll opens a page as the first user who may, and as the others too while a form at or below its address is missing.
func (s *formSweep) tryAll(link string, users []*account) (answered bool) {
	for _, by := range users {
		answered = s.read(by, link, by.get(link)) || answered
		if answered && !s.lacksFormOf(link) {
			break
		}
	}
	return answered
}

// submit reads a form that only another form leads to.
func (s *formSweep) submit(by *account, action string, fields url.Values) {
	got := by.submit(action, fields)
	if !s.read(by, action, got) {
		s.faults = append(s.faults, fmt.Sprintf("%s with %v answers %d", action, slices.Sorted(maps.Keys(fields)), got.status))
	}
}

// pagesAbove returns the addresses of the page of a form and of the page above it, for the things that p made last.
func (s *formSweep) pagesAbove(p *person, form web.Route) (links []string) {
	path := form.Path
	for found := 0; path != "" && found < 2; path = path[:strings.LastIndex(path, "/")] {
		i := slices.IndexFunc(s.gets, func(r web.Route) bool { return web.FormPath(r.Path) == web.FormPath(path) })
		if i < 0 {
			continue
		}
		found++
		if link := fillPath(path, p); !strings.Contains(link, "{") {
			links = append(links, link)
		} else if known := s.links[s.gets[i].Path]; known != nil {
			links = append(links, known[len(known)-1])
		}
	}
	return links
}

// storyNames says under which name the story keeps the id that follows a part of a page's address.
var storyNames = map[string]string{
	"kasus": "cases", "dampingan": "cases", "bahaya": "cases", "rujukan": "handoffs", "kelompok": "group", "disiapkan": "prepared",
	"luar": "outside", "surat": "letters", "usulan": "proposals", "kiriman": "inbound", "permintaan": "public-requests",
	"nomor": "tickets", "impor": "imports", "penjangkauan": "trips", "orang": "line", "hapus": "erasures", "wisma": "houses",
	"kursus": "courses", "bengkel": "devices", "pertanyaan": "inquiries", "tujuan": "goals", "tugas": "tasks", "obat": "medicine",
	"bagian": "asked", "pengaduan": "complaints", "bersama": "batches", "persetujuan": "consents", "sesi": "session",
	"obat/{id}": "cases", "masih": "cases", "asrama": "houses", "telusur": "contact", "pascalayanan": "visits",
	"permintaan/{case}": "cases", "darurat": "cases", "{case}/{request}": "request", "{case}/{glass}": "break-glass",
}

// fillPath leaves the variable parts that p has no id for.
func fillPath(path string, p *person) string {
	parts := strings.Split(path, "/")
	filled := slices.Clone(parts)
	for i, part := range parts {
		if strings.HasPrefix(part, "{") {
			name := cmp.Or(storyNames[parts[i-1]+"/"+part], storyNames[parts[i-1]])
			filled[i] = cmp.Or(p.knows[name], part)
		}
	}
	return strings.Join(filled, "/")
}

// read looks at the forms of an answer and queues its links. It reports whether the answer is of use.
func (s *formSweep) read(by *account, link string, got answer) bool {
	s.pages++
	if to := got.header.Get("Location"); to != "" {
		s.addLink(to)
		return !strings.Contains(to, "/masuk")
	}
	if !got.ok() || !strings.Contains(got.header.Get("Content-Type"), "html") {
		return got.ok()
	}
	page, err := html.Parse(bytes.NewReader(got.body))
	if err != nil {
		by.t.Fatalf("%s: %v", link, err)
	}
	s.prose.look(s, by, link, page)
	for _, a := range dom.Elements(page, "a") {
		s.addLink(resolve(link, dom.Attr(a, "href")))
	}
	for _, form := range dom.Elements(page, "form") {
		if dom.Attr(form, "method") == "post" {
			s.readForm(link, form)
		}
	}
	return true
}

func (s *formSweep) readForm(link string, form *html.Node) {
	actions := []string{dom.Attr(form, "action")}
	for _, button := range dom.Elements(form, "button") {
		if dom.HasAttr(button, "formaction") {
			actions = append(actions, dom.Attr(button, "formaction"))
		}
	}
	for _, action := range actions {
		action = resolve(link, action)
		route, found := routeOf(s.posts, action)
		if !found {
			s.faults = append(s.faults, link+" has a form for "+action+", which is no route")
			continue
		}
		s.reached[route.Path] = true
		s.look(route, action, form)
	}
}

// resolve returns the address that a reference on a page stands for, or "" if it leads to another site.
func resolve(page, reference string) string {
	base, _ := url.Parse(page) // it was requested
	to, err := base.Parse(reference)
	if err != nil || to.Scheme != "" {
		return ""
	}
	return to.RequestURI()
}
