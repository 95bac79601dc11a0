package ui_test

import (
	"net/url"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"serasi/node/domain"
	"serasi/node/web/ui"
)

func TestAFormFoldCountsItsAnswersAndShowsItsFaults(t *testing.T) {
	tests := map[string]struct {
		typed      url.Values
		fault, say string
		open       bool
	}{
		"an answer and a fault outside": {url.Values{"name": {"Ani"}}, "name", "2 pertanyaan", false},
		"a part of a date":              {url.Values{"born.y": {"1990"}}, "", "1 dari 2 terisi", false},
		"a fault inside":                {url.Values{"nik": {"1"}}, "nik", "1 dari 2 terisi", true},
	}
	for name, tt := range tests {
		f, plain := ui.NewForm(tt.typed), ui.FieldProps{}
		f.FieldErrors = []domain.FieldError{{Field: tt.fault, Words: "salah"}}
		html := render(t, templ.Join(
			ui.Field(f, "name", "Nama", plain),
			with(ui.FormFold(f, "Lainnya"), ui.Field(f, "nik", "NIK", plain), ui.DateField(f, "born", "Lahir", plain)),
		))
		if !strings.Contains(html, tt.say) || strings.Contains(html, " open") != tt.open {
			t.Errorf("%s: %s", name, html)
		}
	}
}

func TestOptionalFieldsAreMarkedOnlyWhereTheyAreFew(t *testing.T) {
	f := ui.NewForm(nil)
	var fields []templ.Component
	for _, want := range []int{1, 2, 0} {
		fields = append(fields, ui.Field(f, "nik", "NIK", ui.FieldProps{Optional: true}))
		if got := strings.Count(render(t, with(ui.PostForm(f), fields...)), "boleh kosong"); got != want {
			t.Errorf("%d optional fields have %d marks, want %d", len(fields), got, want)
		}
	}
}
