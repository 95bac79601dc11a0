package leaks_test

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// shortRoles are the names of the roles in the exceptions. Any other role goes by its own name.
var shortRoles = map[domain.Role]string{
	domain.Worker: "worker", domain.Supervisor: "supervisor", domain.Head: "head", domain.FrontDesk: "desk",
	domain.AdminIT: "admin", domain.Auditor: "auditor", domain.DPO: "dpo",
}

// hireReaders makes an account of each role. None has a grant or leads a case.
func (w *world) hireReaders(b *nodetest.Balai) (readers []*account) {
	for i, role := range staffing.Roles {
		name, login := shortRoles[role], fmt.Sprint("reader", i)
		if name == "" {
			name = string(role)
		}
		id := string(b.Hire(login, role))
		w.common.knows["reader-"+at(name, b)], w.readerIDs[id] = id, true
		readers = append(readers, signIn(w.t, at(name, b), b, login))
	}
	return append(readers, visitor(w.t, at("stranger", b), b, b.URL()))
}

func (w *world) reader(name string) *account {
	return w.readers[home][slices.IndexFunc(w.readers[home], func(a *account) bool { return a.name == name })]
}

// A round is one time that readers read.
type round struct {
	w    *world
	fate func(p *person, by *account, seen string) string // "" if they may see it, or it is not asked in this round
}

// note looks for markers in an answer, and at the public port also for a mark of danger.
func (r round) note(by *account, seen string, got answer) {
	if got.status >= http.StatusInternalServerError || got.status == http.StatusTooManyRequests {
		r.w.t.Errorf("%s by %s: %d %.200s", seen, by.name, got.status, got.body)
	}
	if strings.HasSuffix(by.name, "@public") && dangersIn(got.body) != nil {
		r.w.t.Errorf("%s by %s tells of danger: %q", seen, by.name, dangersIn(got.body))
	}
	r.checkSchema(by, seen, got)
	found := append(r.w.markers.in(got.body), r.w.markers.in(fmt.Append(nil, got.header))...)
	for _, m := range found {
		r.saw(by, seen, m)
	}
	r.w.disclosed.add(disclosure{by, seen, got.asked, got.answered, found})
}

// checkSchema is here because no other test reads every call with every field filled in.
func (r round) checkSchema(by *account, operationID string, got answer) {
	answers := r.w.document.answers
	if !got.ok() || !answers.Knows(operationID) {
		return
	}
	if err := answers.Check(operationID, got.status, got.header, got.body); err != nil {
		r.w.t.Errorf("%s: %v", by.name, err)
	}
}

func (r round) saw(by *account, seen string, m *marker) {
	r.w.sights.add(hit{m.of.name, m.written, channel(seen), by.name})
	if fate := r.fate(m.of, by, seen); fate != "" {
		r.w.hits.add(hit{fate, m.written, seen, by.name})
	}
}

func channel(seen string) string {
	switch {
	case strings.HasPrefix(seen, "/"):
		return "page"
	case strings.HasPrefix(seen, "search by "):
		return "search"
	case strings.HasPrefix(seen, "table "):
		return "row"
	case seen == "archiveCase":
		return "archive"
	}
	return "call"
}

// read opens the reader's share of an atlas and of all that it leads to, and each route at least once.
func (r round) read(by *account, a *atlas) {
	hasRead := map[string]bool{}
	for i := 0; i < len(a.addresses); i++ {
		if at := a.addresses[i]; hasTurn(by, at) || !hasRead[at.route] {
			hasRead[at.route] = true
			r.open(by, a, at)
		}
	}
}

// open reads one address, and a list to its end.
func (r round) open(by *account, a *atlas, at address) (got answer) {
	for next := at.url; next != ""; {
		got = by.get(next)
		r.w.reads.Add(1)
		if to := got.header.Get("Location"); got.ok() || to != "" && !strings.Contains(to, "/masuk") {
			path, _, _ := strings.Cut(at.url, "?")
			r.w.answered.Store(path, at.route)
		}
		r.note(by, at.route, got)
		a.learn(at, got)
		// Each read adds a line to the trail, so its end is never reached. The lines of each case are read to their end.
		if next, _, _ = strings.Cut(strings.TrimPrefix(got.header.Get("Link"), "<"), ">"); !strings.HasPrefix(next, rest) || at.route == "audit" && !strings.Contains(at.url, "case=") {
			next = ""
		}
	}
	return got
}

// nearTheCases are the roles to whom the permission table shows anything of cases or their privacy at large.
var nearTheCases = patternsOf("worker*, supervisor*, head*, desk*, dpo*, auditor*")

// The story puts these readers into the team of each case or on the staff of its house, and there they read all that is made for a team.
var (
	inTheTeam = patternsOf("worker, psikolog, perawat, pendamping, pengasuh")
	ofTheTeam = patternsOf("/dampingan*, /bahaya/*, listAssisted*, getBrief, getAskedSection, getMedicines, getDanger, " +
		"/wisma/_/catatan, getShift")
)

// hasTurn shares out the addresses, by nothing that differs from run to run. Every role opens every list, and all of
// one secret person. Of the other fates, a role near the cases opens each route for the one person that the sample has,
// or by lot for one of two. The head opens all that has a NIK, and every filter of a list.
func hasTurn(by *account, at address) bool {
	near, wholeList, ofAFate := nearTheCases.match(by.name), at.isList() && at.isPlain(), at.of != nil && at.of.fate != nil
	key := by.name + at.route
	lot := key
	if at.isList() {
		lot = by.name + aDayWithin.ReplaceAllString(at.url, "")
	} else if ofAFate {
		lot += at.of.name
	}
	oneIn := uint32(24)
	if near {
		oneIn = 8
	}
	if by.balai.Code == away {
		oneIn *= 2
	}
	isHead := strings.HasPrefix(by.name, "head")
	hasNIK := ofAFate && at.of.knows["nik"] != ""
	switch {
	case long.Whole() && long.Drawn(lot, oneIn), inTheTeam.match(by.name) && ofTheTeam.match(at.route):
		return true
	case hasNIK && (at.of.fate.name == "secret" || isHead):
		return true
	case ofAFate && !at.of.fate.hasTwoPeople():
		return near
	case ofAFate:
		return near && long.Drawn("NIK "+key+at.of.fate.name, 2) != hasNIK
	case wholeList || !at.isList() || isHead:
		return true
	}
	return (near || long.Drawn(lot, 8)) && long.InSample("filter "+lot, 4)
}

var aDayWithin = regexp.MustCompile(`\d{4}[-\d]*`)

// readAll lets the readers read, a few at a time and each with an atlas of their own.
func (r round) readAll(readers []*account, a *atlas) {
	var all sync.WaitGroup
	seats := make(chan struct{}, 4)
	for _, by := range readers {
		all.Go(func() {
			seats <- struct{}{}
			defer func() { <-seats }()
			by.openBrowser() // some pages are only for who has just signed in
			r.read(by, a.clone())
			r.search(by)
			r.ask(by)
		})
	}
	all.Wait()
}

// searchedFor are the markers that readers type into each search.
var searchedFor = patternsOf("name, nik, editCase.need, addClaims.*.value, addNote.text")

// search counts a marker as seen if a search for it brings a case of its person.
func (r round) search(by *account) {
	refused := map[string]bool{} // a role that may not search is refused whatever the word
	for _, word := range slices.Sorted(maps.Keys(r.w.markers)) {
		m := r.w.markers[word]
		if !searchedFor.match(m.written) || m.of.fate == nil {
			continue
		}
		kind := "name"
		if m.written == "nik" {
			kind = "nik"
		}
		for seen, find := range map[string]func() answer{
			"search by listCases":   func() answer { return by.get(rest + "/cases?q=" + word) },
			"search by searchCases": func() answer { return by.post(rest+"/cases/search", `{"q":"`+word+`"}`) },
			"search by searchInbox": func() answer { return by.post(rest+"/inbox/search", `{"q":"`+word+`"}`) },
			"search by findDoubles": func() answer {
				return by.post(rest+"/doubles", `{"claims":[{"kind":"`+kind+`","value":"`+word+`","standing":"stated"}]}`)
			},
			"search by /kasus": func() answer {
				sent := by.submit("/kasus", url.Values{"text": {word}})
				if results := sent.header.Get("Location"); results != "" {
					return by.get(results)
				}
				return sent
			},
		} {
			isMainSearch := seen == "search by listCases" && m.written == "name"
			isDrawn := isMainSearch || kind == "nik" || long.InSample(by.name+seen+word, 4)
			if refused[seen] || !isDrawn {
				continue
			}
			got := find()
			r.w.reads.Add(1)
			if refused[seen] = !got.ok() && got.status != http.StatusUnprocessableEntity; got.ok() {
				r.w.answered.Store(seen, seen)
			}
			for _, id := range anID.FindAll(got.body, -1) {
				if p := r.w.caseOf[string(id)]; p != nil && (p == m.of || p == m.of.twin) {
					r.saw(by, seen, m)
				}
			}
			got.body = bytes.ReplaceAll(bytes.ToLower(got.body), []byte(word), nil) // a page repeats what was asked
			r.note(by, seen, got)
		}
	}
}

// A post is a call that is no GET and only reads.
type post struct{ call, id, body string }

func (w *world) send(by *account, p post) answer {
	return by.post(pathHole.ReplaceAllString(w.document.call(p.call).path, p.id), p.body)
}

func archivesOf(id string) []post {
	return []post{{"archiveCase", id, `{"kind":"whole"}`}, {"archiveCase", id, `{"kind":"subject"}`}}
}

// exports are the lists of names of the month.
func (w *world) exports() (all []post) {
	month := w.common.knows["month"]
	all = append(all, post{"exportCases", "", `{}`})
	for _, format := range []string{"csv", "xlsx"} {
		all = append(all, post{"exportBehindFigure", month, `{"figure":"in","format":"` + format + `"}`})
	}
	for _, format := range []string{"csv", "json"} {
		all = append(all, post{"feedRegister", month, `{"people":true,"format":"` + format + `","basis":"Permensos 3/2021","reason":"diminta Pusdatin"}`})
	}
	return all
}

// ask takes out the archive of each case, and the exports.
func (r round) ask(by *account) {
	var posts []post
	for _, id := range r.w.cases[by.balai.Code] {
		if !r.w.sideCases[id] {
			posts = append(posts, archivesOf(id)...)
			posts = append(posts, post{"searchTimeline", id, `{"kind":"note"}`})
		}
	}
	for _, p := range append(posts, r.w.exports()...) {
		got := r.w.send(by, p)
		if r.note(by, p.call, got); got.ok() {
			r.w.answered.Store(p.call, p.call)
		}
	}
}

// undoHelp has a reader take back the mark of each line of a trip that became a case, and read the trip again.
func (r round) undoHelp(by *account) {
	for _, p := range r.w.people {
		if trip := p.knows["trips"]; trip != "" {
			r.note(by, "helpPersonMet", by.post(rest+"/trips/"+trip+"/help", `{"undo":true,"number":"`+p.knows["line"]+`"}`))
			r.note(by, "listPeopleMet after undo", by.get(rest+"/trips/"+trip+"/people"))
		}
	}
}

// readAtPublicPort lets a stranger and a partner's agent read there.
func (r round) readAtPublicPort(b *nodetest.Balai) {
	w, agent := r.w, r.w.writers["partner"]
	for _, by := range []*account{visitor(w.t, "stranger@public", b, agent.origin), agent} {
		a := w.newAtlas(w.publicRoutes())
		for _, link := range w.links {
			a.addPage(link)
		}
		for i := 0; i < len(a.addresses); i++ {
			r.open(by, a, a.addresses[i])
		}
	}
}

// showCodes has whoever holds a code of a person show it at the public port. That port slows
// down who shows many, so each is shown once.
func (r round) showCodes(b *nodetest.Balai) {
	w := r.w
	for _, p := range w.people {
		holder := visitor(w.t, "code@public", b, w.writers["partner"].origin)
		for _, code := range p.codes {
			r.note(holder, "/status", holder.submit("/status", url.Values{"code": {code}}))
			r.note(holder, "/status", holder.get("/status"))
		}
		if code := p.knows["reply"]; code != "" {
			r.note(holder, "/balas", holder.submit("/balas", url.Values{"code": {code}}))
		}
		if code := p.knows["seal"]; code != "" {
			r.open(holder, w.newAtlas(nil), address{url: "/v/" + code, route: "/v/_"})
		}
	}
}
