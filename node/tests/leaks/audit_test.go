package leaks_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/tests/nodetest"
)

// A disclosure is one answer to one account. An account sends one request at a time, and time passes between
// two, so the audit lines of an answer are those of its account within its time.
type disclosure struct {
	by              *account
	route           string
	asked, answered time.Time
	markers         []*marker
}

// disclosures may be added to from any goroutine.
type disclosures struct {
	mu  sync.Mutex // guards all
	all []disclosure
}

func (r *disclosures) add(one disclosure) {
	if len(one.markers) == 0 || one.by.id == "" { // who has no account reads by a code, and under its own rules
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.all = append(r.all, one)
}

// trailLine is a row of the audit trail, read without the code that wrote it.
type trailLine struct {
	At                         time.Time
	User, Outcome, Case, Cases string
}

// evidence is what the store of a balai says of reads and of cases.
type evidence struct {
	lines map[string][]trailLine // by account
	cases map[*marker][]string   // whose files have the marker
	loose map[*marker]bool       // it is on a search card, or also stands outside all files
}

// onCard are the markers that a search card may show.
var onCard = patternsOf("name, name.family")

func (w *world) evidenceAt(b *nodetest.Balai) evidence {
	e := evidence{map[string][]trailLine{}, map[*marker][]string{}, map[*marker]bool{}}
	b.Inside(func(tx domain.Tx) error {
		lines, err := stored.As[trailLine](table.Audit).Rows(tx, domain.NodeOwner)
		if err != nil {
			return err
		}
		for _, l := range lines {
			e.lines[l.User] = append(e.lines[l.User], l)
		}
		for _, t := range table.All() {
			if err := w.noteOwners(tx, t.Name, e); err != nil {
				return fmt.Errorf("%s: %w", t.Name, err)
			}
		}
		return nil
	})
	return e
}

func (w *world) noteOwners(tx domain.Tx, t table.Name, e evidence) error {
	return stored.JSON(t).All(tx, func(owner, _ string, row json.RawMessage) (err error) {
		var isCase bool
		if owner != domain.NodeOwner {
			isCase, err = tx.Get(table.Cases, owner, owner, new(json.RawMessage))
		}
		for _, m := range w.markers.inRow(row) {
			if isCase && t.Table().Holds == table.TheCase {
				e.cases[m] = append(e.cases[m], owner)
			}
			e.loose[m] = e.loose[m] || !isCase || onCard.match(m.written)
		}
		return err
	})
}

// during returns whether the trail has a line of a disclosure, and the cases that its lines name or cover.
func (e evidence) during(r disclosure) (hasLine bool, cases []string) {
	for _, l := range e.lines[r.by.id] {
		if l.Outcome == domain.Done && !l.At.Before(r.asked) && !l.At.After(r.answered) {
			hasLine, cases = true, append(append(cases, l.Case), strings.Fields(l.Cases)...)
		}
	}
	return hasLine, cases
}

// is counts the two episodes of somebody as one person, because each shows the other's name and warning.
func (p *person) is(other *person) bool {
	return other != nil && (p == other || p.twin == other || p == other.twin)
}

// unaudited compares each answer with the trail of its balai, which has stopped. Any marker needs a line.
// One that only case files have needs a line about a case of its person.
func (w *world) unaudited(balai ...*nodetest.Balai) (faults []string) {
	evidenceOf := map[*nodetest.Balai]evidence{}
	for _, b := range balai {
		evidenceOf[b] = w.evidenceAt(b)
	}
	missing, ofFiles := map[string]map[string]bool{}, map[string]bool{}
	for _, r := range w.disclosed.all {
		if r.route == "/draf" { // it shows the reader only what they have typed themselves
			continue
		}
		e := evidenceOf[r.by.balai]
		hasLine, named := e.during(r)
		for _, m := range r.markers {
			isOfFile := len(e.cases[m]) > 0 && !e.loose[m]
			isNamed := slices.ContainsFunc(named, func(id string) bool { return slices.Contains(e.cases[m], id) || m.of.is(w.caseOf[id]) })
			if isOfFile {
				ofFiles[r.route] = true
			}
			if m.of != w.common && (!hasLine || isOfFile && !isNamed) {
				fault := fmt.Sprintf("%s (with any line: %v)", r.route, hasLine)
				if missing[fault] == nil {
					missing[fault] = map[string]bool{}
				}
				missing[fault][m.written] = true
			}
		}
	}
	for _, fault := range slices.Sorted(maps.Keys(missing)) {
		fields := strings.Join(slices.Sorted(maps.Keys(missing[fault])), ", ")
		faults = append(faults, fmt.Sprintf("the audit trail lacks the case for %s: %.300s", fault, fields))
	}
	w.t.Logf("compared %d answers with the audit trail; %d routes gave content of a file", len(w.disclosed.all), len(ofFiles))
	if !ofFiles["getCase"] || !ofFiles["/kasus"] {
		faults = append(faults, "the comparison with the audit trail saw no content in a case or in the case list")
	}
	return faults
}
