package importexport_test

import (
	"reflect"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
	"serasi/node/referrals/partner"
)

func (w *world) partners() *partner.Register {
	w.Helper()
	base := w.conf.Base
	base.Store = w.db
	r, err := partner.Open(partner.Config{Base: base, Cases: w.cases})
	w.must(err)
	return r
}

func TestTheListOfPartnersComesBackWhole(t *testing.T) {
	from := newWorld(t)
	register := from.partners()
	for _, kind := range partner.Kinds {
		_, err := register.Add(t.Context(), head, partner.Details{Name: "Mitra " + kind, Kind: kind, Ended: kind == "polisi"})
		from.must(err)
	}
	lks, err := register.Add(t.Context(), head, partner.Details{
		Name: "Harapan", Kind: "lks", Bidang: "jaminan", Region: "33.72", Village: "33.72.04.1010", Address: "Jl. Melati 3; Jebres",
		Services: "Pengasuhan", Grade: "B", GradeNo: "12/2025", GradeUntil: "2029-03-04",
		Agreements: []partner.Memo{{Number: "7/PKS/2026", Scope: "Rujukan", From: "2026-01-02", Until: "2028-01-02"}},
	})
	from.must(err)
	from.must(register.SetPlaces(t.Context(), head, lks.Code, partner.FreePlaces{Total: 20, Free: 3}))
	want, err := register.Partners(t.Context(), head, "")
	from.must(err)
	for _, lang := range []domain.Language{domain.Indonesian, domain.English} {
		list, err := register.Table(t.Context(), head, "", lang)
		from.must(err)
		file, err := from.desk.TakeAway(t.Context(), head, list)
		from.must(err)
		to := newWorld(t)
		to.run()
		u := to.start(to.uploadOf(importexport.OfPartners, string(file.Content)), importexport.RunChoice{OnlyReady: true})
		got, err := to.partners().Partners(t.Context(), head, "")
		if err != nil || len(got) != len(want) || len(u.Questions) > 0 {
			t.Fatalf("%s: %d of %d partners, %v, %+v\n%+v", lang, len(got), len(want), err, u, to.rows(u, importexport.RowsMarked))
		}
		for i, p := range got {
			if !reflect.DeepEqual(p.Details, want[i].Details) || p.Places != want[i].Places {
				t.Errorf("%s:\ngot  %+v\nwant %+v", lang, p, want[i])
			}
		}
		if to.undo(u); to.count(table.Partners) != 0 {
			t.Errorf("%s: the undo left %s", lang, to.stored(table.Partners))
		}
	}
}

func TestAPartnerOutlivesWhatIsWrittenInPart(t *testing.T) {
	w := newWorld(t)
	w.run()
	u := w.uploadOf(importexport.OfPartners, strings.Join([]string{
		"Nama;Jenis;Perjanjian sampai;Tempat;Kosong;Dihitung", "Satu;LKS;2028-01-22;;;", "Dua;LKS;;5;9;2026-01-22", "Tiga;LKS;;5;2;2026-01-22",
	}, "\n"))
	w.reads(u, "name agreedUntil places", "Satu - - !; Dua - - !; Tiga - 5")
	u = w.start(u, importexport.RunChoice{})
	w.must(w.partners().SetPlaces(t.Context(), head, "M00003", partner.FreePlaces{Total: 5, Free: 1}))
	if u = w.undo(u); u.Undone != 2 || u.Kept != 1 {
		t.Errorf("places that were counted again are a change: %+v", u)
	}
}
