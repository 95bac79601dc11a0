package browser_test

import (
	"net/http"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// detours are an empty list that stands before a form to fill in, and a page whose only way on is back.
func (p *tab) detours() (faults []string) {
	p.t.Helper()
	p.must(`(() => {
		const all = s => [...document.querySelectorAll('main :is(' + s + ')')], bad = [];
		const fields = all('form[method=post]:not([role=search]) :is(input:not([type=hidden]), select, textarea)')
			.filter(e => !e.closest('details:not([open]), .side'));
		for (const e of all('.empty')) if (fields.some(f => e.compareDocumentPosition(f) & Node.DOCUMENT_POSITION_FOLLOWING))
			bad.push('an empty list stands before a form: ' + e.textContent);
		if (all('.back').length && all('a[href], button').every(e => e.closest('.back'))) bad.push('the only way on is back');
		return bad;
	})()`, &faults)
	return faults
}

func (p *tab) leadsOn() {
	p.t.Helper()
	for _, fault := range p.detours() {
		p.t.Errorf("%s: %s", p.where(), fault)
	}
}

func TestTheFirstScreenOfTheDayHoldsRows(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	today := domain.DayOf(time.Now().In(time.FixedZone("WIB", 7*3600)))
	b.Open("Ani Contoh", map[string]any{"urgency": "24h"})
	b.Open("Budi Contoh", map[string]any{"urgency": "3d"})
	for name, days := range map[string]int{"Citra": -3, "Darmi": -2, "Eko": -1, "Fitri": 0, "Gunawan": 0, "Hasan": 20} {
		tasks := "/cases/" + string(b.Open(name+" Contoh", nil).ID) + "/tasks"
		b.Must("worker", http.MethodPost, tasks, map[string]any{"what": "Telepon " + name, "due": today.Plus(days)}, nil)
	}
	p := open(t, b)
	p.signIn("worker")
	for _, want := range []struct{ width, first, rows int64 }{{1280, 230, 7}, {360, 280, 4}} {
		p.width(want.width)
		p.visit("/")
		var seen struct{ First, Rows, Headings int64 }
		p.must(`(() => {
			const shown = s => [...document.querySelectorAll(s)].map(e => e.getBoundingClientRect()).filter(r => r.bottom <= innerHeight);
			const rows = shown('main .rows > li');
			return {First: Math.round(rows[0].top), Rows: rows.length, Headings: shown('main .group > h2').length};
		})()`, &seen)
		if seen.First > want.first || seen.Rows < want.rows || seen.Headings > 3 {
			t.Errorf("the first screen holds %+v, want %+v", seen, want)
		}
	}
	p.shootBoth("one-list")
	p.click("Semua tugas")
	p.see("Telepon Citra", "Telepon Hasan")
	p.click("Catat hasil")
	p.shootBoth("task-result")
	p.faultless("id")
	p.click("Tandai selesai")
	p.see("Semua tugas", "Telepon Hasan")
	p.lacks("Telepon Citra")
}
