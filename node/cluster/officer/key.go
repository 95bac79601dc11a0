package officer

import (
	"crypto/ed25519"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"serasi/node/cluster/membership"
	"serasi/node/cluster/multisig"
	"serasi/node/domain"
	"serasi/node/domain/input/textfile"
	"serasi/node/platform/vault"
	"serasi/replication/ledger"
)

// A Key decides about members, together with k-1 others. It belongs to
// a person, lies in a file under a passphrase, and never on a node: a server in
// foreign hands must not be able to vote.
type Key struct{ key ed25519.PrivateKey }

// NewKey draws a key.
func NewKey() (Key, error) {
	_, key, err := ed25519.GenerateKey(rand.Reader)
	return Key{key}, err
}

const officerFile = "serasi-officer-1:"

// Public is what the charter or council lists.
func (o Key) Public() []byte { return o.key.Public().(ed25519.PublicKey) }

// ID names the key.
func (o Key) ID() ledger.KeyID { return ledger.KeyIDOf(o.Public()) }

// Sign signs the bytes of a motion and returns the id of the key and the
// signature in hex, as the REST API wants them. SignMotion looks first.
func (o Key) Sign(motion []byte) (officer, signature string) {
	return o.ID().String(), hex.EncodeToString(ed25519.Sign(o.key, motion))
}

// SignMotion signs a motion that CheckMotion lets pass.
func (o Key) SignMotion(m membership.Motion) (membership.Signature, error) {
	if err := CheckMotion(m); err != nil {
		return membership.Signature{}, err
	}
	officer, sig := o.Sign(m.Bytes)
	return membership.Signature{Officer: officer, Signature: sig}, nil
}

// SignText approves a text outside the ledger. The officer must have been shown its body.
func (o Key) SignText(t multisig.Text) multisig.Approval { return t.Sign(o.key) }

// Lock writes the key for a file that only the passphrase opens.
func (o Key) Lock(passphrase []byte) ([]byte, error) {
	if len(passphrase) < 8 {
		return nil, errors.New("the passphrase of an officer key needs at least 8 characters")
	}
	locked, err := vault.Lock(passphrase, o.key.Seed())
	if err != nil {
		return nil, fmt.Errorf("lock officer key: %w", err)
	}
	return []byte(officerFile + base64.RawURLEncoding.EncodeToString(locked) + "\n"), nil
}

// Unlock reads what Lock wrote.
func Unlock(file, passphrase []byte) (Key, error) {
	file, err := textfile.Decode(file)
	if err != nil {
		return Key{}, err
	}
	text, ok := strings.CutPrefix(strings.TrimSpace(string(file)), officerFile)
	if !ok {
		return Key{}, domain.Invalid.Because("this is not the file of an officer key")
	}
	locked, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil {
		return Key{}, domain.Invalid.Because("the file of the officer key is damaged")
	}
	seed, err := vault.Unlock(passphrase, locked)
	if err != nil {
		return Key{}, errors.Join(domain.Forbidden.Because("this passphrase does not open the officer key"), err)
	}
	if len(seed) != ed25519.SeedSize {
		return Key{}, domain.Invalid.Because("the file of the officer key is damaged")
	}
	return Key{ed25519.NewKeyFromSeed(seed)}, nil
}

const officerPublic = "serasi-officer-public-1:"

// PublicText is what an officer gives to whoever founds a federation: one line.
func (o Key) PublicText() string { return officerPublic + hex.EncodeToString(o.Public()) }

var publicText = regexp.MustCompile(officerPublic + `([0-9a-fA-F]{64})\b`)

// ParsePublic finds the one key in a text that has what PublicText wrote.
func ParsePublic(text string) ([]byte, error) {
	decoded, err := textfile.Decode([]byte(text))
	if err != nil {
		return nil, err
	}
	found := publicText.FindAllStringSubmatch(string(decoded), 2)
	if len(found) != 1 {
		return nil, fmt.Errorf("this is not the public key of an officer; it begins with %s", officerPublic)
	}
	return hex.DecodeString(found[0][1])
}

// IsKeyFile reports whether a file has what Lock wrote.
func IsKeyFile(file []byte) bool {
	text, _ := textfile.DecodeStart(file)
	return strings.Contains(string(text), officerFile)
}
