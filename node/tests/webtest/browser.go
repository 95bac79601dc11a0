package webtest

import (
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"serasi/node/domain"
)

func (w *World) SeeNone(a Answer, texts ...string) {
	w.T.Helper()
	for _, text := range texts {
		if a.Has(text) {
			w.T.Errorf("%s shows %q", a.Request.URL.Path, text)
		}
	}
}

// SaveUnchanged sends the text fields of a page back as it shows them, and the given choices.
func (w *World) SaveUnchanged(path string, pairs ...string) {
	for _, input := range regexp.MustCompile(`<input [^>]*>`).FindAllString(Between(w.Get(path).HTML, "<main", "</main>"), -1) {
		field := regexp.MustCompile(` name="([^"]*)".* value="([^"]*)"`).FindStringSubmatch(input)
		if field != nil && !strings.Contains(input, "checkbox") {
			pairs = append(pairs, field[1], html.UnescapeString(field[2]))
		}
	}
	w.Post(path, pairs...)
}

var rowTitle = regexp.MustCompile(`<h3>\s*(?:<a [^>]*>)?\s*([^<]+)`)

// Rows are the titles of the lines of a page, from the top.
func (a Answer) Rows() (titles []string) {
	for _, m := range rowTitle.FindAllStringSubmatch(a.HTML, -1) {
		titles = append(titles, strings.TrimSpace(m[1]))
	}
	return titles
}

// Menu returns the labels of the top line on a wide screen, and those under the name.
func (w *World) Menu(path string) (top, own []string) {
	line, folded, _ := strings.Cut(Between(w.Get(path).HTML, "<nav", "</nav>"), "<details")
	labels := func(html string) (all []string) {
		html = regexp.MustCompile(`<li class="hp">.*?</li>`).ReplaceAllString(html, "")
		for _, m := range regexp.MustCompile(`<(?:a|button) ([^>]*)>([^<]*)`).FindAllStringSubmatch(html, -1) {
			label := strings.TrimSpace(m[2])
			if strings.Contains(m[1], "aria-current") {
				label = "*" + label
			}
			all = append(all, label)
		}
		return all
	}
	return labels(line), labels(folded)
}

func (w *World) SeeMenu(who domain.Actor, path, want string) {
	w.T.Helper()
	w.Become(who)
	if top, _ := w.Menu(path); strings.Join(top, ", ") != want {
		w.T.Errorf("%s at %s: %q, want %s", who.Roles, path, top, want)
	}
}

// Filled is a form of a page as a browser sends it: with its number.
func (a Answer) Filled(t *testing.T, pairs ...string) url.Values {
	t.Helper()
	main := a.HTML[strings.Index(a.HTML, "<main"):]
	number := Between(main, `name="_nomor" value="`, `"`)
	if number == "" {
		t.Fatalf("the form of %s has no number", a.Request.URL)
	}
	fields := url.Values{"_nomor": {number}}
	for i := 0; i+1 < len(pairs); i += 2 {
		fields.Add(pairs[i], pairs[i+1])
	}
	return fields
}

func (w *careWorld) Notes() int {
	w.T.Helper()
	page, err := w.Cases.Notes(w.T.Context(), Ani, w.C.ID, "", 100)
	if err != nil {
		w.T.Fatal(err)
	}
	return len(page.Items)
}

func Between(s, from, to string) string {
	_, s, _ = strings.Cut(s, from)
	s, _, _ = strings.Cut(s, to)
	return s
}

// LinkUnder returns the address of the first record that a list leads to.
func (w *World) LinkUnder(list string) string {
	return regexp.MustCompile(list + `/[0-9a-f]{32}`).FindString(w.Get(list).HTML)
}

// PostOrder sends the form of a medicine, and then saves it as its preview shows it.
func (w *World) PostOrder(path string, pairs ...string) Answer {
	_, field, _ := strings.Cut(w.Post(path, pairs...).HTML, `name="dilihat" value="`)
	previewed, _, _ := strings.Cut(field, `"`)
	return w.Post(path, append([]string{"dilihat", previewed}, pairs...)...)
}
