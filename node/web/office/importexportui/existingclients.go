package importexportui

import (
	"context"

	"serasi/node/cases/caseload/registerimport"
	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

const earlierPath = "/impor/lama"

func (v *pageRequest) earlierImportsForm(f *ui.Form) error {
	list, err := v.Cases.RegisterImport().EarlierImports(v.Ctx, v.By)
	options := sliceutil.Map(list, func(e registerimport.EarlierImport) ui.Option {
		return ui.Option{Value: string(e.Day), Label: v.Day(e.Day), Hint: v.T("earlier.people", "n", e.People, "uncounted", e.Uncounted)}
	})
	return v.Present(err, ui.PageProps{Title: v.T("earlier.title"), Lead: v.T("earlier.lead"), Form: f}, earlierImportsBody(v, f, options))
}

func (v *pageRequest) repairEarlierImports() error {
	f := v.Form()
	days := sliceutil.Map(f.Values["days"], func(day string) domain.Day { return domain.Day(day) })
	if len(days) == 0 { // the use case would take all
		return v.ShowFaults(f, domain.JoinFieldErrors(domain.FieldError{Field: "days", Words: "is missing"}), v.earlierImportsForm)
	}
	done, err := v.Cases.RegisterImport().RepairEarlierImports(v.Ctx, v.By, days)
	told := v.T("earlier.done", "n", done.People, "assigned", done.Assigned, "origins", done.Origins)
	return v.Finish(f, err, v.earlierImportsForm, "/impor", told)
}

// forecastFacts leaves out what is zero.
func forecastFacts(ctx context.Context, f importexport.ImportForecast) (facts []ui.Fact) {
	add := func(label string, n int) {
		if n > 0 {
			facts = append(facts, ui.Fact{Label: label, Value: i18n.Of(ctx).Int(n)})
		}
	}
	add(i18n.T(ctx, "forecast.served"), f.Served)
	add(i18n.T(ctx, "forecast.former"), f.Former)
	add(i18n.T(ctx, "forecast.applicants"), f.Applicants)
	add(i18n.T(ctx, "forecast.undated"), f.Undated)
	add(i18n.T(ctx, "forecast.unassigned"), f.Unassigned)
	add(i18n.T(ctx, "forecast.noorigin"), f.NoOrigin)
	return facts
}

// valueQuestion quotes the cell, unless the reader may see none of its rows.
func valueQuestion(ctx context.Context, q importexport.ImportQuestion) string {
	switch {
	case len(q.Examples) == 0:
		return q.In(i18n.Lang(ctx))
	case q.About == importexport.AskWorker:
		return i18n.T(ctx, "import.ask.worker", "name", q.Examples[0])
	}
	return i18n.T(ctx, "import.ask.region", "name", q.Examples[0])
}

// regionOptions also offers a region that somebody has typed.
func regionOptions(ctx context.Context, q importexport.ImportQuestion) []ui.Option {
	options := answerOptions(ctx, q)
	_, listed := domain.First(options, func(o ui.Option) bool { return o.Value == q.Answer })
	if q.Answer != "" && !listed {
		options = append(options, ui.Option{Value: q.Answer, Label: domain.Place(q.Answer)})
	}
	return options
}

func typedAnswerField(question int) string { return answerField(question) + ".typed" }

func leadOptions(ctx context.Context, u importexport.Upload) []ui.Option {
	option := func(c domain.Colleague) ui.Option { return ui.Option{Value: string(c.ID), Label: c.Name} }
	return web.WithBlank(i18n.T(ctx, "import.lead.later"), sliceutil.Map(u.Leads, option))
}
