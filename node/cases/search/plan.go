package search

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"
)

// A plan is how a query will be answered: its terms, and the ways in which the
// name of a person can hold them.
type plan struct {
	terms []term
	ways  []way
	year  int
	total float32 // weight of all terms

	// Shortcuts for scoring hundreds of people, most of whom bear the same few words.
	yearBegins, yearEnds int32           // as days since 1970
	compounds            []way           // the ways that join or split words
	meant                [64]uint64      // a bit for each sound of a term; keys share bits
	judged               [128]judgedWord // the words met last, by the low bits of their ids
}

func (p *plan) mayMean(key keyID) bool { return p.meant[key/64%64]&(1<<(key%64)) != 0 }

// A term is one word of the query.
type term struct {
	text   string
	match  *matcher
	weight float32 // by rarity
	key    string
	sounds []neighbour // that may stand for it: the most similar first, and by key once the ways are made
}

// A way is one or two sounds that a person must have, all of them, to count for
// terms first to last.
type way struct {
	first, last int
	keys        [2]keyID
	count       int // of keys
	likeness    float32
}

// How much a sound counts for a term.
const (
	sameSound  = 1.0
	joined     = 0.95 // Nur Aida for Nuraida
	oneError   = 0.8
	twoErrors  = 0.55
	beginning  = 0.7
	beginSlope = 0.02 // less for each letter still missing

	oneSlipWritten = oneError - 0.05 // one letter is wrong, and the sound differs by more
)

// plan looks the words of a query up in the dictionary. It reuses the memory of p.
func (x *Index) plan(p *plan, a parsedQuery) {
	*p = plan{year: a.year, ways: p.ways[:0]}
	p.yearBegins = days(time.Date(a.year, 1, 1, 0, 0, 0, 0, time.UTC))
	p.yearEnds = days(time.Date(a.year, 12, 31, 0, 0, 0, 0, time.UTC))
	for i, w := range a.words {
		t := x.termOf(w, a.typing && i == len(a.words)-1, len(a.words) == 1)
		p.terms, p.total = append(p.terms, t), p.total+t.weight
		for _, n := range t.sounds {
			p.ways = append(p.ways, way{i, i, [2]keyID{n.key}, 1, n.likeness})
			p.meant[n.key/64%64] |= 1 << (n.key % 64)
		}
		slices.SortFunc(t.sounds, func(a, b neighbour) int { return cmp.Compare(a.key, b.key) })
		x.split(p, i)
		x.unglue(p, i)
		if i > 0 {
			x.join(p, i-1)
		}
	}
	// The most similar way first, so that a person is counted once and by the best.
	for _, w := range p.compounds {
		at, _ := slices.BinarySearchFunc(p.ways, w, func(a, b way) int {
			return cmp.Or(a.first-b.first, cmp.Compare(b.likeness, a.likeness), cmp.Compare(a.keys[0], b.keys[0]), -1)
		})
		p.ways = slices.Insert(p.ways, at, w)
	}
}

// termOf finds the sounds that are like a word: itself, with typing errors in
// words that are long enough, and as a beginning if it is still being typed. Beside
// other words even the shortest may hold a slip.
func (x *Index) termOf(text string, typing, alone bool) term {
	t := term{text: text, key: keyOf(text), match: newMatcher(text)}
	errors := errorsIn(text)
	if !alone && len(text) == 2 {
		errors = 1
	}
	t.sounds = x.dict.withSlips(text, errors, x.dict.neighbours(t.key))
	if typing && len(text) >= 2 {
		if stem := string(stemOf(text)); len(text) == 2 || len(stem) >= 2 { // Oe, not zzz
			t.sounds = x.withBeginners(stem, t.sounds)
		}
	}
	t.weight = x.rarity(t)
	return t
}

// maxBegins is how many sounds a beginning may stand for. Two letters begin
// thousands; then those with the most people count.
const maxBegins = 400

// withBeginners returns sounds together with those that begin with stem.
func (x *Index) withBeginners(stem string, sounds []neighbour) []neighbour {
	found := map[keyID]neighbour{}
	for _, n := range sounds {
		found[n.key] = n
	}
	type beginner struct {
		id     keyID
		people int
	}
	var all []beginner
	x.dict.starting(stem, func(id keyID) { all = append(all, beginner{id, x.dict.keys[id].people.len()}) })
	if len(all) > maxBegins {
		slices.SortFunc(all, func(a, b beginner) int { return cmp.Or(b.people-a.people, int(a.id)-int(b.id)) })
		all = all[:maxBegins]
	}
	for _, b := range all {
		missing := len(x.dict.keys[b.id].text) - len(stem)
		if like := float32(max(beginning-beginSlope*float64(missing), 0.3)); like > found[b.id].likeness {
			found[b.id] = neighbour{b.id, like, false}
		}
	}
	return slices.SortedFunc(maps.Values(found), byLikeness)
}

// stemOf spells the beginning of a word as it sounds, its end left open.
func stemOf(word string) []byte {
	k := consonants(nil, word)
	if n := len(k); n > 1 && word[len(word)-1] == 'z' {
		k[n-1] = 'j'
	}
	k = vowels(append(k, '.'))
	return k[:len(k)-1]
}

// errorsIn is how many typing errors a word may hold. Short words have none to
// spare: half the words of four letters are two errors from each other.
func errorsIn(key string) int {
	switch {
	case len(key) <= 2:
		return 0
	case len(key) <= 4:
		return 1
	default:
		return 2
	}
}

// likenessOf weighs typing errors. People seldom get the first letter wrong.
func likenessOf(a string, b []byte, edits int) float32 {
	like := float32(sameSound)
	switch edits {
	case 1:
		like = oneError
	case 2:
		like = twoErrors
	}
	if edits > 0 && (len(a) <= 3 || len(b) <= 3) {
		like -= 0.2
	}
	if edits > 0 && a[0] != b[0] {
		like -= 0.05
	}
	return like
}

// rarity weighs a term by how few people have it. A term that is not in the
// dictionary weighs as much as the most common word it may be.
func (x *Index) rarity(t term) float32 {
	most := 0
	if id, ok := x.dict.keyOf[t.key]; ok {
		most = x.dict.keys[id].people.len()
	}
	if most == 0 {
		for _, n := range t.sounds {
			if n.likeness >= oneError-0.1 {
				most = max(most, x.dict.keys[n.key].people.len())
			}
		}
	}
	n := float64(x.live)
	return float32(max(0.25, math.Log2((n+2)/(float64(most)+1))/math.Log2(n+2)))
}

// split adds the ways in which term i is two words of a person: Nuraida for Nur
// Aida.
func (x *Index) split(p *plan, i int) {
	x.dict.splits(p.terms[i].text, 2, 3, func(a, b keyID) {
		p.compounds = append(p.compounds, way{i, i, [2]keyID{a, b}, 2, joined})
	})
}

// unglue adds the ways in which term i is a word and another that names are not filed under as it is
// written: Binsaleh, Mochamadkafin.
func (x *Index) unglue(p *plan, i int) {
	text := p.terms[i].text
	if _, known := x.dict.wordOf[text]; known || len(text) > maxLetters {
		return
	}
	for at := 2; at <= len(text)-2; at++ {
		for _, parts := range [][2]string{{text[:at], text[at:]}, {text[at:], text[:at]}} {
			filed, differs := filedAs(parts[0])
			word, known := x.dict.keyOf[keyOf(parts[1])]
			if !differs || !known || len(parts[1]) < 3 {
				continue
			}
			if filed == "" {
				p.compounds = append(p.compounds, way{i, i, [2]keyID{word}, 1, oneError})
			} else if other, known := x.dict.keyOf[keyOf(filed)]; known {
				p.compounds = append(p.compounds, way{i, i, [2]keyID{word, other}, 2, joined})
			}
		}
	}
}

// filedAs returns what parse makes of a word inside a name, "" if nothing, and whether that is another word.
func filedAs(w string) (filed string, differs bool) {
	switch {
	case patronymics[w]:
		return "", true
	case muhammads[w], w[0] == 'm' && muhammadKeys[keyOf(w)]:
		return muhammadWord, true
	default:
		return shorts[w], shorts[w] != ""
	}
}

// join adds the ways in which terms i and i+1 are one word of a person, with at
// most one typing error.
func (x *Index) join(p *plan, i int) {
	key := keyOf(p.terms[i].text + p.terms[i+1].text)
	limit := 0
	if len(key) >= 6 {
		limit = 1
	}
	x.dict.sized.near(key, limit, 0, func(id keyID, _ []byte, edits int) {
		p.compounds = append(p.compounds, way{i, i + 1, [2]keyID{id}, 1, joined - 0.15*float32(edits)})
	})
}
