package browser_test

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"serasi/testdata/sourcefiles"
)

// catalogue holds the texts of the screens by their ids, in the forms of one and of
// many.
func catalogue(t testing.TB, lang string) map[string][]string {
	t.Helper()
	files := sourcefiles.Matching(t, "../../web/i18n/catalogue/*."+lang+".json")
	all := map[string][]string{}
	for _, file := range files {
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		var texts map[string]any
		if err := json.Unmarshal(b, &texts); err != nil {
			t.Fatal(file, err)
		}
		for id, text := range texts {
			switch text := text.(type) {
			case string:
				all[id] = []string{text}
			case map[string]any:
				for _, form := range text {
					all[id] = append(all[id], form.(string))
				}
			}
		}
	}
	return all
}

var catalogues struct {
	sync.Once
	id, en map[string][]string
}

// hole is what is filled in later.
var hole = regexp.MustCompile(`\{\{.*?\}\}`)

// inEnglish returns what an English page may say where an Indonesian one says these
// words: a part of each text between its holes. None means that the words are not
// ours, but somebody's who wrote them.
func inEnglish(t testing.TB, words string) (all []string) {
	t.Helper()
	catalogues.Do(func() { catalogues.id, catalogues.en = catalogue(t, "id"), catalogue(t, "en") })
	for id, texts := range catalogues.id {
		if !slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, words) }) {
			continue
		}
		for _, text := range catalogues.en[id] {
			parts := hole.Split(text, -1)
			all = append(all, strings.TrimSpace(slices.MaxFunc(parts, func(a, b string) int { return len(a) - len(b) })))
		}
	}
	return all
}

// seeInEnglish is see on an English page, for words as the Indonesian one has them.
func (p *tab) seeInEnglish(words string) {
	p.t.Helper()
	text, want := p.text(), inEnglish(p.t, words)
	if len(want) > 0 && !strings.Contains(text, words) && // a number, or a name, is the same in both
		!slices.ContainsFunc(want, func(w string) bool { return strings.Contains(text, w) }) {
		p.t.Errorf("%s does not say what %q is in English, %q; it says:\n%s", p.where(), words, want, text)
	}
}

// clickText is click for a row of TestEveryPage, which runs in both languages. It takes the id of a text.
func (p *tab) clickText(id string) {
	p.t.Helper()
	var lang string
	p.must("document.documentElement.lang", &lang)
	texts := catalogue(p.t, lang)[id]
	if len(texts) != 1 {
		p.t.Fatalf("the catalogue has %d texts for %s", len(texts), id)
	}
	p.click(texts[0])
}
