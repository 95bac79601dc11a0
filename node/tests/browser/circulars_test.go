package browser_test

import (
	"encoding/hex"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"serasi/node/cluster/membership"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/officer"
	"serasi/node/office/circular"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// paperFrom reads the download that a script gets.
func (p *tab) paperFrom(fetch string) (paper circular.Paper) {
	p.t.Helper()
	p.must("(window.paper = null, "+fetch+".then(r => r.json()).then(x => window.paper = x), true)", new(bool))
	p.waitFor("the paper", "window.paper != null")
	p.must("window.paper", &paper)
	return paper
}

func TestTwoOfficersPublishThroughThePages(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	second, _ := officer.NewKey()
	before, _ := srk.As("admin").ListCirculars(t.Context())
	c.DecideMatter(srk, membership.Matter{Act: "council", Terms: &membership.MotionTerms{K: 2, Officers: append(before.Council.Officers, hex.EncodeToString(second.Public()))}})
	admin := open(t, srk)
	choose := func(content []byte) {
		file := filepath.Join(t.TempDir(), "berkas")
		if err := os.WriteFile(file, content, 0o600); err != nil {
			t.Fatal(err)
		}
		admin.do(chromedp.SetUploadFiles(`input[type=file]`, []string{file}))
	}
	handIn := func(p circular.Paper) {
		text, _ := json.Marshal(p)
		choose(text)
		admin.click("Kirim ke semua balai")
	}
	const heading = "component,name,valid_from,valid_until\n"
	admin.signIn("admin")
	admin.visit("/edaran")
	admin.click("Siapkan edaran")
	admin.pick("kind", "services")
	admin.fill("title", "Layanan ATENSI yang baru")
	choose([]byte(heading + "K9,skuter listrik,,\n"))
	admin.submit()
	admin.see("Baris 2 · component", "K7")
	admin.shootAs("circular-new")
	choose([]byte(heading + "K7,skuter listrik,2020-01-01,\nK4b,konseling keluarga,,\n"))
	paper := admin.paperFrom("fetch('/edaran/baru', {method: 'POST', body: new FormData(document.querySelector('main form'))})")
	admin.click("Unggah tanda tangan admin pusat")
	handIn(paper)
	admin.see("bukan edaran yang sudah ditandatangani admin pusat")
	admin.shootAs("circular-hand-in")
	handIn(c.SignPaper(paper))
	admin.see("Belum berlaku", "1 dari 2", "skuter listrik")
	admin.shootAs("circular-gathering")

	paper = admin.paperFrom("fetch(document.querySelector('a[href*=petugas]').href)")
	paper.Approval = new(second.SignText(multisig.Text{Federation: paper.Federation, Purpose: circular.Purpose, Body: paper.Text}))
	admin.click("Unggah tanda tangan admin pusat")
	handIn(paper)
	admin.see("Edaran sudah terbit", "2 dari 2")
	admin.shootAs("circular-published")
	admin.visit("/edaran")
	admin.shootAs("circulars")

	head := open(t, srk)
	head.signIn("head")
	head.see("Ada edaran baru untuk semua balai")
	worker := open(t, srk)
	worker.signIn("worker")
	worker.visit("/kasus/" + string(srk.Open("Ani Contoh", nil).ID) + "/layanan/baru")
	var proposed bool
	if worker.must("/skuter listrik/.test(document.body.textContent) && !/barista/.test(document.body.textContent)", &proposed); !proposed {
		t.Error("the published services are not the ones that are proposed")
	}
}
