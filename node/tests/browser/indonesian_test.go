package browser_test

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"

	"serasi/testdata/sourcefiles"
)

// english returns the words that only the English texts of the program have.
var english = sync.OnceValue(func() map[string]bool {
	theirs, ours := map[string]bool{}, map[string]bool{}
	into := func(words map[string]bool, text string) {
		for _, w := range lowerWord.FindAllString(strings.ToLower(hole.ReplaceAllString(text, " ")), -1) {
			words[w] = true
		}
	}
	for lang, words := range map[string]map[string]bool{"en": theirs, "id": ours} {
		for _, texts := range catalogue(&testing.T{}, lang) {
			for _, text := range texts {
				into(words, text)
			}
		}
	}
	for _, file := range sourcefiles.Matching(&testing.T{}, "../../domain/say/*.json") {
		var said map[string]string
		if b, err := os.ReadFile(file); err == nil && json.Unmarshal(b, &said) == nil {
			for en, id := range said {
				into(theirs, en)
				into(ours, id)
			}
		}
	}
	for w := range theirs {
		if ours[w] || len(w) < 4 || official[w] {
			delete(theirs, w)
		}
	}
	return theirs
})

// official are English words in the Indonesian rules and lists of services.
var official = map[string]bool{"trafficking": true, "foster": true, "care": true}

var (
	lowerWord = regexp.MustCompile(`[a-z]+`)
	wholeWord = regexp.MustCompile(`[\pL\pN]+`)
	// rawValue is a day, a code or a name as the program writes it for itself.
	rawValue = regexp.MustCompile(`\b\d{4}-\d\d-\d\d\b|\b[a-z]{3,}[.:_][a-z]+\b`)
	fileName = regexp.MustCompile(`\b[a-z]+\.(csv|xlsx)\b`)
	// apiName is an address of the partners' API, or the field that connectProgram leaves out. Their programmer needs both as they are.
	apiName = regexp.MustCompile(`(?m)/partner/v1/\S+| · need$`)
)

// inIndonesian fails if a page says a word of the code, or of English.
func (p *tab) inIndonesian() {
	p.t.Helper()
	var text string
	p.must(`(() => { // not what is in another language or for a technician, what somebody typed or would type, and the accounts of this test
		const skip = '[lang=en], #laporan, textarea, kbd, code, .hint, .who, nav';
		const walk = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), said = [];
		while (walk.nextNode()) if (!walk.currentNode.parentElement.closest(skip + ', script, noscript, style')) said.push(walk.currentNode.data);
		return said.join('\n').replace(/Uji \w+|\b(worker|desk|head|dpo|admin|nurse)\b/g, ''); })()`, &text)
	if strings.HasSuffix(p.where(), "/aplikasi") {
		text = apiName.ReplaceAllString(text, "")
	}
	for line := range strings.Lines(text) {
		if raw := rawValue.FindString(fileName.ReplaceAllString(line, "")); raw != "" {
			p.t.Errorf("%s says %q in %q", p.where(), raw, strings.TrimSpace(line))
		}
		for _, w := range wholeWord.FindAllString(line, -1) {
			if english()[w] { // a name has a capital letter
				p.t.Errorf("%s says %q in %q", p.where(), w, strings.TrimSpace(line))
			}
		}
	}
}

var underCase = regexp.MustCompile(`^/kasus/[0-9a-f]{32}(/|$)`)

// saysWhose fails if a page about a case does not say under its heading whose it is:
// a name, a number, and an age if it is known.
func (p *tab) saysWhose() {
	p.t.Helper()
	at := p.where()
	if !underCase.MatchString(at) || p.isError() || strings.HasSuffix(at, "/darurat") || strings.HasSuffix(at, "/privasi") || strings.HasSuffix(at, "/piket") {
		return // the last three are for those who may not read the case
	}
	var whose string
	p.must("[...document.querySelectorAll('main h1, main .whose')].map(e => e.innerText).join(' · ')", &whose)
	if !strings.Contains(whose, "Contoh") || !caseNumber.MatchString(whose) {
		p.t.Errorf("%s does not say whose case it is, only %q", p.where(), whose)
	}
}

var caseNumber = regexp.MustCompile(`[A-Z]{3}-\d{4}-\d{5}`)
