package leaks_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// showsCopies are the addresses beside those of a case that can show a copy of it.
var showsCopies = patternsOf("/kasus/*, /dampingan/*, /surat*, /rujukan*, /api/v1/*")

// readsCases are the roles that open every address. The others try their own pages, and those on which anybody finds a marker.
var readsCases = patternsOf("lead*, worker*, supervisor*, head*")

// sourcesSeen opens all that some readers can reach of the cases of their balai. It returns where they find a
// marker of a source, which only the program has put anywhere else.
func (w *world) sourcesSeen(readers ...*account) (seen []string) {
	balai := readers[0].balai
	pages := w.newAtlas([]string{"/surat", "/kotak", "/direktori/keluar"})
	for _, name := range []string{"listLetters", "listHandoffs", "listPrepared", "listErrands"} {
		pages.add(w.document.call(name).path, name)
	}
	for _, id := range w.cases[balai.Code] {
		pages.addCase(id, w.staffRoutes())
	}
	for _, link := range w.links {
		pages.addPage(link)
	}
	hasSource := map[string]bool{}
	open := func(by *account) (found []string) {
		note := func(route string, got answer) {
			if slices.ContainsFunc(w.markers.in(got.body), isSource) {
				found = append(found, route+" by "+by.name)
			}
		}
		for i := 0; i < len(pages.addresses); i++ {
			at := pages.addresses[i]
			isWorthReading := readsCases.match(by.name) || hasSource[at.url] || ofTheTeam.match(at.route)
			if isWorthReading && showsCopies.match(at.url) && (!at.isList() || at.isPlain()) {
				before := len(found)
				note(at.route, w.allowed().open(by, pages, at))
				hasSource[at.url] = hasSource[at.url] || len(found) > before
			}
		}
		for _, id := range w.cases[balai.Code] {
			for _, archive := range archivesOf(id) {
				note(archive.call, w.send(by, archive))
			}
		}
		return found
	}
	open(w.writers[at("lead", balai)]) // the others also try the addresses that only the lead is shown
	for _, by := range readers {
		seen = append(seen, open(by)...)
	}
	slices.Sort(seen)
	return slices.Compact(seen)
}

func isSource(m *marker) bool { return strings.Contains(m.written, "(source)") }

func (w *world) wantHidden(when string, readers ...*account) {
	w.t.Helper()
	w.stopIfFailed()
	if seen := w.sourcesSeen(readers...); len(seen) > 0 {
		w.t.Errorf("%s, a copy shows in %s", when, strings.Join(seen, ", "))
	}
}

// wantShown is the control: whoever may read the source finds its copies.
func (w *world) wantShown(by *account, routes ...string) {
	w.t.Helper()
	w.stopIfFailed()
	seen := w.sourcesSeen(by)
	for _, route := range routes {
		if !slices.Contains(seen, route+" by "+by.name) {
			w.t.Errorf("%s finds no copy in %s, only in %s", by.name, route, strings.Join(seen, ", "))
		}
	}
}

// wantErased searches every row of the balai, and stops them for that.
func (w *world) wantErased() {
	w.stopIfFailed()
	for _, b := range w.cluster.Balai {
		b.Stop()
		round{w, func(*person, *account, string) string { return "erased" }}.searchRows(b)
	}
	for h := range w.hits.all {
		if isSource(&marker{written: h.written}) {
			w.t.Errorf("after the erasure, %s is in %s of %s", h.written, h.seen, h.by)
		}
	}
}

// copyIntoLetters has the program copy a person's health data into every kind of letter and referral.
func (w *world) copyIntoLetters(p *person, medicine string) {
	p.knows["medicine"] = medicine + " " + w.markers.word(p, "medicine(source)")
	w.tell(p, "arrival", "sensitive sources")
	p.knows["health"] = w.writers["lead"].get(p.expand(rest + "/cases/$cases/advice")).text("health")
	w.tell(p, "copies in letters")
}

// The reader "worker" is in the team as a companion, who reads the case without its sensitive parts.
func TestACopyKeepsTheClassOfItsSource(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		w := newWorld(t)
		p := w.newPerson(ordinaryEpisode, "copied", false)
		withoutChiefs := func(balai string) []*account {
			return slices.DeleteFunc(slices.Clone(w.readers[balai]), func(a *account) bool { return patternsOf("head*, supervisor*").match(a.name) })
		}
		w.copyIntoLetters(p, "Haloperidol")
		w.tell(p, "acceptance", "copies on the way")
		w.wantShown(w.reader("head"), "getLetter", "letterFile", "getHandoff", "getOutside", "archiveCase", "/surat/_", "/rujukan/_")
		w.wantHidden("on the way", withoutChiefs(home)...)

		w.tell(p, "copies at the next balai")
		w.wantShown(w.writers["lead@MGL"], "getLetter", "getHandoff", "/rujukan/disiapkan/_")
		w.wantHidden("at the next balai", withoutChiefs(away)...)
		w.wantHidden("after the handover", w.reader("worker"))

		w.tell(p, "erasure", "erasure at the next balai")
		w.wantErased()
	})
}

// An HIV medicine still needs the grant when its case is no longer confidential.
func TestACopyKeepsTheGroupOfItsSource(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		w := newWorld(t)
		p := w.newPerson(&fate{secretAtOnce: true}, "cleared", false)
		w.copyIntoLetters(p, "Tenofovir")
		w.tell(p, "withdrawal of the copy")
		file := p.expand("/cases/$cases")
		version, _ := w.writers["head"].get(rest + file).value("case.version").(float64)
		clearing := map[string]any{"secrecy": []string{}, "why": "kategorinya keliru sejak awal"}
		w.cluster.Of(home).Must("head", http.MethodPatch, file, nodetest.At{Version: uint64(version), Body: clearing}, nil)
		for word, m := range w.markers { // the other sources need no grant
			if m.written != "medicine(source)" {
				delete(w.markers, word)
			}
		}
		w.wantHidden("without a grant", w.reader("head"), w.reader("supervisor"), w.reader("worker"))
		w.take(p, step{who: "head", call: "createGrant", hints: `{"user":"$reader-head","group":"HIV","until":"$until"}`})
		w.wantShown(w.reader("head"), "getLetter", "getHandoff", "getOutside", "archiveCase")
	})
}

func TestAMovedEntryKeepsItsOwner(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		w := newWorld(t)
		stranger, owner := w.newPerson(ordinaryEpisode, "stranger", false), w.newPerson(&fate{secretAtOnce: true}, "owner", false)
		w.tell(stranger, "arrival")
		owner.knows["wrong"] = stranger.knows["cases"]
		w.tell(owner, "arrival", "entries in the wrong file")
		w.wantShown(w.reader("worker"), "listNotes", "listDocuments")

		lead, wrong, right := w.writers["lead"], rest+"/cases/"+stranger.knows["cases"], rest+"/cases/"+owner.knows["cases"]
		move := func(from, kind string, to *person) answer {
			entry := lead.get(from + "/entries?kind=" + kind).text("items.first.id")
			return lead.post(from+"/retractions", `{"entry":"`+entry+`","reason":"wrong-person","moveTo":"`+to.knows["cases"]+`"}`)
		}
		for _, kind := range []string{"notes", "documents"} {
			moved := move(wrong, kind, owner)
			for _, by := range []*account{lead, w.reader("head")} {
				if got := by.post(wrong+"/retractions/"+moved.text("id")+"/review", `{"undo":true}`); got.status != http.StatusConflict {
					t.Errorf("undoing the move of %s: %d %s", kind, got.status, got.body)
				}
			}
			if got := move(right, kind, stranger); got.status != http.StatusUnprocessableEntity {
				t.Errorf("moving %s out of a confidential case: %d %s", kind, got.status, got.body)
			}
		}
		w.wantShown(lead, "listNotes", "listDocuments")
		w.wantHidden("after the move", w.readers[home]...)
		w.tell(stranger, "offer", "acceptance", "receipt")
		w.tell(owner, "closing", "erasure")
		w.wantErased()
	})
}
