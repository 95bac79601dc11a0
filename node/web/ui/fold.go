package ui

import (
	"context"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/web/i18n"
)

// FormFold folds the fields that few people need. It counts their answers, and is
// open when one of them has a fault.
func FormFold(f *Form, title string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		before := len(f.drawn)
		fields, err := renderChildren(ctx)
		if err != nil {
			return err
		}
		names := slices.Compact(slices.Sorted(slices.Values(f.drawn[before:])))
		var props FoldProps
		answers := 0
		for _, name := range names {
			if f.Trim(name) != "" || f.Date(name) != "" {
				answers++
			}
			props.Open = props.Open || f.Fault(name) != ""
		}
		props.Note = i18n.N(ctx, "ui.questions", len(names))
		if answers > 0 {
			props.Note = i18n.T(ctx, "ui.answered", "answers", answers, "all", len(names))
		}
		fields = optionalMark.ReplaceAllString(fields, "")
		return Fold(title, props).Render(templ.WithChildren(ctx, templ.Raw(fields)), w)
	})
}

// optionalMark matches what labelOf writes behind an optional field.
var optionalMark = regexp.MustCompile(` ?<span class="optional">[^<]*</span>`)

const maxOptionalMarks = 2

// fieldsOf draws what stands in a form. It marks optional fields only where they are the exception: a
// mark on every label hides the labels. It sends back the version that f was made from, unless the page names one.
func fieldsOf(ctx context.Context, f *Form, children templ.Component) (string, error) {
	fields, err := renderChildren(templ.WithChildren(context.WithValue(ctx, savingFormKey{}, true), children))
	if err != nil {
		return "", err
	}
	if len(optionalMark.FindAllStringIndex(fields, -1)) > maxOptionalMarks {
		fields = optionalMark.ReplaceAllString(fields, "")
	}
	version := f.Value("_versi")
	if version == "" || strings.Contains(fields, `name="_versi"`) {
		return fields, nil
	}
	hidden, err := templ.ToGoHTML(ctx, Hidden("_versi", version))
	return string(hidden) + fields, err
}

func renderChildren(ctx context.Context) (string, error) {
	children := templ.GetChildren(ctx)
	html, err := templ.ToGoHTML(templ.ClearChildren(ctx), children)
	return string(html), err
}
