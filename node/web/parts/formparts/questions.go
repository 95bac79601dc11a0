package formparts

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// SheetView reads a sheet by its id, or the newest one of a form by its code.
func SheetView(v *web.PageRequest, formService *caseload.Forms, name string) (forms.InstanceView, error) {
	if domain.IsID(name) {
		return formService.Sheet(v.Ctx, v.By, v.CaseID(), forms.InstanceID(name))
	}
	if name == forms.SafetyPlan { // every link to it by its code asks for a plan for today
		return formService.Writable(v.Ctx, v.By, v.CaseID(), name)
	}
	return formService.Newest(v.Ctx, v.By, v.CaseID(), name)
}

// AnswerWords is an answer as it is read.
func AnswerWords(v *web.PageRequest, form forms.Form, f forms.Field, values []string) string {
	var out []string
	for _, value := range values {
		switch {
		case value == domain.NotYet:
			value = v.T("claim.unknown")
		case f.Kind == forms.FieldYesNo:
			value = v.Code("form.answer", value)
		case f.Kind == forms.FieldDate:
			if b, err := domain.ParseBorn(value); err == nil {
				value = i18n.Date(v.Ctx, b.First)
			}
		default:
			for _, o := range allOptions(form, f) {
				if o.Code == value {
					value = o.Label().In(v.Lang)
				}
			}
		}
		out = append(out, value)
	}
	if f.Unit != "" && len(out) > 0 {
		return strings.Join(out, ", ") + " " + f.Unit
	}
	return strings.Join(out, ", ")
}

func allOptions(form forms.Form, f forms.Field) []forms.Option {
	if f.List != "" {
		return form.Lists[f.List]
	}
	return f.Options
}

// fillSection puts answers into the fields of a section; their names begin with prefix.
func fillSection(form *ui.Form, prefix string, s forms.Section, values forms.Values) {
	for _, f := range s.Fields {
		name := prefix + f.Key
		if f.Kind == forms.FieldRows {
			fillRows(form, name, f, values)
		}
		for _, value := range values[f.Key] {
			switch {
			case value == domain.NotYet && !answeredFromList(f):
				form.Values.Set(name+"._belum", "1")
			case f.Kind == forms.FieldDate:
				form.SetDate(name, value)
			default:
				form.Values.Add(name, value)
			}
		}
	}
}

// AnswersOf reads the answers of a section from its form.
func AnswersOf(form *ui.Form, prefix string, s forms.Section) forms.Values {
	out := forms.Values{}
	for _, f := range s.Fields {
		name := prefix + f.Key
		switch {
		case f.Kind == forms.FieldRows:
			readRows(form, name, f, out)
		case form.Value(name+"._belum") != "":
			out[f.Key] = []string{domain.NotYet}
		case f.Kind == forms.FieldDate:
			if day := form.Date(name); day != "" {
				out[f.Key] = []string{day}
			}
		case f.Kind == forms.FieldNumber || f.Kind == forms.FieldScale:
			if n := form.Trim(name); n != "" {
				out[f.Key] = []string{plainNumber(f, n)}
			}
		default:
			if list := ui.Chosen[string](form, name); len(list) > 0 {
				out[f.Key] = list
			}
		}
	}
	return out
}

var groupedThousands = regexp.MustCompile(`^[1-9]\d{0,2}(\.\d{3})+(,\d+)?$`)

// plainNumber reads 12,5 and Rp 1.500.000 as Indonesians mean them, as the field page does.
func plainNumber(f forms.Field, typed string) string {
	if f.Unit == "Rp" {
		typed = format.PlainAmount(typed)
	}
	if f.Unit == "Rp" && groupedThousands.MatchString(typed) {
		typed = strings.ReplaceAll(typed, ".", "")
	}
	return strings.ReplaceAll(typed, ",", ".")
}

// answeredFromList reports whether a field is answered from a list, in which "not known
// yet" stands too.
func answeredFromList(f forms.Field) bool {
	switch f.Kind {
	case forms.FieldChoice, forms.FieldScore, forms.FieldYesNo, forms.FieldMulti:
		return true
	}
	return false
}

// choicesOf are the options of a field on the day of the visit. What was
// answered stays among them.
func choicesOf(v *web.PageRequest, form forms.Form, f forms.Field, now []string) (out []ui.Option) {
	if f.Kind == forms.FieldYesNo {
		out = []ui.Option{
			{Value: forms.Yes, Label: v.T("form.answer.yes")},
			{Value: forms.No, Label: v.T("form.answer.no")},
		}
	}
	if f.Kind == forms.FieldScale {
		for n := int(*f.Min); n <= int(*f.Max); n++ {
			out = append(out, ui.Option{Value: strconv.Itoa(n), Label: strconv.Itoa(n)})
		}
		return out
	}
	today := form.Choices(f, v.Now().In(v.Zone))
	for _, o := range allOptions(form, f) {
		if slices.Contains(now, o.Code) || slices.ContainsFunc(today, func(t forms.Option) bool { return t.Code == o.Code }) {
			out = append(out, ui.Option{Value: o.Code, Label: o.Label().In(v.Lang)})
		}
	}
	return append(out, ui.Option{Value: domain.NotYet, Label: v.T("claim.unknown")})
}

// hintOf is what stands under a label: the hint of the form, and when the question is asked, unless
// it shows only then.
func hintOf(v *web.PageRequest, form forms.Form, s forms.Section, f forms.Field) string {
	parts := []string{f.Hint.In(v.Lang), v.TOf("form.unit", "unit", f.Unit)}
	if f.When != nil && conditionNumber(s, f) == 0 {
		parts = slices.Insert(parts, 0, conditionWords(v, form, s, f))
	}
	return strings.Join(sliceutil.Filter(parts, func(part string) bool { return part != "" }), " ")
}
