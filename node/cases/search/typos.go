package search

import (
	"slices"
	"strings"
)

// birthOrder says which place among the children a word tells: Balinese names, the
// Javanese numbers, and the numbers of twins without a name.
var birthOrder = []map[string]int{
	{"wayan": 1, "putu": 1, "gede": 1, "made": 2, "kadek": 2, "nengah": 2, "nyoman": 3, "komang": 3, "ketut": 4},
	{"eko": 1, "eka": 1, "dwi": 2, "tri": 3, "catur": 4},
	{"satu": 1, "dua": 2, "tiga": 3, "empat": 4},
}

// placeAmongChildren returns what birthOrder says of a word: four bits for each of its ways to count.
func placeAmongChildren(text string) (set uint16) {
	for i, order := range birthOrder {
		if n := order[text]; n != 0 {
			set |= 1 << (4*i + n - 1)
		}
	}
	return set
}

const balineseOrder = 0b1111

// siblings reports whether two names tell different places among the children.
func siblings(a, b []word) bool {
	p, q := placesIn(a), placesIn(b)
	for i := range birthOrder {
		if way := uint16(0b1111) << (4 * i); p&way != 0 && q&way != 0 && p&q&way == 0 {
			return true
		}
	}
	return false
}

func placesIn(words []word) (set uint16) {
	for i := range words {
		set |= words[i].order
	}
	return set
}

// endings are pairs of endings that tell two names apart though they are only a
// letter or two apart: most often a man's from a woman's.
var endings = [][2]string{
	{"o", "i"}, {"a", "i"}, {"o", "a"}, {"wan", "wati"}, {"man", "mi"}, {"in", "en"}, {"em", "en"}, {"min", "mi"}, {"di", "ti"}, {"to", "ti"},
	{"no", "ni"}, {"us", "a"}, {"es", "a"}, {"t", "h"}, {"n", "na"},
}

// alikeness says whether two words may be one name: the same sound, a known
// variant, or a slip of the fingers. Beside another word that agrees a slip is
// believed more readily.
func alikeness(a, b word, beside bool) (like float32) {
	switch {
	case a.text == b.text:
		return 1
	case unlikeAtBothEnds(a.text, b.text) && unlikeAtBothEnds(a.key, b.key) && !sameBirth(a, b):
		return 0
	case a.key == b.key, sameBirth(a, b), sameButVowels(a.key, b.key), shortened(a.text, b.text), shortened(b.text, a.text):
		like = 1
	case slip(a, b, beside):
		like = alikeWord
	case min(len(a.key), len(b.key)) >= 5 && oneLetterApart(a.key, b.key):
		like = nearWord
	}
	if like > 0 && tellApart(a, b) {
		return 0
	}
	return like
}

// unlikeAtBothEnds tells most pairs of words apart quickly: one slip cannot change both ends.
func unlikeAtBothEnds(a, b string) bool {
	return min(len(a), len(b)) > 2 && levelOf(a[0]) != levelOf(b[0]) && a[len(a)-1] != b[len(b)-1]
}

// oneLetterApart reports whether two sounds are one letter apart.
func oneLetterApart(a, b string) bool {
	_, ok := difference(a, b)
	return ok
}

// sameBirth reports whether both words tell the same place: Made is Kadek.
func sameBirth(a, b word) bool { return a.order&b.order&balineseOrder != 0 }

// tellApart reports whether two words differ in nothing but endings that tell
// two names apart. Old o and new a at the end of one Javanese word do not, but
// Rino and Rina do, and Ponijo and Ponijah.
func tellApart(a, b word) bool {
	if a.key == b.key {
		return differ(a.text, b.text, "o", "ah") || differ(a.text, b.text, "o", "a") && (given()[a.text] == 'W' || given()[b.text] == 'W')
	}
	for _, e := range endings {
		if differ(a.key, b.key, e[0], e[1]) || differ(a.text, b.text, e[0], e[1]) {
			return true
		}
	}
	return false
}

// differ reports whether two words are one but for the ends p and q.
func differ(a, b, p, q string) bool {
	for range 2 {
		if x, ok := strings.CutSuffix(a, p); ok {
			if y, ok := strings.CutSuffix(b, q); ok && x == y {
				return true
			}
		}
		a, b = b, a
	}
	return false
}

// sameButVowels reports whether two long sounds are one but for the vowels that a
// name has in several regions: Kartarejo and Kartorejo, Yohanis and Yohanes.
func sameButVowels(a, b string) bool {
	if len(a) != len(b) || len(a) < 5 {
		return false
	}
	if len(a) == 5 { // Romli, Ramli
		return a[0] == 'r' && b[0] == 'r' && a[2:] == b[2:] && levelOf(a[1]) == 'a' && levelOf(b[1]) == 'a'
	}
	for i := range len(a) {
		if levelOf(a[i]) != levelOf(b[i]) {
			return false
		}
	}
	return true
}

// levelOf makes one letter of the vowels that regions exchange.
func levelOf(c byte) byte { return c + levelSteps[c] }

var levelSteps = [256]byte{'o': 256 + 'a' - 'o', 'e': 'i' - 'e', 'j': 256 + 'i' - 'j'}

// shortened reports whether short is a saint's name without its Latin end:
// Yakob, Anton, Frans.
func shortened(short, long string) bool {
	end, ok := strings.CutPrefix(long, short)
	return ok && len(short) >= 4 && !isVowel(short[len(short)-1]) && slices.Contains(latinEnds, end)
}

var latinEnds = []string{"us", "ius", "iskus"}

// shortestSlip is the fewest letters of a word in which a slip is believed.
const shortestSlip = 4

// slip reports whether a and b are one word with one slip of the fingers. Two
// names can differ in one letter too, so it asks what kind of slip it was, and
// whether it left something that nobody can say.
func slip(a, b word, beside bool) bool {
	d, ok := difference(a.text, b.text)
	if !ok {
		d, ok = difference(a.key, b.key)
	}
	switch {
	case !ok || min(len(a.text), len(b.text)) < shortestSlip:
		return false
	case d.silent():
		return true
	case given()[a.text] != 0 && given()[b.text] != 0:
		return false // Dian and Dina, Suryanto and Suyanto
	case sayable(a.text) != sayable(b.text):
		return true
	case len(d.more) == 2:
		return d.length >= 6 || beside
	case d.less == "": // but Ramadhan is not Ramadhani, and Nurani not Nuraini
		return d.length >= 7 && !d.atEnd && (!isVowel(d.more[0]) && beside || isVowel(d.more[0]) && !isVowel(d.before) && !isVowel(d.after))
	case d.less == "c" && d.more == "k", d.less == "k" && d.more == "c":
		return beside // Cornelis, Kornelis
	default:
		return neighbours(d.less[0], d.more[0]) && !isVowel(d.less[0]) && !isVowel(d.more[0]) && (d.length >= 6 && beside || d.length >= 8 && d.atEnd)
	}
}

// A gap is where two words differ by one slip: letters in the one that the
// other has in another order, has others for, or has not.
type gap struct {
	less, more    string
	before, after byte // letters beside it
	length        int  // of the longer word
	atEnd         bool
}

// silent reports whether the gap is a letter that is hardly heard: Ma'ruf and
// Makruf, Slamet and Selamet.
func (d gap) silent() bool {
	return d.less == "" && d.before != 0 && !isVowel(d.after) && d.after != 0 &&
		(d.more == "k" || d.more == "e" && !isVowel(d.before) && (d.after == 'r' || d.after == 'l'))
}

// difference finds the gap between two words, if one slip can make it.
func difference(a, b string) (gap, bool) {
	if len(a) > len(b) {
		a, b = b, a
	}
	from, end := 0, 0
	for from < len(a) && a[from] == b[from] {
		from++
	}
	for end < len(a)-from && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	d := gap{less: a[from : len(a)-end], more: b[from : len(b)-end], length: len(b), atEnd: end == 0}
	d.before, d.after = at(b, from-1), at(b, len(b)-end)
	swapped := len(d.less) == 2 && len(d.more) == 2 && d.less[0] == d.more[1] && d.less[1] == d.more[0]
	return d, swapped || len(d.more) == 1 && len(d.less) < 2
}

// neighbours reports whether two keys lie side by side.
func neighbours(a, b byte) bool {
	const rows = "qwertyuiop asdfghjkl zxcvbnm"
	i, j := strings.IndexByte(rows, a), strings.IndexByte(rows, b)
	return i-j == 1 || j-i == 1
}

// oneSound are consonants written with two letters.
var oneSound = strings.NewReplacer("ng", "q", "ny", "n", "nj", "n", "sy", "s", "sj", "s", "sh", "s", "kh", "k", "ch", "k", "ck", "k", "th", "t", "dh", "d",
	"gh", "g", "bh", "b", "ph", "p", "dj", "j", "tj", "c", "dz", "z", "ts", "s")

// sayable reports whether a word keeps to the syllables of Indonesian names:
// none has more consonants together than these languages allow.
func sayable(w string) bool {
	if len(w) > 1 && w[0] == w[1] && !isVowel(w[0]) {
		return false
	}
	w = oneSound.Replace(w)
	for i := 0; i < len(w); i++ {
		from := i
		for i < len(w) && !isVowel(w[i]) && (w[i] != 'y' || i+1 < len(w) && isVowel(w[i+1])) {
			i++
		}
		if !cluster(w[from:i], from == 0, i == len(w)) {
			return false
		}
	}
	return true
}

// cluster reports whether consonants can stand together where they do.
func cluster(run string, first, last bool) bool {
	n := len(run)
	if n > 1 && run[0] == run[1] {
		run, n = run[1:], n-1
	}
	glides := n > 0 && strings.IndexByte("rlwy", run[n-1]) >= 0
	switch {
	case n < 2:
		return true
	case first:
		return glides && n == 2 && run[0] != 'w' && run[0] != 'r' && run[0] != 'l' || n == 2 && strings.IndexByte("smnqg", run[0]) >= 0
	case last:
		return n == 2 && strings.IndexByte("nrlkm", run[0]) >= 0 && strings.IndexByte("stdkp", run[1]) >= 0
	case strings.IndexByte("wjcy", run[0]) >= 0:
		return false
	case n == 2:
		return true
	default:
		return n == 3 && (glides || run[1] == 's' && strings.IndexByte("tkp", run[2]) >= 0) || n == 4 && glides && run[1] == 's'
	}
}
