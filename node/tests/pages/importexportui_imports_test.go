package pages_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
	"serasi/node/tests/webtest"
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
	}{{importexport.ImportRunning, "", true}, {importexport.ImportRunning, "?diam=1", false}, {importexport.ImportDone, "", false}} {
		r.Put(table.Imports, domain.NodeOwner, id, importexport.Upload{ID: importexport.ImportID(id), State: tt.state, Rows: 9})
		if a := w.Get("/impor/" + id + tt.query); a.StatusCode != 200 || a.Has(`http-equiv="refresh"`) != tt.reloads {
			t.Errorf("%+v: status %d", tt, a.StatusCode)
		}
	}
}
