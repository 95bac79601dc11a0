package browser_test

import (
	"cmp"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"path"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
)

const urlEncoded = "application/x-www-form-urlencoded"

// A formClient is a signed-in user who reads pages and sends their forms over HTTP, in virtual time.
type formClient struct {
	t    *testing.T
	at   *nodetest.Balai
	http *http.Client
}

func newFormClient(t *testing.T, at *nodetest.Balai, login string) formClient {
	c := formClient{t, at, virtual.Client(t)}
	c.http.Jar, _ = cookiejar.New(nil) // fails only for options
	c.send(http.MethodPost, "/masuk", urlEncoded, url.Values{"login": {login}, "password": {nodetest.Password}}.Encode())
	return c
}

func (c formClient) get(address string) parsedPage { return c.send(http.MethodGet, address, "", "") }

func (c formClient) send(method, address, contentType, body string) parsedPage {
	virtual.Sleep(10 * time.Millisecond)
	req, err := http.NewRequestWithContext(c.t.Context(), method, c.at.URL()+address, strings.NewReader(body))
	if err != nil {
		c.t.Fatal(err)
	}
	req.Header.Set("Content-Type", contentType)
	req.Header.Set("Accept-Encoding", "identity") // compressing costs more than rendering
	resp, err := c.http.Do(req)
	if err != nil {
		c.t.Fatal(err)
	}
	defer resp.Body.Close()
	if resp.Request.URL.Path == "/masuk" {
		c.t.Fatalf("%s %s ends at the sign-in page", method, address)
	}
	page := parsedPage{address: address, status: resp.StatusCode}
	if !strings.Contains(resp.Header.Get("Content-Type"), "html") {
		_, _ = io.Copy(io.Discard, resp.Body) // only the status of a download matters
		return page
	}
	document, err := html.Parse(resp.Body)
	if err != nil {
		c.t.Fatal(err)
	}
	if mains := dom.Elements(document, "main"); mains != nil {
		page.main = mains[0]
	}
	return page
}

// press loads a page again, and sends the form of one button. The status is 0 if the button is gone.
func (c formClient) press(address, key string) parsedPage {
	page := c.get(address)
	for _, button := range page.buttons() {
		if page.keyOf(button) != key {
			continue
		}
		form := dom.Ancestor(button, "form")
		fields := filledIn(form)
		if name := dom.Attr(button, "name"); name != "" {
			fields.Add(name, dom.Attr(button, "value"))
		}
		contentType, body := encodeForm(form, fields)
		return c.send(http.MethodPost, cmp.Or(dom.Attr(button, "formaction"), dom.Attr(form, "action"), address), contentType, body)
	}
	return parsedPage{}
}

// filledIn returns the values of a form, with the first possible answer in each empty field that looks required.
func filledIn(form *html.Node) url.Values {
	values := dom.Values(form)
	for _, control := range dom.Controls(form) {
		name, kind := dom.Attr(control, "name"), dom.Attr(control, "type")
		if values.Get(name) != "" || !looksRequired(control) {
			continue
		}
		datePart := map[string]string{".d": "2", ".m": "1", ".y": "2006"}[path.Ext(name)]
		switch {
		case kind == "radio" || control.Data == "select":
			values.Set(name, cmp.Or(dom.Choices(form, name)...))
		case kind != "" && kind != "text":
		case datePart != "":
			values.Set(name, time.Now().AddDate(0, 0, -1).Format(datePart))
		case dom.Attr(control, "inputmode") == "numeric":
			values.Set(name, "1")
		default:
			values.Set(name, "Isian untuk uji coba ini")
		}
	}
	return values
}

// looksRequired is false for a field that is marked optional, or is in a fold inside a closed fold.
func looksRequired(control *html.Node) bool {
	if inner := dom.Ancestor(control, "details"); inner != nil {
		if outer := dom.Ancestor(inner, "details"); outer != nil && !dom.HasAttr(outer, "open") {
			return false
		}
	}
	return dom.IsChoice(control) || dom.WithClass(dom.Ancestor(control, "field"), "optional") == nil
}

func encodeForm(form *html.Node, fields url.Values) (contentType, body string) {
	if dom.Attr(form, "enctype") != "multipart/form-data" {
		return urlEncoded, fields.Encode()
	}
	var text strings.Builder // writing to it cannot fail
	parts := multipart.NewWriter(&text)
	for name, values := range fields {
		for _, value := range values {
			_ = parts.WriteField(name, value)
		}
	}
	_ = parts.Close()
	return parts.FormDataContentType(), text.String()
}

// A parsedPage is the answer to a link or a form.
type parsedPage struct {
	address string
	status  int
	main    *html.Node // nil for a download
}

// refused reports whether the request failed for another reason than what was typed.
func (p parsedPage) refused() bool {
	return p.status >= http.StatusBadRequest && p.status != http.StatusUnprocessableEntity
}

func (p parsedPage) says() string {
	text := dom.Text(p.main)
	return text[max(len(text)-400, 0):]
}

// links returns the addresses on this node to which the page leads.
func (p parsedPage) links() (links []string) {
	for _, a := range dom.Elements(p.main, "a") {
		link, _, _ := strings.Cut(dom.Attr(a, "href"), "#")
		if strings.HasPrefix(link, "/") {
			links = append(links, link)
		}
	}
	return links
}

// buttons returns those that post a form.
func (p parsedPage) buttons() (buttons []*html.Node) {
	for _, button := range dom.Elements(p.main, "button") {
		form := dom.Ancestor(button, "form")
		if form != nil && dom.Attr(form, "method") == "post" && dom.Attr(button, "type") != "button" {
			buttons = append(buttons, button)
		}
	}
	return buttons
}

// keyOf identifies a button across two loads of the page.
func (p parsedPage) keyOf(button *html.Node) string {
	action := cmp.Or(dom.Attr(dom.Ancestor(button, "form"), "action"), p.address)
	return action + " " + dom.Attr(button, "name") + "=" + dom.Attr(button, "value") + " " + dom.Text(button)
}
