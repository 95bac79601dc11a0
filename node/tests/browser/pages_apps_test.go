package browser_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"serasi/node/referrals/partnerapp"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var _ = addRows([]pageRow{
	{name: "programs of partners", as: "head", path: "/aplikasi", says: "Dalam 30 hari: tanda terima", do: func(p *tab) {
		p.connectProgram()
		p.visit("/aplikasi")
	}},
	{name: "program of a partner, new", as: "head", path: "/mitra/M00001/aplikasi", says: "Apa yang boleh dilakukannya?"},
	{name: "program of a partner", as: "head", path: "/aplikasi", says: "Yang terakhir ditolak atau gagal", do: func(p *tab) {
		p.visit("/mitra/" + p.connectProgram() + "/aplikasi")
	}},
})

// connectProgram connects a district whose program has sent a referral, and a faulty one. It returns the partner's code.
func (p *tab) connectProgram() string {
	program := p.b.Connect("Dinsos Contoh Sragen", partnerapp.Referrals, partnerapp.Changes)
	for body, want := range map[string]int{`{"number":"7","need":"Tongkat"}`: http.StatusCreated, `{"number":"8"}`: http.StatusUnprocessableEntity} {
		if got := program.Call(http.MethodPost, "/partner/v1/referrals", "", body); got.Status != want {
			p.t.Fatalf("%s: %+v", body, got)
		}
	}
	return program.Partner
}

func TestTheHeadConnectsAProgram(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK")
	b := c.Of("SRK")
	b.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD Contoh", "kind": "rumah sakit"}, nil)
	program, p := b.Stranger(), open(t, b)
	p.withoutScript().signIn("head")
	p.visit("/pengaturan")
	p.click("Aplikasi mitra")
	p.click("Lanjutkan")
	p.shootBoth("app-new")
	p.fill("purpose", "Rujukan pasien pulang")
	p.pick("scopes", "referrals")
	p.click("Sambungkan dan beri kunci")
	p.proveAgain()
	p.see("hanya tampil sekali")
	p.shootBoth("app-key")

	program.Token = p.textOf("#kunci")
	var sent struct{ ID string }
	body := `{"number":"7","need":"Tongkat","documents":[{"title":"Resume medis","content":"UmVzdW1lIGNvbnRvaA=="}]}`
	if got := program.Call(http.MethodPost, "/partner/v1/referrals", "", body); json.Unmarshal([]byte(got.Body), &sent) != nil || got.Status != http.StatusCreated {
		t.Fatalf("the key of the page: %+v", got)
	}
	program.Call(http.MethodPost, "/partner/v1/referrals", "", `{"number":"8"}`)
	p.click("Sudah saya salin")
	p.see("Diberi tanda terima saja", "POST /partner/v1/referrals", "need")
	if p.says(program.Token) {
		t.Error("the key is shown again")
	}
	p.shootBoth("app")
	p.visit("/kiriman/" + sent.ID)
	p.see("Dikirim dari aplikasi mitra")
	p.shootBoth("app-referral")
	p.click("Resume medis")
	if text := p.textOf("body"); !strings.Contains(text, "Resume contoh") {
		t.Errorf("the document is %q", text)
	}

	p.visit("/aplikasi")
	p.click("Matikan")
	p.proveAgain()
	p.see("Dimatikan pada", "Beri kunci baru")
	if got := program.Call(http.MethodGet, "/partner/v1/referrals", "", ""); got.Status != http.StatusNotFound {
		t.Errorf("after the switch: %+v", got)
	}
	p.connectProgram()
	p.visit("/aplikasi")
	p.see("1 tersambung, 1 nonaktif")
	p.shootBoth("apps")
	c.Check()
}
