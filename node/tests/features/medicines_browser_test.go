package features_test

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

// A browser is signed in at the balai of a resident, and has no script.
type browser struct {
	r    resident
	http *http.Client
	at   string
	page *html.Node // the element main

	clicks int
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
			b.clicks++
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
			return b.post(b.at, dom.Values(dom.Ancestor(control, "form")), pairs)
		}
	}
	b.r.t.Fatalf("no field %q in: %s", pairs[0], dom.Text(b.page))
	return nil
}

// buttons returns those whose text begins with one of the labels.
func (b *browser) buttons(labels ...string) []*html.Node {
	return slices.DeleteFunc(dom.Elements(b.page, "button"), func(button *html.Node) bool {
		return !slices.ContainsFunc(labels, func(label string) bool { return strings.HasPrefix(dom.Text(button), label) })
	})
}

// press fills pairs into the form of the first button with a label, and sends it. Each choice counts as a click.
func (b *browser) press(label string, pairs ...string) *browser {
	b.r.t.Helper()
	found := b.buttons(label)
	if len(found) == 0 {
		b.r.t.Fatalf("no button %q in: %s", label, dom.Text(b.page))
	}
	return b.pressButton(found[0], pairs...)
}

func (b *browser) pressButton(button *html.Node, pairs ...string) *browser {
	form := dom.Ancestor(button, "form")
	fields := dom.Values(form)
	for pair := range slices.Chunk(pairs, 2) {
		if len(dom.Choices(form, pair[0])) > 0 && fields.Get(pair[0]) != pair[1] {
			b.clicks++
		}
	}
	if name := dom.Attr(button, "name"); name != "" {
		fields.Set(name, dom.Attr(button, "value"))
	}
	b.clicks++
	to := b.at
	if action := dom.Attr(form, "action"); strings.HasPrefix(action, "/") {
		to = b.r.URL() + action
	}
	return b.post(to, fields, pairs)
}

// inputs returns the fields whose name begins with a prefix.
func (b *browser) inputs(prefix string) []*html.Node {
	return slices.DeleteFunc(dom.Elements(b.page, "input"), func(n *html.Node) bool { return !strings.HasPrefix(dom.Attr(n, "name"), prefix) })
}

// tickAll ticks each box of a name, and returns their values.
func (b *browser) tickAll(name string) (values []string) {
	for _, box := range slices.DeleteFunc(b.inputs(name), func(n *html.Node) bool { return !dom.IsChoice(n) }) {
		box.Attr = append(box.Attr, html.Attribute{Key: "checked"})
		values = append(values, dom.Attr(box, "value"))
	}
	return values
}

func (b *browser) has(text string) bool { return strings.Contains(dom.Text(b.page), text) }

func (b *browser) post(to string, fields url.Values, pairs []string) *browser {
	for ; len(pairs) > 0; pairs = pairs[2:] {
		fields.Set(pairs[0], pairs[1])
	}
	req, err := http.NewRequestWithContext(b.r.t.Context(), http.MethodPost, to, strings.NewReader(fields.Encode()))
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
