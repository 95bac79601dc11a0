package web_test

import (
	"context"
	"log/slog"
	"testing"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/exchange"
	"serasi/node/room"
	"serasi/node/web"
)

func TestAnImportShowsItsProgressByItself(t *testing.T) {
	t.Parallel()
	r := newRooms(t)
	idle, err := exchange.New(exchange.Config{
		Base: room.Base{
			Guard: casework.Guard{Store: r.shelf, Gate: r.gate, Trail: access.Trail{Clock: r.clock}},
			Shred: func(context.Context, ...string) error { return nil }, Clock: r.clock, NewID: r.newID, Balai: "SRK", Zone: wib, Log: slog.New(slog.DiscardHandler),
		},
		Cases:   r.load,
		Files:   pile{},
		Doubles: func(casework.Person, int) []caseload.Match { return nil },
		Forget:  func(casework.CaseID) {},
		Copy:    r.load.Export,
		Report:  r.reports.Get,
		Served:  r.reports.Served,
	})
	r.ok(err)
	w, id := newWorld(t, func(c *web.Config) { c.Imports = idle }), r.newID()
	w.signIn()
	w.become(supervisor)
	for _, tt := range []struct {
		state, query string
		reloads      bool
	}{{exchange.ImportRunning, "", true}, {exchange.ImportRunning, "?diam=1", false}, {exchange.ImportDone, "", false}} {
		r.put(table.Imports, casework.NodeOwner, id, exchange.Upload{ID: exchange.ImportID(id), State: tt.state, Rows: 9})
		if a := w.get("/impor/" + id + tt.query); a.StatusCode != 200 || a.has(`http-equiv="refresh"`) != tt.reloads {
			t.Errorf("%+v: status %d", tt, a.StatusCode)
		}
	}
}
