package imports_test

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
	"serasi/node/web/internal/webtest"
)

func TestAnImportShowsItsProgressByItself(t *testing.T) {
	t.Parallel()
	r := webtest.NewServices(t)
	idle, err := exchange.New(exchange.Config{
		Base: room.Base{
			Guard: casework.Guard{Store: r.Store, Gate: r.Gate, Trail: access.Trail{Clock: r.Clock}},
			Shred: func(context.Context, ...string) error { return nil }, Clock: r.Clock, NewID: r.NewID, Balai: "SRK", Zone: webtest.WIB, Log: slog.New(slog.DiscardHandler),
		},
		Cases:   r.Cases,
		Files:   webtest.Pile{},
		Doubles: func(casework.Person, int) []caseload.Match { return nil },
		Forget:  func(casework.CaseID) {},
		Copy:    r.Cases.Export,
		Report:  r.Reports.Get,
		Served:  r.Reports.Served,
	})
	r.OK(err)
	w, id := webtest.New(t, func(c *webtest.Config) { c.Imports = idle }), r.NewID()
	w.SignIn()
	w.Become(webtest.Supervisor)
	for _, tt := range []struct {
		state, query string
		reloads      bool
	}{{exchange.ImportRunning, "", true}, {exchange.ImportRunning, "?diam=1", false}, {exchange.ImportDone, "", false}} {
		r.Put(table.Imports, casework.NodeOwner, id, exchange.Upload{ID: exchange.ImportID(id), State: tt.state, Rows: 9})
		if a := w.Get("/impor/" + id + tt.query); a.StatusCode != 200 || a.Has(`http-equiv="refresh"`) != tt.reloads {
			t.Errorf("%+v: status %d", tt, a.StatusCode)
		}
	}
}
