package browser_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var professionPages = []pageRow{
	{name: "today, of a nurse", as: "nurse", path: "/", says: "Yang Anda dampingi"},
	{name: "my people", as: "nurse", path: "/dampingan", says: "Ani Contoh"},
	{name: "brief", as: "nurse", path: "/dampingan/{case}", says: "Perlu Anda ketahui"},
	{name: "field visit, only with network", as: "nurse", path: "/lapangan", says: "sebagai catatan di halaman PM"},
	{name: "field visit, not allowed offline", as: "nurse", path: "/lapangan/luring", says: "tidak mengizinkan"},
	{name: "offline rule", as: "head", path: "/lapangan", says: "Izinkan tanpa jaringan"},
	{name: "dispatch book", as: "head", path: "/ekspedisi", says: "Belum dikirim"},
	{name: "training, off", as: "head", path: "/latihan", says: "Nyalakan mode latihan"},
}

// joinTeam hires somebody of a profession and gives them a task in a case.
func joinTeam(b *nodetest.Balai, login string, role domain.Role, id domain.CaseID) domain.UserID {
	user, at := b.Hire(login, role), "/cases/"+string(id)
	b.Must("head", "POST", at+"/team", access.NewTeamMember{User: user, As: string(role)}, nil)
	b.Must("worker", "POST", at+"/tasks", map[string]any{"what": "Tengok", "for": user, "due": time.Now().AddDate(0, 0, 9).Format(time.DateOnly)}, nil)
	return user
}

// allThatIsStored is the text of everything that the scripts keep in a browser.
const allThatIsStored = `(async () => {
	let all = JSON.stringify(localStorage);
	for (const name of await caches.keys())
		for (const file of await (await caches.open(name)).matchAll()) all += await file.text();
	return all;
})()`

func TestAVisitIsWrittenWithoutNetwork(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK")
	b := c.Of("SRK")
	siti := b.Open("Siti Aminah", nil)
	joinTeam(b, "rudianto", staffing.Companion, siti.ID)
	p := open(t, b)
	await := func(words string) { p.waitFor(words, "document.body.innerText.includes("+quote(words)+")") }
	b.Must("head", "PUT", "/offline", map[string]bool{"allowed": true}, nil)
	p.signIn("rudianto")
	p.visit("/lapangan")
	await("Siap tanpa jaringan")

	b.Must("head", "PUT", "/training", map[string]bool{"on": true}, nil)
	p.visit("/latihan")
	p.click("Mulai berlatih")
	b.Stop()
	p.visit("/lapangan") // the stored form is the real one
	await("Anda sedang berlatih")
	p.fill("who", siti.Number)
	p.fill("text", "Hanya latihan")
	p.press("Simpan kunjungan")

	p.dropCookies() // a session does not last through a day in the field
	for i, visit := range [][2]string{{siti.Number, "Atapnya bocor"}, {"siti aminah", "Cucunya demam"}} {
		p.visit("/lapangan")
		p.fill("who", visit[0])
		p.fill("text", visit[1])
		p.press("Simpan kunjungan")
		await("belum terkirim: " + strconv.Itoa(i+1))
	}
	var stored, seals string
	p.must(allThatIsStored, &stored)
	p.must("JSON.stringify(localStorage)", &seals)
	if found := nodetest.Leaks([]byte(stored), "siti aminah", "Atapnya bocor", "Cucunya demam", "Uji rudianto", siti.Number); found != nil {
		t.Errorf("the telephone can read %q", found)
	}

	b.Start()
	p.must("dispatchEvent(new Event('online'))", nil)
	await("Masuklah lagi")
	p.signIn("rudianto")
	await("Terkirim dan masuk berkas: 1. Terkirim, tetapi PM masih perlu dipilih: 1.")
	p.visit("/lapangan")
	p.click("Pilih PM")
	p.fill("who", siti.Number)
	p.submit()

	// The answers are lost, so the telephone sends both again; the head has forbidden it meanwhile.
	p.must("Object.assign(localStorage, "+seals+")", nil)
	b.Must("head", "PUT", "/offline", map[string]bool{"allowed": false}, nil)
	p.visit("/lapangan")
	p.waitFor("an empty telephone", "await "+allThatIsStored+" === '{}' && !await navigator.serviceWorker.getRegistration()")
	p.visit("/lapangan")
	var texts []string
	for _, n := range b.Notes(siti.ID) {
		texts = append(texts, n.Kind+" "+n.Profession+" "+n.Text)
	}
	slices.Sort(texts)
	if got := strings.Join(texts, "; "); got != "visit pendamping Atapnya bocor; visit pendamping Cucunya demam" || p.says("Pilih PM") {
		t.Errorf("the file holds %q, and the page says:\n%s", got, p.text())
	}
	passOverdueVisit(t, b, p)
	c.Check()
}

// passOverdueVisit leaves a visit unfiled, and lets the head pass it on a week later.
func passOverdueVisit(t *testing.T, b *nodetest.Balai, p *tab) {
	b.Must("head", "PUT", "/offline", map[string]bool{"allowed": true}, nil)
	p.visit("/lapangan/luring")
	p.fill("who", "Pak Karto")
	p.fill("text", "Sumurnya kering")
	p.press("Simpan kunjungan")
	p.waitFor("the receipt", "document.body.innerText.includes('perlu dipilih: 1')")
	b.SetClock(8 * 24 * time.Hour)
	head := open(t, b)
	head.signIn("head")
	head.click("Kunjungan belum masuk berkas")
	head.fill("to", string(b.Worker()))
	head.click("Alihkan kunjungan")
	head.see("Kunjungan dialihkan")
}
