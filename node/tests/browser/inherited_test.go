package browser_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// A furnisher opens cases in which something of each kind is under way.
type furnisher struct {
	*nodetest.Balai
	course string
}

func newFurnisher(b *nodetest.Balai) furnisher {
	var course struct{ ID string }
	b.Must("worker", http.MethodPost, "/courses", map[string]any{
		"name": "Barista", "trade": "barista", "from": "2020-01-01", "until": "2099-01-01", "places": 200,
	}, &course)
	b.Must("head", http.MethodPost, "/partners", map[string]string{"name": "Dinsos Contoh", "kind": "dinsos"}, nil)
	return furnisher{b, course.ID}
}

// open makes a case with an approved plan, a bed, a device, a place in a course, a signed proposal and a task.
func (b furnisher) open(name string) domain.CaseID {
	id := b.Open(name, nil).ID
	at, day := "/cases/"+string(id), daysFromNow(-2)
	var plan care.Record[care.Plan]
	b.Must("worker", http.MethodPost, at+"/plan/goals", nodetest.At{Body: map[string]any{
		"problem": "belum bisa berjalan", "aim": "Berjalan 10 meter", "component": "K4a", "activity": "fisioterapi", "base": "residensial",
		"from": day, "until": daysFromNow(60),
	}}, &plan)
	b.Must("worker", http.MethodPut, at+"/plan", nodetest.At{Version: plan.Version, Body: map[string]any{"withPerson": true, "withFamily": false}}, &plan)
	b.Must("head", http.MethodPost, at+"/plan/approve", nodetest.At{Version: plan.Version}, nil)
	var dormitory care.Dormitory
	b.Must("head", http.MethodPost, "/houses",
		map[string]any{"name": "Melati " + string(id[len(id)-6:]), "beds": []map[string]any{{"name": "1"}, {"name": "2"}}}, &dormitory)
	b.Must("worker", http.MethodPost, at+"/stays", map[string]any{"bed": dormitory.Beds[0].ID, "from": day}, nil)
	b.Must("worker", http.MethodPost, at+"/devices", map[string]any{"device": "kursi_roda"}, nil)
	b.Must("worker", http.MethodPut, at+"/courses/"+b.course, map[string]any{}, nil)
	b.Must("worker", http.MethodPost, at+"/tasks", map[string]any{"what": "Telepon Dinsos", "due": daysFromNow(2)}, nil)
	var proposals struct {
		Items []struct {
			ID      string
			Version uint64
		}
	}
	b.Must("worker", http.MethodPost, "/proposals", map[string]any{
		"programme": "PKH", "partner": "M00001", "cases": []domain.CaseID{id}, "basis": "vital interest", "basisWhy": "tidak punya penghasilan",
	}, &proposals)
	made := proposals.Items[0]
	b.Must("head", http.MethodPost, "/proposals/"+made.ID+"/sign", nodetest.At{Version: made.Version, Body: map[string]any{}}, nil)
	return id
}

func daysFromNow(n int) string { return time.Now().AddDate(0, 0, n).Format(time.DateOnly) }

// accepted offers a case with a bed, and waits until the other balai has its file.
func accepted(from, to *nodetest.Balai, id domain.CaseID) referral.Handoff {
	h := from.Offer(id, to.Code, map[string]any{"residential": true})
	to.WaitStage(h.ID, "offered")
	to.Act(h.ID, "accept", map[string]any{"worker": to.Worker()})
	from.WaitStage(h.ID, "accepted")
	to.WaitPacket(h.ID)
	return to.Handoff(h.ID)
}

func handOver(from, to *nodetest.Balai, h referral.Handoff) {
	from.Act(h.ID, "depart", nil)
	to.WaitStage(h.ID, "departed")
	to.Act(h.ID, "receive", map[string]any{"form": nodetest.Record})
	from.WaitStage(h.ID, "received")
	to.WaitStage(h.ID, "received")
}

func TestACaseThatCameWithEverythingIsEndedThere(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := newFurnisher(c.Of("SRK")), c.Of("MGL")
	id := srk.open("Paimin Contoh")
	h := accepted(srk.Balai, mgl, id)
	from, to := open(t, srk.Balai), open(t, mgl)
	from.signIn("worker")
	to.signIn("worker")
	from.see("Diterima Sentra Antasena: atur keberangkatannya")
	to.see("siapkan tempat tidur")
	handOver(srk.Balai, mgl, h)

	ending := "/kasus/" + string(h.Case) + "/terminasi"
	to.visit(ending)
	to.see("1 tujuan belum ada hasilnya", "Masih berjalan")
	to.shootAs("terminasi")
	to.click("Berjalan 10 meter")
	to.fill("outcome", "tercapai")
	to.submit()
	for what, state := range map[string]string{"Kursi roda": care.HandedOver, "Barista": "berhenti", "PKH": "diterima"} {
		to.click(what + ":")
		to.see("sebelumnya dan tetap tersimpan")
		to.fill("state", state)
		to.submit()
	}
	to.click("Telepon Dinsos")
	to.leave(func() {
		to.hit(`[...document.querySelectorAll('main li')].find(e => e.innerText.includes('Telepon Dinsos')).querySelector('button')`, "done")
	})
	to.visit(ending)
	if to.says("Masih berjalan") || to.says("belum ada hasilnya") {
		t.Fatalf("something is still open:\n%s", to.text())
	}
	to.fill("reason", "meninggalkan balai tanpa izin") // an ending that asks for no visits afterwards
	to.fill("outcome", "tercapai")
	to.submit()
	to.see("Kasus ditutup.")

	var there care.File
	mgl.Must("worker", http.MethodGet, "/cases/"+string(h.Case)+"/stays", nil, &there)
	if stays := there.Care.Stays; len(stays) != 1 || stays[0].Balai != "SRK" || stays[0].Data.Left != "pindah balai" {
		t.Errorf("the bed at the balai before stands in the file as %+v", stays)
	}
	for _, p := range []*tab{from, to} {
		for _, page := range []string{"/tugas", "/bengkel", "/hunian", "/kursus/" + srk.course, "/usulan?keadaan=sent"} {
			if p == to && strings.HasPrefix(page, "/kursus") {
				continue
			}
			if p.visit(page); p.says("Paimin") {
				t.Errorf("%s%s still lists him:\n%s", p.origin, page, p.text())
			}
		}
		// The letter of the proposal is the office's, and is filed whoever it names.
		if p.visit("/"); strings.TrimPrefix(p.tasks(), "Arsipkan surat · undefined") != "" {
			t.Errorf("%s: something still waits:\n%s", p.origin, p.tasks())
		}
		p.quiet()
	}
	c.Check()
}
