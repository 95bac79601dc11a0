package main

import (
	"errors"
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"strings"
	"testing"
)

var (
	linkOfCase = regexp.MustCompile(`href="(/kasus/[0-9a-f]{32})"`)
	storyList  = regexp.MustCompile(`(?s)<ol class="story">.*?</ol>`)
	headline   = regexp.MustCompile(`(?s)<b>(.*?)</b>`)
	anyTag     = regexp.MustCompile(`<[^>]*>`)
	// The code of a balai outside the number of a case or letter, of a form, of a component, or the id of a text.
	codeInStory = regexp.MustCompile(`[ (](SRK|MGL|GWA|BTR|BKS|F\d|K[1-7][abc]?)[ ).,:]|\b[a-z]+\.[a-z]+\.[a-z]+`)
)

// readStories reads the history of the cases of each balai as its supervisor. It travels with
// the case, so no line of it may say "here".
func readStories(t *testing.T, f demoFile) {
	t.Helper()
	told := 0
	for _, n := range f.Nodes {
		open := browseAs(t, n.URL, "supervisor", f.Password)
		seen := map[string]bool{}
		for _, link := range linkOfCase.FindAllStringSubmatch(open("/kasus?semua=1"), -1) {
			if seen[link[1]] {
				continue
			}
			seen[link[1]] = true
			history := storyList.FindString(open(link[1] + "?jenis=&semua=1"))
			text := html.UnescapeString(anyTag.ReplaceAllString(history, " "))
			for _, at := range codeInStory.FindAllStringIndex(text, -1) {
				t.Errorf("%s%s has a code: …%s", n.URL, link[1], text[max(at[0]-80, 0):at[1]])
			}
			for _, line := range headline.FindAllStringSubmatch(history, -1) {
				if told++; strings.Contains(line[1], "di sini") {
					t.Errorf("%s%s: %s", n.URL, link[1], line[1])
				}
			}
		}
	}
	if told < 200 {
		t.Errorf("only %d things happened in all cases", told)
	}
}

// browseAs signs in and returns a function that gives the page at a path.
func browseAs(t *testing.T, home, login, password string) func(path string) string {
	t.Helper()
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	b := &http.Client{Jar: jar, Transport: &http.Transport{DisableKeepAlives: true}}
	ask := func(method, path string, form url.Values) string {
		req, err := http.NewRequestWithContext(t.Context(), method, home+path, strings.NewReader(form.Encode()))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		req.Header.Set("Referer", home+path)
		resp, err := b.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(resp.Body)
		if err := errors.Join(err, resp.Body.Close()); err != nil || resp.StatusCode >= http.StatusInternalServerError {
			t.Errorf("%s: %d, %v", path, resp.StatusCode, err)
		}
		return string(body)
	}
	ask(http.MethodPost, "/masuk", url.Values{"login": {login}, "password": {password}})
	return func(path string) string { return ask(http.MethodGet, path, nil) }
}
