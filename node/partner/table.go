package partner

import (
	"context"
	"strconv"

	"serasi/node/casework"
	"serasi/node/casework/listing"
)

// Table is what Partners returns, for a spreadsheet. It names no contact person.
func (r *Register) Table(ctx context.Context, by casework.Actor, text string, lang casework.Language) (listing.Table, error) {
	list, err := r.Partners(ctx, by, text)
	t := listing.New("mitra", lang,
		"Kode|Nama|Jenis|Wilayah|Layanan|Akreditasi|Akreditasi sampai|Perjanjian sampai|Tempat|Kosong|Dihitung|Tidak dipakai lagi",
		"Code|Name|Kind|Region|Services|Grade|Grade until|Agreement until|Places|Free|Counted|No longer used")
	for _, p := range list {
		var agreedUntil casework.Day
		for _, m := range p.AllAgreements() {
			agreedUntil = max(agreedUntil, m.Until)
		}
		var total, free, ended string
		if p.Places.Day != "" {
			total, free = strconv.Itoa(p.Places.Total), strconv.Itoa(p.Places.Free)
		}
		if p.Ended {
			ended = "x"
		}
		t.Rows = append(t.Rows, []string{
			string(p.Code), p.Name, p.Kind, casework.Place(p.Region), p.Services, p.Grade, string(p.GradeUntil),
			string(agreedUntil), total, free, string(p.Places.Day), ended,
		})
	}
	return t, err
}
