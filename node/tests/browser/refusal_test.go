package browser_test

import (
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
)

var (
	anyLink = regexp.MustCompile(`(?:href|action|formaction)="([^"]*)"`)
	anyForm = regexp.MustCompile(`(?s)<form([^>]*method="post"[^>]*)>(.*?)</form>`)
	sends   = regexp.MustCompile(`<(?:button type="submit"|input type="hidden")[^>]*>`)
	part    = regexp.MustCompile(`(action|type|name|value)="([^"]*)"`)
	anyID   = regexp.MustCompile(`[0-9a-f]{32}`)
)

// alike is how many pages of one kind are looked at.
const alike = 4

// ledIntoNoRefusal walks as each role through all pages that its own pages lead to, and
// opens the address of each form, too: whoever follows a link or comes back to a form is
// never told that they may not.
func (w *world) ledIntoNoRefusal(t *testing.T) {
	w.srk.Hire("auditor", domain.Auditor, "read")
	logins := []string{"desk", "worker"}
	if proof {
		logins = append(logins, "supervisor", "head", "dpo", "auditor", "admin")
	}
	for _, login := range logins {
		jar, err := cookiejar.New(nil)
		if err != nil {
			t.Fatal(err)
		}
		c := &http.Client{Jar: jar}
		defer c.CloseIdleConnections()
		resp, err := c.PostForm(w.srk.URL()+"/masuk", url.Values{"login": {login}, "password": {nodetest.Password}})
		if err != nil {
			t.Fatal(err)
		}
		_ = resp.Body.Close()
		from, kinds := map[string]string{"/": ""}, map[string]int{}
		for todo := []string{"/"}; len(todo) > 0; todo = todo[1:] {
			resp, err := c.Get(w.srk.URL() + todo[0])
			if err != nil {
				t.Fatal(err)
			}
			page, err := io.ReadAll(resp.Body)
			_ = resp.Body.Close()
			if err != nil {
				t.Fatal(err)
			}
			if resp.StatusCode == http.StatusForbidden || resp.StatusCode >= http.StatusInternalServerError {
				t.Errorf("%s leads the %s to %s: %d", from[todo[0]], login, todo[0], resp.StatusCode)
			}
			if !strings.HasPrefix(resp.Header.Get("Content-Type"), "text/html") || resp.StatusCode != http.StatusOK {
				continue
			}
			if login == "desk" {
				w.pressAll(t, c, resp.Request.URL, string(page), kinds)
			}
			for _, m := range anyLink.FindAllStringSubmatch(string(page), -1) {
				to, err := resp.Request.URL.Parse(html.UnescapeString(m[1]))
				if err != nil || to.Host != resp.Request.URL.Host || strings.HasPrefix(to.Path, "/aset/") {
					continue
				}
				next, kind := to.RequestURI(), anyID.ReplaceAllString(to.Path, "*")
				if _, known := from[next]; !known && kinds[kind] < alike {
					from[next] = todo[0]
					kinds[kind]++
					todo = append(todo, next)
				}
			}
		}
		if len(kinds) < 15 {
			t.Errorf("the %s saw %d kinds of pages only", login, len(kinds))
		}
	}
}

// pressAll sends each form of a page as it stands, by each of its buttons, but for those
// of the account.
func (w *world) pressAll(t *testing.T, c *http.Client, at *url.URL, page string, kinds map[string]int) {
	t.Helper()
	parts := func(tag string) map[string]string {
		all := map[string]string{}
		for _, m := range part.FindAllStringSubmatch(tag, -1) {
			all[m[1]] = html.UnescapeString(m[2])
		}
		return all
	}
	for _, form := range anyForm.FindAllStringSubmatch(page, -1) {
		to, err := at.Parse(parts(form[1])["action"])
		if err != nil || strings.HasPrefix(to.Path, "/keluar") || strings.HasPrefix(to.Path, "/akun") || strings.HasPrefix(to.Path, "/tampilan") {
			continue
		}
		fields, buttons := url.Values{}, []map[string]string{}
		for _, tag := range sends.FindAllString(form[2], -1) {
			if p := parts(tag); p["type"] == "hidden" {
				fields.Add(p["name"], p["value"])
			} else {
				buttons = append(buttons, p)
			}
		}
		for _, b := range buttons {
			kind := "press " + to.Path + " " + b["name"]
			if fields.Has("sini") { // a form of one button says in a hidden field what it does
				kind += "sini"
			}
			if kinds[kind]++; kinds[kind] > 1 {
				continue
			}
			sent := url.Values{b["name"]: {b["value"]}}
			for name, values := range fields {
				sent[name] = append(sent[name], values...)
			}
			resp, err := c.PostForm(to.String(), sent)
			if err != nil {
				t.Fatal(err)
			}
			_ = resp.Body.Close()
			if resp.StatusCode == http.StatusForbidden || resp.StatusCode >= http.StatusInternalServerError {
				t.Errorf("a button of %s, %s=%s: %d", at.Path, b["name"], b["value"], resp.StatusCode)
			}
		}
	}
	if at.Path == "/kasus" && kinds["press /kasus/baru sini"] == 0 {
		t.Errorf("nobody in the list of the counter can be announced: %v", kinds)
	}
}
