package report

import (
	"strconv"

	"serasi/node/domain"
)

// aboutSheet says whose report a file is, because its name does not survive a mail or a printer.
// It comes last, where it moves no cell that a program reads.
func (svc *Service) aboutSheet(r Report, l domain.Language) Worksheet {
	const minute = "2006-01-02 15:04 MST"
	say := func(indonesian, english string) string {
		return domain.Label{ID: indonesian, EN: english}.In(l.Base())
	}
	sheet := Worksheet{Title: say("Keterangan", "About"), Columns: []string{say("Hal", "Subject"), say("Isi", "Value")}}
	add := func(subject, value string) {
		sheet.Rows = append(sheet.Rows, []Cell{TextCell(subject), TextCell(value)})
	}
	add(say("Kode", "Code"), string(r.Balai))
	if svc.cfg.BalaiName != nil {
		add("Balai", svc.cfg.BalaiName(r.Balai))
	}
	add(say("Periode", "Period"), string(r.Month))
	if r.Signed == nil {
		add(say("Keadaan", "State"), say("belum ditandatangani", "not signed"))
		if lacks := r.Incompleteness(l.Base()); lacks != "" {
			add(say("Tidak lengkap", "Incomplete"), lacks)
		}
		add(say("Dihitung pada", "Counted at"), r.Computed.In(svc.cfg.Zone).Format(minute))
		return sheet
	}
	add(say("Ditandatangani oleh", "Signed by"), r.Signed.Name)
	add(say("Ditandatangani pada", "Signed at"), r.Signed.At.In(svc.cfg.Zone).Format(minute))
	if !r.Outside { // outsiders learn of no earlier revision
		add(say("Versi", "Revision"), strconv.Itoa(r.Revision()))
	}
	add("SHA-256", r.Signed.Hash)
	return sheet
}

// captionOf names the balai and the period of a report.
func captionOf(r Report, cfg Config, l domain.Language) string {
	balai := string(r.Balai)
	if cfg.BalaiName != nil {
		balai = cfg.BalaiName(r.Balai)
	}
	caption := balai + " · " + domain.Label{ID: "Laporan ", EN: "Report of "}.In(l.Base()) + string(r.Month)
	if r.Signed == nil {
		caption += domain.Label{ID: " (belum ditandatangani)", EN: " (not signed)"}.In(l.Base())
	}
	if lacks := r.Incompleteness(l.Base()); lacks != "" && r.Signed == nil {
		caption += " · " + lacks
	}
	return caption
}
