package browser_test

import (
	"testing"
	"time"

	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// The page of all balai follows the federation without being loaded again.
func TestTheConsoleIsLive(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.Tuning.Patience, cfg.Tuning.Silence = time.Millisecond, 3*time.Second }, "SRK",
		"MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	p := open(t, srk)
	p.signIn("admin")
	p.visit("/pantau")
	p.must("(window.stays = 1)", nil)
	p.must(seemVisible, nil)
	const fold = "document.querySelector('#kesiapan')"
	p.must("(f => { f.open = true; f.querySelector('summary').focus(); })("+fold+")", nil)
	mgl.Stop()
	c.WaitFor("MGL to be taken for off", func() bool { return srk.Checkup().Has("voter.silent") || srk.Checkup().Has("peer.silent") })
	known := time.Now()
	// The headline alone would not do. The leader can miss a server a moment before gossip does, and the page says that first.
	const isShownOff = "document.querySelector('.watch').innerText.includes('Tidak tersambung')"
	p.waitFor("the outage to be shown", "window.stays === 1 && document.querySelector('h1').innerText.includes('tertunda') && "+isShownOff)
	t.Logf("the page showed the outage %v after its node knew", time.Since(known))
	var isKept bool
	p.must(fold+".open && "+fold+".contains(document.activeElement) && !document.querySelector('[data-copy]').hidden", &isKept)
	if !isKept {
		t.Error("the open fold, the focus or the button that copies the report is lost")
	}
	mgl.Start()
	p.waitFor("the return to be shown", "!"+isShownOff)
	p.quiet()
	srk.Stop()
	p.waitFor("the page to say that it is out of date", "document.getElementById('terputus').checkVisibility()")
}

// networkPages are the pages about the node and the network. That the first
// reloads itself for who asks is looked at in node/web: axe takes it for a page
// that reloads unasked.
var networkPages = []pageRow{
	{name: "watch", as: "admin", path: "/pantau", says: "Rujukan terlambat"},
	{name: "watch, forbidden", as: "worker", path: "/pantau", says: "Tidak diizinkan"},
	{name: "watch, a balai", as: "admin", path: "/pantau/MGL", says: "Terakhir tersambung"},
	{name: "watch, this node", as: "admin", path: "/pantau/SRK", says: "Bisa bekerja sendiri"},
	{name: "watch, history", as: "admin", path: "/pantau/riwayat", says: "Riwayat gangguan"},
	{name: "watch, hours", as: "admin", path: "/pantau/jam", says: "Kapan server ini menyala?"},
	{name: "watch, maintenance", as: "admin", path: "/pantau/pemeliharaan", says: "Umumkan pemeliharaan"},
	{name: "watch, messages", as: "admin", path: "/pantau/kabar", says: "Balai mana yang Anda pantau?"},
	{name: "console, members", as: "admin", path: "/anggota", says: "Undang balai"},
	{name: "console, wrong code", as: "admin", path: "/anggota", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "console, invitation", as: "admin", path: "/anggota", says: "Teks hanya tampil sekali", do: func(p *tab) { p.fill("code", "LMP"); p.submit() }},
	{name: "console, verdict", as: "admin", path: "/anggota/MGL", says: "Tangguhkan"},
	{name: "console, time", as: "admin", path: "/konsensus/waktu", says: "Jam server ini"},
	{name: "console, consensus", as: "admin", path: "/pantau?buka=1", says: "pemilihan selama satu jam terakhir"},
	{name: "console, trail", as: "admin", path: "/jejak", says: "Verifikasi rantai"},
	{name: "console, trail verified", as: "admin", path: "/jejak", says: "Rantai jejak utuh", do: (*tab).submit},
	{name: "console, backups", as: "admin", path: "/cadangan", says: "Belum ada kunci pemulihan"},
}
