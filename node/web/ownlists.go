package web

import (
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/letter"
	"serasi/node/programme"
	"serasi/node/web/ui"
)

func (v *visit) ownListsPage() error {
	own, err := v.cfg.Proposals.Lists(v.ctx, v.by)
	if err != nil {
		return err
	}
	f := v.plain()
	f.SetVersion(own.Version)
	f.Set("programmes", strings.Join(own.Programmes, "\n"))
	ui.Fill(f, ownLaws{own.Laws})
	return v.ownListsForm(f)
}

type ownLaws struct {
	Laws []letter.OwnLaw `json:"laws"`
}

func (v *visit) ownListsForm(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("ownlists.title"), Lead: v.t("ownlists.lead"), Form: f}, ownListsBody(v, f))
}

func (v *visit) changeOwnLists() error {
	f := v.plain()
	own := programme.OwnLists{Programmes: linesOf(f.Value("programmes")), Laws: ui.Read[ownLaws](f).Laws}
	own.Laws = slices.DeleteFunc(own.Laws, func(l letter.OwnLaw) bool { return l.Code+l.Title == "" })
	_, err := v.cfg.Proposals.SetLists(v.ctx, v.by, v.version(), own)
	if !v.markFaults(f, err) {
		return v.pressed(err, "/daftar-balai", v.t("care.saved"))
	}
	for i, name := range own.Programmes { // they share one field, so a fault names its line
		for j, fault := range f.Faults {
			if fault.Field == casework.Indexed("programmes", i) {
				f.Faults[j] = casework.Fault{Field: "programmes", Words: v.t("ownlists.line", "n", i+1, "name", name, "fault", fault.Words)}
			}
		}
	}
	return v.ownListsForm(f)
}
