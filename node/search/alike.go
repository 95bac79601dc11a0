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

// A word is one word of a name, as written and as it sounds.
type word struct {
	text, key string
	sound     *sounding // of key in the dictionary; nil if nobody has looked it up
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
		out[i] = word{text: w, key: keyOf(w)}
	}
	return out
}

// compareNames returns up to fullName points for how much two names say that
// they are of one person, and whether they are the same name: no word
// contradicts another, and no more is left out than papers do. It gives none if
// they are of two people for certain, as baby and mother, the sons of two
// fathers, or two children by order of birth.
func (x *Index) compareNames(a, b comparableName) (points float32, same bool) {
	if a.baby != b.baby || unnamed(a.own) || unnamed(b.own) || siblings(a.own, b.own) {
		return 0, false
	}
	if cmp.Or(slices.CompareFunc(a.own, b.own, byText), slices.CompareFunc(a.father, b.father, byText)) > 0 {
		a, b = b, a // so that the answer is the same both ways
	}
	m := x.match(a.own, b.own)
	if m.words == 0 {
		return 0, false
	}
	switch {
	case len(a.father) > 0 && len(b.father) > 0:
		fathers := x.match(a.father, b.father)
		if fathers.words == 0 {
			return 0, false
		}
		m.weight += fathers.weight
		m.words += fathers.words
		m.doubtful = m.doubtful || fathers.doubtful
	case len(a.father) > 0: // the identity card says Hasan Ali, not Hasan bin Ali
		m.add(x.match(a.father, m.restB), &m.restB)
	case len(b.father) > 0:
		m.add(x.match(b.father, m.restA), &m.restA)
	}
	return x.verdictOn(&m)
}

// verdictOn weighs what agrees against what is left over.
func (x *Index) verdictOn(m *matching) (points float32, same bool) {
	left := x.weigh(m.restA) + x.weigh(m.restB)
	points = fullName * min(m.weight/enough, 1) * m.weight / (m.weight + left/2)
	switch {
	case m.doubtful && m.weight < sureOfRest, len(m.restA) > 0 && len(m.restB) > 0:
		return min(points, otherName), false
	case left == 0, m.weight >= alikeWord && x.mayLack(m.restA) && x.mayLack(m.restB), m.words > 1 && m.weight >= 1:
		return points, true
	default:
		return min(points, partOfName), false
	}
}

// mayLack reports whether papers leave all these words out: first names that
// everybody bears, and the name of the clan.
func (x *Index) mayLack(words []word) bool {
	return !slices.ContainsFunc(words, func(w word) bool { return !common[w.key] && !clans()[w.key] })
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

// match pairs the words of two names, the most similar first, and then one word with
// several: Nuraida with Nur Aida.
func (x *Index) match(a, b []word) (m matching) {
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
					m.weight += like * (x.weight(m.restA[i]) + x.weight(m.restB[j])) / 2
					m.words++
					m.doubtful = m.doubtful || like == nearWord
					m.restA, m.restB = slices.Delete(m.restA, i, i+1), slices.Delete(m.restB, j, j+1)
					i--
					break
				}
			}
		}
	}
	x.joined(&m, &m.restA, &m.restB)
	x.joined(&m, &m.restB, &m.restA)
	if len(m.restA) > 1 && len(m.restB) > 1 && oneSpelt(m.restA, m.restB) { // Sri Wahyuningsih, Sriwahyu Ningsih
		m.weight += (x.weigh(m.restA) + x.weigh(m.restB)) / 2
		m.words += len(m.restA)
		m.restA, m.restB = nil, nil
	}
	return m
}

// joined matches each word of ones with several neighbours of parts.
func (x *Index) joined(m *matching, ones, parts *[]word) {
	for i := 0; i < len(*ones); i++ {
		one := (*ones)[i : i+1]
		from, to := findJoinedRun(one, *parts)
		if to == 0 {
			continue
		}
		m.weight += (x.weight(one[0]) + min(x.weigh((*parts)[from:to]), 1)) / 2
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
	if apart := letterCount(a) - letterCount(b); apart < -3 || apart > 3 || levelOf(a[0].key[0]) != levelOf(b[0].key[0]) {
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

func (x *Index) weigh(words []word) float32 {
	sum := float32(0)
	for _, w := range words {
		sum += x.weight(w)
	}
	return sum
}

// fewPeople is up to how many entries the counts of this node say nothing about
// how common a word is.
const fewPeople = 1000

// weight is how much a word says about who someone is, 0 to 1.
func (x *Index) weight(w word) float32 {
	if common[w.key] {
		return commonWord
	}
	if w.sound == nil {
		if id, ok := x.dict.keyOf[w.key]; ok {
			w.sound = &x.dict.keys[id]
		}
	}
	if w.sound == nil || x.live < fewPeople {
		return 1
	}
	bearers := float64(w.sound.people.len())
	// One in a thousand is rare enough to weigh 1; one in four weighs as a common word.
	return float32(min(max(math.Log2(float64(x.live)/(bearers+1))/10, commonWord), 1))
}
