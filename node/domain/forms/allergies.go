package forms

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
)

// UnnamedAllergy stands for an allergy of which a text or an answer does not say to what. It can be stored.
const UnnamedAllergy = "belum disebut terhadap apa"

// longestAllergy is in words. What follows is about something else.
const longestAllergy = 6

var (
	allergyWord     = regexp.MustCompile(`(?i)\b(?:ber)?all?erg(?:inya|ies|ic|ik|i|y)\b`)
	sentenceEnd     = regexp.MustCompile(`[;!\r\n]|\.(?:\s|$)`)
	exception       = regexp.MustCompile(`(?i)\b(?:kecuali|selain|except)\b`)
	betweenAllergen = regexp.MustCompile(`(?i)[,/&+()]|\s(?:dan|atau|serta|and|or)\s`)
	deniedBefore    = regexp.MustCompile(`(?i)\b(?:(?:tidak|tdk|tak|belum|bukan|tanpa|menyangkal|no|not)` +
		`(?: (?:ada|punya|memiliki|mempunyai|pernah|ditemukan|diketahui|riwayat|known|drug))*|anti|minum obat)[ -]*$`)
	deniedAfter = regexp.MustCompile(
		`(?i)^(?:\(?-+\)?\s*(?:,|$)|(?:tidak|tdk|tak|belum|nihil|disangkal|negatif|none|no)\b)`)
	beforeAllergen = regexp.MustCompile(`(?i)^(?:[\s:=?/]|-\s+\b|\(\+\)|(?:ya|yes|ada)\b,?|` +
		`(?:terhadap|thd|pada|dengan|obat|makanan|berat|parah|golongan|dan|atau|maupun|yaitu|to)\b)+`)
	// What follows these words is an instruction, and may name a medicine that the person needs.
	afterAllergens = regexp.MustCompile(`(?i):|\s-\s|\b(?:jangan|beri|berikan|diberi|minum|ganti|diganti|pakai|gunakan|rutin|hubungi|` +
		`perlu|harus|sedang|sejak|riwayat|tidak|bila|kalau|jika|tetapi|tapi|takes|give|use)\b`)
	aroundAllergen = regexp.MustCompile(
		`(?i)[():]|\b(?:ada|punya|memiliki|riwayat|pm|awas|hati-hati|jangan|beri|diberi|berikan|karena|has|an?)\b`)
)

// AllergiesIn returns what a free text says that somebody is allergic to. In doubt it names too much, which staff can strike out.
func AllergiesIn(text string) (items []string) {
	if !strings.Contains(strings.ToLower(text), "lerg") {
		return nil
	}
	for _, sentence := range sentenceEnd.Split(joinedLists(text), -1) {
		parts := allergyWord.Split(sentence, maxMentions)
		for i := 1; i < len(parts); i++ {
			items = append(items, allergensAround(parts[i-1], parts[i])...)
		}
	}
	return items[:min(len(items), maxMentions)]
}

var (
	listOpening = regexp.MustCompile(`:[ \t]*\r?\n\s*(?:(?:[-*•]|\d+[.)]) )?`)
	listItem    = regexp.MustCompile(`\r?\n\s*(?:[-*•]|\d+[.)]) `)
)

// joinedLists puts a list on the line of its heading.
func joinedLists(text string) string {
	if !listOpening.MatchString(text) {
		return text
	}
	return listItem.ReplaceAllString(listOpening.ReplaceAllString(text, ": "), ", ")
}

func allergensAround(before, after string) []string {
	if parts := exception.Split(after, 2); len(parts) == 2 {
		before, after = "", parts[1]
	}
	after = beforeAllergen.ReplaceAllString(after, "")
	if deniedBefore.MatchString(before) || deniedAfter.MatchString(after) {
		return nil
	}
	if items := allergenList(after); len(items) > 0 && !strings.HasPrefix(after, ")") {
		return items
	}
	before = strings.TrimRight(before, ", ")
	if items := allergenList(aroundAllergen.ReplaceAllString(before[strings.LastIndex(before, ",")+1:], " ")); len(items) > 0 {
		return items
	}
	return []string{UnnamedAllergy}
}

func allergenList(text string) (items []string) {
	for _, item := range betweenAllergen.Split(afterAllergens.Split(text, 2)[0], maxMentions) {
		if words := strings.Fields(item); len(lowerWords(item)) > 0 {
			letters := []rune(strings.Join(words[:min(len(words), longestAllergy)], " "))
			items = append(items, string(letters[:min(len(letters), domain.MaxValue/5)]))
		}
	}
	return items
}

// Allergies returns what the answers to a section name: in any text, and in any answer to a question about allergies.
func (f Form) Allergies(section Section, values Values) (items []string) {
	for _, key := range slices.Sorted(maps.Keys(values)) {
		field, asks := questionOf(section, key)
		for _, value := range values[key] {
			if option, found := f.option(field, value); found {
				value = option.Label().ID
			}
			if asks && value != "" && !allergyWord.MatchString(value) {
				value = "alergi: " + strings.NewReplacer("\r", "", "\n", ", ", ";", ",").Replace(value)
			}
			items = append(items, AllergiesIn(value)...)
		}
	}
	return items
}

// questionOf also counts a question that is asked only after a yes about allergies.
func questionOf(section Section, key string) (field Field, isAboutAllergy bool) {
	find := func(fields []Field, key string) Field {
		found, _ := domain.First(fields, func(f Field) bool { return f.Key == key })
		return found
	}
	asks := func(f Field) bool { return strings.Contains(strings.ToLower(f.Label.ID), "lerg") }
	field = find(section.Fields, key)
	var parent Field
	if rows, _, column, isCell := cellOf(key); isCell {
		parent = find(section.Fields, rows)
		field = find(parent.Fields, column)
	} else if field.When != nil {
		parent = find(section.Fields, field.When.Field)
	}
	return field, (asks(field) || asks(parent)) && !slices.Contains([]FieldKind{FieldDate, FieldNumber, FieldScale}, field.Kind)
}
