package caseload_test

import (
	"testing"

	"serasi/node/domain"
)

// People correct their own notes, the newest text each time; what was secret stays so.
func TestACorrectionTakesThePlaceOfANote(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	note := func(by domain.Actor, text string, corrects domain.NoteID) (domain.Note, error) {
		return d.AddNote(ctx, by, c.ID, domain.Note{Kind: "progress", Text: text, Corrects: corrects, Confidential: corrects == ""})
	}
	first, err := note(worker, "Ibu datnag", "")
	ok(t, err)
	colleague := worker
	colleague.User = id[domain.UserID]("7")
	_, err = note(colleague, "Ibu datang", first.ID)
	kind(t, err, domain.Forbidden)
	_, err = note(worker, "Ibu datang", id[domain.NoteID]("8"))
	kind(t, err, domain.Invalid)
	second, err := note(worker, "Ibu datang", first.ID)
	ok(t, err)
	_, err = note(worker, "Ibu datang pagi", first.ID)
	kind(t, err, domain.Conflict)
	_, err = note(worker, "Ibu datang pagi", second.ID)
	ok(t, err)
	page, err := d.Notes(ctx, worker, c.ID, "", 10)
	ok(t, err)
	standing := 0
	for _, n := range page.Items {
		if n.Corrected == "" {
			standing++
		}
		if !n.Confidential {
			t.Errorf("a correction told a secret: %+v", n)
		}
	}
	if len(page.Items) != 3 || standing != 1 {
		t.Errorf("%d of %d notes stand", standing, len(page.Items))
	}
}
