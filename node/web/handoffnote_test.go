package web_test

import (
	"context"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/referral"
)

func (d *tray) AddNote(_ context.Context, _ casework.Actor, _ casework.HandoffID, in referral.NewHandoffNote) (referral.Handoff, error) {
	d.h.Notes = append(d.h.Notes, referral.HandoffNote{NewHandoffNote: in, By: "SRK", At: noon, Delivery: "unsupported"})
	d.h.Arrived = in.When
	return d.h, casework.Faulty(in.Check()...)
}

func TestAnArrivalIsNotedBeforeTheHandoverRecord(t *testing.T) {
	d := &tray{h: offered()}
	d.h.Stage, d.h.Actions, d.h.MayNote = "departed", []string{"receive"}, []referral.NoteKind{referral.NoteArrived}
	w := newWorld(t, desks(d))
	w.signIn()
	const at = "/rujukan/" + hid
	w.see(w.get(at), at+"/tiba")
	w.see(w.get(at+"/tiba"), "Kondisi saat tiba")
	arrive := func(clock string) answer {
		return w.post(at+"/tiba", "when.d", "2", "when.m", "3", "when.y", "2026", "clock", clock, "text", "memar di lengan")
	}
	if a := arrive("malam"); !a.has("tanggal dan jam") || !a.has("memar di lengan") {
		t.Error("the form does not come back with its fault and its text")
	}
	w.see(arrive("21.55"), "21.55", "memar di lengan", "lewat telepon", "versi lama")
	w.see(w.get(at+"/serah-terima"), "memar di lengan")
	d.h.Unreconciled = noon
	w.see(w.get("/rujukan"), "Sudah tiba, belum serah terima</strong>", "Perlu dicocokkan</strong>")
}
