package ledger_test

import (
	"slices"
	"testing"

	"serasi/replication/ledger"
)

func TestTheOfficersChoiceLastsUntilTheirNext(t *testing.T) {
	five, three := []ledger.NodeID{"BKS", "BTR", "GWA", "MGL", "SRK"}, []ledger.NodeID{"BTR", "MGL", "SRK"}
	w := found(t, five...)
	two := w.officers[:2]
	council := func(seats uint8) {
		b := &ledger.CouncilBody{K: 2, Seats: seats, Officers: publics(w.officers)}
		b.Approvals = w.approvals(ledger.Council, ledger.FederationSubject(), b, two...)
		w.must(w.sign("SRK", ledger.Command{Act: ledger.Council, Subject: ledger.FederationSubject(), Body: b}), nil)
	}
	expect := func(when string, changes int, chosen []ledger.NodeID, isLimit bool) {
		t.Helper()
		h := w.state.VoterHistory()
		if len(h.Changes) != changes || !slices.Equal(h.Chosen, chosen) || h.ChosenIsLimit != isLimit {
			t.Fatalf("%s: %+v", when, h)
		}
		for _, m := range w.state.Members() {
			if changes > 0 && m.Voter != slices.Contains(h.Changes[changes-1].Voters, m.Code) {
				t.Errorf("%s: the history and the row of %s differ", when, m.Code)
			}
		}
	}
	expect("founded", 0, nil, false)
	if !w.state.ChoiceWouldLimit(3) || w.state.ChoiceWouldLimit(5) {
		t.Error("only three of five decide against more")
	}
	w.must(w.seat("SRK", three, two...), nil)
	expect("chosen", 1, three, true)
	council(5)
	expect("after a change of the council", 1, three, true)
	w.must(w.renew("MGL", 2), nil)
	expect("after a restore", 2, three, true)
	w.must(w.seat("SRK", []ledger.NodeID{"BTR", "GWA", "SRK"}), nil)
	expect("with a stand-in", 3, three, true)
	council(7)
	expect("with more seats", 3, three, false)
	w.must(w.verdict("SRK", ledger.Revoke, "GWA", two...), nil)
	w.must(w.seat("SRK", three, two...), nil)
	expect("chosen among four", 5, three, false)
	w.must(w.recover("SRK", two...), nil)
	expect("recovered", 6, nil, false)
}
