package officer

import (
	"crypto/ed25519"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"serasi/node/domain"
	"serasi/node/domain/input/textfile"
	"serasi/replication/ledger"
)

// A Name is what the holder of a key calls themselves, signed by that key. So no server can rename
// an officer. But any key can claim any name, so a name is always shown with the key's fingerprint.
type Name struct {
	Officer string // the public key, in hex
	Name    string
	Made    int64  // Unix milliseconds; the newest name of a key counts
	Signed  string // all of this with the signature, as one line
}

const (
	namePrefix = "serasi-officer-name-1:"
	nameDomain = "SERASI officer name v1\x00"
	timeSize   = 8
)

// maxNameLength is not part of validName, where it would cost each start of the program 10 ms.
const maxNameLength = 80

var (
	// Brackets are left out, so that a name cannot imitate the fingerprint that follows it.
	validName  = regexp.MustCompile(`^\pL[\pL\pM\pN .,'’-]*$`)
	signedName = regexp.MustCompile(namePrefix + `([\w-]{139,600})`)
)

// checkName returns an Invalid error unless a key may have this name.
func checkName(name string) error {
	if !utf8.ValidString(name) || utf8.RuneCountInString(name) > maxNameLength || !validName.MatchString(name) {
		return domain.JoinFieldErrors(domain.FieldError{
			Field: "name",
			Words: "begins with a letter and has at most 80 letters, digits, blanks, dots, commas, apostrophes and dashes",
		})
	}
	return nil
}

// SignName returns the line by which the key gives itself a name. The error is Invalid.
func (o Key) SignName(name string, now time.Time) (string, error) {
	if err := checkName(name); err != nil {
		return "", err
	}
	body := append(binary.BigEndian.AppendUint64(nil, uint64(now.UnixMilli())), name...)
	signature := ed25519.Sign(o.key, append([]byte(nameDomain), body...))
	return namePrefix + base64.RawURLEncoding.EncodeToString(slices.Concat(o.Public(), signature, body)), nil
}

// Names are verified names, by public key in hex.
type Names map[string]Name

// FindNames returns the newest name of each key in the texts. It skips names that their key has not signed.
func FindNames(texts ...string) Names {
	names := Names{}
	seen := map[string]bool{} // most balai state the same names
	for _, text := range texts {
		decoded, _ := textfile.DecodeStart([]byte(text))
		for _, line := range signedName.FindAllString(string(decoded), -1) {
			if seen[line] {
				continue
			}
			seen[line] = true
			name, valid := parseName(line)
			known, found := names[name.Officer]
			if valid && (!found || name.Made > known.Made) {
				names[name.Officer] = name
			}
		}
	}
	return names
}

func parseName(line string) (Name, bool) {
	const head = ed25519.PublicKeySize + ed25519.SignatureSize
	raw, err := base64.RawURLEncoding.DecodeString(strings.TrimPrefix(line, namePrefix))
	if err != nil || len(raw) <= head+timeSize {
		return Name{}, false
	}
	key, signature, body := raw[:ed25519.PublicKeySize], raw[ed25519.PublicKeySize:head], raw[head:]
	name := Name{
		Officer: hex.EncodeToString(key),
		Name:    string(body[timeSize:]),
		Made:    int64(binary.BigEndian.Uint64(body)),
		Signed:  line,
	}
	return name, checkName(name.Name) == nil && ed25519.Verify(key, append([]byte(nameDomain), body...), signature)
}

// Signed returns the signed lines of those keys that have a name.
func (n Names) Signed(keys ...string) (lines []string) {
	for _, key := range keys {
		if name, found := n[key]; found && !slices.Contains(lines, name.Signed) {
			lines = append(lines, name.Signed)
		}
	}
	return lines
}

// Label shows a key to people: its name, if it has one, and its fingerprint.
func (n Names) Label(key string) string {
	return strings.TrimSpace(n[key].Name + " [" + keyID(key) + "]")
}

func keyID(key string) string {
	public, _ := hex.DecodeString(key) // what is no key gets a fingerprint that no officer has
	return ledger.KeyIDOf(public).String()
}
