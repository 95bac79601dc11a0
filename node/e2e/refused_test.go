package e2e_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/nodetest"
	"serasi/node/nodetest/wait"
)

// offersScript reads and sends what a page offers, without leaving the page that the tab shows.
const offersScript = `(window.offers = {
	async read(path) {
		const answer = await fetch(path), html = (answer.headers.get('content-type') || '').includes('html');
		const page = new DOMParser().parseFromString(html ? await answer.text() : '', 'text/html');
		const buttons = [...page.querySelectorAll('main form[method=post] button:not([type=button])')];
		const key = b => (b.form.getAttribute('action') || path) + ' ' + b.name + '=' + b.value + ' ' + b.textContent.trim();
		const links = [...page.querySelectorAll('main a[href^="/"]')].map(a => a.getAttribute('href').split('#')[0]);
		return {status: answer.status, says: page.querySelector('main')?.textContent.slice(-400), links, forms: buttons.map(key), buttons};
	},
	async send(path, key) {
		const {forms, buttons} = await this.read(path), button = buttons[forms.indexOf(key)], now = new Date(Date.now() - 864e5);
		if (!button) return {status: 0};
		for (const e of button.form.elements) {
			const label = e.labels?.[0] || e.closest('fieldset')?.querySelector('legend');
			const part = {d: now.getDate(), m: now.getMonth() + 1, y: now.getFullYear()}[e.name.split('.').pop()];
			if (e.type === 'hidden' || label?.querySelector('.optional') || e.closest('details:not([open]) details')) continue;
			if (e.type === 'radio') e.checked ||= ![...button.form.elements].some(o => o.name === e.name && o.checked);
			else if (e.value) continue;
			else if (e.options) e.value = [...e.options].find(o => o.value)?.value ?? '';
			else if (e.type === 'text' || e.type === 'textarea') e.value = part ?? (e.inputMode === 'numeric' ? '1' : 'Isian untuk uji coba ini');
		}
		const fields = new FormData(button.form, button);
		const answer = await fetch(button.getAttribute('formaction') || button.form.getAttribute('action') || path,
			{method: 'POST', body: button.form.enctype.includes('multipart') ? fields : new URLSearchParams(fields)});
		const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
		return {status: answer.status, says: page.querySelector('main')?.textContent.slice(-300)};
	},
}) && true`

// offered is what a page or a form answered.
type offered struct {
	Status       int
	Says         string
	Links, Forms []string
}

// refused reports whether the answer is no matter of what was typed.
func (o offered) refused() bool {
	return o.Status >= http.StatusBadRequest && o.Status != http.StatusUnprocessableEntity
}

var anID = regexp.MustCompile(`[0-9a-f]{32}`)

// A walker follows every link on the pages of one case, and sends every form.
type walker struct {
	*tab
	at    *nodetest.Balai
	fresh func() casework.CaseID // makes a case in the state that is walked
	tried map[string]bool
}

// pages returns the forms of all pages of a case, and of those that they lead to.
func (w walker) pages(id casework.CaseID) (forms [][2]string) {
	// Each role has its own way in, and may be refused the others.
	entrances := []string{"/kasus/" + string(id), "/kasus/" + string(id) + "/privasi", "/dampingan/" + string(id)}
	seen, from := map[string]bool{entrances[0]: true}, map[string]string{}
	for todo := entrances; len(todo) > 0; todo = todo[1:] {
		var page offered
		path := todo[0]
		w.must("offers.read("+quote(path)+")", &page)
		if page.refused() {
			if key := "link " + anID.ReplaceAllString(path, "*"); from[path] != "" && !w.tried[key] {
				w.tried[key] = true
				w.t.Errorf("%s leads to %s, which answers %d: %s", from[path], path, page.Status, page.Says)
			}
			continue
		}
		if !strings.Contains(path, string(id)) && !strings.HasPrefix(path, "/bengkel/") {
			continue
		}
		for _, form := range page.Forms {
			forms = append(forms, [2]string{path, form})
		}
		for _, link := range page.Links {
			if !seen[link] && anID.MatchString(link) {
				seen[link], from[link], todo = true, path, append(todo, link)
			}
		}
	}
	return forms
}

// standing is what a form may change so that the rest of the walk needs another case.
func (w walker) standing(id casework.CaseID) string {
	o, err := w.at.Case(id)
	return fmt.Sprint(o.Case.State, o.Case.Died, o.Case.Lead, o.Case.Secrecy, err)
}

func (w walker) walk() {
	id := w.fresh()
	before := w.standing(id)
	for _, form := range w.pages(id) {
		key := anID.ReplaceAllString(form[1], "*")
		if w.tried[key] {
			continue
		}
		w.tried[key] = true
		var answer offered
		if w.must("offers.send("+quote(form[0])+","+quote(form[1])+")", &answer); answer.refused() {
			w.t.Errorf("%s offers %s, which answers %d: %s", form[0], form[1], answer.Status, answer.Says)
		}
		if answer.Status == http.StatusOK && w.standing(id) != before {
			w.walk()
			return
		}
	}
}

// In each state of a case, each role follows all links of its pages and sends all their forms. What
// was typed may be wrong, but nothing may be refused for the state of the case or a missing right.
func TestNoPageOffersWhatMustBeRefused(t *testing.T) {
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := newFurnisher(c.Of("SRK")), c.Of("MGL")
	nurses := map[*nodetest.Balai]casework.UserID{srk.Balai: srk.Hire("nurse", "perawat"), mgl: mgl.Hire("nurse", "perawat")}
	withNurse := func(b *nodetest.Balai, id casework.CaseID) casework.CaseID {
		b.Must("head", http.MethodPost, "/cases/"+string(id)+"/team", access.NewTeamMember{User: nurses[b], As: "perawat"}, nil)
		return id
	}
	var people byte
	opened := func() casework.CaseID {
		people++ // no two have a like name, or a form of the walk would join them
		name := strings.Map(func(r rune) rune { return 'a' + r%26 }, fmt.Sprintf("%x", sha256.Sum256([]byte{people}))[:12])
		id := withNurse(srk.Balai, srk.open(name))
		at := "/cases/" + string(id)
		(&world{srk: srk.Balai, ids: map[string]string{}}).fileOf(string(id))
		srk.Must("worker", http.MethodPost, at+"/incidents", map[string]any{"day": daysFromNow(-1), "kind": "sakit", "account": "demam"}, nil)
		srk.Must("worker", http.MethodPost, at+"/civil-papers", map[string]any{"since": daysFromNow(-1), "kind": "ktp", "state": "diajukan"}, nil)
		srk.Must("worker", http.MethodPost, at+"/members", map[string]any{"since": daysFromNow(-1), "name": "Sumi", "role": "spouse"}, nil)
		return id
	}
	moved := func() (here, there casework.CaseID) {
		here = opened()
		h := accepted(srk.Balai, mgl, here)
		handOver(srk.Balai, mgl, h)
		return here, withNurse(mgl, h.Case)
	}
	states := []struct {
		name  string
		at    *nodetest.Balai
		fresh func() casework.CaseID
	}{
		{"open", srk.Balai, opened},
		{"on offer", srk.Balai, func() casework.CaseID { return srk.Offer(opened(), "MGL", nil).Case }},
		{"arriving", mgl, func() casework.CaseID { return accepted(srk.Balai, mgl, opened()).Case }},
		{"inherited", mgl, func() casework.CaseID { _, there := moved(); return there }},
		{"handed over", srk.Balai, func() casework.CaseID { here, _ := moved(); return here }},
		{"closed", srk.Balai, func() casework.CaseID {
			o, err := srk.Case(opened())
			if err != nil {
				t.Fatal(err)
			}
			srk.Must("worker", http.MethodPost, "/cases/"+string(o.Case.ID)+"/discharge", nodetest.At{Version: o.Case.Version, Body: map[string]any{
				"reason": "meninggalkan balai tanpa izin", "outcome": "tidak", "destination": "",
			}}, nil)
			return o.Case.ID
		}},
	}
	for r, role := range []string{"worker", "supervisor", "head", "nurse", "desk", "dpo"} {
		tabs := map[*nodetest.Balai]*tab{}
		for i, s := range states {
			if !wait.Proof() && r < 3 && i%3 != r { // the three roles with many pages take turns
				continue
			}
			if tabs[s.at] == nil {
				tabs[s.at] = open(t, s.at)
				tabs[s.at].signIn(role)
				tabs[s.at].must(offersScript, nil)
			}
			t.Run(s.name+", "+role, func(t *testing.T) {
				p := tabs[s.at]
				outer := p.t
				defer func() { p.t = outer }()
				p.t = t
				w := walker{p, s.at, s.fresh, map[string]bool{}}
				w.walk()
				if least := map[string]int{"worker": 20, "nurse": 1, "dpo": 2}[role]; s.name == "open" && len(w.tried) < least {
					t.Errorf("the walk met only %d forms", len(w.tried))
				}
			})
		}
	}
}
