package importexport_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"serasi/node/office/importexport"
	"serasi/node/platform/feature"
)

func TestAnUploadThatWasNeverRunGoesAfterThirtyDays(t *testing.T) {
	const file = "nama;jenis kelamin\nPaimin;L\n"
	w := newWorld(t)
	uploadOn := func(day int) importexport.Upload {
		w.now = w.now.AddDate(0, 0, day)
		defer func() { w.now = w.now.AddDate(0, 0, -day) }()
		u, err := w.desk.Upload(t.Context(), chief, "", "daftar.csv", strings.NewReader(file))
		w.must(errors.Join(err, feature.TableHooksOf(w.desk).Sweep(t.Context())))
		return u
	}
	kept := func(u importexport.Upload) bool {
		all, err := w.desk.Uploads(t.Context(), chief)
		w.must(err)
		return slices.ContainsFunc(all, func(other importexport.Upload) bool { return other.ID == u.ID })
	}
	ahead, first := uploadOn(400), uploadOn(0) // by a wrong clock, and after it was set right
	second := uploadOn(30)
	if !kept(ahead) || !kept(first) {
		t.Errorf("after 30 days: kept %v and %v", kept(ahead), kept(first))
	}
	uploadOn(31)
	if kept(ahead) || kept(first) || !kept(second) {
		t.Errorf("after 31 days: kept %v, %v and %v", kept(ahead), kept(first), kept(second))
	}
}
