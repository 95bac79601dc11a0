package browser_test

import (
	"testing"
	"time"

	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var counterPages = []pageRow{
	{name: "counter", as: "desk", path: "/loket", says: "Beri nomor antrean"},
	{name: "counter, wrong", as: "desk", path: "/loket", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "visitors", as: "desk", path: "/loket/nomor", says: "Darmi Contoh"},
	{name: "visitor, waiting", as: "desk", path: "/loket/nomor/{visitor-waiting}", says: "Berikan nomornya"},
	{name: "visitor, called", as: "desk", path: "/loket/nomor/{visitor-called}", says: "Panggil ulang"},
	{name: "visitor, full form", as: "desk", path: "/kasus/baru?tiket={visitor-called}", says: "sudah terisi"},
	{name: "counter's month", as: "head", path: "/loket/bulan", says: "sesuai standar"},
	{name: "counter's desks", as: "head", path: "/loket/meja", says: "Layar panggilan"},
	{name: "counter's desk", as: "head", path: "/loket/meja/A", says: "Tujuan rujukan"},
}

func (w *world) queueVisitors() {
	for _, state := range []string{"served", "called", "waiting"} {
		var ticket struct{ ID string }
		w.srk.Must("desk", "POST", "/tickets", map[string]any{"name": "Darmi Contoh", "age": 74, "need": "kursi roda", "state": state}, &ticket)
		w.ids["visitor-"+state] = ticket.ID
	}
}

// The balai is alone, so nothing here can depend on the network.
func TestAnOlderPersonWalksIn(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	nodetest.AvoidMidnight(90 * time.Second)
	b.Must("desk", "POST", "/tickets", map[string]any{"age": 30, "need": "kursus"}, nil)
	screen := open(t, b)
	screen.visit("/layar")
	screen.hit(`document.querySelector('h1')`, "the screen") // browsers want one click before they play sound
	screen.waitFor("sound", `document.querySelector('button').hidden`)
	screen.must(`window.spoken = 0, AudioBufferSourceNode.prototype.start = function () { spoken += this.buffer.duration > .1 }, 0`, new(int))

	desk := open(t, b).withoutScript()
	desk.signIn("desk")
	desk.clicks = 0
	desk.click("Buka loket")
	for field, typed := range map[string]string{"name": "Darmi", "age": "74", "need": "Karet tongkat aus"} {
		desk.fill(field, typed)
		desk.clicks++ // into the field
	}
	desk.click("Beri nomor antrean")
	desk.see("A 02", "Didahulukan", "Giliran berikutnya")
	if desk.clicks > 6 {
		t.Errorf("%d clicks until the number is in the hand", desk.clicks)
	}
	desk.click("Orang berikutnya")
	desk.click("Panggil A 02")
	screen.waitFor("the six sounds of the call", `spoken === 6 && document.querySelector('h1').textContent === 'A 02 Loket 1'`)
	screen.axe("light")
	desk.see("Karet tongkat aus")
	desk.click("Dilayani di sini")
	desk.click("Waktu dan hasil layanan")
	desk.see("1 dari 1")
	desk.quiet()
	screen.quiet()

	b.Stop()
	screen.waitFor("the notice", `document.body.textContent.includes('Terputus')`)
	b.Start()
	b.Must("desk", "POST", "/counter/calls", map[string]any{"desk": "A"}, nil)
	screen.waitFor("the call after a restart", `spoken === 12 && !document.body.textContent.includes('Terputus')`)
}
