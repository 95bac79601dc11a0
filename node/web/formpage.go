package web

import (
	"errors"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) formRoutes() {
	s.leadsTo("GET /kasus/{id}/formulir", "rencana#formulir", "listSheets", casework.ReadCase)
	s.page("GET /kasus/{id}/formulir/{sheet}", (*visit).sheetPage, "getSheet", casework.ReadCase)
	s.page("GET /kasus/{id}/formulir/{sheet}/{section}", (*visit).sectionPage, "getSheet", casework.ReadCase)
	s.page("POST /kasus/{id}/formulir/{sheet}/{section}", (*visit).saveSection, "saveSection", casework.AddToCase)
	s.page("POST /kasus/{id}/formulir/{sheet}/tanda-tangan", (*visit).signSheet, "signSheet", casework.AddToCase)
	s.page("GET /kasus/{id}/asesmen", (*visit).assessmentPage, "listSheets", casework.ReadCase)
	s.page("GET /formulir", unfilled((*visit).showLibrary), "listForms", casework.ReadStatus)
	s.page("POST /formulir", (*visit).putForm, "putForm previewForm", casework.SetUp)
	s.page("GET /formulir/{code}/{version}", (*visit).downloadForm, "listForms", casework.ReadStatus)
	s.setting("/formulir", (*visit).formsState)
}

// formOf leads to the newest sheet of a form. If there is none, it shows the first questions.
func (v *visit) formOf(code string) error {
	view, err := v.cfg.Forms.Newest(v.ctx, v.by, v.caseID(), code)
	switch {
	case err != nil:
		return err
	case isBegun(view):
		return v.to(v.casePath("formulir", string(view.Sheet.ID)))
	case !view.Open || !v.may(casework.AddToCase):
		return v.to(v.casePath("rencana") + "#formulir")
	}
	return v.openSection(view, slices.IndexFunc(view.Sections, func(s forms.SectionView) bool { return !s.Hidden }))
}

// isBegun reports whether a sheet is stored. Until then its address has the code of its form.
func isBegun(view forms.SheetView) bool { return casework.IsID(string(view.Sheet.ID)) }

// sheetView reads a sheet by its id, or the newest one of a form by its code.
func (v *visit) sheetView(name string) (forms.SheetView, error) {
	if casework.IsID(name) {
		return v.cfg.Forms.Sheet(v.ctx, v.by, v.caseID(), forms.SheetID(name))
	}
	return v.cfg.Forms.Newest(v.ctx, v.by, v.caseID(), name)
}

// beginByAddress begins the form whose code the address has in place of a sheet, and goes on as if
// the address named that sheet.
func (v *visit) beginByAddress() error {
	if casework.IsID(v.part("sheet")) {
		return nil
	}
	view, err := v.sheetView(v.part("sheet"))
	if err == nil && !isBegun(view) {
		view.Sheet, err = v.cfg.Forms.Begin(v.ctx, v.by, v.caseID(), v.part("sheet"))
	}
	v.r.SetPathValue("sheet", string(view.Sheet.ID))
	return err
}

func (v *visit) beginSheet() error {
	form := v.plain()
	s, err := v.cfg.Forms.Begin(v.ctx, v.by, v.caseID(), form.Value("form"))
	return v.finish(form, err, v.showPlanTab, v.casePath("formulir", string(s.ID)), "")
}

// sheetID is the sheet that the address names.
func (v *visit) sheetID() forms.SheetID { return forms.SheetID(v.part("sheet")) }

func (v *visit) sheetPage() error {
	if !casework.IsID(v.part("sheet")) { // "F2": the form of that code
		return v.formOf(v.part("sheet"))
	}
	view, err := v.cfg.Forms.Sheet(v.ctx, v.by, v.caseID(), v.sheetID())
	if err != nil {
		return err
	}
	if v.query("semua")+v.query("minta") != "" {
		return v.openSection(view, noSection)
	}
	return v.openSection(view, nextSection(view))
}

func (v *visit) signSheet() error {
	form := v.plain()
	if err := v.beginByAddress(); err != nil {
		return err
	}
	return v.signAs(form, forms.Signature{Profession: form.Value("profession"), Name: form.Trim("name")})
}

func (v *visit) signAs(form *ui.Form, g forms.Signature) error {
	s, err := v.cfg.Forms.Sign(v.ctx, v.by, v.caseID(), v.sheetID(), g)
	if errors.Is(err, casework.Invalid) {
		view, failed := v.cfg.Forms.Sheet(v.ctx, v.by, v.caseID(), v.sheetID())
		if failed != nil {
			return failed
		}
		v.markFaults(form, err)
		for i, x := range form.Faults { // section.field becomes what the form calls it
			form.Faults[i].Field = v.fieldName(view.Form, x.Field)
		}
		return v.showSheet(http.StatusUnprocessableEntity, foldedSheet{SheetView: view, current: noSection, signature: form})
	}
	if err != nil {
		return err
	}
	if g.Profession == forms.SocialWorker {
		return v.done(nil, v.casePath(), v.t("form.signed"))
	}
	return v.done(nil, v.casePath("formulir", string(s.ID)), v.t("form.signed.team"))
}

func (v *visit) fieldName(form forms.Form, field string) string {
	section, key, _ := strings.Cut(field, ".")
	s, ok := form.Section(section)
	if !ok {
		return v.code("form", field)
	}
	f, _ := s.At(key)
	return s.Title.In(v.display.Lang) + ": " + f.Label.In(v.display.Lang)
}

// sectionOf finds the section that the address names.
func (v *visit) sectionOf() (forms.SheetView, int, error) {
	view, err := v.sheetView(v.part("sheet"))
	if err != nil {
		return view, 0, err
	}
	for i, s := range view.Form.Sections {
		if s.Key != v.part("section") {
			continue
		}
		if view.Sections[i].Hidden {
			return view, i, casework.Forbidden.Because("this part of the case needs a grant that you do not have")
		}
		return view, i, nil
	}
	return view, 0, casework.NotFound.Because("there is no such section in this form")
}

func (v *visit) sectionPage() error {
	view, i, err := v.sectionOf()
	if err != nil {
		return err
	}
	return v.openSection(view, i)
}

// saveSection stores one section and leads on to the next.
func (v *visit) saveSection() error {
	view, i, err := v.sectionOf()
	if err != nil {
		return err
	}
	form := v.sectionForm(view, i)
	again := foldedSheet{SheetView: view, current: i, answers: form}
	if reshaped, err := v.reshape(form); reshaped {
		return err
	}
	if err := v.beginByAddress(); err != nil {
		return err
	}
	s := view.Form.Sections[i]
	_, err = v.cfg.Forms.Save(v.ctx, v.by, v.caseID(), v.sheetID(), s.Key, v.version(), answersOf(form, "", s))
	if both, ok := casework.BothVersions(err); ok {
		current, known := both.Current.(forms.Answer)
		yours, same := both.Yours.(forms.Answer)
		if !known || !same {
			return err
		}
		rebase(form, current.Version, v.say(err))
		again.conflicts = v.differing(view.Form, s, current.Values, yours.Values)
		return v.showSheet(http.StatusConflict, again)
	}
	if v.markFaults(form, err) {
		return v.showSheet(http.StatusUnprocessableEntity, again)
	}
	if err != nil {
		return err
	}
	view.Sheet.ID = v.sheetID()
	return v.afterSection(view, i, form)
}

// afterSection leads from a section that was saved to the next one, and from the last one to the case.
func (v *visit) afterSection(view forms.SheetView, i int, form *ui.Form) error {
	next, following := v.casePath("formulir", string(view.Sheet.ID)), sectionAfter(view, i)
	switch {
	case form.Value("lanjut") == "":
	case form.Value("lanjut") == andSign:
		if err := v.cfg.Cases.DropDraft(v.ctx, v.by, form.Draft, form.Case); err != nil {
			return err
		}
		return v.signAs(ui.NewForm(nil), forms.Signature{Profession: forms.SocialWorker})
	case following != noSection:
		next = v.sectionPath(view, following)
	case !view.Form.Signed:
		next = v.casePath()
	}
	return v.done(form, next, v.t("form.saved", "section", view.Form.Sections[i].Title.In(v.display.Lang)))
}

// differing are the answers, and the cells of rows, that two people gave differently.
func (v *visit) differing(form forms.Form, s forms.Section, theirs, yours forms.Values) (out []difference) {
	answered := slices.Compact(slices.Sorted(slices.Values(slices.AppendSeq(slices.Collect(maps.Keys(theirs)), maps.Keys(yours)))))
	for _, f := range s.Fields {
		for _, key := range answered {
			if key != f.Key && !strings.HasPrefix(key, f.Key+".") {
				continue
			}
			asked, _ := s.At(key)
			if a, b := v.answerWords(form, asked, theirs[key]), v.answerWords(form, asked, yours[key]); a != b {
				out = append(out, difference{asked.Label.In(v.display.Lang), a, b})
			}
		}
	}
	return out
}

// answerWords is an answer as it is read.
func (v *visit) answerWords(form forms.Form, f forms.Field, values []string) string {
	var out []string
	for _, value := range values {
		switch {
		case value == casework.NotYet:
			value = v.t("claim.unknown")
		case f.Kind == forms.FieldYesNo:
			value = v.code("form.answer", value)
		case f.Kind == forms.FieldDate:
			if b, err := casework.ParseBorn(value); err == nil {
				value = words.Date(v.ctx, b.First)
			}
		default:
			for _, o := range allOptions(form, f) {
				if o.Code == value {
					value = o.Label().In(v.display.Lang)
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
			case value == casework.NotYet && !answeredFromList(f):
				form.Values.Set(name+"._belum", "1")
			case f.Kind == forms.FieldDate:
				form.SetDate(name, value)
			default:
				form.Values.Add(name, value)
			}
		}
	}
}

// answersOf reads the answers of a section from its form.
func answersOf(form *ui.Form, prefix string, s forms.Section) forms.Values {
	out := forms.Values{}
	for _, f := range s.Fields {
		name := prefix + f.Key
		switch {
		case f.Kind == forms.FieldRows:
			readRows(form, name, f, out)
		case form.Value(name+"._belum") != "":
			out[f.Key] = []string{casework.NotYet}
		case f.Kind == forms.FieldDate:
			if day := form.Date(name); day != "" {
				out[f.Key] = []string{day}
			}
		case f.Kind == forms.FieldNumber || f.Kind == forms.FieldScale:
			if n := form.Trim(name); n != "" {
				out[f.Key] = []string{strings.ReplaceAll(n, ",", ".")}
			}
		default:
			if list := ui.Chosen[string](form, name); len(list) > 0 {
				out[f.Key] = list
			}
		}
	}
	return out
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
func (v *visit) choicesOf(form forms.Form, f forms.Field, now []string) (out []ui.Option) {
	if f.Kind == forms.FieldYesNo {
		out = []ui.Option{
			{Value: forms.Yes, Label: v.t("form.answer.yes")},
			{Value: forms.No, Label: v.t("form.answer.no")},
		}
	}
	if f.Kind == forms.FieldScale {
		for n := int(*f.Min); n <= int(*f.Max); n++ {
			out = append(out, ui.Option{Value: strconv.Itoa(n), Label: strconv.Itoa(n)})
		}
		return out
	}
	today := form.Choices(f, v.now().In(v.cfg.Zone))
	for _, o := range allOptions(form, f) {
		if slices.Contains(now, o.Code) || slices.ContainsFunc(today, func(t forms.Option) bool { return t.Code == o.Code }) {
			out = append(out, ui.Option{Value: o.Code, Label: o.Label().In(v.display.Lang)})
		}
	}
	return append(out, ui.Option{Value: casework.NotYet, Label: v.t("claim.unknown")})
}

// hintOf is what stands under a label: the hint of the form, and when the question is asked, unless
// it shows only then.
func (v *visit) hintOf(form forms.Form, s forms.Section, f forms.Field) string {
	parts := []string{f.Hint.In(v.display.Lang), v.tOf("form.unit", "unit", f.Unit)}
	if f.When != nil && conditionNumber(s, f) == 0 {
		parts = slices.Insert(parts, 0, v.conditionWords(form, s, f))
	}
	return strings.Join(where(parts, func(part string) bool { return part != "" }), " ")
}

// resultWords is a score in words.
func (v *visit) resultWords(r forms.Result) string {
	if !r.Known {
		return v.t("form.score.open", "answered", r.Answered, "of", r.Of)
	}
	return words.Dotted(words.Of(v.ctx).Number(r.Value, 1), r.Meaning.In(v.display.Lang))
}
