package frontdeskui

import (
	"slices"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/web/ui"
)

// An intakeTopic is one part of the full registration. It joins the case's own fields with the sections of
// form F1 on the same subject.
type intakeTopic struct {
	key, title string
	questions  templ.Component
	prefixes   []string // of the names of its fields
	sections   []forms.Section
}

// intakeTopics gives any section that a balai has added to F1 a topic of its own.
func (v *pageRequest) intakeTopics(form *ui.Form, def forms.Form) (topics []intakeTopic) {
	add := func(key, title string, questions templ.Component, prefixes string) {
		topics = append(topics, intakeTopic{key: key, title: title, questions: questions, prefixes: strings.Fields(prefixes)})
	}
	add("identitas", v.T("intake.more"), identityQuestions(v, form),
		"kk bpjs birthplace mother address domicile region phone language marks standing f1.keterangan.")
	add("kedatangan", v.T("intake.topic.arrival"), arrivalQuestions(v, form, def),
		"source at others found f1.penerimaan. f1.pelapor. f1.ditemukan.")
	add("keluarga", v.T("intake.topic.family"), nil, "f1.keluarga.")
	add("berkas", v.T("intake.topic.papers"), nil, "f1.berkas. f1.program.")
	add("kategori", v.T("intake.topic.case"), caseQuestions(v, form), "cluster ragam ppks basis mode f1.putusan.")
	for _, s := range def.Sections {
		i := slices.IndexFunc(topics, func(t intakeTopic) bool { return t.has(sectionPrefix(s)) })
		if i < 0 {
			i = len(topics)
			add(sectionPrefix(s), s.Title.In(v.Lang), nil, sectionPrefix(s))
		}
		topics[i].sections = append(topics[i].sections, s)
	}
	return slices.DeleteFunc(topics, func(t intakeTopic) bool { return t.questions == nil && t.sections == nil })
}

func (t intakeTopic) has(field string) bool {
	return slices.ContainsFunc(t.prefixes, func(prefix string) bool { return strings.HasPrefix(field, prefix) })
}

// carriedFields come filled in from the counter. They open no topic, and travel as hidden fields until theirs is open.
var carriedFields = []string{"basis", "standing", broughtByField, "f1.penerimaan.loket"}

func (t intakeTopic) isAskedFor(form *ui.Form) bool {
	return form.Value("lengkap") == t.key || t.has(form.Value("lengkap"))
}

// isOpen reports whether a topic was asked for, was on the page, or has an answer or a fault. All topics
// together would make the page too heavy for a slow connection.
func (t intakeTopic) isOpen(form *ui.Form) bool {
	for name, values := range form.Values {
		if t.has(name) && !slices.Contains(carriedFields, name) && strings.Trim(strings.Join(values, ""), "0") != "" {
			return true
		}
	}
	faulty := slices.ContainsFunc(form.FieldErrors, func(x domain.FieldError) bool { return t.has(x.Field) })
	return faulty || t.isAskedFor(form) || form.Values.Has("bagian."+t.key)
}

// The questions of form F1 that also give the claim where somebody was found.
const (
	foundPlaceField = "f1.ditemukan.tempat"
	foundTimeField  = "f1.ditemukan.waktu"
)
