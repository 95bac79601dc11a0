package care

import (
	"cmp"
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
var commonWords = substanceKeys(strings.Fields(`
	asam acid natrium kalium sulfat maleat hidroklorida sebagai kombinasi doen obat
	tablet kaplet kapsul kaps sirup salep krim injeksi salut selaput enterik kunyah isap hisap lunak kering sublingual dispersibel
	serbuk larutan cairan susp infus inhaler inhalasi aerosol semprot supositoria suppositoria rektal kulit patch drops film coated`))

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
		"pagi siang sore malam anak dewasa generik lepas lambat dekanoat besilat fumarat klorida fosfat asetat sitrat laktat karbonat " +
		"anti vaksin"))

var shortName = regexp.MustCompile(`\b\pL[\pL\d]*`)

// genericEndings are common stems of international nonproprietary names. By them a substance is known behind a brand.
var genericEndings = substanceKeys(strings.Fields(`
	amol profen fenak azol silin misin siklin oksasin dipin statin pril sartan olol formin azepam azolam azin apin idon peridol
	tidin ason ison olon vudin avir ovir toin barbital proat`))

var (
	// perUnit is the slash of mg/ml, which joins no ingredients.
	perUnit     = regexp.MustCompile(`\d\s*\pL{0,4}\s*/\s*[\d,.]*\s*\pL*`)
	joiningSign = regexp.MustCompile(`[+&/]|\bdan\b`)
)

// A Substance is what the name of a medicine says of its ingredients. Names begin with those, and go on with words that
// no list could hold: the form, the maker, where it came from.
type Substance struct {
	ingredients []string // the first word of each part of a combination, and those that end like a generic name
	words       []string // also all others
}

// SubstanceOf reads a name as the allergy check does. Short words count only at its beginning, as in TLD, or if
// it has no other, as in Vitamin B12.
func SubstanceOf(name string) (s Substance) {
	name = strings.ToLower(name)
	for i, part := range partsOf(name) {
		words := slices.DeleteFunc(wordsOf(part), isUnit)
		if i == 0 && len(words) > 0 && len(words[0]) == shortestSubstance-1 {
			s.add(words[:1], true)
		}
		s.addPart(words)
	}
	if len(s.words) == 0 {
		words := slices.DeleteFunc(shortName.FindAllString(name, -1), func(w string) bool { return isUnit(w) || isCommon(foldSpelling(w)) })
		s.add([]string{foldSpelling(cmp.Or(strings.Join(words, " "), name))}, true)
	}
	return s
}

// partsOf splits the lower-case name of a combination. Each chart reads all its names, and few of them need the patterns.
func partsOf(name string) []string {
	if !strings.ContainsAny(name, "+&/") && !strings.Contains(name, "dan") {
		return []string{name}
	}
	return joiningSign.Split(perUnit.ReplaceAllString(name, " "), -1)
}

func (s *Substance) addPart(words []string) {
	named := 0
	for i, word := range words {
		own := slices.DeleteFunc(substanceKeys([]string{word}), func(key string) bool {
			return isCommon(key) ||
				slices.Contains(fillerWords, key)
		})
		if len(own) == 0 {
			continue
		}
		named++
		s.add(own, named == 1 || endsLikeGeneric(own[0]))
		if i > 0 { // as in co-trimoxazole and metil prednisolon
			s.add(substanceKeys([]string{words[i-1] + word}), named <= 2)
		}
	}
}

func (s *Substance) add(keys []string, areIngredients bool) {
	s.words = append(s.words, keys...)
	if areIngredients {
		s.ingredients = append(s.ingredients, keys...)
	}
}

func isCommon(key string) bool { return slices.Contains(commonWords, key) }

func isUnit(word string) bool {
	return slices.Contains([]string{"mg", "mcg", "ml", "iu", "tab", "inj", "sir", "lar", "vit", "pil"}, word)
}

func endsLikeGeneric(key string) bool {
	const shortestPrefix = 3
	return slices.ContainsFunc(genericEndings, func(ending string) bool {
		return len(key) >= shortestPrefix+len(ending) && strings.HasSuffix(key, ending)
	})
}

// Overlaps reports whether either name has an ingredient of the other.
func (s Substance) Overlaps(other Substance) bool {
	names := func(a, b Substance) bool {
		return slices.ContainsFunc(a.ingredients, func(key string) bool { return slices.Contains(b.words, key) })
	}
	return names(s, other) || names(other, s)
}
