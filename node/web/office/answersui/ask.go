package answersui

import (
	"encoding/json"
	"errors"
	"net/url"
	"strings"

	"serasi/node/domain/question"
	"serasi/node/office/answers"
	"serasi/node/office/caselist"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// The fields of the form for a new question.
const (
	periodField  = "period"
	monthsField  = "months"
	rowsField    = "rows"
	columnsField = "columns"
)

// onlyFields each hold one condition, as attribute=value.
var onlyFields = []string{"only1", "only2", "only3"}

func (v *pageRequest) showNew(f *ui.Form) error {
	attributes, err := v.Answers.Attributes(v.Ctx, v.By, v.Lang)
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("answers.new"), Lead: v.T("answers.new.about"), Form: f}, newBody(v, f, attributes))
}

func (v *pageRequest) propose() error {
	f := v.Form()
	filter := url.Values{question.ByKey: {f.Value(rowsField), f.Value(columnsField)}, question.Period: {f.Value(periodField)}}
	for _, name := range onlyFields {
		if attribute, value, isChosen := strings.Cut(f.Value(name), "="); isChosen {
			filter.Add(attribute, value)
		}
	}
	if months := f.Trim(monthsField); months != "" {
		filter.Set(question.Period, strings.ToUpper(strings.ReplaceAll(months, " ", "")))
	}
	in := answers.NewQuestion{Title: f.Value("title"), Filter: filter.Encode(), Repeat: question.Repeat(f.Value("repeat"))}
	paper, err := v.Answers.Propose(v.Ctx, v.By, in, v.Lang)
	if err != nil {
		return v.ShowFaults(f, err, func(f *ui.Form) error {
			placeFaults(f, errors.Is(err, question.ErrPeriod))
			return v.showNew(f)
		})
	}
	text, err := json.MarshalIndent(paper, "", "  ")
	if err != nil {
		return err
	}
	return v.SendFile("edaran.json", "application/json", text)
}

func placeFaults(f *ui.Form, isOfPeriod bool) {
	for i, fault := range f.FieldErrors {
		switch {
		case fault.Field != "filter":
		case isOfPeriod:
			f.FieldErrors[i].Field = monthsField
		default:
			f.FieldErrors[i].Field = rowsField
		}
	}
}

func (v *pageRequest) periodOptions() []ui.Option {
	options := []ui.Option{{Value: "", Label: v.T("answers.period.now")}}
	for _, period := range []string{"last-month", "last-quarter", "last-year", "this-year"} {
		options = append(options, ui.Option{Value: period, Label: v.T("answers.period." + period)})
	}
	return options
}

func (v *pageRequest) repeatOptions() (options []ui.Option) {
	for _, repeat := range question.Repeats {
		options = append(options, ui.Option{Value: string(repeat), Label: v.T("answers.repeat." + string(repeat))})
	}
	return options
}

func attributeOptions(all []caselist.CaseAttribute) (options []ui.Option) {
	for _, a := range all {
		options = append(options, ui.Option{Value: a.Name, Label: i18n.Dotted(a.Form, a.Label)})
	}
	return options
}

func conditionOptions(all []caselist.CaseAttribute) (options []ui.Option) {
	for _, a := range all {
		for _, value := range a.Values {
			options = append(options, ui.Option{Value: a.Name + "=" + value.Value, Label: a.Label + ": " + value.Label})
		}
	}
	return options
}
