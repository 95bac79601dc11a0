package importexport_test

import (
	"strings"
	"testing"

	"serasi/node/office/importexport"
)

func TestABriefRowKeepsItsSentenceAndItsMarks(t *testing.T) {
	w := newWorld(t)
	w.run()
	whole := w.rows(w.upload("Nama;JK;Agama\nAndi;x;Islam\n"), "")[0]
	r := whole.Brief()
	if r.Cells != nil || len(r.Understood.Values) != 0 || r.Understood.Name != "Andi" || len(r.Doubts) != 1 || len(whole.Understood.Values) == 0 {
		t.Errorf("%+v, %+v", r, r.Understood)
	}
}

func TestNoRowIsGoodBeforeItsDryRun(t *testing.T) {
	w := newWorld(t)
	w.run()
	u, err := w.desk.Upload(t.Context(), chief, "", "daftar.csv", strings.NewReader("Nama;Umur;Gol\nAndi;30;x\nSiti;30;\n"))
	w.must(err)
	if all := w.rows(u, ""); len(all) != 2 || all[0].State != "" || len(w.rows(u, importexport.RowsReady)) != 0 {
		t.Errorf("before it: %+v", all)
	}
	for _, tt := range []struct {
		third importexport.Target
		want  string
	}{{"note", "Andi; Siti"}, {"sex", "Andi !; Siti"}, {"note", "Andi; Siti"}} {
		u = w.remap(u, importexport.Mapping{Targets: []importexport.Target{"name", "age", tt.third}})
		if w.reads(u, "name", tt.want); len(w.rows(u, importexport.RowGood)) != 2 {
			t.Errorf("as %s: %+v", tt.third, w.rows(u, ""))
		}
	}
}
