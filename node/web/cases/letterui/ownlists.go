package letterui

import (
	"slices"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

func (v *pageRequest) ownListsPage() error {
	own, err := v.Programmes.Lists(v.Ctx, v.By)
	if err != nil {
		return err
	}
	f := v.Form()
	f.SetVersion(own.Version)
	f.Set("programmes", strings.Join(own.Programmes, "\n"))
	ui.Fill(f, ownLaws{own.Laws})
	return v.ownListsForm(f)
}

type ownLaws struct {
	Laws []letter.OwnLaw `json:"laws"`
}

func (v *pageRequest) ownListsForm(f *ui.Form) error {
	return v.Show(ui.PageProps{Title: v.T("ownlists.title"), Lead: v.T("ownlists.lead"), Form: f}, ownListsBody(v, f))
}

func (v *pageRequest) changeOwnLists() error {
	f := v.Form()
	own := letter.OwnLists{Programmes: format.Lines(f.Value("programmes")), Laws: ui.Read[ownLaws](f).Laws}
	own.Laws = slices.DeleteFunc(own.Laws, func(l letter.OwnLaw) bool { return l.Code+l.Title == "" })
	_, err := v.Programmes.SetLists(v.Ctx, v.By, v.Version(), own)
	if !v.MarkFaults(f, err) {
		return v.Pressed(err, "/daftar-balai", v.T("care.saved"))
	}
	for i, name := range own.Programmes { // they share one field, so a fault names its line
		for j, fault := range f.FieldErrors {
			if fault.Field == domain.IndexedFieldName("programmes", i) {
				f.FieldErrors[j] = domain.FieldError{Field: "programmes", Words: v.T("ownlists.line", "n", i+1, "name", name, "fault", fault.Words)}
			}
		}
	}
	return v.ownListsForm(f)
}

func (v *pageRequest) ownListsState() (ui.Setting, error) {
	own, err := v.Programmes.Lists(v.Ctx, v.By)
	return v.CountedSetting("settings.ownlists", len(own.Programmes)+len(own.Laws), ""), err
}
