package browser_test

import (
	"fmt"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/testdata/long"
)

func TestSearchShowsOwnCasesFirstAndSaysWhomToAsk(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := startChecked(t, "TMG").Of("TMG")
	for i := range 30 { // better matches than the searcher's own, and more than a page
		b.Open(fmt.Sprintf("Karni %c%c", 'A'+i%26, 'a'+i/26), nil)
	}
	b.Open("Paimin Wiryo", nil)
	colleague := b.Hire("asing", domain.Worker)
	b.Open("Sri Karnie Lestari", map[string]any{"lead": colleague})
	p := open(t, b)
	p.signIn("asing")
	for _, tt := range []struct {
		text         string
		shown, never []string
	}{
		{"karni", []string{"Sri Karnie Lestari", "25 kasus rekan kerja cocok", "Tanyakan kepada Uji worker"}, []string{"…"}},
		{"paimin wiryo", []string{"Tidak ada kasus Anda", "dicari mungkin", "P…in W…o", "Tanyakan kepada Uji worker"}, []string{"Paimin"}},
	} {
		p.visit("/kasus")
		p.search(tt.text)
		p.see(tt.shown...)
		for _, hidden := range append(tt.never, "Keadaan darurat") {
			if p.says(hidden) {
				t.Errorf("a search for %s shows %q:\n%s", tt.text, hidden, p.text())
			}
		}
	}
	p.press("Bila tidak bisa menunggu")
	if p.click("Keadaan darurat"); !strings.HasSuffix(p.where(), "/darurat") {
		t.Errorf("the way to emergency access leads to %s", p.where())
	}
	if p.visit("/kasus"); p.says("Keadaan darurat") {
		t.Error("the case list offers emergency access")
	}
}
