package search

import (
	"math/bits"
	"slices"
	"sync/atomic"

	"serasi/node/domain/data/rowcache"
)

// A wordID names a distinct word as written, a keyID one as it sounds. Word ids
// below firstWord are marks inside the record of a person.
type (
	wordID uint32
	keyID  uint32
)

const (
	markFather wordID = 0 // what follows is the father
	markName   wordID = 1 // what follows is another name
	markMother wordID = 2 // what follows is the mother
	markBaby   wordID = 3 // the name belongs to a baby
	firstWord  wordID = 4
)

// A dictionary holds the distinct words of all names. A word that nobody bears
// any more stays until the next start.
type dictionary struct {
	wordOf map[string]wordID
	words  []spelling // by wordID - firstWord
	keyOf  map[string]keyID
	keys   []sounding
	sized  keyBuckets
	spelt  keyBuckets // the words as written, each with its key; without begins

	texts rowcache.TextSlab // of words and keys

	traits []traits                                           // of words, dense enough to stay in the processor's cache
	halves *halves                                            // of all words and all keys
	recent *[keptNeighbourhoods]atomic.Pointer[neighbourhood] // by the low bits of the key; readers write here
}

type spelling struct {
	text string
	key  keyID
}

type sounding struct {
	text   string
	people posting
}

// A keyBucket holds the keys of one length, one after the other, with what tells
// most of them apart at a glance: the letters they have and how they begin.
type keyBucket struct {
	keys    []keyID
	texts   []byte
	letters []uint64
	begins  []uint64
}

// keyBuckets are the buckets of all lengths.
type keyBuckets [maxLetters + 1]keyBucket

func (b *keyBuckets) add(text string, key keyID) *keyBucket {
	s := &b[min(len(text), maxLetters)]
	s.keys, s.texts = append(s.keys, key), append(s.texts, text[:min(len(text), maxLetters)]...)
	s.letters = append(s.letters, letters(text))
	return s
}

func newDictionary() dictionary {
	return dictionary{
		wordOf: map[string]wordID{},
		keyOf:  map[string]keyID{},
		halves: new(halves),
		recent: new([keptNeighbourhoods]atomic.Pointer[neighbourhood]),
	}
}

func (d *dictionary) word(id wordID) spelling { return d.words[id-firstWord] }

// enter returns the id of a word, a new one if it is new.
func (d *dictionary) enter(word string) wordID {
	if id, ok := d.wordOf[word]; ok {
		return id
	}
	word = d.texts.Copy(word)
	text := keyOf(word)
	key, ok := d.keyOf[text]
	if !ok {
		text = d.texts.Copy(text)
		key = keyID(len(d.keys))
		d.keyOf[text] = key
		d.keys = append(d.keys, sounding{text: text})
		s := d.sized.add(text, key)
		s.begins = append(s.begins, begin(text))
	}
	d.spelt.add(word, key)
	id := firstWord + wordID(len(d.words))
	d.wordOf[word] = id
	d.words, d.traits = append(d.words, spelling{word, key}), append(d.traits, traitsOf(word, text, key))
	if !ok {
		d.halves.add(text, key)
	}
	if word != text {
		d.halves.add(word, key)
	}
	return id
}

// gather moves the short lists together, which grew among the garbage of reading all cases.
func (d *dictionary) gather() {
	var people rowcache.Slab[uint32]
	for i := range d.keys {
		p := &d.keys[i].people
		p.list = people.Copy(p.list...)
	}
	var words rowcache.Slab[filedWord]
	for i, shelf := range d.halves {
		d.halves[i] = words.Copy(shelf...)
	}
}

// startsOf returns how the words of a record begin, the mother's apart.
func (d *dictionary) startsOf(record []wordID) (set startSet) {
	for _, id := range record {
		if id == markMother {
			break
		}
		if id >= firstWord {
			set |= d.traits[id-firstWord].start.set()
		}
	}
	return set
}

// splits calls f with the first two sounds of each way to write text as several words of the
// dictionary: at most so many, each of at least shortest letters.
func (d *dictionary) splits(text string, most, shortest int, f func(a, b keyID)) {
	var room [maxLetters]byte
	for at := shortest; at <= len(text)-shortest && len(text) <= maxLetters; at++ {
		a, ok := d.keyOf[string(spellKey(room[:0], text[:at]))]
		if !ok {
			continue
		}
		if b, ok := d.keyOf[string(spellKey(room[:0], text[at:]))]; ok {
			f(a, b)
		}
		if most > 2 {
			d.splits(text[at:], most-1, shortest+1, func(b, _ keyID) { f(a, b) })
		}
	}
}

// near calls f with every text that is at most limit typing errors away from key. Where the ids
// rise, from leaves out those before it.
func (b *keyBuckets) near(key string, limit int, from keyID, f func(id keyID, text []byte, edits int)) {
	want, m := letters(key), newMatcher(key)
	for n := max(1, len(key)-limit); n <= min(len(key)+limit, maxLetters); n++ {
		s := &b[n]
		// One error takes at most one letter away, and an error that makes the word longer takes none.
		mayLack := limit - max(n-len(key), 0)
		if n == maxLetters { // these keys may be cut
			mayLack = 2 * limit
		}
		first, _ := slices.BinarySearch(s.keys, from)
		for i := nextWith(s.letters, first, want, mayLack); i >= 0; i = nextWith(s.letters, i+1, want, mayLack) {
			text := s.texts[i*n : (i+1)*n]
			if e := edits(m, text); e <= limit && bits.OnesCount64(s.letters[i]^want) <= 2*limit {
				f(s.keys[i], text, e)
			}
		}
	}
}

// nextWith returns the next of sets that lacks at most mayLack letters of want, or -1.
func nextWith(sets []uint64, from int, want uint64, mayLack int) int {
	for i, has := range sets[from:] {
		if bits.OnesCount64(want&^has) <= mayLack {
			return from + i
		}
	}
	return -1
}

// starting calls f with every key that begins like stem.
func (d *dictionary) starting(stem string, f func(keyID)) {
	mask := ^uint64(0)
	if len(stem) < 8 {
		mask <<= 8 * (8 - len(stem))
	}
	want := begin(stem)
	for n := len(stem); n <= maxLetters; n++ {
		s := &d.sized[n]
		for i, b := range s.begins {
			if (b^want)&mask == 0 && startsLike(d.keys[s.keys[i]].text, stem) {
				f(s.keys[i])
			}
		}
	}
}

// letters is the set of letters of a key, one that is there twice apart.
func letters(key string) uint64 {
	var set uint64
	for i := range len(key) {
		bit := uint64(1) << (key[i] - 'a')
		set |= bit | (set&bit)<<26
	}
	return set
}

// begin is the first eight letters of a key, a and o alike.
func begin(key string) uint64 {
	var b uint64
	for i := range 8 {
		b <<= 8
		if i < len(key) && key[i] == 'o' {
			b |= 'a'
		} else if i < len(key) {
			b |= uint64(key[i])
		}
	}
	return b
}
