package importexport

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/refdata"
)

// A Choice is one code of a list that cells may name.
type Choice struct {
	Code  string
	Name  domain.Label
	list  string
	words []string
}

// In import_words, a row without a name only adds words. Its code may be several joined by +, or - for none.
var wordRows = refdata.Of("import_words", func(r refdata.Row) Choice {
	return Choice{r["code"], domain.Label{ID: r["id"], EN: r["en"]}, r["list"], strings.Split(r["words"], "|")}
})

var allChoices = sync.OnceValue(func() []Choice {
	var all []Choice
	for _, c := range domain.Categories() {
		all = append(all, Choice{c.Code, c.Name, "ppks", []string{strings.TrimPrefix(c.Code, "0")}})
	}
	for _, c := range wordRows() {
		if cluster, ok := domain.ClusterOf(c.Code); ok && c.list == "cluster" {
			c.Name = cluster.Name
		}
		all = append(all, c)
	}
	return all
})

// Choices returns what a word of a list can be taught to mean.
func Choices(list string) (out []Choice) {
	for _, c := range allChoices() {
		if c.list == list && c.Name.ID != "" {
			out = append(out, c)
		}
	}
	return out
}

// codeName returns what people call a code, or the code if it has no name.
func codeName(list, code string, l domain.Language) string {
	if name, ok := codeNames()[[2]string{list, code}]; ok {
		return name.In(l)
	}
	return code
}

var codeNames = sync.OnceValue(func() map[[2]string]domain.Label {
	names := map[[2]string]domain.Label{}
	for _, c := range slices.Backward(allChoices()) {
		if c.Name.ID != "" {
			names[[2]string{c.list, c.Code}] = c.Name
		}
	}
	return names
})

// builtInWords has the codes of each list by folded phrase.
var builtInWords = sync.OnceValue(func() map[string]map[string][]string {
	all := map[string]map[string][]string{}
	for _, c := range allChoices() {
		if all[c.list] == nil {
			all[c.list] = map[string][]string{}
		}
		codes := strings.Split(c.Code, "+")
		if c.Code == "-" {
			codes = []string{}
		}
		for _, phrase := range append([]string{c.Code, c.Name.ID, c.Name.EN}, c.words...) {
			if key := foldKey(phrase); key != "" {
				all[c.list][key] = codes
			}
		}
	}
	return all
})

// ClusterNames are the clusters in force on the day of at, by code and name.
func ClusterNames(at time.Time) (all []string) {
	for _, c := range domain.Clusters(at) {
		all = append(all, c.Code+" "+c.Name.ID)
	}
	return all
}

var (
	connectives = strings.Fields("dan and serta dengan disabilitas penyandang tahap akibat ringan sedang berat")
	negations   = strings.Fields("bukan non tidak belum negatif")
)

// formCode is how public forms number a disability: "03. Tuna rungu", "Grahita Sedang (C1)".
var formCode = regexp.MustCompile(`^\d{1,2}\. |\([A-Q]1?\)$`)

const longestPhrase = 12 // words

// matchWords finds the longest known phrases in a cell, and reports whether they are all of it.
func matchWords(list, cell string) (codes []string, whole bool) {
	if list == "ragam" {
		cell = formCode.ReplaceAllString(cell, "")
	}
	known, words := builtInWords()[list], foldWords(cell)
	var numbered []string
	whole, matched := true, false
	for len(words) > 0 {
		n := min(len(words), longestPhrase)
		if len(words) > 1 && domain.IsDigits(words[0]+words[1]) { // "1, 2" is not 12
			n = 1
		}
		for n > 0 && known[strings.Join(words[:n], "")] == nil {
			n--
		}
		switch phrase := strings.Join(words[:n], ""); {
		case domain.IsDigits(phrase):
			numbered = append(numbered, known[phrase]...)
		case n == 0 && slices.Contains(negations, words[0]), len(words) > 1 && slices.Contains(negations, phrase):
			return codes, false
		case n == 0:
			whole = whole && slices.Contains(connectives, words[0])
		}
		for _, code := range known[strings.Join(words[:n], "")] {
			if !slices.Contains(codes, code) {
				codes = append(codes, code)
			}
		}
		words, matched = words[max(n, 1):], matched || n > 0
	}
	// Beside words, a number is a code only in a list such as "5; Anak telantar": "3. Pengemis" is another numbering.
	if len(numbered) > 0 && hasLetter(cell) && (!whole || len(codes) > len(numbered) && !strings.ContainsAny(cell, ";,/")) {
		return slices.DeleteFunc(codes, func(c string) bool { return slices.Contains(numbered, c) }), false
	}
	return codes, whole && matched
}

// codes reads a cell that may name several things of a list. What is not understood stays as a note and a mark.
func (r *rowReader) codes(list, cell string) []string {
	codes, whole := matchWords(list, cell)
	if !whole {
		if code := r.taughtCode(list, cell); code != "" && !slices.Contains(codes, code) {
			codes = append(codes, code)
		}
	}
	if list == "ragam" && len(codes) > 0 && foldKey(cell) != strings.Join(codes, "") { // "Polio" says more than "fisik"
		r.keepAsNote()
	}
	return codes
}

// oneCode reads a cell that names one thing of a list, or returns "".
func (r *rowReader) oneCode(list, cell string) string {
	if codes, whole := matchWords(list, cell); cell == "" || whole && len(codes) <= 1 {
		return strings.Join(codes, "")
	}
	return r.taughtCode(list, cell)
}

func (r *rowReader) taughtCode(list, cell string) string {
	w := WordMeaning{List: list, Word: oneLine(cell), Column: r.column}
	w.Code = r.taught[w.key()]
	r.unlisted = append(r.unlisted, w)
	r.keepAsNote()
	switch {
	case w.Code != "":
	case list == "sex":
		r.doubt("is not L or P")
	case list == "ppks":
		r.doubt("%s", noCategory(w.Word))
	default:
		r.doubt("has a word that is in no list")
	}
	return w.Code
}

// noCategory names the categories that a word may have meant, or where all of them stand.
func noCategory(word string) string {
	var all, near []string
	for _, c := range domain.Categories() {
		all = append(all, c.Name.ID)
	}
	for _, name := range domain.Nearest(word, all) {
		near = append(near, builtInWords()["ppks"][foldKey(name)][0]+" "+name)
	}
	if len(near) == 0 {
		return "is no category of the 26: write 01 to 26, as on the form for a new case"
	}
	return "is no category of the 26; perhaps: " + strings.Join(near, ", ")
}
