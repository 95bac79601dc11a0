package forms

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

// Findings are the answers that other forms, pages and letters use, so that nobody is asked twice.
// A balai's own version of a form gives them if it keeps the keys of the questions.
type Findings struct {
	Conclusion Conclusion
	Health     string // in Indonesian sentences, without the medicines
	Housing    string
	Homeless   bool
	Belongings string // what the person brought and the balai must hand on
	Originals  string // the original documents that the person brought
	Abilities  Values // the Washington Group's questions, from the rapid assessment

	EmergencyHelp string // what the rapid assessment says was given already
}

// A Conclusion is how the newest assessment ends. Without an assessment it is zero.
type Conclusion struct {
	Sheet          InstanceID
	Form           domain.Label
	At             time.Time
	Signed         bool
	Text           string
	Recommendation string
}

// Findings reads the newest answers. It leaves out confidential sections.
func (f FilledForms) Findings(lang domain.Language) Findings {
	return Findings{
		Conclusion: f.conclusion(lang),
		Health:     f.Health(),
		Housing:    f.newest(Assessment, "sosial").text("rumah", lang),
		Homeless:   f.newest(Intake, "keterangan").Values.One("tinggal") == "tidak",
		Belongings: f.belongings(),
		Originals:  f.originals(),
		Abilities:  f.newest(Rapid, "kemampuan").Values,

		EmergencyHelp: f.newest(Rapid, "kebutuhan").text("diberi", lang),
	}
}

// answered is a section's answer with the questions that it was given to.
type answered struct {
	SavedSection
	sheet   FormInstance
	form    Form
	section Section
}

// newest returns a section from the newest sheet that answers it. It is zero if there is none, or if it is confidential.
func (f FilledForms) newest(code, key string) answered {
	known := slices.Concat(f.Forms, builtInForms())
	for _, s := range slices.SortedFunc(slices.Values(f.Sheets), CompareInstances) {
		form, _ := domain.First(known, func(form Form) bool { return form.Ref() == s.Form })
		answer, found := Latest(f.Answers, s.ID)[key]
		if !found || form.Code != code {
			continue
		}
		section, _ := form.Section(key)
		if !(Classified{Form: form}).SectionProtection(section, answer).OpenTo(WithoutGrants) {
			break
		}
		return answered{answer, s, form, section}
	}
	return answered{}
}

// text is an answer in words, or "" if it is not known.
func (a answered) text(key string, lang domain.Language) string {
	field, asked := a.section.Field(key)
	if !asked || a.Values.One(key) == domain.NotYet {
		return ""
	}
	return a.form.Read(field, a.Values, lang)
}

func (f FilledForms) conclusion(lang domain.Language) (last Conclusion) {
	for _, q := range []struct{ form, section, field string }{{Rapid, "kesimpulan", "simpulan"}, {Assessment, "analisis", "analisis"}} {
		a := f.newest(q.form, q.section)
		text, recommendation := a.text(q.field, lang), a.text("rekomendasi", lang)
		if text+recommendation != "" && !a.At.Before(last.At) {
			last = Conclusion{a.sheet.ID, a.form.Title, a.At, !a.sheet.Ended().IsZero(), text, recommendation}
		}
	}
	return last
}

func (f FilledForms) belongings() string {
	a := f.newest(Intake, "ditemukan")
	var items []string
	for _, row := range a.Values.Rows("bawaan") {
		if keeper := row.Values.One("simpan"); keeper != "keluarga" && keeper != "polisi" {
			items = append(items, strings.TrimSpace(row.Values.One("jumlah")+" "+row.Values.One("barang")))
		}
	}
	return cmp.Or(strings.Join(items, ", "), a.text("barang", domain.Indonesian))
}

func (f FilledForms) originals() string {
	a := f.newest(Intake, "berkas")
	var papers []string
	for _, field := range a.section.Fields {
		if a.Values.One(field.Key) == "asli" {
			papers = append(papers, field.Label.ID)
		}
	}
	return strings.Join(papers, ", ")
}
