package browser_test

import "strings"

var custodyPages = []pageRow{
	{name: "custody, never left", as: "head", path: "/tanggung-jawab/{case}", says: "Masih bertanggung jawab", do: func(p *tab) {
		if text := p.text(); strings.Contains(text, "Ani") || strings.Contains(text, "A. C.") {
			p.t.Errorf("the sheet names the person:\n%s", text)
		}
	}},
	{name: "custody, on offer", as: "head", path: "/tanggung-jawab/{frozen}", says: "masih berjalan"},
}
