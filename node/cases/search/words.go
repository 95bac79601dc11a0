package search

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// A name is one name as matching sees it: plain words, in the order written.
type name struct {
	own    []string
	father []string // after bin, binti, anak dari
	baby   bool     // By., Bayi, Janin
}

const (
	babyWord     = "bayi"
	muhammadWord = "muhamad"
	maxWords     = 24  // of one name; what comes after is not a name
	maxName      = 500 // bytes
)

// parse reads the names in text: one, or several if it holds an alias. It never
// fails; text without a name gives none.
func parse(text string) []name {
	if text == "" {
		return nil
	}
	var out []name
	another := false
	for part := range strings.SplitSeq(plain(text), "@") {
		out, another = appendNames(out, strings.Fields(part), another), true
	}
	return out
}

// plain lowers text, takes accents and apostrophes off, writes the many ways of
// "child of" as bin, and leaves letters, dots, commas, spaces, numbers as words
// and @ before an alias.
func plain(text string) string {
	text = cut(text, maxName)
	if strings.IndexFunc(text, func(r rune) bool { return r > unicode.MaxASCII }) >= 0 {
		text = norm.NFD.String(strings.ToValidUTF8(text, " "))
	}
	var b strings.Builder
	b.Grow(len(text) + 8)
	b.WriteByte(' ')
	number := false
	for _, r := range text {
		r = unicode.ToLower(r)
		if digit := r >= '0' && r <= '9'; digit != number {
			number = digit
			b.WriteByte(' ')
		}
		switch {
		case r >= 'a' && r <= 'z' || number || r == '.' || r == '@' || r == '/':
			b.WriteRune(r)
		case r == '(':
			b.WriteByte('@')
		case r == '\'' || r == '`' || r == '’' || r == '‘' || r == 'ʼ' || unicode.Is(unicode.Mn, r):
		case r == ',':
			b.WriteString(" , ")
		default:
			b.WriteByte(' ')
		}
	}
	b.WriteByte(' ')
	s := b.String()
	if strings.Contains(s, "/") {
		s = slashes(childOf.Replace(s))
	}
	if strings.Contains(s, " anak") {
		s = strings.ReplaceAll(s, " anak dari ", " bin ")
	}
	if strings.Contains(s, " dikenal ") || strings.Contains(s, " dipanggil ") {
		s = calledSo.Replace(s)
	}
	return s
}

var childOf = strings.NewReplacer(" a/l ", " bin ", " a/p ", " bin ", " s/o ", " bin ", " d/o ", " bin ")

// calledSo are the phrases before an alias, the longest first.
var calledSo = strings.NewReplacer(
	" yang dikenal sebagai ", "@", " dikenal sebagai ", "@", " dikenal dengan nama ", "@", " dikenal dengan ", "@",
	" yang biasa dipanggil ", "@", " biasa dipanggil ", "@", " akrab dipanggil ", "@", " sering dipanggil ", "@",
)

// slashes makes an alias of what follows a slash between two words, and a blank
// of any other slash.
func slashes(s string) string {
	parts := strings.Split(s, "/")
	s = parts[0]
	for _, p := range parts[1:] {
		before, after := strings.Fields(s), strings.Fields(p)
		if len(before) > 0 && len(after) > 0 && len(before[len(before)-1]) > 2 && len(after[0]) > 2 {
			s += "@" + p
		} else {
			s += " " + p
		}
	}
	return s
}

// appendNames reads the words of one or more names. What is in brackets may be
// another name, or say whose wife somebody is, or how old.
func appendNames(out []name, fields []string, another bool) []name {
	if another && len(fields) > 0 && (relations[fields[0]] || isNumber(fields[0])) {
		return out
	}
	r := nameParser{another: another}
	for i, f := range fields {
		next := ""
		if i+1 < len(fields) {
			next = strings.Trim(fields[i+1], ".")
		}
		switch bare := strings.Trim(f, "."); {
		case f == ",":
			r.comma = true
		case aliases[bare] || f == "al." && i > 0:
			out = r.close(out)
			r = nameParser{another: true}
		case (bare == "an" || bare == "anak") && mothers[next] && len(r.own) == 0:
			r.baby = true
		default:
			r.word(f, i+1 < len(fields))
		}
	}
	return r.close(out)
}

func isNumber(w string) bool { return w[0] >= '0' && w[0] <= '9' }

// A nameParser is a name while it is read.
type nameParser struct {
	name
	dropped []string // titles, to be the name if nothing else is left
	another bool     // an alias
	comma   bool     // degrees may follow
	inBin   bool
	twin    bool // the next word may be a number
}

// word takes one written word, dots included.
func (r *nameParser) word(f string, more bool) {
	bare := strings.ReplaceAll(f, ".", "")
	inner := strings.Contains(strings.Trim(f, "."), ".")
	switch {
	case bare == "":
	case inner && r.comma, degrees[bare] && (inner || r.comma), inner && titles[bare]:
		r.dropped = append(r.dropped, bare)
	case inner && initials[bare] != "":
		for full := range strings.FieldsSeq(initials[bare]) {
			r.keep(full)
		}
	case inner:
		for _, p := range strings.SplitAfter(f, ".") {
			if p != "" {
				r.word(p, true)
			}
		}
	default:
		r.plainWord(bare, strings.HasSuffix(f, "."), more)
	}
}

// plainWord takes one word without dots inside.
func (r *nameParser) plainWord(w string, dot, more bool) {
	first := len(r.own) == 0
	switch {
	case r.baby && !r.inBin && twins[w] != "" && (r.twin || !more):
		r.keep(twins[w])
	case isNumber(w):
	case babies[w] && first && !r.inBin, patronymics[w] && first && more:
		r.baby = true
	case r.baby && first && ofBabies[w]:
		r.twin = w == "kembar"
		return
	case patronymics[w] || w == "b" && dot && !first:
		r.inBin = !first || r.inBin
	case w == "md" && len(r.dropped) > 0 && (r.dropped[0] == "i" || r.dropped[0] == "ni"):
		r.keep("made")
	case w == "an" && dot && first, titles[w]:
		r.dropped = append(r.dropped, w)
	case muhammads[w] && (len(w) > 1 || first && more):
		r.keep(muhammadWord)
	case w == "st" && dot && !first:
		r.keep("sutan") // Siti stands first
	case shorts[w] != "" || dot && dotted[w] != "":
		for full := range strings.FieldsSeq(cmp.Or(shorts[w], dotted[w])) {
			r.keep(full)
		}
	case w == "a" && dot && first && more:
		r.keep("andi")
	case len(w) == 1 && (more || !first || r.another) && w != "x":
		r.dropped = append(r.dropped, w) // an initial proves nothing
	default:
		r.keepSplit(w)
	}
	r.twin = false
}

func (r *nameParser) keep(w string) {
	if len(r.own)+len(r.father) >= maxWords {
		return
	}
	if r.inBin {
		r.father = append(r.father, w)
		return
	}
	if r.own == nil {
		r.own = make([]string, 0, 4)
	}
	r.own = append(r.own, w)
}

// keepSplit keeps w, with Abdul apart from what it was joined to: Abdurrahman
// is Abdul Rahman. Abdullah is one word.
func (r *nameParser) keepSplit(w string) {
	if w[0] == 'm' && len(w) >= 6 && muhammadKeys[keyOf(w)] {
		r.keep(muhammadWord)
		return
	}
	if w[0] != 'a' {
		r.keep(w)
		return
	}
	for _, head := range []string{"abdu", "abdoe"} {
		rest, ok := strings.CutPrefix(w, head)
		if !ok || len(rest) < 5 || isVowel(rest[0]) {
			continue
		}
		if rest[0] == 'l' || rest[0] == rest[1] {
			rest = rest[1:]
		}
		r.keep("abdul")
		r.keep(rest)
		return
	}
	r.keep(w)
}

// close ends a name and adds it to out, if it is one.
func (r *nameParser) close(out []name) []name {
	if len(r.own) == 0 && len(r.father) == 0 && !r.baby && !r.another && !r.nobody(r.dropped) {
		r.own = r.dropped
	}
	if r.nobody(r.own) && len(r.own) > 0 {
		r.own = nil
	}
	if len(r.own) == 0 && len(r.father) == 0 && !r.baby {
		return out
	}
	return append(out, r.name)
}

// nobody reports whether all words are placeholders.
func (r *nameParser) nobody(words []string) bool {
	return !slices.ContainsFunc(words, func(w string) bool { return !placeholders[w] })
}
