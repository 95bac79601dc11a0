package browser_test

import (
	"crypto/sha256"
	"encoding/pem"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/chromedp/cdproto/security"
	"github.com/pquerna/otp/totp"

	"serasi/node/tests/nodetest/hosts"
)

// The people of a pilot know only what a screen or a paper has told them.

const staffPassword = "sebelas ikan di kolam"

// A staffMember has an account, a phone with an authenticator app, and a browser.
type staffMember struct {
	login, name string
	secret      string
	lastPeriod  int64 // of the last code; the node takes each once
	tab         *tab
	ahead       time.Duration // of the phone's clock, which is moved with the servers'
}

// code reads the app. The node also takes the code of the next half minute.
func (m *staffMember) code() string {
	const period = 30
	m.lastPeriod = max(m.lastPeriod+1, time.Now().Add(m.ahead).Unix()/period)
	<-time.After(time.Until(time.Unix((m.lastPeriod-1)*period, 0)) - m.ahead)
	code, _ := totp.GenerateCode(m.secret, time.Unix(m.lastPeriod*period, 0))
	return code
}

// lastMatch returns the group of the last match of a pattern, or "".
func lastMatch(pattern, text string) string {
	all := regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1)
	if all == nil {
		return ""
	}
	return all[len(all)-1][1]
}

func (w *pilot) terminal(where, line string, cmd *exec.Cmd, answer func(question, screen string) (string, bool)) *hosts.Terminal {
	command, _, _ := strings.Cut(line, "  #")
	w.step(where + ": " + strings.TrimSpace(command))
	p := hosts.OpenTerminal(w.t, cmd)
	p.Answer = func(question, screen string) (string, bool) {
		typed, ok := answer(question, screen)
		if word := lastMatch(`Type (\S+) to`, question); word != "" {
			typed, ok = word, true
		}
		if ok {
			w.asked++
		}
		return typed, ok
	}
	w.t.Cleanup(func() {
		if (w.t.Failed() || os.Getenv("SCREENS") != "") && strings.HasPrefix(line, "serasi") {
			w.t.Logf("%s$ %s\n%s", where, line, p.Screen())
		}
	})
	return p
}

func (w *pilot) step(what string) {
	w.steps = append(w.steps, what)
	w.t.Log(time.Now().Format(time.TimeOnly), what)
}

// start has the IT admin type a line at the server.
func (b *pilotBalai) start(line string) *hosts.Terminal {
	return b.terminal(b.code, line, b.server.Shell("export LANG=C.UTF-8 SERASI_LANG=en; "+line), b.answer)
}

func (b *pilotBalai) run(line string) string {
	b.t.Helper()
	return b.start(line).Ends(0)
}

func (b *pilotBalai) answer(question, screen string) (string, bool) {
	switch {
	case strings.HasPrefix(question, "Line "):
		if path := lastMatch(`Print this recovery sheet now: (\S+)`, screen); path != "" {
			b.safe = regexp.MustCompile(`[1-4]:  .*`).FindAllString(b.read(b.server.Path(path)), -1)
		}
		return b.safe[question[len("Line ")]-'1'], true
	case strings.HasPrefix(question, "Six digits"):
		b.admin.secret = lastMatch(`(?m)^([A-Z2-7]{32})$`, screen)
		return b.admin.code(), true
	case strings.HasPrefix(question, "Code of the authenticator"):
		return b.admin.code(), true
	case strings.HasPrefix(question, "Did the test message arrive"):
		return "yes", b.mailsReceived() > 0
	}
	for _, known := range [][2]string{
		{"Choose 1, 2 or 3", "1"},
		{"Newest backup file", ""},
		{"File of the invitation (Enter: I have none)", b.code + ".undangan"},
		{"File of a new invitation", ""},
		{"Fingerprint of the", b.officersFingerprint},
		{"Go on?", "yes"},
		{"Has that happened to this machine?", "no"},
		{"Do both have their link?", "no"},
		{"Public key files", ""},
		{"Outside name or address", b.office.Outside},
		{"Does your provider guarantee", "yes"},
		{"Fixed address that staff open", ""},
		{"Code of the balai", b.code},
		{"Which balai is this?", map[string]string{"SRK": "4", "MGL": "18", "GWA": "28"}[b.code]},
		{"Your full name", b.admin.name},
		{"Full name of the head", b.head.name},
		{"Login of the head", b.head.login},
		{"Login", b.admin.login},
		{"Password at the mail server", mailPassword},
		{"New password (Enter", ""},
		{"New password", staffPassword},
		{"Protection of the root key", ""},
		{"New passphrase of the root key", staffPassword},
		{"Once more", staffPassword},
		{"Password", staffPassword},
		{"The office's mail server", mailDomain},
		{"Sender address", "it@" + mailDomain},
		{"User name at the mail server", ""},
		{"Your mail address", b.mailAddress()},
		{"Phone number of whoever", "0271 000111"},
		{"Hours of the server", ""},
		{"Do you have the recovery key", "yes"},
	} {
		if strings.HasPrefix(question, known[0]) {
			return known[1], true
		}
	}
	return "", false
}

// newOfficer has somebody make a key on their laptop.
func (w *pilot) newOfficer(name string) *laptop {
	l := &laptop{owner: name, home: w.t.TempDir(), network: hosts.NewNamespace(w.t)}
	w.must(os.Symlink(filepath.Join(w.dist, "serasi-linux-amd64"), filepath.Join(l.home, "serasi")))
	w.onLaptop(l, w.block("Federation officers", 1, "NAMA LENGKAP", name)[0])
	return l
}

func (w *pilot) onLaptop(l *laptop, line string) string {
	cmd := exec.Command("nsenter", "--net="+l.network.Path(), "env", "-i", "PATH="+l.home, "SERASI_LANG=en", "/bin/sh", "-c", line)
	cmd.Dir = l.home
	return w.terminal(l.owner, line, cmd, func(question, _ string) (string, bool) {
		return "sandi kunci " + l.owner, strings.Contains(question, "assphrase") || strings.HasPrefix(question, "Once more")
	}).Ends(0)
}

// decide takes one file to each of two officers, who type one line and read these words, and one file back.
func (b *pilotBalai) decide(request, line string, words ...string) {
	b.t.Helper()
	for _, l := range b.officers[:2] {
		b.carry(filepath.Join(b.home(), request), l.home)
		screen := b.onLaptop(l, line)
		for _, word := range words {
			if !strings.Contains(screen, word) {
				b.t.Errorf("%s has signed without reading %q:\n%s", l.owner, word, screen)
			}
		}
		answers, _ := filepath.Glob(filepath.Join(l.home, "*.jawaban"))
		if len(answers) != 1 {
			b.t.Fatalf("%s sends back %v", l.owner, answers)
		}
		b.carry(answers[0], b.home())
		b.must(os.Remove(answers[0]))
	}
}

// openBrowser starts one on a computer of its own in the office.
func (b *pilotBalai) openBrowser(authorities ...string) *tab {
	computer, _ := b.office.Host()
	program := filepath.Join(b.t.TempDir(), "chromium")
	b.write(program, fmt.Sprintf("#!/bin/sh\nexec nsenter --net=%s %s \"$@\"\n", computer.Path(), chromiumPath))
	return openIn(b.t, startBrowser(b.t, program, "192.168.1.*", authorities...), "https://"+b.address+":8400")
}

// installAuthority downloads it past the browser's warning, and compares it with what the server has shown.
func (b *pilotBalai) installAuthority(serverScreen string) {
	b.step(b.code + ": install the balai's certificate")
	p := b.openBrowser()
	if why := p.refusal(p.origin); why != "net::ERR_CERT_AUTHORITY_INVALID" {
		b.t.Fatalf("without the authority the browser says %q", why)
	}
	ask(p, security.SetIgnoreCertificateErrors, security.SetIgnoreCertificateErrorsParams{Ignore: true})
	p.visit("/sertifikat")
	p.must("fetch('/sertifikat/balai.crt').then(r => r.text())", &b.authority)
	block, _ := pem.Decode([]byte(b.authority))
	if sum := fmt.Sprintf("% X", sha256.Sum256(block.Bytes)); !strings.Contains(serverScreen, sum) {
		b.t.Fatalf("the server has not shown %s", sum)
	}
	b.head.tab, b.admin.tab = nil, nil
}

// browse opens a link exactly as it was printed, or a page, and signs in if the node asks.
func (b *pilotBalai) browse(m *staffMember, link string) *tab {
	b.t.Helper()
	if m.tab == nil {
		m.tab = b.openBrowser(b.authority)
	}
	p := m.tab
	if u, err := url.Parse(link); err == nil && u.Host != "" {
		p.origin = u.Scheme + "://" + u.Host
	}
	p.visit(strings.TrimPrefix(link, p.origin))
	if p.where() == "/masuk" {
		p.dropCookies()
		p.visit("/masuk")
		p.fill("login", m.login)
		m.prove()
		p.visit(strings.TrimPrefix(link, p.origin))
	}
	m.prove()
	return p
}

// prove types password and code if the page asks for them.
func (m *staffMember) prove() {
	if p := m.tab; strings.HasPrefix(p.where(), "/masuk") {
		p.fill("password", staffPassword)
		p.fill("code", m.code())
		p.submit()
	}
}

const accountLink = `(https://\S+/awal#\S+)\n`

// claim sets an account up behind its link. second is the code of whoever confirmed it, if somebody had to.
func (b *pilotBalai) claim(m *staffMember, link, second string) {
	b.step(b.code + ": " + m.login + " sets the account up")
	p := b.browse(m, link)
	p.waitFor("the page behind the link", "!!document.getElementById('f-first')")
	m.secret = strings.ReplaceAll(p.element("code"), " ", "")
	if second != "" {
		p.fill("second", second)
	}
	p.fill("password", staffPassword)
	p.fill("again", staffPassword)
	p.fill("first", m.code())
	p.submit()
	p.see("Akun siap, dan Anda sudah masuk")
}

// confirm has a second person confirm the newest request, and returns the code that they pass on, if any.
func (b *pilotBalai) confirm(m *staffMember) (code string) {
	b.step(b.code + ": " + m.login + " confirms")
	const button = `document.querySelector('main button[name=jawab][value=ya]')`
	b.until("something to confirm", func() (there bool) {
		b.browse(m, "/penegasan").must("!!"+button, &there)
		return there
	})
	p := m.tab
	p.leave(func() { p.hit(button, "the confirmation") })
	m.prove()
	p.must(`document.querySelector('main code')?.textContent ?? ''`, &code)
	return code
}
