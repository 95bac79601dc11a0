package copyrules

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"serasi/node/domain/referral"
)

// Merge is a three-way merge by sentence. The program prefilled base, a writer made text of it, and the
// case now gives current. What the writer added stays, and what the writer deleted does not return.
//
// conflict reports that the writer reworded a sentence that the case no longer says. Then text is
// returned as it is, and a person has to compare it with the case.
func Merge(base, text, current string) (merged string, conflict bool) {
	switch {
	case base == current || text == current:
		return text, false
	case text == base:
		return current, false
	}
	before, written, now := split(base), split(text), split(current)
	outdated := before.without(now)
	deleted := outdated.without(written)
	own := written.without(before).without(now)
	if slices.ContainsFunc(deleted, own.resemble) {
		return text, true
	}
	if !slices.ContainsFunc(before, written.resemble) {
		return text, false
	}
	added := slices.DeleteFunc(now.without(before).without(written), func(s sentence) bool {
		return slices.ContainsFunc(deleted, sentences{s}.resemble)
	})
	at := slices.IndexFunc(written, outdated.contain)
	if at < 0 {
		at = len(written)
	}
	if at == len(written) && len(added) == 0 {
		return text, false
	}
	return slices.Concat(written[:at], added, written[at:].without(outdated)).String(), false
}

// mergeHealth is Merge for a text about allergies and medicines. The writer's own words may say in another way what the
// case said before. So they are a conflict whenever a change of the case does not show in the merged text.
func mergeHealth(base, text, current string) (merged string, conflict bool) {
	merged, conflict = Merge(base, text, current)
	before, written, now := split(base), split(text), split(current)
	own := written.without(before).without(now)
	missing := now.without(before).without(split(merged))
	replaced := before.without(now).without(written)
	return merged, conflict || len(own) > 0 && len(missing)+len(replaced) > 0
}

// MergeField merges a field of a referral with the rule for its content.
func MergeField(name, base, text, current string) (merged string, conflict bool) {
	if name == "health" || strings.HasPrefix(name, referral.HealthField("")) {
		return mergeHealth(base, text, current)
	}
	return Merge(base, text, current)
}

// HasOwnWords reports whether text has a sentence that source lacks.
func HasOwnWords(text, source string) bool { return len(split(text).without(split(source))) > 0 }

// Derives reports whether text has a sentence of source, perhaps reworded.
func Derives(text, source string) bool {
	return slices.ContainsFunc(split(source), split(text).resemble)
}

// Partition splits source into the sentences that text has, perhaps reworded, and the others.
func Partition(source, text string) (used, unused string) {
	all := split(source)
	others := slices.DeleteFunc(slices.Clone(all), split(text).resemble)
	return all.without(others).String(), others.String()
}

// Quotes reports whether text has the words of one of the phrases in a row, whatever their case and punctuation.
func Quotes(text string, phrases ...string) bool {
	spaced := func(s string) string { return " " + strings.Join(wordsOf(s), " ") + " " }
	text = spaced(text)
	return slices.ContainsFunc(phrases, func(phrase string) bool {
		return len(wordsOf(phrase)) > 0 && strings.Contains(text, spaced(phrase))
	})
}

type sentence struct {
	text  string
	space string // that follows it
	words []string
}

type sentences []sentence

var sentenceEnd = regexp.MustCompile(`[.!?]\s+|\n\s*`)

func split(text string) (list sentences) {
	for text != "" {
		end := len(text)
		if found := sentenceEnd.FindStringIndex(text); found != nil {
			end = found[1]
		}
		body := strings.TrimRightFunc(text[:end], unicode.IsSpace)
		if body != "" {
			list = append(list, sentence{text: strings.TrimSpace(body), space: text[len(body):end], words: wordsOf(body)})
		}
		text = text[end:]
	}
	return list
}

func (list sentences) String() string {
	var b strings.Builder
	for _, s := range list {
		b.WriteString(s.text)
		switch {
		case s.space != "":
			b.WriteString(s.space)
		case strings.HasSuffix(s.text, "."):
			b.WriteString(" ")
		default:
			b.WriteString("\n")
		}
	}
	return strings.TrimSpace(b.String())
}

func (list sentences) contain(s sentence) bool {
	return slices.ContainsFunc(list, func(other sentence) bool { return other.text == s.text })
}

func (list sentences) without(others sentences) sentences {
	return slices.DeleteFunc(slices.Clone(list), others.contain)
}

// resemble reports whether a sentence of the list begins like s, or has most of its words.
func (list sentences) resemble(s sentence) bool {
	const opening = 3 // words, as in "PM sedang menggunakan"
	return slices.ContainsFunc(list, func(other sentence) bool {
		if min(len(s.words), len(other.words)) < opening { // a word or two recur by chance
			return slices.Equal(s.words, other.words)
		}
		shared := 0
		for _, word := range s.words {
			if slices.Contains(other.words, word) {
				shared++
			}
		}
		return 2*shared > len(s.words) || slices.Equal(s.words[:opening], other.words[:opening])
	})
}

func wordsOf(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}
