package outreach_test

import (
	"encoding/json"
	"maps"
	"testing"

	"serasi/node/care/outreach"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

const tent = "Tenda 2"

func (d *disaster) meetInTent() {
	d.Helper()
	m := outreach.Meeting{Name: "Karto", SharedFacts: outreach.SharedFacts{Need: "device", Where: tent}}
	_, err := d.at["SRK"].Meet(d.Context(), head, d.ID, m)
	d.is(err, nil)
	d.deliver()
}

func (d *disaster) mark(at code, by domain.Actor, helped bool) {
	d.Helper()
	d.is(d.at[at].SetHelped(d.Context(), by, d.ID, "SRK-001", helped), nil)
}

// wantTent compares the balai that store the whereabouts and those that show them.
func (d *disaster) wantTent(stored, shown string) {
	d.Helper()
	d.deliver()
	var stores, shows string
	for _, at := range codes[:3] {
		_, p, err := d.at[at].Person(d.Context(), head, d.ID, "SRK-001")
		if d.is(err, nil); p.Where == tent {
			shows += string(at)
		}
		if d.at[at].store.Holds(table.TripPeople, tent) {
			stores += string(at)
		}
	}
	if stores != stored || shows != shown {
		d.Fatalf("stored at %q and shown at %q, want %q and %q", stores, shows, stored, shown)
	}
}

func TestWhereaboutsComeBackOnlyForWhoeverSetTheMark(t *testing.T) {
	for _, at := range codes[:2] {
		d := newDisaster(t)
		d.meetInTent()
		d.mark(at, head, true)
		d.wantTent(string(at), "")
		d.is(d.at["SRK"].courier.Watch(t.Context()), nil) // all is said again
		d.wantTent(string(at), "")
		d.wantList("GWA", "SRK-001 K.["+string(at)+"]")
		d.mark(at, head, false)
		d.wantTent("SRKMGLGWA", "SRKMGLGWA")
		d.mark(at, actor("2", domain.Supervisor), false) // there is no mark to take back
		d.wantList("SRK", "SRK-001 K.Karto[]")

		d.cut = at // the others hear only how it ended
		d.mark(at, head, true)
		d.mark(at, actor("2", domain.Supervisor), false)
		d.cut = ""
		d.wantTent("", "")
		d.wantList("SRK", "SRK-001 K.[]")
	}
}

// storeAsBefore changes fields of the one line of a balai.
func (d *disaster) storeAsBefore(at code, fields map[string]any) {
	d.Helper()
	store := &d.at[at].store
	for k, text := range store.Rows() {
		if k.Table == table.TripPeople {
			var row map[string]any
			d.is(json.Unmarshal(text, &row), nil)
			maps.Copy(row, fields)
			d.is(store.Update(d.Context(), func(tx domain.Tx) error { return tx.Put(k.Table, k.Owner, k.ID, row) }), nil)
		}
	}
}

func TestWhatEarlierReleasesLeftOnALineIsDropped(t *testing.T) {
	start := func(d *disaster) {
		for _, at := range codes {
			d.is(d.at[at].DropOldWords(t.Context()), nil)
		}
	}
	taken := newDisaster(t)
	taken.meetInTent()
	start(taken)
	taken.wantTent("SRKMGLGWA", "SRKMGLGWA")
	for _, at := range codes[:3] {
		taken.storeAsBefore(at, map[string]any{"takenBy": []code{"SRK"}})
	}
	start(taken)
	taken.wantTent("", "")

	undone := newDisaster(t)
	undone.meetInTent()
	undone.storeAsBefore("SRK", map[string]any{"case": undone.newID()})
	start(undone)
	undone.deliver()
	for _, at := range codes {
		for _, d := range []*disaster{taken, undone} {
			if store := &d.at[at].store; store.Holds(table.TripPeople, tent) || store.Holds(table.TripPeople, "Karto") {
				t.Errorf("%s still has the words", at)
			}
		}
	}
}
