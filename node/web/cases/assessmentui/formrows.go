package assessmentui

import (
	"strconv"
	"strings"

	"serasi/node/domain/forms"
	"serasi/node/web/parts/formparts"
	"serasi/node/web/ui"
)

// rowFacts are the rows of an answer, to be read.
func (v *pageRequest) rowFacts(form forms.Form, f forms.Field, values forms.Values) (out []ui.Fact) {
	for i, r := range values.Rows(f.Key) {
		var parts []string
		for _, column := range f.Fields {
			if said := formparts.AnswerWords(v.PageRequest, form, column, r.Values[column.Key]); said != "" {
				parts = append(parts, column.Label.In(v.Lang)+": "+said)
			}
		}
		out = append(out, ui.Fact{
			Label: f.Label.In(v.Lang) + " " + strconv.Itoa(i+1),
			Value: strings.Join(parts, " · "),
		})
	}
	return out
}
