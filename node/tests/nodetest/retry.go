package nodetest

import (
	"errors"

	"serasi/node/cases/caseload"
	"serasi/node/client"
	"serasi/node/domain"
)

// Unanswered reports whether nobody knows what became of a write, so that a person
// tries again with the same key.
func Unanswered(err error) bool {
	var p *Problem
	return err != nil && !errors.As(err, &p)
}

// TryOpen opens a case as the social worker. Calls with the same key open only one, so a
// test may repeat a call that got no answer.
func (b *Balai) TryOpen(key, name string) (domain.Case, error) {
	out, err := convert[caseload.Overview](b.As("worker").WithKey(key).OpenCase(background, usualIntake(name)))
	if err == nil {
		b.c.keep(paper{of: out.Case.Handle, at: b.Code, opened: out.Case.ID})
	}
	return out.Case, err
}

// TryNote writes a note on a case with a handle, like TryOpen.
func (b *Balai) TryNote(key string, id domain.CaseID, handle, text string) error {
	in := client.NoteInput{Kind: "progress", Text: text, Addendum: true}
	n, err := convert[domain.Note](b.As("worker").WithKey(key).AddNote(background, string(id), in))
	if err == nil {
		b.c.keep(paper{of: handle, at: b.Code, note: n.ID, text: text, once: true})
	}
	return err
}
