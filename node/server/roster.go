package server

import (
	"crypto/ed25519"
	"encoding/hex"
	"fmt"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/office/report/national"
	"serasi/node/referrals/custody"
	"serasi/replication"
)

// A Roster holds the signing keys of balai, for those who verify letters without
// a node.
type Roster map[string][]ed25519.PublicKey

// LedgerRoster reads the keys of all balai from the ledger in a data folder,
// whether its node runs or not. The ledger is verified on the way.
func LedgerRoster(dir string) (Roster, error) {
	members, err := replication.SigningKeys(dir)
	if err != nil {
		return nil, fmt.Errorf("read the keys from the ledger: %w", err)
	}
	r := Roster{}
	for code, keys := range members {
		r[string(code)] = keys.All()
	}
	return r, nil
}

// ParseRoster reads a line for each key: the code of its balai, then the key in hex.
func ParseRoster(text string) (Roster, error) {
	r := Roster{}
	for i, line := range strings.Split(text, "\n") {
		if line = strings.TrimSpace(line); line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		f := strings.Fields(line)
		key, err := hex.DecodeString(f[len(f)-1])
		if len(f) != 2 || err != nil || len(key) != ed25519.PublicKeySize || !domain.IsBalai(domain.BalaiCode(f[0])) {
			return nil, fmt.Errorf("line %d is no key of a balai: it has the code of the balai and 64 hex digits", i+1)
		}
		r[f[0]] = append(r[f[0]], key)
	}
	return r, nil
}

// Lines are the keys of r, a line each.
func (r Roster) Lines() (out [][]string) {
	for code, keys := range r {
		for _, k := range keys {
			out = append(out, []string{code, hex.EncodeToString(k)})
		}
	}
	return out
}

// VerifyLetter checks a letter with the keys of r. Whether it was revoked only
// the node of its balai knows.
func (r Roster) VerifyLetter(p letter.Proof) letter.Verdict {
	return letter.Verify(p, func(code domain.BalaiCode) []ed25519.PublicKey { return r[string(code)] })
}

// VerifyMonth checks the signatures in such a file, and that each is by a key which the file's history gives
// its signer. Anybody can found a federation, so the caller must ask the keys whose they are. It needs no
// node. The error is Invalid.
func VerifyMonth(content []byte) (national.Verified, custody.ProvenKeys, error) {
	v, err := national.Verify(content)
	if err != nil {
		return v, custody.ProvenKeys{}, err
	}
	proven, err := custody.ReplayKeys(v.KeyHistory)
	if err != nil {
		return national.Verified{}, proven, err
	}
	v, err = v.WithKeys(proven.Federation, proven.Keys)
	if err != nil {
		return national.Verified{}, custody.ProvenKeys{}, err
	}
	return v, proven, nil
}
