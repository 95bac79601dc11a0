package browser_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"serasi/node/api/staffapi"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
)

// link gives one of the people of a balai a link for their account, and the code of who
// confirmed it.
func link(t testing.TB, b *nodetest.Balai, login string) (l access.AccountLink, code string) {
	t.Helper()
	var all struct{ Items []staffapi.User }
	b.Must("admin", http.MethodGet, "/users", nil, &all)
	for _, u := range all.Items {
		if u.Login == login {
			code = b.ByTwo(http.MethodPost, "/users/"+string(u.ID)+"/link", nil, &l)
		}
	}
	return l, code
}

// openLink opens a link for the counter's account by typing its code, unless one is
// open.
func (p *tab) openLink() {
	p.t.Helper()
	var asked bool
	if p.must("!!document.getElementById('f-link')", &asked); !asked {
		return
	}
	l, _ := link(p.t, p.b, "desk")
	p.fill("link", l.Code)
	p.submit()
}

// Whoever opens a link chooses a password and connects a telephone, with script and
// without, and is signed in. Loading the page again and a wrong code use nothing up.
func TestAccountByLink(t *testing.T) {
	w := newWorld(t)
	for _, scripted := range []bool{true, false} { // the head is last: a new password ends the token that confirms links
		name, login := "with script", "worker"
		if !scripted {
			name, login = "without script", "head"
		}
		p := open(t, w.srk)
		l, half := link(t, w.srk, login)
		if scripted {
			p.visit("/awal#" + l.Code)
			p.waitFor("the page behind the link", "!!document.getElementById('f-first')")
		} else {
			p.withoutScript()
			p.visit("/awal#" + l.Code)
			p.fill("link", l.Code)
			p.submit()
		}
		p.see("Selamat datang", login, "Hubungkan telepon Anda")
		if at := p.address(); at != "/awal" {
			t.Errorf("%s: the address is %s", name, at)
		}
		p.visit("/awal")
		secret := p.element("code")
		p.fill("second", half)
		p.fill("password", "sebelas ikan di kolam")
		p.fill("again", "sebelas ikan di kali")
		p.submit()
		p.see("tidak sama dengan kata sandi di atas")
		p.fill("password", "sebelas ikan di kolam")
		p.fill("again", "sebelas ikan di kolam")
		p.fill("first", "000000")
		p.submit()
		p.see("Kata sandi Anda sudah tersimpan")
		if again := p.element("code"); again != secret {
			t.Errorf("%s: the secret on the page changed, and the telephone has the old one", name)
		}
		code, err := totp.GenerateCode(strings.ReplaceAll(secret, " ", ""), time.Now())
		if err != nil {
			t.Fatal(err)
		}
		p.fill("first", code)
		p.submit()
		p.see("Akun siap, dan Anda sudah masuk", "Kode cadangan")
		p.visit("/kasus")
		p.see("Ani Contoh")
		q := open(t, w.srk)
		q.visit("/awal")
		q.fill("link", l.Code)
		q.submit()
		q.see("Tautan ini salah, terlalu lama, atau sudah dipakai")
	}
}

// element is the text of the first element in the page that fits a selector.
func (p *tab) element(selector string) (text string) {
	p.t.Helper()
	p.must("document.querySelector("+quote("main "+selector)+").textContent", &text)
	return text
}
