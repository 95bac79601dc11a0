package leaks_test

import (
	"net/http"
	"slices"
	"testing"

	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// Every text field gets a marker, every person a fate, and every role reads every route. Whatever
// somebody sees although the fate hides it from them must stand in testdata/exceptions.txt.
func TestNoMarkerGetsOut(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testNoMarkerGetsOut)
}

func testNoMarkerGetsOut(t *testing.T) {
	w := newWorld(t)
	w.knocked = map[string]bool{}
	srk, mgl := w.cluster.Of(home), w.cluster.Of(away)
	for _, f := range fates {
		for _, withNIK := range []bool{false, true} {
			if withNIK || f.hasTwoPeople() {
				w.bring(f, withNIK)
				w.stopIfFailed()
			}
		}
	}

	// What the erasure and the new secrecy take off the lists is looked up before, and asked for all the same.
	here, there := w.staffAtlas(), w.staffAtlas()
	w.explore(srk, here)
	w.allowed().readAtPublicPort(srk)
	backup := srk.Backup()
	for _, p := range w.people {
		w.tell(p, chapters(p.fate.after)...)
	}
	srk.Must("admin", http.MethodDelete, "/tokens/"+w.dismissed.tokenID, nil, nil)
	w.tell(w.common, "dismissal")
	w.stopIfFailed()

	now := round{w, func(p *person, by *account, seen string) string {
		if p.fate != nil && p.fate.hiddenFrom(by, seen) {
			return p.name
		}
		return ""
	}}
	w.explore(srk, here)
	now.readAll(append(w.readers[home], w.dismissed), here)
	now.readAtPublicPort(srk)
	now.showCodes(srk)
	now.undoHelp(w.reader("supervisor"))
	w.readWithGrant(here)

	for _, p := range w.people {
		w.tell(p, chapters(p.fate.last)...)
	}
	w.stopIfFailed()
	w.explore(mgl, there)
	now.readAll(w.readers[away], there)
	w.everyReaderCouldRead(slices.Concat(w.readers[home], w.readers[away]))

	srk.Stop()
	mgl.Stop()
	now.searchRows(srk)
	now.searchRows(mgl)
	report(t, w.unaudited(srk, mgl))

	mgl.Start()
	srk.RestoreSuspended(backup)
	srk.Start()
	w.readRestored(w.dismissed)
	srk.PassReview("account:dismissed")
	srk.WaitLevel()
	w.readRestored(w.reader("head"), w.dismissed)

	report(t, w.unfilled(), w.unmarked.stale(), w.values.stale(), w.unread(), w.blindSpots())
	judge(t, &w.hits, false)
	t.Logf("%d markers of %d people, %d reads", len(w.markers), len(w.people), w.reads.Load())
	w.cluster.Check()
	report(t, w.passAYear())
}

// readRestored looks whether the three revocations since the backup still hold: the erasure, the new
// secrecy, and the end of an account with a grant. A case that opens is back as a whole, so one call is enough.
func (w *world) readRestored(readers ...*account) {
	restored := round{w, func(p *person, by *account, _ string) string {
		if p.fate != nil && (p.fate.after != "" || by == w.dismissed && p.fate.name == "secret") {
			return "restored: " + p.name
		}
		return ""
	}}
	for _, by := range readers {
		restored.note(by, "listCases", by.get(rest+"/cases?limit=100"))
		for _, id := range w.cases[home] {
			restored.note(by, "getCase", by.get(rest+"/cases/"+id))
		}
	}
}

// stopIfFailed is for a story that went wrong: what the readers find then means nothing.
func (w *world) stopIfFailed() {
	if w.t.Failed() {
		w.t.FailNow()
	}
}

func report(t *testing.T, faults ...[]string) {
	t.Helper()
	for _, fault := range slices.Concat(faults...) {
		t.Error(fault)
	}
}
