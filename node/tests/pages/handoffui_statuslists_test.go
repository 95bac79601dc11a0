package pages_test

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/tests/webtest"
)

// describeLists stores an example in a balai of its own, and prints the head's tasks for it and the line of the roll call.
func describeLists(t *testing.T, h referral.Handoff) string {
	t.Helper()
	w, _, id := statusWorld(t)
	var c domain.Case
	w.OK(w.Store.View(func(tx domain.Tx) (err error) {
		c, err = domain.CaseOf(tx, id)
		return err
	}))
	if h.Case != "" {
		h.Case, c = id, caseOfExample(c, h)
		w.Put(table.Cases, string(id), string(id), c)
		w.Put(table.CaseHandoffs, string(id), string(h.ID), caseload.HandoffLink{Handoff: h.ID})
	}
	row := map[string]any{"held": h.ID, "departed": h.SetOut, "journey": map[string]bool{"outlastsEnd": h.Unsettled}}
	w.Put(table.Handoffs, domain.NodeOwner, string(h.ID), withFields(t, storedPart(h), row))
	if h.Pending != "" {
		w.Put(table.Outbox, domain.NodeOwner, "step", referral.Queued{Handoff: h.ID, Act: h.Pending, Created: webtest.Noon})
	}
	w.TaskIndex.Stale()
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
func caseOfExample(c domain.Case, h referral.Handoff) domain.Case {
	isSender, isOpen := h.Box == referral.Out, h.Ended.IsZero()
	switch {
	case h.Kind != referral.Transfer, h.Stage == "received" && !isSender:
	case isSender && (isOpen || h.CaseMovedOn):
		c.State, c.Handoff = domain.OnOffer, h.ID
	case isOpen, !isSender && h.CareContinues():
		c.State, c.Handoff, c.Arrived = domain.Arriving, h.ID, h.Arrived
	case !isSender, h.Stage == "received":
		c.State = domain.HandedOver
	}
	if h.CareContinues() {
		c.Lapsed = h.ID
	}
	if h.Unsettled {
		c.Unsettled = h.ID
	}
	if h.Died {
		c.Died = domain.DayOf(webtest.Noon)
	}
	return c
}

func tasksOfExample(t *testing.T, w *webtest.World, h referral.Handoff) string {
	head := webtest.Ani
	head.Roles = []domain.Role{domain.Head}
	list, err := w.TaskIndex.TaskItems(t.Context(), head, tasklist.TaskQuery{})
	w.OK(err)
	var kinds []string
	for _, e := range list.Items {
		isEnded := strings.HasPrefix(e.Kind, tasklist.Ended) && !h.CaseMovedOn // a newer offer, which no example stores, would end it
		if e.Handoff == h.ID || isEnded || e.Kind == tasklist.ToLocate {
			kinds = append(kinds, e.Kind)
		}
	}
	slices.Sort(kinds)
	return cmp.Or(strings.Join(slices.Compact(kinds), ", "), "none")
}

func rollCallOfExample(w *webtest.World, c domain.Case, h referral.Handoff) (line string) {
	if h.Case == "" || !c.InCare() || c.Died != "" {
		return "not listed"
	}
	w.OK(w.Store.View(func(tx domain.Tx) error {
		away, err := journey.Absence(tx, c, webtest.WIB)
		if line = "present"; away != nil {
			line = away.Kind
		}
		return err
	}))
	return line
}
