package browser_test

import (
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/tests/nodetest/hosts"
	"serasi/node/tests/nodetest/wait"
)

// The operator's guide is typed as printed, on the Debian package under its systemd unit, with the shipped
// time-outs. Three balai stand behind routers, and only the first has a forwarded port. The short form then
// loses one server, one database and one IT admin; with PROOF=1 it loses each server and each kind of person in turn.
func TestTheGuideOnThePackage(t *testing.T) {
	w := newPilot(t)
	srk, mgl, gwa := w.newBalai("SRK"), w.newBalai("MGL"), w.newBalai("GWA")
	all := []*pilotBalai{srk, mgl, gwa}
	srk.found()
	mgl.join(srk, exitUnready) // it lacks a second backup peer
	w.steps, w.asked = nil, 0
	gwa.join(srk, 0)
	gwa.awaitAllGreen()
	t.Logf("a joining balai took %d steps, and answered %d questions:\n%s", len(w.steps), w.asked, strings.Join(w.steps, "\n"))
	if len(w.steps) > 10 {
		t.Error("that is more than ten steps")
	}
	survives := func(loss func()) {
		loss()
		for _, b := range all {
			b.awaitAllGreen()
		}
		gwa.browse(gwa.head, "/kasus").see("Paimin Contoh")
	}
	survives(func() { mgl.handOver("Paimin Contoh", gwa) })
	survives(func() { gwa.burn(srk) })
	survives(gwa.damageDatabase)
	survives(gwa.loseAdmin)
	if !wait.Proof() {
		return
	}
	survives(gwa.losePower)
	survives(gwa.replaceAdmin)
	survives(gwa.loseHead)
	survives(srk.loseOfficer)
	survives(gwa.loseMachineButNotDisk)
	survives(func() { mgl.burn(gwa) })
	for _, b := range all { // the ledger's list of members names a voter before raft does
		w.until("three voters at "+b.code, b.hasThreeVoters)
	}
	survives(func() { srk.burn(mgl) })
	survives(func() { srk.handOver("Sumini Contoh", mgl) })
}

const (
	exitUnready = 3
	exitWaits   = 5 // for a second person
	allGreen    = "Everything works"
)

func (b *pilotBalai) found() {
	b.office.Forward(7400, b.address)
	b.newServer()
	for _, name := range []string{"Ani Contoh", "Budi Contoh", "Citra Contoh"} {
		officer := b.newOfficer(name)
		b.officers = append(b.officers, officer)
		b.write(filepath.Join(b.home(), name[:1]+".key.pub"), b.read(filepath.Join(officer.home, "officer.key.pub")))
	}
	line := b.block("The first balai", 1)[0]
	interrupted := b.start(line)
	interrupted.Until("Line 2 of")
	interrupted.Type("\x03")
	interrupted.Answer = nil
	interrupted.Ends(1)
	screen := b.start(line).Ends(exitUnready)
	if strings.Contains(screen+b.doctor(), allGreen) {
		b.t.Errorf("a balai without backup peers says %q", allGreen)
	}
	b.welcomeHead(screen)
}

func (b *pilotBalai) join(inviter *pilotBalai, exit int) {
	b.newServer()
	lines := b.block("Inviting and joining", 3, "KODE", b.code)
	invite := inviter.start(lines[0])
	invite.Until("Waiting for that balai")
	b.carry(filepath.Join(inviter.home(), b.code+".undangan"), b.home())
	setup := b.start(lines[1])
	fingerprint := setup.Until(`Fingerprint \(.*\) +(\S.*)\n`)
	setup.Until("Waiting: ")
	invite.Until(`Waiting for 2 answers`)
	inviter.decide(b.code+".permintaan", lines[2], b.code, fingerprint)
	invite.Ends(0)
	if got := setup.Wait(); got != exit && !b.lacksHolidays() {
		b.t.Errorf("setup has ended with %d", got)
	}
	b.welcomeHead(setup.Screen())
}

// welcomeHead is what the head does with the link and the sheet, in their own browser.
func (b *pilotBalai) welcomeHead(setupScreen string) {
	b.installAuthority(setupScreen)
	b.claim(b.head, lastMatch(accountLink, setupScreen), "")
	b.confirm(b.head)
	if left := b.server.Run("ls /dev/shm; find /root /var/lib/serasi /tmp -name 'lembar*' -o -name 'officer.key'"); left != "" {
		b.t.Errorf("secrets are left on the server: %s", left)
	}
	if names, err := b.server.Try("serasi case list"); err == nil {
		b.t.Errorf("the IT admin's terminal reads cases: %s", names)
	}
	if b.lacksHolidays() {
		b.step(b.code + ": enter this year's holidays")
		p := b.browse(b.head, "/kalender")
		year := time.Now().Year()
		p.fill("holidays", fmt.Sprintf("%d-03-10; libur nasional; Hari raya\n%d-03-10; libur nasional; Hari raya", year, year+1))
		p.submit()
	}
}

// lacksHolidays is true in a year whose decree came after this release.
func (b *pilotBalai) lacksHolidays() bool {
	report, _ := b.server.Try("serasi doctor -o json")
	return lastMatch(`"id": "holidays",\s+"state": "(\w+)"`, report) == "todo"
}

func (b *pilotBalai) hasThreeVoters() bool {
	status, _ := b.server.Try("serasi status -o json") // the exit code is about health
	return strings.Contains(status, `"voters": 3`)
}

func (b *pilotBalai) doctor() string {
	said, _ := b.server.Try("serasi --lang en doctor")
	return said
}

func (b *pilotBalai) awaitAllGreen() {
	b.t.Helper()
	b.until(b.code+" to be all green", func() bool { return strings.HasPrefix(b.doctor(), allGreen) })
}

// handOver has one head register a person and offer them, and the other accept and receive them.
func (b *pilotBalai) handOver(name string, to *pilotBalai) {
	const needsNoBed = "0"
	handoff := b.offer(name, to, needsNoBed)
	to.accept(handoff)
	to.receive(handoff, name)
}

// offer returns the page of the handoff.
func (b *pilotBalai) offer(name string, to *pilotBalai, residential string) string {
	b.step(b.code + ": hand a person over to " + to.code)
	p := b.browse(b.head, "/kasus")
	p.click("Daftarkan orang baru")
	p.fill("name", name)
	p.fill("age", "40")
	p.fill("need", "kursi roda")
	p.submit()
	p.visit("/kasus")
	p.click(name)
	p.visit("/kasus/" + p.part(2) + "/rujuk")
	p.pick("to", to.code)
	p.pick("givenBy", "person")
	p.pick("how", "written")
	p.pickTransfer(residential)
	p.submit()
	b.head.prove()
	return "/rujukan/" + p.part(2)
}

// awaitControl reloads a page as the head.
func (b *pilotBalai) awaitControl(page, selector string) {
	b.until(selector+" at "+b.code, func() (there bool) {
		b.browse(b.head, page).must("!!document.querySelector("+quote(selector)+")", &there)
		return there
	})
}

func (b *pilotBalai) accept(handoff string) {
	b.awaitControl(handoff, `main form[action$="/terima"]`)
	b.head.tab.click("Terima")
	b.head.prove()
}

// submitStep waits until the handoff offers a step, and sends its form with these fields and the choices of these labels.
func (b *pilotBalai) submitStep(handoff, step string, fields map[string]string, choices ...string) {
	b.awaitControl(handoff, `main a[href$="`+step+`"]`)
	p := b.browse(b.head, handoff+step)
	for name, text := range fields {
		p.fill(name, text)
	}
	for _, label := range choices {
		p.press(label)
	}
	p.submit()
	b.head.prove()
	isOnThePerson := step == "/serah-terima" && p.part(1) == "kasus" // if the case has come by then
	if p.where() != handoff && !isOnThePerson {
		b.t.Fatalf("%s has led to %s:\n%s", step, p.where(), p.text())
	}
}

func (b *pilotBalai) receive(handoff, name string, choices ...string) {
	b.submitStep(handoff, "/serah-terima", nil, choices...)
	b.until("the case at "+b.code, func() bool { return b.browse(b.head, "/kasus").says(name) })
}

// burn destroys the server. Its replacement gets only the sheet from the safe, and at first the wrong one.
func (b *pilotBalai) burn(inviter *pilotBalai) {
	b.awaitBackupPeers()
	b.server.Destroy()
	b.newServer()
	b.server.Run("mkdir -p /var/lib/serasi/lost+found") // as on a new disk that is mounted there
	if b.code == "SRK" {                                // a new machine takes longer to arrive than the others take to miss the old one
		b.until("the loss to be noticed", func() bool { return strings.Contains(inviter.doctor(), "\nX ") })
	}
	lines := b.block("A broken disk", 3, "KODE", b.code)
	invite := inviter.start(lines[0])
	invite.Until("Waiting for that balai")
	b.carry(filepath.Join(inviter.home(), b.code+".undangan"), b.home())

	sheet := b.safe
	b.safe = inviter.safe
	mistaken := b.start(lines[1])
	fingerprint := mistaken.Until(`Read this fingerprint.*: (\S.*)\n`)
	invite.Until(`Waiting for 2 answers`)
	inviter.decide(b.code+".permintaan", lines[2], b.code, fingerprint)
	mistaken.Until("another recovery key")
	mistaken.Ends(1)

	b.safe = sheet
	setup := b.start(lines[1])
	setup.Until("Waiting for the review")
	b.review(setup.Screen())
	setup.Ends(0)
	if said := invite.Ends(0); strings.Contains(said, "Warning") {
		b.t.Errorf("the inviter was warned of an invitation that works:\n%s", said)
	}
}

// damageDatabase zeroes the head of the file. The node's own copy repairs it, so nobody else is needed.
func (b *pilotBalai) damageDatabase() {
	b.run(b.block("More accounts", 2)[0]) // nobody has signed in at the terminal of a new server
	b.awaitBackupPeers()
	b.server.Run("systemctl stop serasi")
	b.server.Run("dd if=/dev/zero of=/var/lib/serasi/node.db bs=64k count=1 conv=notrunc status=none")
	repair := b.start(b.block("Start here", 1)[0])
	if repair.Until("(Waiting for the review|Staff can work)") != "Staff can work" { // a backup peer did not answer in time
		b.review(repair.Screen())
	}
	if said := repair.Ends(0); !strings.Contains(said, "The whole database goes back") {
		b.t.Errorf("the question does not say what is lost:\n%s", said)
	}
}

// awaitBackupPeers waits until they have all that was written so far.
func (b *pilotBalai) awaitBackupPeers() {
	now := time.Now()
	b.until("the backup peers to have the last minute", func() bool {
		b.browse(b.head, "/kasus") // its audit line makes sure that there is a later batch
		var list client.Keepers
		b.must(json.Unmarshal([]byte(b.server.Run("serasi keeper list -o json 2>/dev/null")), &list))
		return slices.ContainsFunc(list.Keepers, func(k client.Keeper) bool { return k.Until.After(now) })
	})
}

// review has the head and the IT admin open their links, in the browsers that trusted the old server.
func (b *pilotBalai) review(screen string) {
	for i, m := range []*staffMember{b.head, b.admin} {
		b.step(b.code + ": " + m.login + " reviews the access")
		b.browse(m, "/akun")
		p := b.browse(m, lastMatch([]string{"first", "second"}[i]+` person +(https\S+)`, screen))
		p.waitFor("the accounts", "!!document.querySelector('main [name=account]')")
		p.submit()
		m.prove()
	}
	b.admin.tab.see("Pemeriksaan selesai")
}

// losePower leaves the server at its question for the passphrase, until another balai has mailed its IT admin.
func (b *pilotBalai) losePower() {
	mails := b.mailsReceived()
	server, console := hosts.BootDisk(b.t, b.rack, b.server.CutPower(), b.dist)
	b.server = server
	console.Until("passphrase of the root key")
	b.until("an alert about "+b.code, func() bool { return b.mailsReceived() > mails })
	b.step(b.code + ": the head types the passphrase at the server")
	console.Type(staffPassword + "\n")
	console.Until(`\n\S+ login: `)
	// The test can boot only a copy of the disk. The node notices the copy, and suspends access.
	b.until("the node of "+b.code, func() bool { return strings.Contains(b.doctor(), "serasi review links") })
	b.review(b.run("serasi review links"))
}

func (b *pilotBalai) loseMachineButNotDisk() {
	disk := b.t.TempDir()
	b.server.Run("systemctl stop serasi")
	b.must(exec.Command("cp", "-a", b.server.Path("/var/lib/serasi"), disk).Run())
	b.server.Destroy()
	b.newServer()
	b.must(exec.Command("cp", "-a", filepath.Join(disk, "serasi"), b.server.Path("/var/lib")).Run())
	setup := b.start(b.block("Start here", 1)[0])
	setup.Until("Waiting for the review")
	b.review(setup.Screen())
	setup.Ends(0)
}

// loseAdmin: the only IT admin has lost phone and recovery codes.
func (b *pilotBalai) loseAdmin() { b.newAdmin(&staffMember{login: b.admin.login, name: b.admin.name}) }

func (b *pilotBalai) newAdmin(m *staffMember) {
	b.server.Run("serasi sign-out")
	b.admin = m
	lines := b.block("The only IT admin is locked out", 2, "NAMA LENGKAP", m.name, "NAMA", m.login)
	link := lastMatch(accountLink, b.run(lines[0]))
	b.claim(m, link, b.confirm(b.head))
	b.start(lines[1]).Wait()
}

// replaceAdmin: the IT admin has left with a copy of every key.
func (b *pilotBalai) replaceAdmin() {
	const rootKey = "systemd-creds decrypt /etc/credstore.encrypted/serasi-root -"
	former, formerSheet, formerRoot := b.admin, b.safe, b.server.Run(rootKey)
	formerKeys := strings.Split(strings.TrimSpace(b.server.Run("serasi keys list --plain | tail -n +2 | grep -v ^seal | cut -f2")), "\n")
	b.newAdmin(&staffMember{login: "dewi", name: "Dewi Contoh"})
	lines := b.block("An IT admin leaves", 3, "LAMA", former.login)
	replace := b.start(lines[0])
	replace.Until("Give the sheet to the head")
	b.confirm(b.head)
	screen := replace.Ends(0)
	b.run(lines[1])
	b.installAuthority(screen)
	b.start(lines[2]).Wait()

	b.write(filepath.Join(b.home(), "old-sheet"), strings.Join(formerSheet, "\n"))
	for _, line := range []string{"backup test $(ls -t /var/lib/serasi/backups/*.age | head -1)", "recovery unlock"} {
		if said, err := b.server.Try("serasi --lang en " + line + " --recovery old-sheet"); err == nil || !strings.Contains(said, "recovery key") {
			b.t.Errorf("%s with the old sheet: %s", line, said)
		}
	}
	now := b.server.Run("serasi keys list --plain | cut -f2; serasi keys list | grep ^tls; " + rootKey)
	for _, key := range append(formerKeys, formerRoot) {
		if strings.Contains(now, key) {
			b.t.Errorf("the key %s is still in use", key)
		}
	}
}

// loseHead needs the data protection officer whom the guide asks for. Without one it takes three days.
func (b *pilotBalai) loseHead() {
	add := func(m, second *staffMember, lines []string) {
		last := len(lines) - 1
		for _, line := range lines[:last] {
			b.run(strings.Replace(line, "--login admin", "--login "+b.admin.login, 1))
		}
		link := lastMatch(accountLink, b.start(lines[last]).Ends(exitWaits))
		b.claim(m, link, b.confirm(second))
	}
	officer := &staffMember{login: "eka", name: "Eka Contoh"}
	add(officer, b.head, b.block("More accounts", 2, "NAMA LENGKAP", officer.name, "NAMA", officer.login))
	next := &staffMember{login: "fajar", name: "Fajar Contoh"}
	add(next, officer, b.block("The only head is locked out or gone", 3, "LAMA", b.head.login, "NAMA LENGKAP", next.name, "NAMA", next.login))
	b.head = next
}

// loseOfficer puts the successor first, so that later decisions need the new key.
func (b *pilotBalai) loseOfficer() {
	lost, next := b.officers[0], b.newOfficer("Dian Contoh")
	b.officers = b.officers[1:]
	b.write(filepath.Join(b.home(), "D.key.pub"), b.read(filepath.Join(next.home, "officer.key.pub")))
	lines := b.block("A federation officer or their key is lost", 3, "NAMA LENGKAP", lost.owner)
	b.run(lines[0])
	b.decide("dewan.permintaan", lines[1], lost.owner, next.owner)
	b.run(lines[2])
	b.officers = append([]*laptop{next}, b.officers...)
}
