package browser_test

import (
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/testdata/long"
)

// Each step is "name=value" for a box, "name:value" for a list, "?text" for the search, or the words of a link or button.
// The simulated year checks the answers.
var ordinaryQuestions = []struct{ name, steps, shows string }{
	{"occupied beds", "Rekap|baris:house|Tampilkan", "Asrama"},
	{"cases per worker", "Rekap|baris:worker|Tampilkan", "Petugas"},
	{"by disability", "Saring|service-day=this-month|Tampilkan|Rekap|baris:disability|Tampilkan", "Dilayani pada: bulan ini"},
	{"scores", "Rekap|measure:change.F3.fungsi|Tampilkan", "rata-rata"},
	{"girls", "Saring|served=this-quarter|sex=P|age-group=anak|disability=*|regency:33.01|Tampilkan", "Kabupaten/kota: Kabupaten Cilacap"},
	{"this year", "Saring|served=this-year|Tampilkan|Rekap", "Menjadi PM pada: tahun ini"},
	{"length of stay", "Semua, juga yang selesai|Rekap|measure:stay|Tampilkan", "rata-rata"},
	{"wheelchairs", "Semua, juga yang selesai|Rekap|measure:rupiah|baris:item|Tampilkan|1.850.000", "Sri Lestari"},
	{"answer by sex", "Saring|Asesmen komprehensif|Keadaan gizi|Rekap menurut ini|kolom:sex|Tampilkan", "perempuan"},
	{"village", "?karangmangu|Desa Karangmangu", "Sri Lestari"},
}

func TestTenOrdinaryQuestionsTakeFewClicks(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := startChecked(t, "TMG").Of("TMG")
	var claims []client.ClaimInput
	for kind, value := range map[string]string{
		"name": "Sri Lestari", "sex": "P", "born": strconv.Itoa(time.Now().Year() - 9), "region": "33.01", "address": "Desa Karangmangu",
	} {
		claims = append(claims, client.ClaimInput{Kind: kind, Value: value, Standing: "stated"})
	}
	c := b.Open("Sri Lestari", map[string]any{"claims": claims})
	b.Must("worker", http.MethodPost, "/cases/"+string(c.ID)+"/services", client.Service{
		Day:       c.Opened.In(time.FixedZone("WIB", 7*3600)).Format(time.DateOnly),
		Component: "K1", Activity: "sandang", Base: "keluarga", Item: "kursi roda", Value: 1_850_000,
	}, nil)
	p := open(t, b).withoutScript()
	p.signIn("head")
	for _, question := range ordinaryQuestions {
		p.clicks = 1 // the menu
		p.visit("/kasus")
		for step := range strings.SplitSeq(question.steps, "|") {
			p.takeStep(step)
		}
		p.see(question.shows)
		if t.Logf("%s: %d clicks", question.name, p.clicks); p.clicks > 12 {
			t.Errorf("%s takes more than 12", question.name)
		}
	}
	p.click("Simpan daftar ini")
	p.fill("name", "Warga binaan desa")
	p.click("Simpan daftar")
	p.visit("/kasus")
	p.click("Warga binaan desa")
	p.see("Desa: Karangmangu", "Sri Lestari")
}

func (p *tab) takeStep(step string) {
	p.t.Helper()
	if name, value, isBox := strings.Cut(step, "="); isBox {
		p.pick(name, value)
	} else if name, value, isList := strings.Cut(step, ":"); isList {
		p.fill(name, value)
	} else if text, isSearch := strings.CutPrefix(step, "?"); isSearch {
		p.clicks += 2
		p.search(text)
	} else {
		p.click(step)
	}
}
