package continuity

import (
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
)

const pagesCompared = "the pages of a transfer are compared"

// checkAgreement demands that the transfer's page says the same at both balai about where the person is, and who is responsible.
func (w *world) checkAgreement(p *person, x *transfer) {
	from, to := w.keyAnswers(x.from, x), w.keyAnswers(x.to, x)
	w.counts[pagesCompared]++
	if !slices.Equal(from, to) {
		w.breach(p, "%s says %q, and %s says %q", x.from.Code, from, x.to.Code, to)
	}
}

func (w *world) keyAnswers(b *balai, x *transfer) (answers []string) {
	browser := w.signIn(b, head)
	defer browser.CloseIdleConnections()
	page := w.open(browser, b, "/rujukan/"+string(x.id))
	facts := dom.WithClass(page, "keyfacts")
	if facts == nil {
		w.Fatalf("day %d: %s shows no state: %s", w.day, b.Code, dom.Text(page))
	}
	for _, answer := range dom.Elements(facts, "b")[:2] { // the third is about the file
		answers = append(answers, dom.Text(answer))
	}
	return answers
}

// signIn signs a user in anew, because the clocks jump past the end of every session.
func (w *world) signIn(b *balai, login string) *http.Client {
	browser := virtual.Client(w.T)
	browser.Jar, _ = cookiejar.New(nil) // fails only for options
	form := url.Values{"login": {login}, "password": {nodetest.Password}, "_kembali": {"/bantuan"}}
	w.fetch(browser, http.MethodPost, b.URL()+"/masuk", form.Encode())
	return browser
}

func (w *world) open(browser *http.Client, b *balai, path string) *html.Node {
	return w.fetch(browser, http.MethodGet, b.URL()+path, "")
}

func (w *world) fetch(browser *http.Client, method, address, form string) *html.Node {
	request, err := http.NewRequestWithContext(w.Context(), method, address, strings.NewReader(form))
	if err != nil {
		w.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	response, err := browser.Do(request)
	if err != nil {
		w.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	page, err := html.Parse(response.Body)
	if err != nil {
		w.Fatal(err)
	}
	if response.StatusCode != http.StatusOK {
		w.Fatalf("day %d, %s: %s: %s", w.day, address, response.Status, dom.Text(page))
	}
	return page
}
