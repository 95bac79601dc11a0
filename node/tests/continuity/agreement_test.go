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

// keyAnswers signs the head in anew, because the clocks jump past the end of every session.
func (w *world) keyAnswers(b *balai, x *transfer) (answers []string) {
	client := virtual.Client(w.T)
	defer client.CloseIdleConnections()
	client.Jar, _ = cookiejar.New(nil) // fails only for options
	form := url.Values{"login": {head}, "password": {nodetest.Password}, "_kembali": {"/rujukan/" + string(x.id)}}
	request, err := http.NewRequestWithContext(w.Context(), http.MethodPost, b.URL()+"/masuk", strings.NewReader(form.Encode()))
	if err != nil {
		w.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	response, err := client.Do(request)
	if err != nil {
		w.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	page, err := html.Parse(response.Body)
	if err != nil {
		w.Fatal(err)
	}
	facts := dom.WithClass(page, "keyfacts")
	if facts == nil {
		w.Fatalf("day %d: %s shows no state: %s", w.day, b.Code, dom.Text(page))
	}
	for _, answer := range dom.Elements(facts, "b")[:2] { // the third is about the file
		answers = append(answers, dom.Text(answer))
	}
	return answers
}
