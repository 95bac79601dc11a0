package pages_test

import (
	"testing"

	"serasi/node/domain/referral"
	"serasi/node/tests/webtest"
)

func TestAnArrivalIsNotedBeforeTheHandoverRecord(t *testing.T) {
	d := &webtest.FakeHandoffs{H: webtest.Offered()}
	d.H.Stage, d.H.Actions, d.H.MayNote = "departed", []string{"receive"}, []referral.NoteKind{referral.NoteArrived}
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	const at = "/rujukan/" + webtest.HandoffID
	w.See(w.Get(at), at+"/tiba")
	w.See(w.Get(at+"/tiba"), "Kondisi saat tiba")
	arrive := func(clock string) webtest.Answer {
		return w.Post(at+"/tiba", "when.d", "22", "when.m", "11", "when.y", "2026", "clock", clock, "text", "memar di lengan")
	}
	if a := arrive("malam"); !a.Has("tanggal dan jam") || !a.Has("memar di lengan") {
		t.Error("the form does not come back with its fault and its text")
	}
	w.See(arrive("21.55"), "21.55", "memar di lengan", "lewat telepon", "versi lama")
	w.See(w.Get(at+"/serah-terima"), "memar di lengan")
	d.H.Unreconciled = webtest.Noon
	w.See(w.Get("/kotak?pintu=balai"), "Sudah tiba, belum serah terima</strong>", "Perlu dicocokkan</strong>")
}
