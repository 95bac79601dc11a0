package batchui

import (
	"net/url"

	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/batch"
	"serasi/node/referrals/programme"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/ui"
)

// fieldFilledIn tells the form of an action from the form of the case list, which posts to the same address.
const fieldFilledIn = "terisi"

func selectionOf(f *ui.Form) batch.Selection {
	switch {
	case f.Value("ubah") != "":
		return batch.Selection{From: f.Value("ubah")}
	case f.Value("semua") == "1":
		return batch.Selection{Filter: new(f.Value("saring"))}
	}
	return batch.Selection{Cases: ui.Chosen[domain.CaseID](f, "kasus")}
}

func (v *pageRequest) submitForm() error {
	f := v.Form()
	action := f.Value("aksi")
	if !v.May(batch.PermissionOf(action)) {
		return domain.Forbidden.Because("your role may not do this")
	}
	if f.Value(fieldFilledIn) == "" && action != batch.Refer {
		return v.beginForm(f)
	}
	var preview batch.Batch
	in, err := v.readInput(f, action)
	if err == nil {
		preview, err = v.Batches.Preview(v.Ctx, v.By, batch.NewBatch{Action: action, Selection: selectionOf(f), BatchInput: in})
	}
	if err != nil {
		return v.ShowFaults(f, err, v.showForm)
	}
	query := url.Values{}
	if to := f.Value("untuk"); action == batch.Refer && domain.IsBalai(domain.BalaiCode(to)) {
		query.Set("untuk", to)
	}
	return v.Redirect(paths.WithQuery(batchPath(preview.ID), query))
}

func (v *pageRequest) beginForm(f *ui.Form) error {
	if id := f.Value("ubah"); id != "" {
		earlier, err := v.Batches.Get(v.Ctx, v.By, id, "", 1)
		if err != nil {
			return err
		}
		if earlier.Input != nil {
			fillInput(f, *earlier.Input)
		}
	}
	v.fillDefaults(f)
	return v.showForm(f)
}

func (v *pageRequest) showForm(f *ui.Form) error {
	action := f.Value("aksi")
	page := ui.PageProps{Title: v.T("batch.action." + action), Form: f}
	ids, err := v.Batches.Select(v.Ctx, v.By, selectionOf(f))
	if faults := domain.FieldErrors(err); len(faults) > 0 {
		f.FieldErrors, f.Words = nil, v.Say(faults[0].Words)
		return v.Show(page, noSelectionBody(v))
	}
	if err != nil {
		return err
	}
	page.Lead = v.N("batch.selected", len(ids))
	options, err := v.optionsFor(action)
	return v.Present(err, page, formBody(v, f, action, options))
}

// optionsFor returns the workers, offices or courses from which the form of an action chooses.
func (v *pageRequest) optionsFor(action string) ([]ui.Option, error) {
	switch action {
	case batch.Assign:
		workers, err := reportparts.LeadOptions(v.PageRequest, v.Registers, web.CaseFile{Colleagues: v.Colleagues()})
		if err != nil {
			return nil, err
		}
		return workers[1:], nil // the first stands for nobody
	case batch.Propose:
		return v.officeOptions()
	case batch.Review:
		return web.PeopleOptions(v.Colleagues(), "")[1:], nil
	case batch.Enrol:
		return v.courseOptions()
	}
	return nil, nil
}

func (v *pageRequest) officeOptions() (options []ui.Option, _ error) {
	partners, err := v.Partners.Partners(v.Ctx, v.By, "")
	for _, p := range partners {
		if !p.Ended {
			options = append(options, ui.Option{Value: string(p.Code), Label: p.Name})
		}
	}
	return options, err
}

func (v *pageRequest) courseOptions() (options []ui.Option, _ error) {
	courses, err := v.Workshop.Courses(v.Ctx, v.By, workshop.Query{})
	for _, c := range courses.Items {
		places := v.T("refer.places", "free", c.Free, "total", c.Places)
		options = append(options, ui.Option{Value: string(c.ID), Label: c.Name, Hint: i18n.Dotted(v.Day(c.From), places)})
	}
	return options, err
}

func (v *pageRequest) programmeOptions() []ui.Option {
	builtIn := web.NamedOptions(caseload.BuiltInProgrammes(), programme.Title)
	return web.WithBlank(v.T("care.choose"), append(builtIn, careparts.OwnProgrammeOptions(v.PageRequest, v.Programmes)...))
}
