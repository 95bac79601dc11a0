package pages_test

import (
	"testing"

	"serasi/node/domain/care"
	"serasi/node/tests/webtest"
)

func TestThePageSaysWhichAidChangedAfterSigning(t *testing.T) {
	w := reportWorld(t)
	const at = "/laporan/2026-10"
	c := w.Serve("Tini", "1970")
	s := care.Service{Day: "2026-10-05", Component: "K6", Activity: "bantuan", Base: "keluarga", Item: "Kasur", Value: 650_000}
	aid, err := w.Cases.Care().Services.Add(t.Context(), webtest.Ani, c.ID, s)
	w.OK(err)
	w.Post(at+"/tandatangan", webtest.WithHiddenFields(w.Get(at+"/tandatangan"))...)
	w.See(w.Get(at+"/bantuan"), "Rp650.000", "Tidak ada perubahan")

	s.Item, s.Value, s.Why = "Motor", 65_000_000, "Salah barang"
	_, err = w.Cases.Care().Services.Edit(t.Context(), webtest.Ani, c.ID, aid.ID, aid.Version, s)
	w.OK(err)
	w.See(w.Get(at), at+"/bantuan", "Nilai bantuan (Rp)")
	w.See(w.Get(at+"/bantuan?setelah=1"), "Rp650.000 · Kasur", "Rp65.000.000 · Motor", "Rp64.350.000", "Salah barang", c.Number)
	w.See(w.Get(at+"/bantuan"), "Perubahan bantuan, Oktober 2026")
	w.See(w.Get(at+"/daftar?angka=aid.rupiah"), "Rp650.000")
}
