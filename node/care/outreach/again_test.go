package outreach_test

import (
	"fmt"
	"strings"
	"testing"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
)

// An earlier release would write the line over one that it has erased.
func TestAnEarlierReleaseGetsNoLineTwice(t *testing.T) {
	d := newDisaster(t)
	d.old = "MGL"
	d.meet("SRK")
	d.deliver()
	d.wire = ""
	d.is(d.at["SRK"].courier.Watch(t.Context()), nil)
	d.deliver()
	if strings.Contains(d.wire, "SRK-001") {
		t.Errorf("the line has travelled again: %s", d.wire)
	}
	d.meet("SRK")
	d.deliver()
	d.wire = ""
	d.is(d.at["SRK"].SetHelped(t.Context(), head, d.ID, "SRK-001", true), nil)
	d.deliver()
	if strings.Contains(d.wire, "device") {
		t.Errorf("the facts have travelled with the mark: %s", d.wire)
	}
	d.wantList("MGL", "SRK-002 K.[], SRK-001 K.[SRK]")
}

func TestALostListComesAgain(t *testing.T) {
	d := newDisaster(t)
	d.meet("SRK")
	d.deliver()
	d.at["MGL"].store.Drop(func(domaintest.Key) bool { return true })
	d.is(d.at["SRK"].courier.Watch(t.Context()), nil)
	d.deliver()
	d.wantList("MGL", "SRK-001 K.[]")
}

// Whatever comes back to a restored balai, the lines that it still has stay as they are.
func FuzzListReturn(f *testing.F) {
	f.Add(`"lines":[{"number":"SRK-001","initials":"A.","facts":{"need":"basic"},"taken":true}]`)
	f.Add(`"lines":[{"number":"SRK-612","tag":"3F9C","initials":"A.","facts":{"need":"basic"},"at":"0001-01-02T00:00:00Z"}]`)
	f.Add(`"plan":{"kind":"social","place":"Lain","day":"2026-01-01","invited":["MGL"]},"planned":"2999-01-01T00:00:00Z"`)
	f.Fuzz(func(t *testing.T, fields string) {
		d := newDisaster(t)
		d.meet("SRK")
		srk := d.at["SRK"]
		d.is(srk.store.Update(t.Context(), func(tx domain.Tx) error {
			return tx.Put(table.Settings, domain.NodeOwner, "courier life", peerqueue.Life{Incarnation: "an earlier one"})
		}), nil)
		text := fmt.Appendf(nil, `{"courier":%q,"kind":"disaster list returned","body":{"trip":%q,%s}}`, d.newID(), d.ID, fields)
		_ = srk.courier.Hear(t.Context(), "MGL", text) // most are refused
		if _, p, err := srk.Person(t.Context(), head, d.ID, "SRK-001"); err != nil || p.Initials != "K." || p.Need != "device" {
			t.Error(p, err)
		}
	})
}
