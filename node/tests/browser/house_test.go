package browser_test

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var _ = addRows([]pageRow{{name: "group session", as: "worker", path: "/sesi-kelompok", says: "Siapa yang hadir?"}})

// A fullHouse has four residents in each room, each with three medicines that are due now.
type fullHouse struct {
	*nodetest.Balai
	t           *testing.T
	house       care.Dormitory
	people      []string
	roundTime   string
	rooms, size int
}

func (h *fullHouse) path(part string) string { return "/wisma/" + string(h.house.ID) + part }

func (h *fullHouse) admit(bed int) {
	id := string(h.Open(fmt.Sprintf("Warga %c%c Contoh", 'Z'-bed%26, 'a'+bed/26), nil).ID)
	now := time.Now().In(time.FixedZone("WIB", 7*3600))
	h.Must("worker", http.MethodPost, "/cases/"+id+"/stays", care.Admission{Bed: h.house.Beds[bed].ID, From: domain.DayOf(now)}, nil)
	for _, name := range []string{"Amlodipin 5 mg", "Metformin 500 mg", "Fenitoin 100 mg"} {
		h.Must("worker", http.MethodPost, "/cases/"+id+"/medicines", tablet(name, h.roundTime), nil)
	}
	h.people = append(h.people, id)
}

func (h *fullHouse) phone(login string) *tab {
	p := open(h.t, h.Balai)
	p.width(360)
	p.signIn(login)
	return p
}

// inspect takes long on forty rows, so without PROOF=1 it only checks the width.
func (h *fullHouse) inspect(p *tab, name string) {
	h.t.Helper()
	p.narrow("360 px")
	p.shootBoth("house-" + name)
	if os.Getenv("PROOF") != "" {
		p.width(1280)
		p.faultless("id")
	}
	p.width(360)
}

// With PROOF=1 the house has 40 residents and the course 25 participants.
func TestTheShiftOfAHouse(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	nodetest.AvoidMidnight(5 * time.Minute)
	h := &fullHouse{Balai: startChecked(t, "TMG").Of("TMG"), t: t, roundTime: time.Now().In(time.FixedZone("WIB", 7*3600)).Format("15:04")}
	h.rooms = 2
	if os.Getenv("PROOF") != "" {
		h.rooms = 10
	}
	h.size = 4 * h.rooms
	var beds []care.Bed
	for i := range h.size {
		beds = append(beds, care.Bed{Room: fmt.Sprint("Kamar ", i%h.rooms+1), Name: fmt.Sprintf("%d%c", i%h.rooms+1, 'A'+i/h.rooms)})
	}
	h.Must("head", http.MethodPost, "/houses", map[string]any{"name": "Wisma Cempaka", "beds": beds}, &h.house)
	for bed := range h.size - 1 {
		h.admit(bed)
	}
	h.assignNine()
	h.admit(h.size - 1) // the newcomer, for whom nobody gives access
	worker, carer := h.phone("worker"), h.phone("petugas3")
	h.choosePortrait(worker)
	h.morningRound()
	h.rollCall(carer)
	h.dailyNotes(carer)
	h.returnAtNight(carer)
	h.attendance()
	h.grantEndsDuringTheRound()
	h.findOldNote(worker)
}

func (h *fullHouse) assignNine() {
	var staff []string
	for i := range 9 {
		role := []domain.Role{staffing.Nurse, staffing.Carer, staffing.Carer}[i/3]
		staff = append(staff, string(h.Hire(fmt.Sprint("petugas", i), role))+"."+string(role))
	}
	p := h.phone("supervisor")
	p.followLink(`main a[href="/hunian"]`)
	p.followLink(`main a[href^="/penugasan/"]`)
	for _, one := range staff {
		p.pick("staff", one)
	}
	h.inspect(p, "staff")
	p.click("Tugaskan")
	p.see("Penugasan tersimpan", "Uji petugas8")
	p.wantClicks(15)
}

func (h *fullHouse) choosePortrait(p *tab) {
	var picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 8, 8))); err != nil {
		h.t.Fatal(err)
	}
	h.Document(domain.CaseID(h.people[0]), "photo", "Wajah", picture.String())
	h.Must("worker", http.MethodPut, "/cases/"+h.people[0]+"/allergies", nodetest.At{Body: map[string]string{"to": "penisilin"}}, nil)
	p.visit("/kasus/" + h.people[0] + "/berkas")
	p.click("Jadikan foto pengenal")
	h.inspect(p, "portrait")
}

const (
	loseConnection    = "!(window.online = window.fetch, window.fetch = () => Promise.reject())"
	restoreConnection = "!(window.fetch = window.online)"
	// loseUpdates follows loseConnection, and lets only forms through.
	loseUpdates = "!(window.fetch = (to, how) => how.method ? window.online(to, how) : Promise.reject())"
	// Only the tab in front is visible, and a hidden page does not follow the chart.
	seemVisible = "Object.defineProperty(document, 'hidden', {value: false, configurable: true}).dispatchEvent(new Event('visibilitychange'))"
)

func (p *tab) awaitWords(words string) {
	p.waitFor(words, "document.body.innerText.includes("+quote(words)+")")
}

// tapForOutcome checks that the answer covers the whole place of the button in the window, and has nothing to press.
func (p *tab) tapForOutcome(button, kind string) {
	p.t.Helper()
	p.must(`void addEventListener('click', e => { window.tapped = e.target.getBoundingClientRect(); }, {once: true, capture: true})`, nil)
	p.hit(button, "a button of the round")
	p.waitFor("the outcome where the button was", `[tapped.top + 2, tapped.bottom - 2].every(y => {
		const outcome = document.elementFromPoint(tapped.left + 9, y)?.closest('.outcome.notice-`+kind+`');
		return outcome === document.activeElement && !outcome.querySelector('a, button, summary');
	})`)
}

func (h *fullHouse) morningRound() {
	const next = "document.querySelector('[data-open] button')"
	p, second := h.phone("petugas0"), h.phone("petugas1")
	p.lacks("Warga")
	h.inspect(p, "today")
	second.click("Catat obat")
	const photo = `document.querySelector('img[src$="/foto"]')`
	second.must("!("+photo+".loading = 'eager')", nil) // a tab that is not painted loads no lazy picture
	second.waitFor("the photo", photo+".naturalWidth > 0")
	second.see("Alergi: penisilin", "Alergi dicek, berikan 3 obat")
	second.must(loseConnection, nil)
	second.hit(next, "the first dose")
	second.awaitWords("mungkin belum tercatat")
	second.must(loseUpdates, nil)

	p.click("Catat obat")
	for i := range h.size {
		var room string
		p.must(next+".closest('section').querySelector('h2').textContent", &room)
		if want := fmt.Sprint("Kamar ", i/4+1); room != want {
			h.t.Fatalf("person %d is in %s, want %s", i, room, want)
		}
		p.clicks++
		p.tapForOutcome(next, "good")
		p.waitFor("the count", fmt.Sprintf("document.querySelector('[data-done]').textContent === '%d / %d'", i+1, h.size))
	}
	p.wantClicks(h.size + 2)
	p.visit("/")
	p.lacks("belum dicatat")
	second.tapForOutcome(next, "urgent")
	second.awaitWords("Jangan diberikan lagi")
	second.see("Uji petugas0")
	second.shootBoth("house-second")
	h.wrongPerson(p, second)
	h.refusal(p)
}

// wrongPerson has the second nurse's page follow the first nurse's taps.
func (h *fullHouse) wrongPerson(p, second *tab) {
	const openRows = "document.querySelectorAll('[data-open]').length === "
	second.must(seemVisible, nil)
	second.awaitWords("tidak lagi diperbarui")
	second.must(restoreConnection, nil)
	second.waitFor("all rows to catch up", openRows+"0 && document.getElementById('terputus').hidden")
	p.visit(h.path("/obat"))
	p.lacks("Urungkan")
	p.hit("document.querySelector('.roster summary')", "the given doses")
	p.tapForOutcome("document.querySelector('form[action$=batal] button')", "wait")
	p.waitFor("the doses to be open again", openRows+"1")
	second.waitFor("the open doses", openRows+"1")
	second.see("berikan 3 obat")
	p.visit(h.path("/obat"))
	p.hit("document.querySelector('[data-open] button')", "the dose")
	second.waitFor("the colleague's entry", openRows+"0")
}

// grantEndsDuringTheRound checks that an open page gets the notice with the next row that it renews.
func (h *fullHouse) grantEndsDuringTheRound() {
	nurse := access.Assignee{User: h.Hire("malam", staffing.Nurse), As: staffing.Nurse}
	h.Must("head", http.MethodPost, "/workplaces/"+string(h.house.ID)+"/staff", access.NewAssignments{Staff: []access.Assignee{nurse}}, nil)
	var grant access.Grant
	in := access.NewGrant{User: nurse.User, Group: domain.SecretHIV, Until: time.Now().AddDate(0, 0, 1), Why: "bertugas malam"}
	h.Must("head", http.MethodPost, "/grants", in, &grant)
	p := h.phone("malam")
	p.visit(h.path("/obat"))
	p.lacks("Izin Anda sudah berakhir")
	h.Must("head", http.MethodDelete, "/grants/"+grant.ID, nil, nil)
	h.Must("worker", http.MethodPost, "/cases/"+h.people[1]+"/medicines", tablet("Asam folat", h.roundTime), nil)
	p.awaitWords("Izin Anda sudah berakhir")
}

func (h *fullHouse) refusal(p *tab) {
	var added care.Record[care.Medicine]
	h.Must("worker", http.MethodPost, "/cases/"+h.people[h.rooms]+"/medicines", tablet("Vitamin C", h.roundTime), &added)
	p.visit(h.path("/obat"))
	h.inspect(p, "round")
	p.click("Tidak semua")
	p.pick("hasil-"+string(added.ID), care.DoseRefused)
	p.submit()
	p.see("Ada yang perlu diperbaiki")
	h.inspect(p, "refusal")
	p.fill("reason", "mual")
	p.submit()
	p.see("PM menolak · mual", "Obat terlewat: 1")
	for _, paper := range []string{"/cetak", "/kartu-obat?pm=" + h.people[0]} {
		p.visit(h.path(paper))
		p.see("Warga Za", "Alergi: penisilin", "Fenitoin 100 mg")
		h.inspect(p, paper[1:6])
	}
}

func (h *fullHouse) rollCall(p *tab) {
	p.click("Buka daftar jaga")
	p.fill("hadir-"+h.people[h.rooms], "rumah sakit")
	p.fill("hadir-"+h.people[h.size-1], "tanpa izin")
	p.click("Simpan kehadiran")
	p.wantClicks(8)
	p.see(fmt.Sprint(h.size-2, " dari ", h.size), "dilaporkan sebagai kejadian", "Meninggalkan balai")
	p.lacks("Obat")
	h.inspect(p, "rollcall")
}

// returnAtNight has a carer, once the head allows it, take a resident back and give a medicine as needed.
func (h *fullHouse) returnAtNight(p *tab) {
	id := h.people[h.rooms]
	asNeeded := tablet("Diazepam 5 mg")
	asNeeded.MinGap = 8 * 60
	h.Must("worker", http.MethodPost, "/cases/"+id+"/medicines", asNeeded, nil)
	head := h.phone("head")
	head.visit("/penugasan/" + string(h.house.ID))
	head.click("Izinkan memberi obat : Uji petugas3")
	p.visit(h.path(""))
	p.fill("hadir-"+id, "hadir")
	p.click("Simpan kehadiran")
	p.visit(h.path("/obat"))
	p.lacks("Berikan sekarang")
	p.click("Jawab sekarang")
	p.submit()
	p.see("Ada yang perlu diperbaiki")
	h.inspect(p, "return")
	p.must("!document.querySelectorAll('[value=withheld], [value=no]').forEach(choice => choice.click())", nil)
	p.submit()
	p.press("Berikan sekarang")
	p.awaitWords("Belum boleh diberikan")
	p.see("Paling cepat", "jarak minimal 8 jam")
	p.click("Catat atau putuskan")
	p.pick("outcome", care.DoseTaken)
	p.submit()
	p.see("Catatan Anda tidak disimpan", "Terlalu dekat")
	p.pick("despite", string(care.HoldGap))
	p.submit()
	p.see("Obat di luar aturan: 1")
	h.inspect(p, "flagged")
	p.visit(h.path(""))
	p.fill("hadir-"+id, "rumah sakit")
	p.click("Simpan kehadiran")
}

func (h *fullHouse) dailyNotes(p *tab) {
	p.visit("/")
	p.clicks = 0
	p.click("Buka daftar jaga")
	p.followLink(`main a[href$="/catatan"]`)
	for i, id := range h.people {
		if i == h.size/2 {
			p.awaitWords("Draf tersimpan")
			p.visit(h.path("/catatan"))
			p.must(loseConnection, nil)
		}
		p.clicks++
		p.fill("catatan-"+id, fmt.Sprint("Makan habis <", i, ">"))
		if i == h.size/2-1 {
			p.must("!(document.querySelector('.draft').textContent = '')", nil)
		}
	}
	p.press("Simpan semua catatan")
	p.awaitWords("Belum terkirim")
	p.leave(func() { p.must(restoreConnection, nil) })
	p.wantClicks(h.size + 5)
	if n := strings.Count(p.text(), "Makan habis <"); n != h.size || p.value("catatan-"+h.people[0]) != "" {
		h.t.Errorf("the page has %d notes, or still the draft", n)
	}
	h.inspect(p, "notes")
}

func (h *fullHouse) attendance() {
	var course struct{ ID string }
	details := map[string]any{"name": "Menjahit", "trade": care.Trades[0], "from": daysFromNow(-1), "until": daysFromNow(30), "places": 25}
	h.Must("head", http.MethodPost, "/courses", details, &course)
	class := h.people[:min(25, h.size)]
	for _, id := range class {
		h.Must("worker", http.MethodPut, "/cases/"+id+"/courses/"+course.ID, struct{}{}, nil)
	}
	teacher := access.Assignee{User: h.Hire("gunawan", staffing.Instructor), As: staffing.Instructor}
	h.Must("head", http.MethodPost, "/workplaces/"+course.ID+"/staff", access.NewAssignments{Staff: []access.Assignee{teacher}}, nil)
	p := h.phone("gunawan")
	p.followLink(`main a[href$="/hadir"]`)
	p.press("Centang semua yang ada di balai")
	p.pick("present", h.people[3])
	p.pick("present", h.people[4])
	p.submit()
	p.wantClicks(5)
	absent := 3 // those two, and the one in hospital, whom the button did not tick
	if len(class) == h.size {
		absent++ // the one who left without permission
	}
	p.see(fmt.Sprint(len(class)-absent, " dari ", len(class)))
	h.inspect(p, "attendance")
}

func (h *fullHouse) findOldNote(p *tab) {
	id := h.people[1]
	seizure := map[string]any{"kind": "progress", "text": "Kejang dua menit", "at": time.Now().AddDate(0, 0, -700)}
	h.Must("worker", http.MethodPost, "/cases/"+id+"/notes", seizure, nil)
	for i := range 30 {
		h.Note(domain.CaseID(id), "progress", fmt.Sprint("Tenang, hari ke-", i))
	}
	p.visit("/kasus/" + id + "?jenis=")
	p.lacks("Kejang")
	p.fill("q", "kejang")
	p.followLink(`main form[action$="/cari"] button`)
	p.see("Kejang dua menit", "Ditemukan: 1")
	h.inspect(p, "search")
	p.fill("q", "tenang")
	p.followLink(`main form[action$="/cari"] button`)
	p.click("Hasil yang lebih lama")
	p.see("Ditemukan: 30", "hari ke-0")
	p.lacks("Kejang")
}
