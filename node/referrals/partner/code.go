package partner

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"sync"
	"time"

	"serasi/node/domain"
)

// codeAlphabet holds the characters of a reply code: none looks or sounds like another.
const codeAlphabet = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789"

// secretLetters is how many letters of a code are random: 60 bits, which nobody
// guesses at the pace that is allowed.
const secretLetters = 12

// newCode makes a reply code: twelve random letters and one that checks them,
// so that a slip of the pen is found before it counts as a guess.
func newCode() string {
	raw := make([]byte, secretLetters)
	_, _ = rand.Read(raw) // never fails
	var b strings.Builder
	for _, c := range raw {
		b.WriteByte(codeAlphabet[int(c)%len(codeAlphabet)])
	}
	return b.String() + checkLetter(b.String())
}

func checkLetter(s string) string {
	sum := 0
	for i := range len(s) {
		sum += (2*i + 1) * (strings.IndexByte(codeAlphabet, s[i]) + 1) // odd weights: neighbours that change places are found
	}
	return string(codeAlphabet[sum%len(codeAlphabet)])
}

// normalizeCode returns a code as it is stored; ok is false if it cannot be one.
func normalizeCode(code string) (_ string, ok bool) {
	code = strings.NewReplacer(" ", "", "-", "", ".", "").Replace(strings.ToUpper(code))
	if len(code) != secretLetters+1 || strings.Trim(code, codeAlphabet) != "" {
		return "", false
	}
	return code, checkLetter(code[:secretLetters]) == code[secretLetters:]
}

// spell returns a code in groups, as it is printed.
func spell(code string) string {
	return code[:4] + "-" + code[4:8] + "-" + code[8:]
}

func hashOf(code string) string {
	sum := sha256.Sum256([]byte("SERASI reply code\x00" + code))
	return hex.EncodeToString(sum[:])
}

// Limits of guessing. While many codes are wrong, each source gets fewer tries. A source without a
// wrong try always gets one, or strangers could lock out every partner.
const (
	triesEach       = 10
	triesUnderFlood = 2
	floodFrom       = 300 // wrong codes of all sources together
	triesOver       = time.Hour
	maxSources      = 10_000
)

// guessLimiter counts wrong codes.
type guessLimiter struct {
	mu    sync.Mutex // guards the three below
	since time.Time
	all   int
	from  map[string]int
}

func newGuessLimiter() *guessLimiter { return &guessLimiter{from: map[string]int{}} }

// allowed reports whether a source may try once more.
func (t *guessLimiter) allowed(source string, now time.Time) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.renew(now)
	return t.from[source] < triesUnderFlood || t.from[source] < triesEach && t.all < floodFrom
}

func (t *guessLimiter) wrong(source string, now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.renew(now)
	if t.from[source] == 0 && len(t.from) >= maxSources {
		for other := range t.from { // forget any one, so that every new source is counted
			delete(t.from, other)
			break
		}
	}
	t.all++
	t.from[source]++
}

func (t *guessLimiter) renew(now time.Time) {
	if domain.Elapsed(now, t.since) >= triesOver {
		t.since, t.all = now, 0
		clear(t.from)
	}
}
