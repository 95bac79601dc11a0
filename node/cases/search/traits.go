package search

import "strings"

// traits is what comparisons ask of a word again and again. The dictionary works it out once.
type traits struct {
	sound    keyID // noKey if nobody in the index bears it
	start    start
	common   bool
	optional bool   // papers leave it out: a first name that everybody bears, or the name of the clan
	order    uint16 // the place among the children that it tells, see placeAmongChildren
}

const noKey = ^keyID(0)

func traitsOf(text, key string, sound keyID) traits {
	return traits{sound, startOf(key), common[key], common[key] || clans()[key], placeAmongChildren(text)}
}

// A start is the first letters of a sound, regional vowels levelled, and above them its length.
type start uint32

const (
	startLetters = 5
	lengthShift  = startLetters * letterBits
)

func startOf(key string) start {
	length := min(len(key), maxLetters)
	if strings.HasSuffix(key, "ji") {
		length-- // before a vowel the two become one: Puji Ah is Pujiah
	}
	s := start(length) << lengthShift
	for i := range min(len(key), startLetters) {
		s |= start(levelOf(key[i])-'a'+1) << (i * letterBits)
	}
	return s
}

// begins reports whether s may become long when another word is written behind it. That may change
// its last letter.
func (s start) begins(long start) bool {
	length := s >> lengthShift
	kept := min(max(length, 2)-1, startLetters)
	return (s^long)&(1<<(kept*letterBits)-1) == 0 && length < long>>lengthShift
}

// A startSet has a bit for how each word of a name begins. If one word begins another, their sets meet.
type startSet uint32

func (s start) set() startSet {
	if s>>lengthShift <= 2 { // only its first letter is sure to stay
		return ^startSet(0)
	}
	return 1 << ((s&letterMask*7 + s>>letterBits&letterMask) % 32)
}

func (s start) initial() uint32 { return 1 << (s & letterMask) }
