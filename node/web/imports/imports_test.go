package imports_test

import (
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/exchange"
	"serasi/node/web/internal/webtest"
)

func TestAnImportShowsItsProgressByItself(t *testing.T) {
	t.Parallel()
	r := webtest.NewServices(t)
	idle := r.NewImports()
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
