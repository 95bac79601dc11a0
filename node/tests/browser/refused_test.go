package browser_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

var anID = regexp.MustCompile(`[0-9a-f]{32}`)

// A walker follows every link on the pages of one case, and sends every form.
type walker struct {
	formClient
	fresh func() domain.CaseID // makes a case in the state that is walked
	tried map[string]int       // the status of each answer
}

// accepted counts the forms that the node took as they were filled in.
func (w walker) accepted() (n int) {
	for _, status := range w.tried {
		if status == http.StatusOK {
			n++
		}
	}
	return n
}

// pages returns the forms of all pages of a case, and of those that they lead to.
func (w walker) pages(id domain.CaseID) (forms [][2]string) {
	// Each role has its own way in, and may be refused the others.
	entrances := []string{"/kasus/" + string(id), "/kasus/" + string(id) + "/privasi", "/dampingan/" + string(id)}
	seen, from := map[string]bool{entrances[0]: true}, map[string]string{}
	for todo := entrances; len(todo) > 0; todo = todo[1:] {
		path := todo[0]
		page := w.get(path)
		if page.refused() {
			if key := "link " + anID.ReplaceAllString(path, "*"); from[path] != "" && w.tried[key] == 0 {
				w.tried[key] = page.status
				w.t.Errorf("%s leads to %s, which answers %d: %s", from[path], path, page.status, page.says())
			}
			continue
		}
		if !strings.Contains(path, string(id)) && !strings.HasPrefix(path, "/bengkel/") {
			continue
		}
		for _, button := range page.buttons() {
			forms = append(forms, [2]string{path, page.keyOf(button)})
		}
		for _, link := range page.links() {
			if !seen[link] && anID.MatchString(link) {
				seen[link], from[link], todo = true, path, append(todo, link)
			}
		}
	}
	return forms
}

// standing is what a form may change so that the rest of the walk needs another case.
func (w walker) standing(id domain.CaseID) string {
	o, err := w.at.Case(id)
	return fmt.Sprint(o.Case.State, o.Case.Died, o.Case.Lead, o.Case.Confidentiality, err)
}

func (w walker) walk() {
	id := w.fresh()
	before := w.standing(id)
	for _, form := range w.pages(id) {
		key := anID.ReplaceAllString(form[1], "*")
		if _, known := w.tried[key]; known {
			continue
		}
		answer := w.press(form[0], form[1])
		w.tried[key] = answer.status
		if answer.refused() {
			w.t.Errorf("%s offers %s, which answers %d: %s", form[0], form[1], answer.status, answer.says())
		}
		if answer.status == http.StatusOK && w.standing(id) != before {
			w.walk()
			return
		}
	}
}

// In each state of a case, each role follows all links of its pages and sends all their forms. What
// was typed may be wrong, but nothing may be refused for the state of the case or a missing right.
func TestNoPageOffersWhatMustBeRefused(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testNoPageOffersWhatMustBeRefused)
}

func testNoPageOffersWhatMustBeRefused(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := newFurnisher(c.Of("SRK")), c.Of("MGL")
	nurses := map[*nodetest.Balai]domain.UserID{srk.Balai: srk.Hire("nurse", "perawat"), mgl: mgl.Hire("nurse", "perawat")}
	withNurse := func(b *nodetest.Balai, id domain.CaseID) domain.CaseID {
		b.Must("head", http.MethodPost, "/cases/"+string(id)+"/team", access.NewTeamMember{User: nurses[b], As: "perawat"}, nil)
		return id
	}
	var people byte
	opened := func() domain.CaseID {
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
	moved := func() (here, there domain.CaseID) {
		here = opened()
		h := accepted(srk.Balai, mgl, here)
		handOver(srk.Balai, mgl, h)
		return here, withNurse(mgl, h.Case)
	}
	states := []struct {
		name  string
		at    *nodetest.Balai
		fresh func() domain.CaseID
	}{
		{"open", srk.Balai, opened},
		{"on offer", srk.Balai, func() domain.CaseID { return srk.Offer(opened(), "MGL", nil).Case }},
		{"arriving", mgl, func() domain.CaseID { return accepted(srk.Balai, mgl, opened()).Case }},
		{"inherited", mgl, func() domain.CaseID { _, there := moved(); return there }},
		{"handed over", srk.Balai, func() domain.CaseID { here, _ := moved(); return here }},
		{"closed", srk.Balai, func() domain.CaseID {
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
		for i, s := range states {
			// The three roles with many pages take turns, but for two pairs that take some writes and refuse others.
			always := role == "worker" && s.name == "closed" || role == "head" && s.name == "on offer"
			if !wait.Proof() && r < 3 && i%3 != r && !always {
				continue
			}
			srk.RenewTokens()
			mgl.RenewTokens()
			w := walker{newFormClient(t, s.at, role), s.fresh, map[string]int{}}
			t.Logf("%s, %s", s.name, role)
			w.walk()
			least := map[string]int{"worker": 60, "nurse": 1, "dpo": 2}[role]
			if s.name == "open" && w.accepted() < least {
				t.Errorf("only %d of %d forms were accepted", w.accepted(), len(w.tried))
			}
		}
	}
}
