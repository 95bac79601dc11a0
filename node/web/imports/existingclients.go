package imports

import (
	"context"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/exchange"
	"serasi/node/web"
	"serasi/node/web/internal/sliceutil"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

const earlierPath = "/impor/lama"

func (v *visit) earlierImportsForm(f *ui.Form) error {
	list, err := v.cases.EarlierImports(v.Ctx, v.By)
	options := sliceutil.Map(list, func(e caseload.EarlierImport) ui.Option {
		return ui.Option{Value: string(e.Day), Label: v.Day(e.Day), Hint: v.T("earlier.people", "n", e.People, "uncounted", e.Uncounted)}
	})
	return v.Present(err, ui.PageProps{Title: v.T("earlier.title"), Lead: v.T("earlier.lead"), Form: f}, earlierImportsBody(v, f, options))
}

func (v *visit) repairEarlierImports() error {
	f := v.Form()
	days := sliceutil.Map(f.Values["days"], func(day string) casework.Day { return casework.Day(day) })
	if len(days) == 0 { // the use case would take all
		return v.ShowFaults(f, casework.Faulty(casework.Fault{Field: "days", Words: "is missing"}), v.earlierImportsForm)
	}
	done, err := v.cases.RepairEarlierImports(v.Ctx, v.By, days)
	told := v.T("earlier.done", "n", done.People, "assigned", done.Assigned, "origins", done.Origins)
	return v.Finish(f, err, v.earlierImportsForm, "/impor", told)
}

// forecastFacts leaves out what is zero.
func forecastFacts(ctx context.Context, f exchange.ImportForecast) (facts []ui.Fact) {
	add := func(label string, n int) {
		if n > 0 {
			facts = append(facts, ui.Fact{Label: label, Value: words.Of(ctx).Int(n)})
		}
	}
	add(words.T(ctx, "forecast.served"), f.Served)
	add(words.T(ctx, "forecast.former"), f.Former)
	add(words.T(ctx, "forecast.applicants"), f.Applicants)
	add(words.T(ctx, "forecast.undated"), f.Undated)
	add(words.T(ctx, "forecast.unassigned"), f.Unassigned)
	add(words.T(ctx, "forecast.noorigin"), f.NoOrigin)
	return facts
}

// valueQuestion quotes the cell, unless the reader may see none of its rows.
func valueQuestion(ctx context.Context, q exchange.ImportQuestion) string {
	switch {
	case len(q.Examples) == 0:
		return q.In(words.Lang(ctx))
	case q.About == exchange.AskWorker:
		return words.T(ctx, "import.ask.worker", "name", q.Examples[0])
	}
	return words.T(ctx, "import.ask.region", "name", q.Examples[0])
}

// regionOptions also offers a region that somebody has typed.
func regionOptions(ctx context.Context, q exchange.ImportQuestion) []ui.Option {
	options := answerOptions(ctx, q)
	_, listed := casework.First(options, func(o ui.Option) bool { return o.Value == q.Answer })
	if q.Answer != "" && !listed {
		options = append(options, ui.Option{Value: q.Answer, Label: casework.Place(q.Answer)})
	}
	return options
}

func typedAnswerField(question int) string { return answerField(question) + ".typed" }

func leadOptions(ctx context.Context, u exchange.Upload) []ui.Option {
	option := func(c casework.Colleague) ui.Option { return ui.Option{Value: string(c.ID), Label: c.Name} }
	return web.WithBlank(words.T(ctx, "import.lead.later"), sliceutil.Map(u.Leads, option))
}
