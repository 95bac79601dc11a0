package medicines_test

import (
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"

	"golang.org/x/net/html"

	"serasi/node/nodetest"
	"serasi/node/nodetest/dom"
	"serasi/node/nodetest/virtual"
)

// A browser is signed in at the balai of a resident, and has no script.
type browser struct {
	r    resident
	http *http.Client
	at   string
	page *html.Node // the element main
}

func (r resident) browser(login string) *browser {
	b := &browser{r: r, http: virtual.Client(r.t)}
	b.http.Jar, _ = cookiejar.New(nil) // fails only for options
	b.open("/masuk").send("login", login, "password", nodetest.Password)
	return b
}

func (b *browser) show(resp *http.Response, err error) *browser {
	b.r.t.Helper()
	if err != nil {
		b.r.t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	document, err := html.Parse(resp.Body)
	if err != nil {
		b.r.t.Fatal(err)
	}
	b.at, b.page = resp.Request.URL.String(), dom.Elements(document, "main")[0]
	return b
}

func (b *browser) open(path string) *browser { return b.show(b.http.Get(b.r.URL() + path)) }

// follow presses the link whose text begins with a label.
func (b *browser) follow(label string) *browser {
	b.r.t.Helper()
	for _, link := range dom.Elements(b.page, "a") {
		if strings.HasPrefix(dom.Text(link), label) {
			return b.open(dom.Attr(link, "href"))
		}
	}
	b.r.t.Fatalf("no link %q in: %s", label, dom.Text(b.page))
	return nil
}

// send fills pairs of names and values into the form that has the first name.
func (b *browser) send(pairs ...string) *browser {
	b.r.t.Helper()
	for _, control := range dom.Elements(b.page, "input") {
		if dom.Attr(control, "name") == pairs[0] {
			return b.post(dom.Values(dom.Ancestor(control, "form")), pairs)
		}
	}
	b.r.t.Fatalf("no field %q in: %s", pairs[0], dom.Text(b.page))
	return nil
}

func (b *browser) post(fields url.Values, pairs []string) *browser {
	for ; len(pairs) > 0; pairs = pairs[2:] {
		fields.Set(pairs[0], pairs[1])
	}
	req, err := http.NewRequestWithContext(b.r.t.Context(), http.MethodPost, b.at, strings.NewReader(fields.Encode()))
	if err != nil {
		b.r.t.Fatal(err)
	}
	req.Header = http.Header{"Referer": {b.at}, "Content-Type": {"application/x-www-form-urlencoded"}}
	return b.show(b.http.Do(req))
}

// says wants each text on the page, or its absence if it begins with "!".
func (b *browser) says(texts ...string) *browser {
	b.r.t.Helper()
	page := dom.Text(b.page)
	for _, text := range texts {
		if words, unwanted := strings.CutPrefix(text, "!"); strings.Contains(page, words) == unwanted {
			b.r.t.Errorf("want %q in: %s", text, page)
		}
	}
	return b
}
