package frontdeskui

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"strings"

	"serasi/node/web"
)

// Each tab has its own search in its address, encrypted with a secret of the session. The node therefore stores no searched
// name, which would outlast an erasure, and the browser's history cannot be read once the session has ended.

const (
	searchSecret = "search secret" // its name in the session

	// searchBlock hides the length of a name: a text is padded with spaces to a multiple of it.
	searchBlock = 48

	// maxSearchBytes keeps an address within what browsers and proxies take. It is more than any search accepts.
	maxSearchBytes = 2400
)

func searchCipher(secret string) (cipher.AEAD, error) {
	key := sha256.Sum256([]byte(secret))
	block, err := aes.NewCipher(key[:])
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// sealSearch returns a text as it may stand in an address.
func (v *listVisit) sealSearch(text string) (string, error) {
	secret, err := web.SessionGet(v.PageRequest, searchSecret)
	if err != nil {
		return "", err
	}
	if secret == "" {
		secret = rand.Text()
		if err := v.SessionPut(searchSecret, secret); err != nil {
			return "", err
		}
	}
	aead, err := searchCipher(secret)
	if err != nil {
		return "", err
	}
	text = strings.ToValidUTF8(text[:min(len(text), maxSearchBytes)], "")
	text += strings.Repeat(" ", searchBlock-len(text)%searchBlock)
	return base64.RawURLEncoding.EncodeToString(aead.Seal(nil, nil, []byte(text), nil)), nil
}

// openSearch returns the text of an address. It is "" for an address that this session has not made, such as a bookmark.
func (v *listVisit) openSearch(sealed string) (string, error) {
	secret, err := web.SessionGet(v.PageRequest, searchSecret)
	if err != nil {
		return "", err
	}
	if secret == "" {
		return "", nil
	}
	aead, err := searchCipher(secret)
	if err != nil {
		return "", err
	}
	raw, _ := base64.RawURLEncoding.DecodeString(sealed) // what is not base64 does not open either
	text, _ := aead.Open(nil, nil, raw, nil)             // nil if it is of another session
	return strings.TrimSpace(string(text)), nil
}
