package browser_test

import (
	"testing"

	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

const halfTyped = "Ibu datang pagi ini dan menangis"

// What is being typed is kept on the node: it survives a window that is closed,
// a restart of the node, and a session that ended while one typed.
func TestNothingTypedIsLost(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK")
	b := c.Of("SRK")
	note := "/kasus/" + string(b.Open("Ani Contoh", nil).ID) + "/catatan"

	p := open(t, b)
	p.signIn("worker")
	p.visit(note)
	p.fill("text", halfTyped)
	p.waitFor("the draft to be kept", "document.querySelector('.draft').textContent.includes('Draf tersimpan di balai ini')")

	b.Stop()
	b.Start()
	p = open(t, b)
	p.signIn("worker")
	p.visit(note)
	p.see("sudah dimuat lagi")
	if got := p.value("text"); got != halfTyped {
		t.Fatalf("after a restart the form holds %q", got)
	}

	// The session ends behind the page, which does not hear of it on a slow network; the form is sent without it.
	p.stopUpdates()
	p.fill("text", halfTyped+" lagi")
	p.dropCookies()
	p.submit()
	p.see("Tulisan Anda tidak hilang")
	p.fill("login", "worker")
	p.fill("password", nodetest.Password)
	p.submit()
	if got := p.value("text"); p.address() != note || got != halfTyped+" lagi" {
		t.Fatalf("after signing in again %s holds %q", p.address(), got)
	}
	p.submit()
	p.see(halfTyped + " lagi")
	p.visit(note)
	if got := p.value("text"); got != "" {
		t.Errorf("what was sent is still a draft: %q", got)
	}
	p.quiet()
}

// stopUpdates returns once the page waits for an update that never comes. It asks for one at a time, so no other is on its way.
func (p *tab) stopUpdates() {
	p.t.Helper()
	p.must(`void (window.fast = fetch, fetch = (...all) =>
		String(all[0]).startsWith('/perubahan') ? new Promise(() => { window.isStuck = true; }) : fast(...all))`, nil)
	p.waitFor("the page to ask in vain", "dispatchEvent(new Event('online')) && !!window.isStuck")
}

func TestAnotherFormOfThePageWaitsForTheLastWords(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	note := "/kasus/" + string(b.Open("Ani Contoh", nil).ID) + "/catatan"
	p := open(t, b)
	p.signIn("worker")
	p.visit(note)
	p.fill("text", "Tensi")
	p.waitFor("the draft", "document.body.textContent.includes('Draf tersimpan')")
	// On this slow network, a request that begins as the page is left never goes out.
	p.must("void (window.fast = fetch, fetch = (...all) => new Promise(go => setTimeout(go, 300)).then(() => fast(...all)))", nil)
	p.leave(func() {
		p.must(`(() => {
			const box = document.querySelector('[name=text]');
			box.value = 'Tensi 130/80';
			box.dispatchEvent(new Event('input', {bubbles: true}));
			document.querySelector('.menu form').requestSubmit();
		})()`, nil)
	})
	p.signIn("worker")
	p.visit(note)
	p.awaitValue("text", "Tensi 130/80")
}
