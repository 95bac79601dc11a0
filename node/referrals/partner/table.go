package partner

import (
	"context"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
)

// Table is what Partners returns, for a spreadsheet. It can be imported again. It names no contact person and no
// telephone, and of several agreements the one that runs longest.
func (r *Register) Table(ctx context.Context, by domain.Actor, text string, lang domain.Language) (paging.Table, error) {
	list, err := r.Partners(ctx, by, text)
	t := paging.New("mitra", lang,
		"Kode|Nama|Jenis|Wilayah|Layanan|Akreditasi|Akreditasi sampai|Perjanjian sampai|Tempat|Kosong|Dihitung|Tidak dipakai lagi|"+
			"Alamat|Kode desa|Bidang rujukan|No. akreditasi|No. perjanjian|Perjanjian mulai|Lingkup perjanjian",
		"Code|Name|Kind|Region|Services|Grade|Grade until|Agreement until|Places|Free|Counted|No longer used|"+
			"Address|Village code|Field of referrals|Certificate number|Agreement number|Agreement from|Scope of the agreement")
	for _, p := range list {
		var agreed Memo
		for _, m := range p.AllAgreements() {
			if m.Until > agreed.Until {
				agreed = m
			}
		}
		var total, free, ended string
		if p.Places.Day != "" {
			total, free = strconv.Itoa(p.Places.Total), strconv.Itoa(p.Places.Free)
		}
		if p.Ended {
			ended = "x"
		}
		t.Rows = append(t.Rows, []string{
			string(p.Code), p.Name, p.Kind, domain.Place(p.Region), p.Services, p.Grade, string(p.GradeUntil),
			string(agreed.Until), total, free, string(p.Places.Day), ended,
			p.Address, p.Village, string(p.Bidang), p.GradeNo, agreed.Number, string(agreed.From), agreed.Scope,
		})
	}
	return t, err
}
