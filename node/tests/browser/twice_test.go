package browser_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// formsOf takes a page as it is sent, fills its forms as somebody in a hurry does, one
// for each place they go to, and keeps them ready. It returns those places.
const formsOf = `(async path => {
	const page = new DOMParser().parseFromString(await (await fetch(path)).text(), 'text/html'), seen = [];
	window.ready = [];
	for (const form of page.querySelectorAll('main form[method=post]')) {
		const to = new URL(form.getAttribute('action') || path, location).pathname;
		if (seen.includes(to)) continue;
		seen.push(to);
		for (const e of form.elements) {
			if (e.type === 'radio' && ![...form.elements].some(o => o.name === e.name && o.checked)) e.checked = true;
			if (/^(text|password|textarea)$/.test(e.type) && !e.value) e.value =
				e.name.endsWith('.y') ? String(new Date().getFullYear()) : e.inputMode === 'numeric' ? '1' : 'Contoh dua kali';
			if (e.tagName === 'SELECT' && !e.value) e.selectedIndex = e.options.length - 1;
		}
		const fields = new FormData(form), by = form.querySelector('button.main') || [...form.querySelectorAll('button')].find(b => !b.name.startsWith('_'));
		if (by?.name) fields.append(by.name, by.value);
		const body = form.enctype === 'multipart/form-data' ? fields : new URLSearchParams(fields);
		ready.push({To: to, Number: fields.get('_nomor'), send: () => fetch(to, {method: 'POST', redirect: 'manual', body}).then(
			async r => ({Led: r.type === 'opaqueredirect', Status: r.status, Length: (await r.text()).length}))});
	}
	return ready;
})`

// sent is what came of a form.
type sent struct {
	Led            bool // on to another page: something was done
	Status, Length int
}

// done is the last thing that somebody changed or looked at, beside this question.
func done(b *nodetest.Balai, who domain.UserID) uint64 {
	var page struct{ Items []domain.AuditEntry }
	b.Must("dpo", http.MethodGet, "/audit?limit=50&user="+string(who), nil, &page)
	for _, l := range page.Items {
		if l.Act != string(domain.ReadAudit) {
			return l.Seq
		}
	}
	return 0
}

// unsent are forms that would end the session of who walks.
var unsent = []string{"/akun/sesi", "/akun/sandi", "/akun/kode"}

// TestEveryFormCountsOnce sends each form of each page twice, as an impatient person
// does or a browser that asks again. The second sending changes nothing, and leads to
// where the first one led. A page that is new in the table is tried too.
func TestEveryFormCountsOnce(t *testing.T) {
	long.ProofOnly(t)
	w := newWorld(t)
	routes := map[string]bool{}
	for _, login := range []string{"desk", "worker", "supervisor", "dpo", "head", "admin"} {
		var me struct{ User domain.UserID }
		w.srk.Must(login, http.MethodGet, "/me", nil, &me)
		p, who := open(t, w.srk), me.User
		p.signIn(login)
		seen := map[string]bool{}
		for _, row := range everyRow() {
			if row.as != login || row.at == "mgl" || row.at == "public" || seen[row.path] {
				continue
			}
			seen[row.path] = true
			var forms []struct{ To, Number string }
			p.must(formsOf+"("+quote(w.path(t, row.path))+")", &forms)
			for n, form := range forms {
				if form.Number == "" {
					t.Errorf("%s: the form for %s has no number", row.path, form.To)
				}
				if slices.Contains(unsent, form.To) {
					continue
				}
				var first, second sent
				p.must("ready["+quote(n)+"].send()", &first)
				// An import that runs, or is undone, goes on writing to the audit trail.
				rest, isImport := strings.CutPrefix(form.To, "/impor/")
				if id, act, _ := strings.Cut(rest, "/"); isImport && first.Led && act != "buang" {
					w.srk.Imported(importexport.ImportID(id))
				}
				before := done(w.srk, who)
				p.must("ready["+quote(n)+"].send()", &second)
				if !first.Led {
					continue
				}
				routes[form.To] = true
				if after := done(w.srk, who); !second.Led || after != before {
					t.Errorf("%s: the form for %s was done twice: %+v, then %+v", row.path, form.To, first, second)
				}
			}
		}
	}
	if len(routes) < 40 {
		t.Errorf("only %d forms led anywhere", len(routes))
	}
}
