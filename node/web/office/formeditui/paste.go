package formeditui

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/domain/forms"
	"serasi/node/office/formedit"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// The fields of the page that shows how a text was read.
const (
	fieldShown    = "shown" // the digest of what the page shows
	fieldBack     = "back"
	readingPrefix = "readings."
)

var pasteFields = []string{"title", "questions", "choices", "kind", "required"}

func pasted(form *ui.Form) formedit.PastedSection {
	readings := map[string]string{}
	for name := range form.Values {
		if id, is := strings.CutPrefix(name, readingPrefix); is {
			readings[id] = form.Value(name)
		}
	}
	return formedit.PastedSection{Title: form.Trim("title"), PastedQuestions: formedit.PastedQuestions{
		Questions: form.Value("questions"),
		Choices:   form.Value("choices"),
		Kind:      forms.FieldKind(form.Value("kind")),
		Required:  form.Value("required") != "",
		Readings:  readings,
	}}
}

func digestOf(read formedit.Questionnaire) string {
	text, _ := json.Marshal(read) // plain values, and finite numbers
	return fmt.Sprintf("%x", sha256.Sum256(text))
}

// isConfirmed reports whether the user has seen exactly what would be saved. Otherwise it chooses the next step: the result,
// or the text if the user asked for it or if it has a fault. try adds the text to a form that is thrown away.
func (v *pageRequest) isConfirmed(form *ui.Form, paste formedit.Paste, try func() error) bool {
	if form.Value(fieldBack) != "" {
		return false
	}
	in, read := pasted(form), paste.Questionnaire
	isDecided := read.OpenDoubts() == nil
	if v.section.Key == "" && v.MarkFaults(form, in.CheckTitle()) || isDecided && v.MarkFaults(form, try()) {
		return false
	}
	v.pasted = &read
	isSeen := form.Value(fieldShown) == digestOf(read)
	if isSeen && !isDecided {
		v.MarkFaults(form, read.OpenDoubts())
	}
	return isSeen && isDecided
}

// pasteStep shows the text again if saving has found a fault in it.
func (v *pageRequest) pasteStep(form *ui.Form, title string) templ.Component {
	if v.pasted == nil || len(form.FieldErrors) > 0 && v.pasted.OpenDoubts() == nil {
		return pasteBody(v, form, title)
	}
	return pasteReview(v, form, *v.pasted)
}

func (v *pageRequest) reviewButton(read formedit.Questionnaire) string {
	if read.OpenDoubts() != nil {
		return v.T("editor.paste.again")
	}
	return v.T("editor.save")
}

func (v *pageRequest) doubtText(d formedit.Doubt) string {
	return v.T("editor.doubt."+string(d.Kind), "name", d.Text)
}

func (v *pageRequest) readingOptions(d formedit.Doubt) []ui.Option {
	var pair [2]formedit.Choice
	copy(pair[:], d.Choices)
	return sliceutil.Map(d.Readings, func(r formedit.Reading) ui.Option {
		return ui.Option{Value: string(r), Label: v.T("editor.reading."+string(r), "first", pair[0].Text, "second", pair[1].Text)}
	})
}

func choicesText(choices []formedit.Choice) string {
	return i18n.Dotted(sliceutil.Map(choices, func(c formedit.Choice) string {
		if c.Points == nil {
			return c.Text
		}
		return c.Text + " = " + numberText(c.Points)
	})...)
}

func (v *pageRequest) rangeText(part formedit.Part) string {
	least, most, scored := part.Range()
	if !scored {
		return v.T("editor.paste.noscore")
	}
	return v.T("editor.paste.range", "least", fmt.Sprintf("%.10g", least), "most", fmt.Sprintf("%.10g", most))
}
