package handoff_test

import (
	"fmt"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

func TestNoNoteOfARestrictedCaseIsSaidAgain(t *testing.T) {
	for restricted, want := range map[bool]int{false: 1, true: 0} {
		mgl, srk, h := offeredTransfer(t)
		knowsNotes := srk.post
		srk.post = srk.newCourier(store{srk.disk, &life{}}) // so that the note is missing there
		mgl.wantError(mgl.sendNote(h, differsNote), nil)
		srk.post = knowsNotes
		if id := string(mgl.get(h).Case); restricted {
			limit := func(tx domain.Tx) error { return tx.Put(table.Limits, id, id, struct{}{}) }
			mgl.wantError(store{mgl.disk, &life{}}.Update(t.Context(), limit), nil)
		}
		mgl.wantError(mgl.post.Watch(t.Context()), nil)
		mgl.wantError(mgl.post.Deliver(t.Context()), nil)
		if got := len(srk.get(h).Notes); got != want {
			t.Errorf("restricted %v: %d notes came again, want %d", restricted, got, want)
		}
	}
}

// A note that is said again counts once, however often it comes.
func FuzzNoteAgain(f *testing.F) {
	f.Add(`"kind":"differs","text":"x","at":"2026-03-02T01:00:00Z","id":"00000000000000000000000000000001","before":[""]`)
	f.Add(`"kind":"differs","text":"x","before":["../x"]`)
	f.Fuzz(func(t *testing.T, fields string) {
		mgl, srk, h := offeredTransfer(t)
		mgl.wantError(mgl.sendNote(h, differsNote), nil)
		for range 2 {
			text := fmt.Appendf(nil, `{"courier":%q,"kind":"handoff note again","body":{"handoff":%q,%s}}`, newID(), h, fields)
			_ = srk.post.Hear(t.Context(), "MGL", text) // most are refused
		}
		if notes := srk.get(h).Notes; len(notes) < 1 || len(notes) > 2 {
			t.Errorf("the notes are %+v", notes)
		}
	})
}
