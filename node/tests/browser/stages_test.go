package browser_test

import (
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"

	"serasi/node/domain/staffing"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// mostClicksToStage6 counts the clicks of worker, psychologist and head, but not the answers to questions.
const mostClicksToStage6 = 28

// answer gives answers, which are no way through the pages and so no clicks.
func (p *tab) answer(give func()) {
	clicks := p.clicks
	give()
	p.clicks = clicks
}

// answerSection answers every question that shows, so that nothing is dangerous and some things are lacking.
func (p *tab) answerSection() {
	p.t.Helper()
	p.must(`(() => {
		const form = document.querySelector('main form[data-draft]'), shown = q => [...form.querySelectorAll(q)].filter(e => e.checkVisibility());
		for (const text of shown('textarea')) text.value = 'Sesuai ceritanya.';
		for (const name of new Set(shown('[type=radio]').map(e => e.name))) {
			const all = shown('[name="' + name + '"]'), liked = name.endsWith('adminduk') ? ['1'] : ['no', 'tidak', '3', 'sedang'];
			(liked.map(value => all.find(e => e.value === value)).find(Boolean) || all[0]).checked = true;
		}
		const awake = form.querySelector('[name=sadar]');
		if (awake) awake.checked = true;
	})()`, nil)
}

// next presses the button of the next step, which must be this one.
func (p *tab) next(step string) {
	p.t.Helper()
	if said := p.textOf(".step .what"); !strings.Contains(said, step) {
		p.t.Fatalf("the next step is %q, want %q:\n%s", said, step, p.text())
	}
	var unfolds bool
	p.must(`!!document.querySelector('.step .opens')`, &unfolds)
	press := func() { p.hit(`document.querySelector('.step .main')`, "the button of the next step") }
	if p.clicks++; unfolds {
		press()
		return
	}
	p.leave(press)
}

func (p *tab) atStage(name string) {
	p.t.Helper()
	if now := p.textOf(".stages .now"); !strings.Contains(now, name) {
		p.t.Fatalf("the case is at %q, want %q:\n%s", now, name, p.text())
	}
}

// fillAndSign goes through a form from its first section, and ends on the page of the case.
func (p *tab) fillAndSign() {
	p.t.Helper()
	for last := false; !last; {
		last = p.says("Simpan dan tanda tangani")
		p.answerSection()
		p.submit()
		if p.says("Ada yang perlu diperbaiki") || p.clicks > mostClicksToStage6 {
			p.t.Fatalf("after %d clicks:\n%s", p.clicks, p.text())
		}
	}
}

// shootBoth takes pictures of the whole page on a desk and on a telephone.
func (p *tab) shootBoth(name string) {
	if os.Getenv("SCREENSHOTS") == "" {
		return
	}
	for _, width := range []int64{360, 1280} {
		p.width(width)
		var height int64
		p.must("document.documentElement.scrollHeight", &height)
		ask(p, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: 1})
		shoot(p, name+"-"+strconv.FormatInt(width, 10))
	}
	p.width(1280)
}

// A woman of 70 has the longest of the usual assessments. No page has its script.
func TestStages1To6FromTheNextStep(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "SRK", "MGL").Of("SRK")
	c := b.Open("", map[string]any{"claims": []map[string]string{
		{"kind": "name", "value": "Sumirah Contoh", "standing": "stated"}, {"kind": "sex", "value": "P", "standing": "stated"},
		{"kind": "born", "value": strconv.Itoa(time.Now().Year() - 70), "standing": "stated"},
	}})
	joinTeam(b, "nurse", "perawat", c.ID)
	b.Hire("maya", staffing.Psychologist)
	at, p, head := "/kasus/"+string(c.ID), open(t, b).withoutScript(), open(t, b)
	p.signIn("worker")
	head.signIn("head")
	p.visit(at)
	var offersBaby bool
	if p.must(`!!document.querySelector('a[href*="ibu="]')`, &offersBaby); offersBaby {
		t.Error("a woman of 70 is offered to register her baby")
	}

	p.next("Lakukan asesmen cepat")
	if p.says("Anak tanpa pendamping") || p.says("Ancaman apa") {
		t.Errorf("she is asked what cannot apply:\n%s", p.text())
	}
	p.answer(func() { p.pick("ancaman", "yes") })
	p.see("Ancaman apa")
	p.shootBoth("rapid")
	p.fillAndSign()
	p.atStage("Kesepakatan")

	p.next("Minta persetujuan")
	p.answer(func() { p.pick("givenBy", "person"); p.pick("how", "spoken") })
	p.shootBoth("agreement")
	p.click("Simpan persetujuan")
	p.atStage("Asesmen")

	p.see("Minta bagian psikolog dahulu", "Minta pendapat")
	p.next("Lengkapi dan tanda tangani asesmen")
	p.click("Kirim permintaan")
	psychologist := signedIn(t, b, "maya")
	psychologist.click("Isi bagian Anda")
	psychologist.answerSection()
	psychologist.click("Simpan dan tanda tangani")
	p.click("Ringkasan")
	p.clicks++
	p.leave(func() { p.hit(`document.querySelector('.step .main')`, "the way to the assessment") })
	p.fillAndSign()
	p.next("Adakan pembahasan kasus")
	var nurse string
	p.must(`document.querySelector('[name=hadir][value^=perawat]').value`, &nurse)
	p.answer(func() { p.pick("hadir", nurse); p.fill("decision.0.what", "Urus KTP ke Dukcapil") })
	p.shootBoth("conference")
	p.click("Simpan pembahasan")
	p.atStage("Perencanaan")
	p.see("1 keputusan menjadi tugas", "Urus KTP ke Dukcapil")

	p.next("rencana")
	p.answer(func() {
		p.pick("goals", "Punya NIK dan kartu keluarga")
		p.pick("base", "komunitas")
		p.pick("withPerson", "1")
	})
	p.shootBoth("plan")
	p.click("Kirim ke supervisor")
	p.see("Menunggu")
	p.shootBoth("sent")
	head.visit("/")
	head.click("Baca dan setujui")
	head.shootBoth("approve")
	head.click("Setujui rencana")

	p.click("Ringkasan")
	p.atStage("Implementasi")
	p.next("Catat layanan pertama")
	p.shootBoth("service")
	p.click("Catat pengurusan")
	p.click("Tinjau rencana bersama tim")
	p.fill("decision.0.what", "Rencana diteruskan")
	p.click("Simpan pembahasan")
	p.atStage("Monitoring")
	p.see("asesmen cepat", "setuju dilayani", "ditandatangani", "disetujui", "dilayani sejak")
	p.shootBoth("monitoring")
	clicks := p.clicks + psychologist.clicks + head.clicks
	if t.Logf("%d clicks", clicks); clicks > mostClicksToStage6 {
		t.Errorf("stages 1 to 6 took %d clicks, want at most %d", clicks, mostClicksToStage6)
	}

	p.click("Asesmen dan rencana")
	p.see("Punya NIK dan kartu keluarga", "Asesmen komprehensif", "Rencana diteruskan", "Penutupan kasus")
	p.shootBoth("tab")
	p.visit(at + "/rujuk")
	if health := p.value("health"); !strings.Contains(health, "riwayat penyakit, asesmen mencatat “Sesuai ceritanya”.") {
		t.Errorf("the letter says of her health: %q", health)
	}
	p.quiet()
}

// On a tablet seven names have no room beside each other, and on a telephone six tabs have little.
func TestStagesAndTabsOfACaseFitEveryWidth(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	p := open(t, b)
	p.signIn("worker")
	p.visit("/kasus/" + string(b.Open("Sumirah Contoh", nil).ID))
	for _, width := range []int64{320, 360, 660, 780, 1024, 1280} {
		p.width(width)
		var broken []string
		p.must(`[...document.querySelectorAll('.stages b, .tabs a')].filter(e => getComputedStyle(e).clipPath === 'none').flatMap(e =>
			[...e.childNodes].filter(n => n.nodeType === Node.TEXT_NODE).flatMap(n => [...n.data.matchAll(/\S+/g)].filter(word => {
				const r = new Range(); r.setStart(n, word.index); r.setEnd(n, word.index + word[0].length);
				return r.getClientRects().length > 1 || r.getBoundingClientRect().right > e.getBoundingClientRect().right + 1;
			}).map(word => word[0])))`, &broken)
		var gap float64
		p.must(`Math.min(...[...document.querySelectorAll('.tabs a')].map(e => {
			const r = new Range(); r.selectNodeContents(e); return r.getBoundingClientRect();
		}).map((r, i, all) => i && r.top < all[i-1].bottom ? r.left - all[i-1].right : 1000))`, &gap)
		if gap < 12 {
			t.Errorf("at %d px two names of tabs are %.0f px apart", width, gap)
		}
		if len(broken) > 0 {
			t.Errorf("at %d px these words are broken or run over: %q", width, broken)
		}
	}
}
