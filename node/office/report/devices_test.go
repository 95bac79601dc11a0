package report_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
)

func TestAContinuedDeviceCountsOnce(t *testing.T) {
	w := newWorld(t)
	c := w.serve(w.open("P", "1980", domain.Intake{}))
	there := recordOf(care.Provision{Kind: care.ProvisionAid, State: care.Asked, Asked: "2026-01-20", Since: "2026-01-20"})
	here := there
	there.ID, there.Balai, here.ID = care.ID(w.id()), "MGL", care.ID(w.id())
	here.Data.Continues, here.Data.State, here.Data.Since = there.ID, care.HandedOver, "2026-02-10"
	for _, r := range []care.Record[care.Provision]{there, here} {
		w.put(func(tx domain.Tx) error { return tx.Put(table.Provisions, string(c.ID), string(r.ID), r) })
	}
	w.figure("2026-01", "devices.asked", 0) // the other balai took the request
	w.figure("2026-01", "devices.queued", 1)
	w.figure("2026-02", "devices.given", 1)
	w.figure("2026-02", "devices.queued", 0)
}
