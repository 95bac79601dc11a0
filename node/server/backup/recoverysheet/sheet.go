// Package recoverysheet prints a recovery key on a sheet for the safe, and reads it back as people type it.
//
// The key is an age identity. The sheet has its 58 Bech32 characters after one character for the format and
// one for the kind of identity, in four lines of 15. Each line ends with a check character, so that a typing
// mistake is reported in its line. The Bech32 checksum, which age verifies, covers the whole key.
package recoverysheet

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"unicode"
)

// LineCount is the number of lines of a key.
const LineCount = 4

const (
	alphabet   = "QPZRY9X8GF2TVDW0S3JN54KHCE6MUA7L" // of Bech32
	lineLength = 15                                 // without the check character
	keyLength  = 58
)

// identityPrefixes maps the first two characters of a sheet to the beginning of the identity. P is format 1.
var identityPrefixes = map[string]string{"PH": "AGE-SECRET-KEY-PQ-1", "PX": "AGE-SECRET-KEY-1"}

var (
	// ErrNoKey means that a text holds neither the lines of a sheet nor a single age identity.
	ErrNoKey = errors.New("no recovery key found")
	// ErrFormat means that a later release printed the sheet.
	ErrFormat = errors.New("unknown format of recovery sheet")
)

// A LineError names a line that is missing or mistyped, counted from 1.
type LineError struct{ Line int }

func (e LineError) Error() string {
	return fmt.Sprintf("line %d of the recovery sheet is missing or mistyped", e.Line)
}

// Lines returns the lines of the only identity in a key file, in groups of four characters.
func Lines(keyFile string) ([LineCount]string, error) {
	var lines [LineCount]string
	payload, err := payloadOf(keyFile)
	if err != nil {
		return lines, err
	}
	for i := range lines {
		line := payload[i*lineLength : (i+1)*lineLength]
		line += string(checkCharacter(i+1, line))
		lines[i] = strings.Join([]string{line[:4], line[4:8], line[8:12], line[12:]}, " ")
	}
	return lines, nil
}

func payloadOf(keyFile string) (string, error) {
	var found []string
	for _, word := range strings.Fields(keyFile) {
		for head, prefix := range identityPrefixes {
			key, ok := strings.CutPrefix(word, prefix)
			if ok && len(key) == keyLength && inAlphabet(key) {
				found = append(found, head+key)
			}
		}
	}
	if len(found) != 1 {
		return "", ErrNoKey
	}
	return found[0], nil
}

func inAlphabet(s string) bool { return strings.Trim(s, alphabet) == "" }

// checkCharacter evaluates the line number and the characters as a polynomial over GF(32). That detects
// every single wrong character, every swap of two characters, and a line typed in another line's place.
func checkCharacter(number int, line string) byte {
	const modulus = 0b100101 // x^5 + x^2 + 1, which is primitive
	sum := number
	for i := range len(line) + 1 {
		sum <<= 1
		if sum >= len(alphabet) {
			sum ^= modulus
		}
		if i < len(line) {
			sum ^= strings.IndexByte(alphabet, line[i])
		}
	}
	return alphabet[sum]
}

// lookAlikes replaces characters that the alphabet lacks by those that they are mistaken for.
var lookAlikes = strings.NewReplacer("O", "0", "I", "L", "1", "L", "B", "8")

// CheckLine returns a LineError unless typed is the line with that number. Letter case, spaces, punctuation
// and the number in front do not matter.
func CheckLine(number int, typed string) error {
	_, err := parseLine(number, typed)
	return err
}

func parseLine(number int, typed string) (string, error) {
	line := strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToUpper(r)
		}
		return -1
	}, typed)
	if len(line) == lineLength+2 {
		line = strings.TrimPrefix(line, fmt.Sprint(number))
	}
	line = lookAlikes.Replace(line)
	if len(line) != lineLength+1 || !inAlphabet(line) || checkCharacter(number, line[:lineLength]) != line[lineLength] {
		return "", LineError{number}
	}
	return line[:lineLength], nil
}

// Identity returns the age identity of typed lines. The error is a LineError or ErrFormat.
func Identity(typed [LineCount]string) (string, error) {
	var payload string
	for i := range typed {
		line, err := parseLine(i+1, typed[i])
		if err != nil {
			return "", err
		}
		payload += line
	}
	prefix, known := identityPrefixes[payload[:2]]
	if !known {
		return "", ErrFormat
	}
	return prefix + payload[2:], nil
}

var keyLine = regexp.MustCompile(`^(?:[1-4][:.) ]\s*)?(?:[[:alnum:]]{4}[ -]*){4}$`)

// Parse returns the identity in the text of a whole sheet, or of its four lines alone.
func Parse(text string) (string, error) {
	var lines [LineCount]string
	found := 0
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if keyLine.MatchString(line) && found < LineCount {
			lines[found] = line
			found++
		}
	}
	if found == 0 {
		return "", ErrNoKey
	}
	return Identity(lines)
}
