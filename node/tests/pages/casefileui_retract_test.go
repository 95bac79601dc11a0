package pages_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

// The clicks are the link at the document, a reason, and the button.
func TestAWrongDocumentIsGoneInThreeClicks(t *testing.T) {
	const title = "Hasil lab Bambang"
	w := webtest.NewStrict(t, webtest.Ani)
	wrong, right := w.OpenCase(domain.NotUrgent, webtest.Named("Lestari")), w.OpenCase(domain.NotUrgent, webtest.Named("Bambang"))
	at := "/kasus/" + string(wrong.ID)
	for _, moveTo := range []string{"", " " + strings.ToLower(right.Number)} {
		d := domain.Document{Kind: "medical", Title: title}
		d, err := w.Cases.AddDocument(t.Context(), webtest.Ani, wrong.ID, d, strings.NewReader("isi"))
		w.OK(err)
		form := at + "/salah-input?entri=" + string(d.ID)
		w.See(w.Get(at+"/berkas"), `href="`+form+`"`)
		w.See(w.Get(form), title, `action="`+form+`"`, `value="wrong-person"`)
		w.See(w.Post(form), title, "Ada yang perlu diperbaiki")
		answer := w.Post(form, "reason", "wrong-person", "moveTo", moveTo)
		if moveTo == "" {
			w.See(answer, "Milik orang lain", "Minta dikembalikan")
		} else { // a move first shows whose number was typed
			w.See(answer, "Pindahkan entri ini ke berkas Bambang ("+right.Number+")?", `value="`+string(right.ID)+`"`)
			w.SeeNone(w.Get("/kasus/"+string(right.ID)+"/berkas"), title)
			w.See(w.Post(form, "reason", "wrong-person", "moveTo", moveTo, "target", string(right.ID)), "Dipindahkan ke kasus lain")
		}
		for _, page := range []string{"", "/berkas", "/salah-input", "?semua=1"} {
			w.SeeNone(w.Get(at+page), title, "{day}")
		}
	}
	w.See(w.Get(at+"?semua=1"), "Salah input: Dokumen, milik orang lain")
	w.See(w.Get("/kasus/"+string(right.ID)+"/berkas"), title)
}
