package casefileui

import (
	"errors"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

func dangerRoutes(r router) {
	r.Page("GET /kasus/{id}/bahaya", web.Unfilled((*pageRequest).showDanger), "getDanger", domain.ReadCase)
	r.Page("POST /kasus/{id}/bahaya", (*pageRequest).lowerDanger, "lowerDanger followUpDanger", domain.Assign)
	r.Page("GET /bahaya/{id}", (*pageRequest).dangerNotice, "getDanger", domain.ReadCase, access.Assist, domain.Entrust)
	r.Page("POST /bahaya/{id}", (*pageRequest).knowDanger, "knowDanger", access.Assist, domain.Assign, domain.Entrust)
}

func (v *pageRequest) showDanger(form *ui.Form) error {
	d, err := v.Cases.Danger(v.Ctx, v.By, v.CaseID(), v.Lang)
	if err != nil {
		return err
	}
	if !d.Reads {
		return v.Redirect(paths.Danger(d.Case))
	}
	f, err := v.CaseFile()
	return v.Present(err, ui.PageProps{Title: v.T("danger.title"), Form: form}, dangerBody(v, form, f, d))
}

// dangerNotice says who is in danger, where, and what to do, to somebody who may know no more.
func (v *pageRequest) dangerNotice() error {
	d, err := v.Cases.Danger(v.Ctx, v.By, v.CaseID(), v.Lang)
	if err != nil {
		return err
	}
	if d.Reads {
		return v.Redirect(paths.Case(d.Case, "bahaya"))
	}
	return v.Show(ui.PageProps{Title: i18n.Dotted(v.T("danger.title"), d.Number), OwnHead: true}, dangerNoticeBody(v, d))
}

func (v *pageRequest) knowDanger() error {
	form := v.Form()
	err := v.Cases.KnowDanger(v.Ctx, v.By, v.CaseID(), strings.Fields(form.Value("signs")))
	return v.Pressed(err, paths.Local(form.Value("kembali")), v.T("danger.known"))
}

func (v *pageRequest) lowerDanger() error {
	form := v.Form()
	if form.Values.Has(followUpField) {
		return v.followUpDanger(form)
	}
	l := ui.Read[danger.Lowering](form, "signs", "reason")
	l.Words = parts.LongText(form, "words")
	left, err := v.Cases.LowerDanger(v.Ctx, v.By, v.CaseID(), l)
	switch {
	case errors.Is(err, domain.Conflict):
		form.Words = v.ErrorText(err)
		return v.showDanger(form)
	case err != nil:
		return v.ShowFaults(form, err, v.showDanger)
	case left.Stands():
		return v.Done(v.CasePath("bahaya"), v.T("danger.lowered.some"))
	}
	return v.Done(v.CasePath(), v.T("danger.lowered"))
}

func (v *pageRequest) signOptions(m danger.Mark) (options []ui.Option) {
	for _, s := range m.Signs {
		options = append(options, ui.Option{Value: s.ID, Label: format.Capitalize(s.Kind.Name().In(v.Lang)), Hint: v.SignOrigin(s)})
	}
	return options
}
