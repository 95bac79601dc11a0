package referrals_test

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
	"serasi/node/internal/journey"
	"serasi/node/waits"
	"serasi/node/web/internal/webtest"
)

// describeLists stores an example in a balai of its own, and prints the head's tasks for it and the line of the roll call.
func describeLists(t *testing.T, h referral.Handoff) string {
	t.Helper()
	w, _, id := statusWorld(t)
	var c casework.Case
	w.OK(w.Store.View(func(tx casework.Tx) (err error) {
		c, err = casework.CaseOf(tx, id)
		return err
	}))
	if h.Case != "" {
		h.Case, c = id, caseOfExample(c, h)
		w.Put(table.Cases, string(id), string(id), c)
		w.Put(table.CaseHandoffs, string(id), string(h.ID), caseload.HandoffLink{Handoff: h.ID})
	}
	row := map[string]any{"held": h.ID, "departed": h.SetOut, "journey": map[string]bool{"outlastsEnd": h.Unsettled}}
	w.Put(table.Handoffs, casework.NodeOwner, string(h.ID), withFields(t, storedPart(h), row))
	if h.Pending != "" {
		w.Put(table.Outbox, casework.NodeOwner, "step", referral.Queued{Handoff: h.ID, Act: h.Pending, Created: webtest.Noon})
	}
	w.Waits.Stale()
	return "    tasks: " + tasksOfExample(t, w, h) + "\n    roll call: " + rollCallOfExample(w, c, h) + "\n"
}

// storedPart leaves out what only a reader's view of a handoff has.
func storedPart(h referral.Handoff) referral.Handoff {
	h.Actions, h.MayNote, h.Pending = nil, nil, ""
	return h
}

func withFields(t *testing.T, h referral.Handoff, more map[string]any) map[string]any {
	text, err := json.Marshal(h)
	if err == nil {
		err = json.Unmarshal(text, &more)
	}
	if err != nil {
		t.Fatal(err)
	}
	return more
}

// caseOfExample gives a case the state that the handoff service would have given it.
func caseOfExample(c casework.Case, h referral.Handoff) casework.Case {
	isSender, isOpen := h.Box == referral.Out, h.Ended.IsZero()
	switch {
	case h.Kind != referral.Transfer, h.Stage == "received" && !isSender:
	case isSender && (isOpen || h.CaseMovedOn):
		c.State, c.Handoff = casework.OnOffer, h.ID
	case isOpen, !isSender && h.CareContinues():
		c.State, c.Handoff, c.Arrived = casework.Arriving, h.ID, h.Arrived
	case !isSender, h.Stage == "received":
		c.State = casework.HandedOver
	}
	if h.CareContinues() {
		c.Lapsed = h.ID
	}
	if h.Unsettled {
		c.Unsettled = h.ID
	}
	if h.Died {
		c.Died = casework.DayOf(webtest.Noon)
	}
	return c
}

func tasksOfExample(t *testing.T, w *webtest.World, h referral.Handoff) string {
	head := webtest.Ani
	head.Roles = []casework.Role{casework.Head}
	list, err := w.Waits.Errands(t.Context(), head, waits.ErrandQuery{})
	w.OK(err)
	var kinds []string
	for _, e := range list.Items {
		isEnded := strings.HasPrefix(e.Kind, waits.Ended) && !h.CaseMovedOn // a newer offer, which no example stores, would end it
		if e.Handoff == h.ID || isEnded || e.Kind == waits.ToLocate {
			kinds = append(kinds, e.Kind)
		}
	}
	slices.Sort(kinds)
	return cmp.Or(strings.Join(slices.Compact(kinds), ", "), "none")
}

func rollCallOfExample(w *webtest.World, c casework.Case, h referral.Handoff) (line string) {
	if h.Case == "" || !c.InCare() || c.Died != "" {
		return "not listed"
	}
	w.OK(w.Store.View(func(tx casework.Tx) error {
		away, err := journey.Absence(tx, c, webtest.WIB)
		if line = "present"; away != nil {
			line = away.Kind
		}
		return err
	}))
	return line
}
