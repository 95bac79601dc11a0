package search

import (
	"cmp"
	"math"
	"slices"
	"strings"
)

// Words that prove little anywhere, as sounds: so many people bear them, or
// papers leave them out as readily as a title.
var common = func() map[string]bool {
	m := map[string]bool{}
	for w := range set(`muhamad siti sri nur agus budi slamet abdul ahmad andi daeng dwi tri eko dewi wayan putu gede made kadek nyoman
		komang ketut luh gusti ngurah bayi eka endang sumiati asep neng teuku tengku teungku datuk sutan karaeng
		maria yohanes fransiskus fransiska xaverius theresia petrus paulus yosef antonius agustinus kristina elisabet veronika ignatius
		raden ajeng ayu roro mas mbak cak kang teh cik gus nyi satu dua tiga empat`) {
		m[keyOf(w)] = true
	}
	return m
}()

const (
	fullName   = 5.0 // points for a name that agrees in all words
	enough     = 1.6 // weight of agreeing words that makes a name a full one
	commonWord = 0.2 // weight of a word of common
	alikeWord  = 0.5 // share of the weight for a word with a typing error
	nearWord   = 0.3 // share for a word that is most often another name
	sureOfRest = 1.7 // weight from which a word that is near another is the same with a slip
	partOfName = 2.9 // at most, for one word of a name: it takes more to be worth a look
	otherName  = 1.9 // at most, if each name has a word that the other has not
)

// A word is one word of a name, as written and as it sounds. weighWords fills in all but the text.
type word struct {
	text, key string
	traits
	weight float32
}

// A comparableName is a name ready to be compared.
type comparableName struct {
	own, father []word
	baby        bool
}

func byText(a, b word) int { return strings.Compare(a.text, b.text) }

func comparableOf(n name) comparableName {
	return comparableName{wordsAs(n.own), wordsAs(n.father), n.baby}
}

func wordsAs(texts []string) []word {
	out := make([]word, len(texts))
	for i, w := range texts {
		out[i] = word{text: w}
	}
	return out
}

// compareNames returns up to fullName points for how much two names say that
// they are of one person, and whether they are the same name: no word
// contradicts another, and no more is left out than papers do. It gives none if
// they are of two people for certain, as baby and mother, the sons of two
// fathers, or two children by order of birth.
func compareNames(a, b comparableName) (points float32, same bool) {
	if a.baby != b.baby || unnamed(a.own) || unnamed(b.own) || siblings(a.own, b.own) {
		return 0, false
	}
	if cmp.Or(slices.CompareFunc(a.own, b.own, byText), slices.CompareFunc(a.father, b.father, byText)) > 0 {
		a, b = b, a // so that the answer is the same both ways
	}
	m := matchWords(a.own, b.own)
	if m.words == 0 {
		return 0, false
	}
	switch {
	case len(a.father) > 0 && len(b.father) > 0:
		fathers := matchWords(a.father, b.father)
		if fathers.words == 0 {
			return 0, false
		}
		m.weight += fathers.weight
		m.words += fathers.words
		m.doubtful = m.doubtful || fathers.doubtful
	case len(a.father) > 0: // the identity card says Hasan Ali, not Hasan bin Ali
		m.add(matchWords(a.father, m.restB), &m.restB)
	case len(b.father) > 0:
		m.add(matchWords(b.father, m.restA), &m.restA)
	}
	return verdictOn(&m)
}

// verdictOn weighs what agrees against what is left over.
func verdictOn(m *matching) (points float32, same bool) {
	left := weightOf(m.restA) + weightOf(m.restB)
	points = namePoints(m.weight, left)
	switch {
	case m.doubtful && m.weight < sureOfRest, len(m.restA) > 0 && len(m.restB) > 0:
		return min(points, otherName), false
	case sameName(m.weight, m.words, left, mayLack(m.restA) && mayLack(m.restB)):
		return points, true
	default:
		return min(points, partOfName), false
	}
}

// sameName reports whether a name is the same as another that has further words of some weight.
func sameName(agree float32, words int, left float32, optional bool) bool {
	return left == 0 || agree >= alikeWord && optional || words > 1 && agree >= 1
}

// namePoints weighs the words that agree against those that are left over.
func namePoints(agree, left float32) float32 {
	return fullName * min(agree/enough, 1) * (agree / (agree + left/2)) // exactly fullName if all agree
}

// mayLack reports whether papers leave all these words out.
func mayLack(words []word) bool {
	return !slices.ContainsFunc(words, func(w word) bool { return !w.optional })
}

// unnamed reports whether words tell nobody's name: Mr. X of the bus station.
func unnamed(words []word) bool { return len(words) == 0 || placeholders[words[0].text] }

// A matching is what two lists of words have in common, and what is left.
type matching struct {
	weight       float32
	words        int
	doubtful     bool // a word is near another, and no more
	restA, restB []word
}

// add counts the words that a father's name has in common with rest.
func (m *matching) add(more matching, rest *[]word) {
	m.weight += more.weight
	m.words += more.words
	m.doubtful = m.doubtful || more.doubtful
	*rest = more.restB
}

// matchWords pairs the words of two names, the most similar first, and then one word with
// several: Nuraida with Nur Aida.
func matchWords(a, b []word) (m matching) {
	both := append(append(make([]word, 0, len(a)+len(b)), a...), b...)
	m.restA, m.restB = both[:len(a):len(a)], both[len(a):]
	beside, most := len(a) > 1 && len(b) > 1, float32(0)
	for _, v := range a {
		for _, w := range b {
			most = max(most, alikeness(v, w, beside))
		}
	}
	for _, least := range []float32{1, alikeWord, nearWord} {
		if least > most {
			continue
		}
		for i := 0; i < len(m.restA); i++ {
			for j := range m.restB {
				if like := alikeness(m.restA[i], m.restB[j], beside); like >= least {
					m.weight += like * (m.restA[i].weight + m.restB[j].weight) / 2
					m.words++
					m.doubtful = m.doubtful || like == nearWord
					m.restA, m.restB = slices.Delete(m.restA, i, i+1), slices.Delete(m.restB, j, j+1)
					i--
					break
				}
			}
		}
	}
	matchJoined(&m, &m.restA, &m.restB)
	matchJoined(&m, &m.restB, &m.restA)
	if len(m.restA) > 1 && len(m.restB) > 1 && oneSpelt(m.restA, m.restB) { // Sri Wahyuningsih, Sriwahyu Ningsih
		m.weight += (weightOf(m.restA) + weightOf(m.restB)) / 2
		m.words += len(m.restA)
		m.restA, m.restB = nil, nil
	}
	return m
}

// matchJoined matches each word of ones with several neighbours of parts.
func matchJoined(m *matching, ones, parts *[]word) {
	for i := 0; i < len(*ones); i++ {
		one := (*ones)[i : i+1]
		from, to := findJoinedRun(one, *parts)
		if to == 0 {
			continue
		}
		m.weight += (one[0].weight + min(weightOf((*parts)[from:to]), 1)) / 2
		m.words += to - from
		*ones, *parts = slices.Delete(*ones, i, i+1), slices.Delete(*parts, from, to)
		i--
	}
}

// findJoinedRun finds the neighbours in parts that make one if they are written together.
func findJoinedRun(one, parts []word) (from, to int) {
	for from = range parts {
		for to = from + 2; to <= len(parts); to++ {
			if oneSpelt(one, parts[from:to]) {
				return from, to
			}
		}
	}
	return 0, 0
}

// oneSpelt reports whether two lists of words are the same written as one.
func oneSpelt(a, b []word) bool {
	if !(len(a) > 1 && a[0].start.begins(b[0].start) || len(b) > 1 && b[0].start.begins(a[0].start)) {
		return false
	}
	if apart := letterCount(a) - letterCount(b); apart < -3 || apart > 3 {
		return false
	}
	p, q := keyOf(together(a)), keyOf(together(b))
	return p == q || sameButVowels(p, q)
}

func together(words []word) string {
	text := ""
	for _, w := range words {
		text += w.text
	}
	return text
}

func letterCount(words []word) (n int) {
	for _, w := range words {
		n += len(w.text)
	}
	return n
}

func weightOf(words []word) float32 {
	sum := float32(0)
	for _, w := range words {
		sum += w.weight
	}
	return sum
}

// fewPeople is up to how many entries the counts of this node say nothing about
// how common a word is.
const fewPeople = 1000

// weight is how much a word says about who someone is, 0 to 1.
func (x *Index) weight(w traits) float32 {
	if w.common {
		return commonWord
	}
	if w.sound == noKey || x.live < fewPeople {
		return 1
	}
	bearers := float64(x.dict.keys[w.sound].people.len())
	// One in a thousand is rare enough to weigh 1; one in four weighs as a common word.
	return float32(min(max(math.Log2(float64(x.live)/(bearers+1))/10, commonWord), 1))
}
