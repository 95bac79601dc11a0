package letter

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
)

// kindsJSON is the wording of the letters: which parts a kind has, and which
// known fact fills which place. It is data, so that an office's wording can be
// mended without touching code.
//
//go:embed kinds.json
var kindsJSON []byte

type kinds struct {
	Telling []string              `json:"telling"` // words that would betray why a letter is secret
	Cover   partTemplate          `json:"cover"`   // what the cover of a secret letter tells of the person
	Kinds   map[Kind]kindTemplate `json:"kinds"`

	Proposal kindTemplate `json:"proposal"`
}

type kindTemplate struct {
	Subject string         `json:"subject"`
	Boxes   []string       `json:"boxes"`
	Parts   []partTemplate `json:"parts"`
}

type partTemplate struct {
	Key      string        `json:"key"`
	Title    string        `json:"title"`
	Text     string        `json:"text"`
	Fact     string        `json:"fact"`     // fills the text
	List     string        `json:"list"`     // fills the rows, as many as there are
	Personal bool          `json:"personal"` // goes on the annex of a secret letter
	Rows     []rowTemplate `json:"rows"`
}

type rowTemplate struct {
	Name string `json:"name"`
	Fact string `json:"fact"`
}

var builtInKinds = sync.OnceValues(readKinds)

func readKinds() (k kinds, err error) {
	if err := json.Unmarshal(kindsJSON, &k); err != nil {
		return k, fmt.Errorf("letter: the wording: %w", err)
	}
	for _, kind := range Kinds() {
		if len(k.Kinds[kind].Parts) == 0 {
			return k, fmt.Errorf("letter: there is no wording for %s", kind)
		}
	}
	return k, nil
}

// facts are what is known and may stand in a letter, by name.
type facts struct {
	one  map[string]string
	list map[string][]Row
}

// fill writes the parts of a kind with what is known. Places of which nothing is
// known stay empty: whoever writes the letter sees that they are there.
func (t kindTemplate) fill(f facts) (parts []Part) {
	for _, p := range t.Parts {
		parts = append(parts, p.fill(f))
	}
	return parts
}

func (p partTemplate) fill(f facts) Part {
	out := Part{Key: p.Key, Title: p.Title, Text: p.Text}
	if p.Fact != "" {
		out.Text = f.one[p.Fact]
	}
	for _, r := range p.Rows {
		out.Rows = append(out.Rows, Row{Name: r.Name, Value: f.one[r.Fact]})
	}
	if p.List != "" {
		out.Rows = append(out.Rows, f.list[p.List]...)
	}
	return out
}

// coverKey names the part that only secret letters have.
const coverKey = "cover"

// arrange puts what is personal on the annex of a secret letter, with initials
// on its cover, and back onto the letter of one that is not.
func (k kinds) arrange(l *Letter, initials, number string) {
	personal := map[string]bool{}
	for _, p := range k.Kinds[l.Kind].Parts {
		personal[p.Key] = p.Personal
	}
	var parts []Part
	for i, p := range l.Parts {
		if p.Key == coverKey {
			continue
		}
		p.Annex = l.Secret() && personal[p.Key]
		parts = append(parts, p)
		if i == 0 && l.Secret() {
			cover := k.Cover.fill(facts{one: map[string]string{"initials": initials, "number": number}})
			cover.Key = coverKey
			parts = append(parts, cover)
		}
	}
	l.Parts = parts
}

// withoutEmptyParts leaves out what stayed empty when a letter is signed.
func withoutEmptyParts(parts []Part) (out []Part) {
	for _, p := range parts {
		p.Rows = slices.DeleteFunc(slices.Clone(p.Rows), func(r Row) bool { return strings.TrimSpace(r.Value) == "" })
		if len(p.Rows) > 0 || strings.TrimSpace(p.Text) != "" {
			out = append(out, p)
		}
	}
	return out
}
