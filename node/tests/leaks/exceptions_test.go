package leaks_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"

	"serasi/testdata/long"
)

// A hit is a marker that somebody saw although its person's fate hides it from them.
type hit struct{ fate, written, seen, by string }

// hits may be added to from any goroutine.
type hits struct {
	mu  sync.Mutex // guards all
	all map[hit]bool
}

func (h *hits) add(one hit) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.all == nil {
		h.all = map[hit]bool{}
	}
	h.all[one] = true
}

// An exception is one line of testdata/exceptions.txt.
type exception struct {
	at                      string
	fate, written, seen, by patterns
}

func readExceptions(t *testing.T, lines []line) (all []exception) {
	for _, l := range lines {
		c := l.columns(t, 6)
		if !slices.Contains([]string{"meant", "limit", "leak"}, c[4]) {
			t.Fatalf("%s: the kind is meant, limit or leak", l.at)
		}
		all = append(all, exception{l.at, patternsOf(c[0]), patternsOf(c[1]), patternsOf(c[2]), patternsOf(c[3])})
	}
	return all
}

func (e exception) excuses(h hit) bool {
	return e.seen.match(h.seen) && e.fate.match(h.fate) && e.written.match(h.written) && e.by.match(h.by) &&
		e.seen.use(h.seen) && e.fate.use(h.fate) && e.written.use(h.written) && e.by.use(h.by)
}

// unlisted returns the hits that no exception excuses, in the columns of the file. Those that
// differ in one column only are joined.
func (h *hits) unlisted(exceptions []exception) (faults []string) {
	rows := map[[4]string]bool{}
	for one := range h.all {
		excused := false
		for _, e := range exceptions {
			excused = e.excuses(one) || excused // each is asked, so that each knows that it is of use
		}
		if !excused {
			rows[[4]string{one.fate, one.written, one.seen, one.by}] = true
		}
	}
	for _, column := range []int{3, 1, 2, 0} {
		joined := map[[4]string][]string{}
		for row := range rows {
			value := row[column]
			row[column] = ""
			joined[row] = append(joined[row], value)
		}
		clear(rows)
		for row, values := range joined {
			slices.Sort(values)
			row[column] = strings.Join(values, ", ")
			rows[row] = true
		}
	}
	for row := range maps.Keys(rows) {
		faults = append(faults, "not in testdata/exceptions.txt: "+strings.Join(row[:], " | "))
	}
	slices.Sort(faults)
	return faults
}

// judge holds hits against the exceptions of one of the two tests.
func judge(t *testing.T, h *hits, ofTwoWorlds bool) {
	t.Helper()
	exceptions := readExceptions(t, slices.DeleteFunc(linesOf(t, "exceptions.txt"), func(l line) bool {
		return strings.HasPrefix(l.text, absence) != ofTwoWorlds
	}))
	report(t, h.unlisted(exceptions))
	if ofTwoWorlds || long.Whole() {
		report(t, staleExceptions(exceptions))
	}
}

// staleExceptions names each name in an exception that has excused nothing. It is for a run in
// which every reader has read everything.
func staleExceptions(exceptions []exception) (faults []string) {
	for _, e := range exceptions {
		if unused := slices.Concat(e.fate, e.written, e.seen, e.by).unused(); unused != nil {
			faults = append(faults, fmt.Sprintf("%s: nothing was seen for %q; if that was mended, take it out", e.at, unused))
		}
	}
	return faults
}
