package report

import (
	"fmt"

	"serasi/node/domain"
)

// rateBases say whom a rate or a median counts, where that is not everybody.
var rateBases = map[string]domain.Label{
	assessedOnTime:     {ID: "dari semua yang selesai atau jatuh tempo", EN: "of all that were completed or fell due"},
	"functioning":      {ID: "dari yang diases ulang", EN: "of those who were assessed again"},
	"response.hours":   {ID: "dari yang sudah direspon", EN: "of those that got a response"},
	"sent.hours":       ofAnswered,
	"got.hours":        ofAnswered,
	"complaints.hours": ofAnswered,
}

var (
	ofAnswered    = domain.Label{ID: "dari yang sudah dijawab", EN: "of those that were answered"}
	remarkNone    = domain.Label{ID: "tidak ada", EN: "none"}
	remarkBefore  = domain.Label{ID: "tidak diketahui: sebelum balai memakai SERASI", EN: "not known: before the balai began with SERASI"}
	remarkPartial = domain.Label{ID: "dihitung sejak bulan %s; catatan dimulai %s", EN: "counted from the month %s; records begin on %s"}
)

// RateBase says whom a rate or a median counts. It is empty for other figures.
func RateBase(code string, l domain.Language) string { return rateBases[code].In(l) }

// remarkOn returns what the reader of a worksheet must know about a figure, if anything.
func (r Report) remarkOn(f Figure, l domain.Language) string {
	switch {
	case r.Before && !f.Known:
		return remarkBefore.In(l)
	case r.Began != "" && f.Code == "open":
		first, _ := r.CountsFrom()
		return fmt.Sprintf(remarkPartial.In(l), first, r.Began)
	case f.Known && !f.ByHand: // nobody knows of whom a typed rate was taken
		return RateBase(f.Code, l)
	}
	return ""
}
