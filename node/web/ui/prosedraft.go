package ui

import (
	"context"
	"html"
	"io"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/domain"
)

// A ProseForm is a form with a text area whose page has not named a draft for it.
type ProseForm struct {
	*Form
	Box    string     // the name of its first text area
	Hidden url.Values // its hidden fields, which tell apart forms that go to one address
}

// A ProseDraft is the draft that a ProseForm gets.
type ProseDraft struct {
	Name   string
	Case   domain.CaseID
	Fields url.Values // what was typed earlier, if it is to be shown
}

// A DraftKeeper gives a draft to each ProseForm, so that no page can forget one.
type DraftKeeper interface {
	DraftOf(ProseForm) ProseDraft
	// NoteTexts is told what the form of a draft calls its fields.
	NoteTexts(draft string, texts []TextField)
}

type draftKeeperKey struct{}

// WithDrafts makes the forms that are drawn with the context keep their prose.
func WithDrafts(ctx context.Context, keeper DraftKeeper) context.Context {
	return context.WithValue(ctx, draftKeeperKey{}, keeper)
}

// These match only what the components of this package write.
var (
	textAreaName = regexp.MustCompile(`<textarea id="[^"]*" name="([^"]*)"`)
	hiddenField  = regexp.MustCompile(`<input type="hidden" name="([^"]*)" value="([^"]*)"`)
	checkBox     = regexp.MustCompile(`<input [^>]*type="checkbox"[^>]*>`)
	fieldName    = regexp.MustCompile(` name="([^"]*)"`)
)

// formOf draws a form around its children. If they hold a text area, the form keeps a draft.
func formOf(f *Form, enctype string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		children := templ.GetChildren(ctx)
		ctx = templ.ClearChildren(ctx)
		textsBefore, drawnBefore := len(f.texts), len(f.drawn)
		fields, err := fieldsOf(ctx, f, children)
		if err != nil {
			return err
		}
		keeper, keeps := ctx.Value(draftKeeperKey{}).(DraftKeeper)
		if !keeps || f.Draft != "" || !strings.Contains(fields, "<textarea") {
			return formElement(f, enctype, fields).Render(ctx, w)
		}
		prose := proseFormOf(f, fields)
		draft := keeper.DraftOf(prose)
		keeper.NoteTexts(draft.Name, slices.Clone(f.texts[textsBefore:]))
		if len(draft.Fields) > 0 {
			shown := f.Values // other forms of the page may share f
			defer func() { f.Values = shown }()
			f.Values = prose.restored(draft.Fields, fields)
			f.texts, f.drawn = f.texts[:textsBefore], f.drawn[:drawnBefore]
			if fields, err = fieldsOf(ctx, f, children); err != nil {
				return err
			}
		}
		drafted := &Form{Action: f.Action, Draft: draft.Name, Case: draft.Case, Found: len(draft.Fields) > 0, DraftNeedsProse: true}
		return formElement(drafted, enctype, fields).Render(ctx, w)
	})
}

func proseFormOf(f *Form, fields string) ProseForm {
	prose := ProseForm{Form: f, Hidden: url.Values{}}
	if box := textAreaName.FindStringSubmatch(fields); box != nil {
		prose.Box = html.UnescapeString(box[1])
	}
	for _, field := range hiddenField.FindAllStringSubmatch(fields, -1) {
		prose.Hidden.Add(html.UnescapeString(field[1]), html.UnescapeString(field[2]))
	}
	return prose
}

// restored returns the values of the form with what was typed over them. Hidden fields stay as the page has them now.
// The version is the draft's, so that its writer sees later changes before overwriting them.
func (p ProseForm) restored(typed url.Values, fields string) url.Values {
	values := url.Values{}
	maps.Copy(values, p.Values)
	for _, box := range checkBox.FindAllString(fields, -1) { // a browser sends nothing for an unticked box
		if name := fieldName.FindStringSubmatch(box); name != nil {
			values.Set(html.UnescapeString(name[1]), "")
		}
	}
	for name, all := range typed {
		isOfPage := strings.HasPrefix(name, "_") || p.Hidden.Has(name)
		if !isOfPage || name == "_versi" {
			values[name] = all
		}
	}
	return values
}
