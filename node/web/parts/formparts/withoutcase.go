package formparts

import (
	"strings"

	"github.com/a-h/templ"

	"serasi/node/domain/forms"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// FieldsWithoutCase are the questions of a section as a case would show them.
func FieldsWithoutCase(v *web.PageRequest, form *ui.Form, def forms.Form, section forms.Section) templ.Component {
	return sectionFields(v, FoldedSheet{InstanceView: forms.InstanceView{Form: def}, Answers: form}, section, "")
}

// PaperHint is the hint of a question with its condition, which paper cannot follow by itself.
func PaperHint(v *web.PageRequest, def forms.Form, s forms.Section, f forms.Field) string {
	if conditionNumber(s, f) == 0 {
		return hintOf(v, def, s, f)
	}
	return strings.TrimSpace(conditionWords(v, def, s, f) + " " + hintOf(v, def, s, f))
}

// ResultWords is a score in words.
func ResultWords(v *web.PageRequest, r forms.Result) string {
	if !r.Known {
		return v.T("form.score.open", "answered", r.Answered, "of", r.Of)
	}
	return i18n.Dotted(i18n.Of(v.Ctx).Number(r.Value, 1), r.Meaning.In(v.Lang))
}
