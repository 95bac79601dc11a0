package care

import (
	"regexp"
	"slices"
	"strings"
)

// shortestSubstance keeps units and the letters of vitamins out of the comparison of spellings.
const shortestSubstance = 4

// indonesianLetters follows the way in which Indonesian writes international names. It also joins z with s and v with f,
// which people often exchange.
var indonesianLetters = strings.NewReplacer(
	"ph", "f", "th", "t", "ch", "k", "kh", "k", "qu", "ku", "kw", "ku", "ae", "e", "oe", "e",
	"ce", "se", "ci", "si", "cy", "si", "c", "k", "q", "k", "x", "ks", "y", "i", "z", "s", "v", "f",
)

// foldSpelling gives the Indonesian and the international spelling of a lower-case word the same form.
func foldSpelling(word string) string {
	if len(word) < shortestSubstance {
		return word
	}
	if stem, isAcid := strings.CutSuffix(word, "ic"); isAcid { // mefenamic acid is asam mefenamat
		word = stem + "at"
	}
	letters := slices.Compact([]rune(indonesianLetters.Replace(word)))
	if last := len(letters) - 1; last >= shortestSubstance && (letters[last] == 'e' || letters[last] == 'a') {
		letters = letters[:last]
	}
	return string(letters)
}

// otherNames maps generic names and usual abbreviations of one substance to the first. It holds no drug families.
var otherNames = func() map[string]string {
	names := map[string]string{}
	for _, group := range []string{
		"paracetamol acetaminophen pct", "asetosal acetylsalicylic aspirin", "epinephrine adrenaline", "salbutamol albuterol",
		"chlorphenamine chlorpheniramine ctm", "isoniazid inh", "hydrochlorothiazide hct", "trihexyphenidyl thp", "chlorpromazine cpz",
		"rifampicin rifampin", "lidocaine lignocaine", "furosemide frusemide", "phenobarbital phenobarbitone", "glibenclamide glyburide",
		"metamizole metampiron dipyrone", "levothyroxine thyroxine", "quinine kina",
		"natrium sodium", "kalium potassium", "zinc seng", "ferro ferrous iron besi", "iodine iodium", "sulfur belerang",
	} {
		words := strings.Fields(group)
		for _, word := range words {
			names[foldSpelling(word)] = foldSpelling(words[0])
		}
	}
	return names
}()

// commonWords are salts and forms that unrelated medicines share.
var commonWords = substanceKeys(strings.Fields(
	"asam acid natrium kalium sulfat maleat hidroklorida obat tablet kaplet kapsul sirup salep krim injeksi"))

func substanceKeys(words []string) (keys []string) {
	for _, word := range words {
		key := foldSpelling(word)
		if name, known := otherNames[key]; known {
			keys = append(keys, name)
		} else if len(word) >= shortestSubstance {
			keys = append(keys, key)
		}
	}
	return keys
}

// substancesIn returns the keys of the words of a text. Neighbours also count as one word, as in co-trimoxazole.
func substancesIn(text string) (keys []string, onlyCommon bool) {
	words := wordsOf(text)
	keys = substanceKeys(words)
	onlyCommon = !slices.ContainsFunc(keys, func(key string) bool { return !slices.Contains(commonWords, key) })
	for i := 1; i < len(words); i++ {
		if len(words[i]) >= shortestSubstance && !slices.Contains(commonWords, foldSpelling(words[i])) {
			keys = append(keys, substanceKeys([]string{words[i-1] + words[i]})...)
		}
	}
	return keys, onlyCommon
}

// namesSubstance reports whether one allergy and a medicine share a word. A salt or form counts only if one of them has no other word.
func namesSubstance(allergy, medicine string) bool {
	feared, vagueAllergy := substancesIn(allergy)
	given, vagueMedicine := substancesIn(medicine)
	return slices.ContainsFunc(feared, func(key string) bool {
		return slices.Contains(given, key) && (vagueAllergy || vagueMedicine || !slices.Contains(commonWords, key))
	})
}

var letterRuns = regexp.MustCompile(`\pL+`)

// SameMedicine compares two names with their strengths, without regard to spelling, letter case and spaces.
func SameMedicine(a, b string) bool {
	joined := func(name string) string { return strings.Join(strings.Fields(name), "") }
	folded := func(name string) string {
		return joined(letterRuns.ReplaceAllStringFunc(strings.ToLower(name), foldSpelling))
	}
	return strings.EqualFold(joined(a), joined(b)) || folded(a) == folded(b)
}

// fillerWords name no substance in the name of a medicine, although an allergy may consist of one.
var fillerWords = substanceKeys(strings.Fields(
	"vitamin kompleks forte plus retard tetes mata telinga suntik ampul vial oral syrup cream injection suspensi puyer sachet gram unit " +
		"pagi siang sore malam anak dewasa generik lepas lambat dekanoat besilat fumarat klorida fosfat asetat sitrat laktat karbonat"))

var shortName = regexp.MustCompile(`\b\pL[\pL\d]*`)

// A Substance is what the name of a medicine says of its ingredients.
type Substance []string

// SubstanceOf reads a name as the allergy check does. Short words count only at its beginning, as in TLD, or if
// it has no other, as in Vitamin B12.
func SubstanceOf(name string) Substance {
	isFiller := func(key string) bool { return slices.Contains(commonWords, key) || slices.Contains(fillerWords, key) }
	isUnit := func(word string) bool {
		return slices.Contains([]string{"mg", "mcg", "ml", "iu", "tab", "inj", "vit", "pil"}, word)
	}
	var keys Substance
	words := slices.DeleteFunc(wordsOf(name), isUnit)
	for i, word := range words {
		own := slices.DeleteFunc(substanceKeys([]string{word}), isFiller)
		keys = append(keys, own...)
		if i > 0 && len(own) > 0 {
			keys = append(keys, substanceKeys([]string{words[i-1] + word})...)
		}
		if i == 0 && len(word) == shortestSubstance-1 {
			keys = append(keys, word)
		}
	}
	if len(keys) > 0 {
		return keys
	}
	words = slices.DeleteFunc(shortName.FindAllString(strings.ToLower(name), -1), func(w string) bool { return isUnit(w) || w == "tablet" })
	return Substance{foldSpelling(strings.Join(words, " "))}
}

// Overlaps reports whether two medicines share an ingredient.
func (s Substance) Overlaps(other Substance) bool {
	return slices.ContainsFunc(s, func(key string) bool { return slices.Contains(other, key) })
}
