package pages_test

import (
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

// A case from before categories made it secret is decided about with one click, or left
// open with a reason.
func TestTheHeadDecidesOnThePages(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.Become(webtest.Head)
	other, _, _, err := w.Cases.Open(t.Context(), webtest.Ani, domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Lead: webtest.Ani.User})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []domain.Case{w.C, other} {
		c.PPKS = []string{"17"}
		if err := w.Store.Update(t.Context(), func(tx domain.Tx) error { return tx.Put(table.Cases, string(c.ID), string(c.ID), c) }); err != nil {
			t.Fatal(err)
		}
	}
	a := w.Ask("/rahasia")
	for _, s := range []string{w.C.Number, other.Number, "NAPZA", "Rahasiakan 2 kasus ini", "Tetap terbuka, dengan alasan"} {
		if !a.Has(s) {
			t.Errorf("the list lacks %q", s)
		}
	}
	if a := w.Post("/rahasia", "kasus", string(w.C.ID)); !a.Has("1 kasus dirahasiakan") || a.Has(w.C.Number) || !a.Has(other.Number) {
		t.Errorf("after one decision: %s", a.HTML)
	}
	at := "/kasus/" + string(other.ID) + "/rahasia"
	w.Send(at, "/kasus/"+string(other.ID), "_versi", "1", "why", "salah kategori, sudah diperiksa")
	for id, want := range map[domain.CaseID][]domain.ConfidentialityGroup{w.C.ID: {domain.SecretNAPZA}, other.ID: nil} {
		if o, err := w.Cases.Get(t.Context(), webtest.Ani, id); err != nil ||
			!slices.Equal(o.Case.Confidentiality, want) || len(o.Case.Undecided()) > 0 {
			t.Errorf("%+v, %v", o.Case, err)
		}
	}
	theirs, _, _, err := w.Cases.Open(t.Context(), webtest.Ani, domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Lead: domain.UserID(strings.Repeat("b", 32))})
	if err != nil {
		t.Fatal(err)
	}
	at = "/kasus/" + string(theirs.ID) + "/ubah"
	w.Become(webtest.Supervisor)
	if a := w.Post(at, "_versi", "1", "urgency", "normal", "basis", "consent", "ppks", "16"); a.Request.URL.Path != "/" || !a.Has("Kategori baru membuat kasus ini rahasia") {
		t.Errorf("who made a case secret to themselves is led to %s", a.Request.URL.Path)
	}
	w.Become(webtest.Head)
	if a := w.Ask("/rahasia"); !a.Has("Semua sudah diputuskan") {
		t.Error("something is left to decide")
	}
}
