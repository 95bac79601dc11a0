package workshop_test

import (
	"fmt"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
)

func TestOnlyAnOrderThatIsNotHiddenIsSaidAgain(t *testing.T) {
	restrict := func(b *balai, c domain.Case) { b.put(table.Limits, c.ID, string(c.ID), struct{}{}) }
	makeSecret := func(b *balai, c domain.Case) {
		c.Confidentiality = domain.ConfidentialityGroups[:1]
		b.setState(c, c.State)
	}
	for name, row := range map[string]struct {
		hide func(*balai, domain.Case)
		lost bool
		want string
	}{
		"plain and lost":      {func(*balai, domain.Case) {}, true, "true taken 1 []"},
		"secret and kept":     {makeSecret, false, "false taken 1 []"},
		"restricted and kept": {restrict, false, "false withdrawn 1 [Rizal: device unplaced]"},
		"restricted and lost": {restrict, true, "false withdrawn 0 [Rizal: device unplaced]"},
		"secret and lost":     {makeSecret, true, "false withdrawn 0 [Rizal: device unplaced]"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c := w.mgl.open("Rizal")
			id := w.mgl.ask(c, "SRK")
			w.settle()
			row.hide(w.mgl, c)
			w.srk.store.Drop(func(k domaintest.Key) bool { return row.lost && k.Table == table.WorkOrders })
			w.wire = ""
			must(0, w.mgl.cfg.Courier.Watch(w.ctx))
			must(0, w.mgl.cfg.Courier.Deliver(w.ctx))
			told := strings.Contains(w.wire, "32 cm") || strings.Contains(w.wire, "6-17")
			w.settle()
			w.want(row.want, told, w.mgl.get(id).Order.State, w.srk.store.Count(table.WorkOrders), w.mgl.tasks(worker))
		})
	}
}

func TestAWithdrawalForgetsThePersonOfAnEndedOrder(t *testing.T) {
	for name, end := range map[string]func(*balai){
		"forgotten": func(b *balai) { must(0, b.cfg.Courier.Watch(b.ctx)) },
		"sent":      func(b *balai) { b.step(b.list(head).Items[0].ID, care.HandedOver) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c := w.mgl.open("Rizal")
			w.mgl.ask(c, "SRK")
			w.settle()
			must(0, w.mgl.shred(w.ctx, string(c.ID)))
			end(w.srk)
			must(0, w.srk.cfg.Courier.Deliver(w.ctx))
			must(0, w.mgl.cfg.Courier.Deliver(w.ctx))
			w.want("0 true", len(w.srk.list(head).Items), w.srk.store.Holds(table.WorkOrders, "32 cm"))
			w.settle()
			w.want("false false []", w.srk.store.Holds(table.WorkOrders, "32 cm"), w.srk.store.Holds(table.WorkOrders, "6-17"),
				w.srk.tasks(therapist))
		})
	}
}

func TestAnOrderThatAnErasureDestroyedIsWithdrawnOnce(t *testing.T) {
	w := newWorld(t)
	c := w.mgl.open("Rizal")
	w.mgl.ask(c, "SRK")
	must(0, w.mgl.shred(w.ctx, string(c.ID)))
	w.wire = ""
	w.settle()
	w.settle()
	w.want("1 false 0", strings.Count(w.wire, `"withdrawn"`), strings.Contains(w.wire, "32 cm"), w.mgl.store.Count(table.CourierQueue))
}

func TestAFullQueueDoesNotRefuseADeath(t *testing.T) {
	w := newWorld(t)
	c := w.mgl.open("Rizal")
	id := w.mgl.ask(c, "SRK")
	w.settle()
	must(0, w.mgl.store.Update(w.ctx, func(tx domain.Tx) (err error) {
		for i := 0; i < 1000 && err == nil; i++ {
			err = tx.Put(table.CourierQueue, domain.NodeOwner, fmt.Sprintf("SRK/%016x", i), struct{}{})
		}
		return err
	}))
	must(0, w.mgl.facts.Reach(w.mgl.Service))
	must(w.mgl.cfg.Cases.RecordDeath(w.ctx, worker, c.ID, caseload.DeathReport{Day: domain.DayOf(w.now)}))
	w.want("withdrawn 1001", w.mgl.get(id).Order.State, w.mgl.store.Count(table.CourierQueue))
}
