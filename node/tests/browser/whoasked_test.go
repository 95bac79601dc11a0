package browser_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"serasi/node/domain/care"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// reads opens a page until it says some words.
func (p *tab) reads(c *nodetest.Cluster, path, words string) {
	p.t.Helper()
	c.WaitFor(words, func() bool { p.visit(path); return p.says(words) })
}

// follow presses a button on the page of the day.
func (p *tab) follow(c *nodetest.Cluster, button string) {
	p.t.Helper()
	p.reads(c, "/", button)
	p.click(button)
}

func (p *tab) answerFor(answer string) {
	p.t.Helper()
	var chosen int
	if p.must(`document.querySelectorAll('.consent :checked').length`, &chosen); chosen > 0 {
		p.t.Error("an answer is chosen beforehand")
	}
	p.pick("answer", answer)
	p.pick("givenBy", "person")
	p.pick("how", "spoken")
	p.click("Simpan jawabannya")
}

func (p *tab) giveBed(id string) {
	var dormitory care.Dormitory
	p.b.Must("head", http.MethodPost, "/houses",
		map[string]any{"name": "Melati", "beds": []any{map[string]string{"room": "A", "name": "1"}}}, &dormitory)
	p.visit("/kasus/" + id + "/hunian/masuk")
	p.fill("bed", string(dormitory.Beds[0].ID))
	p.submit()
}

// The family has a narrow telephone without script. Staff follow their page of the day.
func TestAFamilyInBekasiFollowsAFatherToABedInGowa(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "BKS", "GWA")
	bekasi, gowa := c.Of("BKS"), c.Of("GWA")
	family := open(t, bekasi).withoutScript()
	family.origin = bekasi.PublicURL()
	family.width(320)
	isLight := func() {
		t.Helper()
		l := family.loaded()
		weight := l.bytes + l.assets(t)
		if t.Logf("%s: %.0f bytes", family.where(), weight); weight > 15<<10 {
			t.Error("that is more than 15 KiB")
		}
		family.narrow("320 px")
	}

	family.visit("/")
	isLight()
	family.pick("age", "older")
	family.fill("need", "Ayah tinggal sendiri dan sering jatuh.")
	family.fill("place", "Gowa")
	family.fill("name", "Daeng Contoh")
	family.pick("relation", "family")
	family.fill("asker", "Rahma")
	family.fill("reach", "0800 0000 0142")
	family.click("Minta bantuan")
	family.see("sudah kami terima")
	isLight()
	code := regexp.MustCompile(`\b[0-9A-Z]{4}( [0-9A-Z]{4}){3}\b`).FindString(family.text())
	number := regexp.MustCompile(`P-[0-9A-F]{6}`).FindString(family.text())

	desk := open(t, bekasi)
	desk.signIn("desk")
	desk.follow(c, "Baca dan jawab")
	desk.click("Kirim ke balai itu")
	family.reads(c, "/status", "diteruskan ke Sentra Gau Mabaji")

	deskThere, supervisor, worker := open(t, gowa), open(t, gowa), open(t, gowa)
	search := func(p *tab, path, field string) {
		p.visit(path)
		p.fill(field, number)
		p.leave(func() {
			p.hit(`document.querySelector('main [name=`+field+`]').form.querySelector('button')`, "the search")
		})
	}
	deskThere.signIn("desk")
	deskThere.reads(c, "/", "Baca dan jawab")
	for path, field := range map[string]string{"/kotak": "nomor", "/kasus": "text"} {
		search(deskThere, path, field)
		deskThere.see("sering jatuh", "pemohon mengenalnya sebagai "+number)
	}
	deskThere.follow(c, "Baca dan jawab")
	deskThere.pick("urgency", "normal")
	deskThere.click("Buka kasus")
	search(deskThere, "/kotak", "nomor")
	deskThere.see("sudah menjadi kasus")
	supervisor.signIn("supervisor")
	supervisor.follow(c, "Tugaskan")

	worker.signIn("worker")
	worker.reads(c, "/", "Catat jawabannya")
	worker.shootBoth("orang-today")
	worker.follow(c, "Catat jawabannya")
	worker.see("Bolehkah kami memberi tahu Rahma", "0800 0000 0142", "Belum mendapat informasi", number)
	worker.shootBoth("orang-asking")
	id := worker.part(2)
	worker.answerFor("progress")
	worker.visit("/kasus/" + id + "/orang")
	worker.see("Rahma boleh tahu tempat dan tahap", "lisan")
	worker.addSomeone()
	worker.shootBoth("orang-answered")
	worker.click("Ubah")
	worker.shootBoth("orang-changing")
	if worker.visit("/"); worker.says("boleh diberi informasi") {
		t.Errorf("the question still waits:\n%s", worker.text())
	}
	worker.giveBed(id)

	family.leave(func() { family.hit(`document.querySelector('[data-quick]')`, "the quick exit") })
	family.visit("/status")
	family.fill("code", strings.ToLower(code))
	family.submit()
	family.reads(c, "/status", "Sudah mendapat tempat tidur")
	if family.says("Daeng") || family.says("Melati") {
		t.Errorf("the page says too much:\n%s", family.text())
	}
	search(desk, "/kotak", "nomor")
	desk.see("Sudah diteruskan ke Sentra Gau Mabaji")

	worker.visit("/kasus/" + id + "/orang")
	worker.click("Catat jawaban baru")
	worker.answerFor("nothing")
	family.reads(c, "/status", "diteruskan ke Sentra Gau Mabaji")
	c.Check()
}

// The supervisor accepts without having met the person. Staff follow their page of the day.
func TestAVolunteerHearsBack(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	srk.Must("head", http.MethodPost, "/partners", map[string]string{"name": "Puskesos Jebres", "kind": "puskesos", "phone": "0271000318"}, nil)
	volunteer, supervisor, worker := open(t, srk), open(t, srk), open(t, srk)
	volunteer.origin = srk.PublicURL()
	volunteer.becomeAgent("manajer")
	volunteer.click("Rujuk seseorang")
	volunteer.fill("name", "Sutinah")
	volunteer.fill("need", "Sulit berjalan setelah jatuh")
	volunteer.pick("urgency", "normal")
	volunteer.shootBoth("orang-agent")
	volunteer.fill("number", "17/PKS/XII")
	volunteer.click("Tanda tangani dan kirim")
	desk := "/meja/kiriman/" + volunteer.part(3)

	supervisor.signIn("supervisor")
	supervisor.follow(c, "Jawab")
	supervisor.click("Terima dan buka kasus")
	supervisor.follow(c, "Tugaskan")
	volunteer.visit(desk)
	volunteer.see("Sampai di balai")

	worker.signIn("worker")
	worker.follow(c, "Catat jawabannya")
	worker.see("Endah", "0271000318", "Bolehkah kami memberi tahu Puskesos Jebres", "17/PKS/XII")
	worker.shootBoth("orang-volunteer")
	id := worker.part(2)
	worker.answerFor("progress")
	worker.giveBed(id)
	volunteer.visit(desk)
	volunteer.see("Jawaban atas 17/PKS/XII", "Sudah mendapat tempat tidur")
	volunteer.shootBoth("orang-desk")
	c.Check()
}
