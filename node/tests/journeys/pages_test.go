package journeys

import (
	"fmt"

	"serasi/node/tests/nodetest/carepages"
)

// checkCarePages demands that the round, the roll call, the chart and the list of medicines all say whether she is here.
func (w *world) checkCarePages(b *balai) {
	browser := w.signIn(b, lead)
	defer browser.CloseIdleConnections()
	house := "/wisma/" + string(b.house.ID)
	rollCall, round := carepages.Rows(w.open(browser, b, house)), carepages.Rows(w.open(browser, b, house+"/obat"))
	for _, p := range w.people {
		id := p.cases[b]
		s, hasHer := w.stayAt(p, b)
		isHere := hasHer && !s.isAbsent
		if says := carepages.SaysPresent(rollCall[id]); says != (isHere && !s.hasEnded) {
			w.breach(p, "the page of the roll call at %s says present: %t", b.Code, says)
		}
		if !isHere && carepages.NamesNextDose(round[id]) {
			w.breach(p, "she is not at %s, whose round names her next dose", b.Code)
		}
		// Her own pages are read once for each situation that an event leads to.
		situation := fmt.Sprint(b.Code, p.done[max(0, len(p.done)-1):], hasHer, s)
		hasChart := hasHer || b == w.sender && p.paperwork != handover
		if w.compared[situation] || !hasChart || p.isWrong {
			continue
		}
		w.compared[situation] = true
		if names := carepages.NamesNextDose(w.open(browser, b, "/kasus/"+string(id)+"/obat")); names != isHere {
			w.breach(p, "she is at %s: %t, and its list of medicines names a next dose: %t", b.Code, isHere, names)
		}
		if !isHere && carepages.NamesNextDose(w.open(browser, b, "/kasus/"+string(id)+"/layanan")) {
			w.breach(p, "she is not at %s, whose chart names her next dose", b.Code)
		}
	}
}
