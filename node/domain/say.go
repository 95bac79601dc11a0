package domain

import (
	"cmp"
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// The program has three ways to say something in Indonesian, and each fits its place.
// Pages look up a text by its id in a catalogue (node/web/i18n). Errors, faults and
// warnings are written in English where they arise, and this file translates them by the
// tables in say/: the English sentence is the key, so change both together. The command
// line (cmd/serasi) keeps both languages as a pair in the code, beside the flag or the
// output that they describe.
//
// When you reword a text that nodes store or send to each other, such as the title of a health
// finding, keep its old line in say/released.json.

// Language is a language of the user interface.
type Language string

// The languages.
const (
	Indonesian Language = "id"
	English    Language = "en"
)

// Say returns the kind of an error and what a person may read of it, in l. A
// text that no table knows is said in English: better than nothing, and a test
// finds it.
func Say(l Language, err error) (ErrorKind, string) {
	kind, words := Explain(err)
	return kind, l.Words(words)
}

// SayFieldErrors returns the faulty fields that err names, in l.
func SayFieldErrors(l Language, err error) []FieldError {
	faults := slices.Clone(FieldErrors(err))
	for i, f := range faults {
		faults[i].Words = l.Words(f.Words)
	}
	return faults
}

// Words translates an English sentence into l. It is also for the words of warnings and of what
// waits.
func (l Language) Words(english string) string {
	if l.Base() != Indonesian || english == "" {
		return english
	}
	t := sayings()
	if s, ok := t.whole[english]; ok {
		return l.NameUnit(s)
	}
	for _, p := range t.patterns {
		if said, ok := p.say(l, english); ok {
			return said
		}
	}
	return english
}

//go:embed say/*.json
var sayFiles embed.FS

// A saying is the translation of one format string. It applies to an English text that fits its
// pattern; the values in that text are translated too.
type saying struct {
	prefix  string
	longest string // of its fixed parts; looking for it is much cheaper than the pattern
	pattern *regexp.Regexp
	format  string
}

func (s saying) say(l Language, english string) (string, bool) {
	if !strings.HasPrefix(english, s.prefix) || !strings.Contains(english, s.longest) {
		return "", false
	}
	values := s.pattern.FindStringSubmatch(english)
	if values == nil {
		return "", false
	}
	args := make([]any, 0, len(values))
	for _, v := range values[1:] {
		args = append(args, l.Words(v))
	}
	return fmt.Sprintf(l.NameUnit(s.format), args...), true
}

type sayingTable struct {
	whole    map[string]string
	patterns []saying // the longest first
}

var sayings = sync.OnceValue(readSayings)

var verb = regexp.MustCompile(`%(\[\d+\])?[a-zA-Z]`)

// readSayings reads all tables. They are part of the program: a broken one is a
// fault of ours that the first test finds.
func readSayings() sayingTable {
	t := sayingTable{whole: map[string]string{}}
	files, err := fs.Glob(sayFiles, "say/*.json")
	if err != nil {
		panic(err)
	}
	for _, name := range files {
		raw, err := sayFiles.ReadFile(name)
		if err != nil {
			panic(err)
		}
		var table map[string]string
		if err := json.Unmarshal(raw, &table); err != nil {
			panic(fmt.Errorf("%s: %w", name, err))
		}
		for english, said := range table {
			if verb.MatchString(english) {
				t.patterns = append(t.patterns, newSaying(english, said))
			} else {
				t.whole[english] = said
			}
		}
	}
	slices.SortFunc(t.patterns, func(a, b saying) int {
		return cmp.Or(cmp.Compare(len(b.pattern.String()), len(a.pattern.String())), cmp.Compare(a.pattern.String(), b.pattern.String()))
	})
	return t
}

func newSaying(english, said string) saying {
	at := verb.FindStringIndex(english)
	s := saying{prefix: strings.ReplaceAll(english[:at[0]], "%%", "%"), format: verb.ReplaceAllString(said, "%${1}s")}
	literals := verb.Split(english, -1)
	for i, part := range literals {
		part = strings.ReplaceAll(part, "%%", "%")
		if len(part) > len(s.longest) {
			s.longest = part
		}
		literals[i] = regexp.QuoteMeta(part)
	}
	s.pattern = regexp.MustCompile(`(?s)^` + strings.Join(literals, `(.+?)`) + `$`)
	return s
}

// A Label is one text in both languages.
type Label struct {
	ID string `json:"id"`
	EN string `json:"en"`
}

// In returns the text in l.
func (l Label) In(lang Language) string {
	if lang == English {
		return l.EN
	}
	return l.ID
}
