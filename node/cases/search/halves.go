package search

import "math/bits"

// halves finds the sounds of the words that are one slip away from another, without passing all of
// them. One slip leaves either the letters before one near the middle or those behind it as they are,
// so each word is filed under both halves. There, regional vowels count as one letter.
type halves [shelfCount][]filedWord

// shelfCount is about as many halves as 20,000 people have. More of them share shelves.
const shelfCount = 1 << 14

// A filedWord has all that a search asks of it, so that passing a shelf follows no pointer.
type filedWord struct {
	letters packed
	set     uint32 // see levelSet
	sound   keyID
}

// packed holds the first letters of a word, the first in the lowest bits.
type packed uint64

const (
	letterBits    = 5
	letterMask    = 1<<letterBits - 1
	packedLetters = 12
)

func pack(text string) (p packed) {
	for i := range min(len(text), packedLetters) {
		p |= packed(text[i]-'a'+1) << (i * letterBits)
	}
	return p
}

// oneSlip reports whether one slip at most makes b of a, as far as their packed letters tell. The
// word of b is longer by more letters: -1, 0 or 1.
func oneSlip(a, b packed, more int) bool {
	same := bits.TrailingZeros64(uint64(a^b)) / letterBits * letterBits
	known := packed(1<<((packedLetters-1)*letterBits)-1) >> same
	a, b = a>>same, b>>same
	restA, restB := a>>letterBits, b>>letterBits
	switch more {
	case -1:
		return restA == b&known
	case 1:
		return restB == a&known
	}
	swapped := (a^restB)&letterMask == 0 && (b^restA)&letterMask == 0
	return restA == restB || swapped && restA>>letterBits == restB>>letterBits
}

// levelSet has a bit for each letter that text holds an odd number of times, regional vowels
// levelled. One slip changes two bits at most, which tells most words apart without a branch.
func levelSet(text string) (set uint32) {
	for i := range len(text) {
		set ^= 1 << (levelOf(text[i]) - 'a')
	}
	return set
}

// shelfOf is the same for texts that differ in regional vowels only.
func shelfOf(seed int, text string) uint32 {
	const prime = 16777619 // of FNV
	h := uint32(seed) * prime
	for i := range len(text) {
		h = (h ^ uint32(levelOf(text[i]))) * prime
	}
	return (h ^ h>>16) % shelfCount
}

// shelves returns the places of the words of a length that begin, or end, as text does.
func shelves(text string, length int) [2]uint32 {
	front := length * 3 / 7 // names have fewer endings than beginnings
	back := length - front - 1
	return [2]uint32{shelfOf(2*length, text[:front]), shelfOf(2*length+1, text[len(text)-back:])}
}

func (h *halves) add(text string, sound keyID) {
	for _, shelf := range shelves(text, len(text)) {
		h[shelf] = append(h[shelf], filedWord{pack(text), levelSet(text), sound})
	}
}

// near calls f for every text that is at most one slip from this one, for some twice.
func (h *halves) near(text string, f func(keyID)) {
	letters, set := pack(text), levelSet(text)
	var found [6][]filedWord // two for each length; all are fetched at once
	for more := -1; more <= 1; more++ {
		for i, shelf := range shelves(text, max(len(text)+more, 1)) {
			found[2*(more+1)+i] = h[shelf]
		}
	}
	for i, shelf := range found {
		for j := nextWithin(shelf, 0, set); j < len(shelf); j = nextWithin(shelf, j+1, set) {
			if oneSlip(letters, shelf[j].letters, i/2-1) {
				f(shelf[j].sound)
			}
		}
	}
}

// nextWithin returns the next word whose set differs from this one in two bits at most.
func nextWithin(shelf []filedWord, from int, set uint32) int {
	for i := from; i < len(shelf); i++ {
		other := shelf[i].set ^ set
		if other &= other - 1; other&(other-1) == 0 {
			return i
		}
	}
	return len(shelf)
}

// level calls f for every text that differs from this one in regional vowels at most, and for a few
// others with the same first half.
func (h *halves) level(text string, f func(keyID)) {
	set := levelSet(text)
	for _, w := range h[shelves(text, len(text))[0]] {
		if w.set == set {
			f(w.sound)
		}
	}
}
