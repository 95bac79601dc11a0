package web_test

import (
	"slices"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// A case from before categories made it secret is decided about with one click, or left
// open with a reason.
func TestTheHeadDecidesOnThePages(t *testing.T) {
	w := newCaseWorld(t)
	w.become(head)
	other, _, _, err := w.load.Open(t.Context(), ani, casework.Intake{Urgency: casework.NotUrgent, Basis: casework.ByPublicTask, Lead: ani.User})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []casework.Case{w.c, other} {
		c.PPKS = []string{"17"}
		if err := w.shelf.Update(t.Context(), func(tx casework.Tx) error { return tx.Put(table.Cases, string(c.ID), string(c.ID), c) }); err != nil {
			t.Fatal(err)
		}
	}
	a := w.ask("/rahasia")
	for _, s := range []string{w.c.Number, other.Number, "NAPZA", "Rahasiakan 2 kasus ini", "Tetap terbuka, dengan alasan"} {
		if !a.has(s) {
			t.Errorf("the list lacks %q", s)
		}
	}
	if a := w.post("/rahasia", "kasus", string(w.c.ID)); !a.has("1 kasus dirahasiakan") || a.has(w.c.Number) || !a.has(other.Number) {
		t.Errorf("after one decision: %s", a.body)
	}
	at := "/kasus/" + string(other.ID) + "/rahasia"
	w.send(at, "/kasus/"+string(other.ID), "_versi", "1", "why", "salah kategori, sudah diperiksa")
	for id, want := range map[casework.CaseID][]casework.Secrecy{w.c.ID: {casework.SecretNAPZA}, other.ID: nil} {
		if o, err := w.load.Get(t.Context(), ani, id); err != nil || !slices.Equal(o.Case.Secrecy, want) || len(o.Case.Undecided()) > 0 {
			t.Errorf("%+v, %v", o.Case, err)
		}
	}
	theirs, _, _, err := w.load.Open(t.Context(), ani, casework.Intake{Urgency: casework.NotUrgent, Basis: casework.ByPublicTask, Lead: casework.UserID(strings.Repeat("b", 32))})
	if err != nil {
		t.Fatal(err)
	}
	at = "/kasus/" + string(theirs.ID) + "/ubah"
	if a := w.post(at, "_versi", "1", "urgency", "normal", "basis", "consent", "ppks", "16"); a.Request.URL.Path != "/" || !a.has("Kategori baru membuat kasus ini rahasia") {
		t.Errorf("who made a case secret to themselves is led to %s", a.Request.URL.Path)
	}
	if a := w.ask("/rahasia"); !a.has("Semua sudah diputuskan") {
		t.Error("something is left to decide")
	}
}
