package ui_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

func TestFaultsAreWholeSentences(t *testing.T) {
	books, err := i18n.Open(time.UTC)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ lang, label, fault, above, beside string }{
		{"en", "What has happened?", "is missing", "The answer to “What has happened?” is missing.", "This answer is missing."},
		{"en", "Day", "must not be after today", "“Day” must not be after today.", "This answer must not be after today."},
		{"en", "Choices", "need points", "The entries under “Choices” need points.", "These entries need points."},
		{"en", "Stage", "choose one", "Check “Stage”: choose one.", "Choose one."},
		{"id", "Nama", "belum diisi", "“Nama” belum diisi.", "Isian ini belum diisi."},
		{"id", "Nomor", "tidak ada kasus itu", "Periksa “Nomor”: tidak ada kasus itu.", "Tidak ada kasus itu."},
	} {
		ctx, f := i18n.With(t.Context(), books[domain.Language(c.lang)]), ui.NewForm(nil)
		f.FieldErrors = []domain.FieldError{{Field: "x", Words: c.fault}}
		f.Called("x", c.label)
		var page strings.Builder
		if err := ui.Page(ui.PageProps{Form: f}).Render(ctx, &page); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(page.String(), ">"+c.above+"<") {
			t.Errorf("the summary lacks %q", c.above)
		}
		if got := f.FaultSentence(ctx, "x"); got != c.beside {
			t.Errorf("beside the field stands %q, want %q", got, c.beside)
		}
	}
}
