package publicrequest

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base32"
	"encoding/hex"
	"fmt"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// codeBytes makes a code of 80 bits. Nobody guesses one at any speed, so wrong codes need no limit,
// which strangers could use to lock a family out.
const codeBytes = 10

var (
	codeLetters = base32.NewEncoding("0123456789ABCDEFGHJKMNPQRSTVWXYZ")
	lookAlikes  = strings.NewReplacer("O", "0", "I", "1", "L", "1", "U", "V", " ", "", "-", "", ".", "")

	errWrongCode = domain.JoinFieldErrors(domain.FieldError{Field: "code", Words: "is not known here; check each letter, or call the balai"})
)

func digest(parts ...string) []byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "SERASI request %q", parts))
	return sum[:]
}

func hexDigest(parts ...string) string { return hex.EncodeToString(digest(parts...)[:16]) }

func codeFrom(seed ...string) string { return codeLetters.EncodeToString(digest(seed...)[:codeBytes]) }

func normalizeCode(code string) string { return lookAlikes.Replace(strings.ToUpper(code)) }

// spell writes a valid code in groups.
func spell(code string) string {
	code = normalizeCode(code)
	return code[:4] + " " + code[4:8] + " " + code[8:12] + " " + code[12:]
}

var secretRow = stored.Setting[string]{ID: "request secret"}

// nodeSecret keys the hashes of networks and the codes. The first call makes it.
func nodeSecret(tx domain.Tx) (secret string, err error) {
	if found, err := secretRow.Get(tx, &secret); found || err != nil {
		return secret, err
	}
	secret = rand.Text()
	return secret, secretRow.Put(tx, secret)
}
