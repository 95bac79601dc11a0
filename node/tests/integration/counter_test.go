package integration_test

import (
	"crypto/rand"
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// told returns the answer of the REST API to an account, even if it is a refusal.
func told(t *testing.T, b *nodetest.Balai, by, method, path string, in any) string {
	t.Helper()
	var text rawText
	err := b.Do(by, method, path, in, &text)
	var p *nodetest.Problem
	if errors.As(err, &p) {
		return p.Detail
	}
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

type rawText []byte

func (r *rawText) UnmarshalJSON(b []byte) error {
	*r = slices.Clone(b)
	return nil
}

// noticed returns the notices on somebody's page of the day about a case.
func noticed(b *nodetest.Balai, role, number string) (kinds []string) {
	for cursor := ""; ; {
		var page tasklist.TaskItems
		b.Must(role, http.MethodGet, "/errands?limit=200&cursor="+cursor, nil, &page)
		for _, e := range page.Items {
			if e.Number == number && strings.HasPrefix(e.Kind, tasklist.ToKnow) {
				kinds = append(kinds, e.Kind)
			}
		}
		if cursor = page.Next; cursor == "" {
			return kinds
		}
	}
}

func called(name string) []map[string]string {
	return []map[string]string{{"kind": "name", "value": name, "standing": "stated"}}
}

// surname is one that nobody had before.
func surname() string {
	var b strings.Builder
	for _, r := range strings.ToLower(rand.Text()[:5]) {
		b.WriteByte("bdgklmnprstwbdgklmnprstwbdgklmnprstwbdgklmnprstwbdgkl"[r%53])
		b.WriteByte("aiueo"[r%5])
	}
	return strings.ToUpper(b.String()[:1]) + b.String()[1:]
}

// Whoever searches at the counter for a person in a secrecy group gets the same answer as for
// an unknown person. The node tells that person's caseworker, who joins the two records.
func TestTheCounterKnowsOfNoSecretPerson(t *testing.T) {
	virtual.Test(t, testTheCounterKnowsOfNoSecretPerson)
}

func testTheCounterKnowsOfNoSecretPerson(t *testing.T) {
	srk := nodetest.Start(t, nil, "SRK").Of("SRK")
	let(srk, domain.SecretHIV) // the last look at this cluster is the head's
	const nik = "3372045703910087"
	name, other := surname()+" "+surname(), surname()+" "+surname()
	secret := srk.Open(name, map[string]any{"secrecy": []string{"HIV"}, "claims": append(called(name), map[string]string{"kind": "nik", "value": nik, "standing": "stated"})})
	id := string(secret.ID)
	asked := func() (n []access.Notice) {
		var page struct{ Items []access.Notice }
		srk.Must("worker", http.MethodGet, "/notices", nil, &page)
		return slices.DeleteFunc(page.Items, func(n access.Notice) bool { return n.Case != secret.ID || n.Kind != access.NoticeAsked })
	}
	forget := func() {
		for _, n := range asked() {
			srk.Must("worker", http.MethodDelete, "/notices/"+n.ID, nil, nil)
		}
	}
	for what, row := range map[string]struct {
		method, path  string
		of, ofNobody  any
		nobodysWorker bool // nobody is told
	}{
		"looked for by name":   {"POST", "/cases/search", map[string]any{"q": name}, map[string]any{"q": other}, false},
		"looked for by number": {"POST", "/cases/search", map[string]any{"q": nik}, map[string]any{"q": "3372045703910099"}, false},
		"before registering":   {"POST", "/doubles", map[string]any{"claims": called(name)}, map[string]any{"claims": called(other)}, false},
		"goes on with a case":  {"POST", "/cases", map[string]any{"again": id, "urgency": "normal", "basis": "vital interest"}, map[string]any{"again": nobody, "urgency": "normal", "basis": "vital interest"}, true},
		"is said to be here":   {"POST", "/cases/" + id + "/here", nil, nil, true},
	} {
		path := strings.Replace(row.path, id, nobody, 1)
		if got, want := told(t, srk, "desk", row.method, row.path, row.of), told(t, srk, "desk", row.method, path, row.ofNobody); got != want {
			t.Errorf("%s: the counter hears %s, of nobody %s", what, got, want)
		}
		if n := asked(); len(n) != 1 && !row.nobodysWorker || len(n) != 0 && row.nobodysWorker {
			t.Errorf("%s: the worker has the notices %+v", what, n)
		}
		forget()
	}

	var opened struct {
		Case     domain.Case
		Warnings []domain.Warning
	}
	srk.Must("desk", http.MethodPost, "/cases", map[string]any{"urgency": "normal", "basis": "vital interest", "claims": called(name)}, &opened)
	if len(opened.Warnings) > 0 {
		t.Errorf("who registers her is warned: %+v", opened.Warnings)
	}
	told(t, srk, "desk", "POST", "/cases/search", map[string]any{"q": name})
	if n := asked(); len(n) != 1 || n[0].About != string(opened.Case.ID) {
		t.Errorf("after the registration the worker has the notices %+v", n)
	}
	if kinds := noticed(srk, "worker", secret.Number); !slices.Contains(kinds, tasklist.ToKnow+access.NoticeAsked) {
		t.Errorf("on the page of the worker is %v", kinds)
	}
	if trail := told(t, srk, "desk", "GET", "/audit?limit=100", nil); strings.Contains(trail, id) {
		t.Error("whoever asked reads of her case in their own trail")
	}
	srk.Must("worker", http.MethodPut, "/cases/"+id+"/doubles/"+string(opened.Case.ID), map[string]any{"verdict": "same"}, nil)
	if list := told(t, srk, "desk", "POST", "/cases/search", map[string]any{"q": name}); strings.Contains(list, id) || !strings.Contains(list, string(opened.Case.ID)) {
		t.Errorf("once they are joined the counter finds %s", list)
	}
}

// The counter tells two people of like names apart, and says that one of them is here.
func TestTheCounterKnowsWhoIsWho(t *testing.T) { virtual.Test(t, testTheCounterKnowsWhoIsWho) }

func testTheCounterKnowsWhoIsWho(t *testing.T) {
	srk := nodetest.Start(t, nil, "SRK").Of("SRK")
	claims := append(called("Soetrimo Wirjohandojo"), map[string]string{"kind": "sex", "value": "L", "standing": "stated"},
		map[string]string{"kind": "region", "value": "33.10.05", "standing": "stated"}, map[string]string{"kind": "born", "value": "1950", "standing": "stated"})
	c := srk.Open("", map[string]any{"claims": claims})
	var page domain.Page[domain.Card]
	srk.Must("desk", http.MethodPost, "/cases/search", map[string]any{"q": "Soetrimo Wirjohandojo"}, &page)
	at := slices.IndexFunc(page.Items, func(k domain.Card) bool { return k.ID == c.ID })
	if at < 0 {
		t.Fatalf("the counter finds %+v", page.Items)
	}
	if k := page.Items[at]; k.Name != "S. W." || k.Letters != "S…mo W…jo" || k.From != "Kabupaten Klaten" || k.Sex != "L" || k.Age == "" || !k.Shut {
		t.Errorf("the card is %+v", k)
	}
	var card domain.Card
	srk.Must("desk", http.MethodPost, "/cases/"+string(c.ID)+"/here", nil, &card)
	if card.Lead != c.Lead {
		t.Errorf("told was %s, who has the case is %s", card.Lead, c.Lead)
	}
	if kinds := noticed(srk, "worker", c.Number); !slices.Contains(kinds, tasklist.ToKnow+access.NoticeHere) {
		t.Errorf("on the page of the worker is %v", kinds)
	}
	srk.Close(c)
	refused(t, srk.Do("desk", http.MethodPost, "/cases/"+string(c.ID)+"/here", nil, nil), http.StatusConflict, "")
}
