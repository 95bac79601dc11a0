package demo

import (
	"context"
	"errors"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// showDanger marks Bambang as in danger. His safety plan is made, and only his team has yet to read it.
func (d *Cluster) showDanger(ctx context.Context) error {
	code, id := d.State.Nodes[0].Code, d.State.Cases["srk-bambang"]
	lead := d.As(code, Worker)
	answer := func(form, section string, values map[string][]string) error {
		sheet, err := lead.BeginSheet(ctx, id, client.BeginSheetInput{Form: form})
		if err != nil {
			return err
		}
		view, err := lead.GetSheet(ctx, id, sheet.ID)
		if err != nil {
			return err
		}
		var version uint64 // a sheet begins with the answers of the one before
		for _, s := range view.Sections {
			if s.Key == section && s.Answer != nil {
				version = s.Answer.Version
			}
		}
		_, err = lead.SaveSection(ctx, id, sheet.ID, section, version, client.SaveSectionInput{Values: values})
		return err
	}
	fall, err := lead.ReportIncident(ctx, id, client.IncidentReport{
		Event: "kecelakaan", Place: "Kamar mandi", Account: "Tergelincir saat pindah dari kursi roda. Lutut kanan memar, kepala tidak terbentur.",
	})
	if err != nil {
		return err
	}
	nextWeek := d.now().In(format.WIB).AddDate(0, 0, 7).Format(time.DateOnly)
	_, err1 := lead.HandleIncident(ctx, id, fall.ID, client.IncidentHandling{Done: "Sudah diperiksa dokter.", Next: "Pasang pegangan", Due: nextWeek})
	err2 := answer("F2", "keselamatan", map[string][]string{"ancaman": {"no"}, "bunuh_diri": {"pikiran"}, "kekerasan": {"no"}})
	err3 := answer("RK", "rencana", map[string][]string{
		"tanda":  {"Malam hari, saat sendirian dan merasa menjadi beban. PM tidak mau makan."},
		"tenang": {"Bekerja di bengkel kayu, dan menelepon kakaknya."},
		"aman":   {"obat", "kamar"},
		"teman":  {"Painem, pengasuh malam"},
	})
	seen, err4 := lead.GetDanger(ctx, id)
	var known client.KnownSigns
	for _, s := range seen.Mark.Signs {
		known.Signs = append(known.Signs, s.ID)
	}
	if err := errors.Join(err1, err2, err3, err4); err != nil {
		return err
	}
	if err := d.As(code, "supervisor").KnowDanger(ctx, id, known); err != nil {
		return err
	}
	return d.As(code, Head).KnowDanger(ctx, id, known)
}
