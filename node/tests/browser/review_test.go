package browser_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// After a restore the head opens a link before signing in, and the admin pastes one without script.
func TestTwoPeopleReviewARestore(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	plain := b.Open("Ani Contoh", nil)
	secret := b.Open("Budi Contoh", map[string]any{"secrecy": []string{"TPPO"}, "alert": "Alergi penisilin"})
	joinTeam(b, "nurse", "perawat", plain.ID)
	grant := client.NewGrant{User: string(b.Hire("joko", domain.Worker, "read")), Group: "TPPO", Until: time.Now().AddDate(0, 1, 0), Why: "mendampingi korban"}
	b.Must("head", http.MethodPost, "/grants", grant, nil)
	saved := b.Backup()
	b.Stop()
	links := b.RestoreSuspended(saved)
	b.Start()
	look := func(p *tab, name string) {
		shoot(p, name)
		p.width(320)
		shoot(p, name+"-320")
		p.width(1280)
		p.faultless("id")
	}

	p := open(t, b)
	p.signIn("worker")
	p.see("dipulihkan: sebagian pekerjaan ditutup")
	p.visit("/kasus/" + string(plain.ID))
	p.see("Ani Contoh")
	p.visit("/pemulihan")
	p.see("Server tidak tahu apa yang terjadi dari", secret.Number, "Alergi penisilin")
	look(p, "restore-lead")
	p.fill("text-"+string(secret.ID), "Sudah minum obat.")
	p.submit()
	p.see("Catatan tersimpan")

	p.forget()
	p.visit(strings.TrimPrefix(links[0], b.URL()))
	p.waitFor("the page to sign in", "location.pathname === '/masuk'")
	p.signIn("head")
	p.see("periksa berdua siapa yang punya akses")
	p.visit("/pemulihan")
	p.see("Yang harus diulangi", "Uji joko", "TPPO", plain.Number)
	p.pick("account", "account:joko")
	look(p, "restore-review")
	p.submit()
	p.see("Uji head sudah memeriksa")

	p.forget()
	p.withoutScript()
	p.signIn("admin")
	p.visit("/pemulihan")
	p.fill("link", links[1])
	p.submit()
	if p.see("Uji worker"); p.says("Uji joko") {
		t.Error("a closed account is still on the list")
	}
	p.submit()
	p.see("Pemeriksaan selesai")
	if err := b.Do("worker", http.MethodGet, "/cases/"+string(secret.ID), nil, nil); err != nil {
		t.Errorf("the lead after the review: %v", err)
	}
}
