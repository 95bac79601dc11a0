// Package recoverykey makes the key pair that opens backups, and encrypts and decrypts with it.
package recoverykey

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"

	"filippo.io/age"

	"serasi/node/domain"
)

// New makes a key pair for backups, safe against later quantum
// computers. The recipient is kept by the node; the identity is shown once, for
// the safe, and kept nowhere.
func New() (recipient, identity string, err error) {
	id, err := age.GenerateHybridIdentity()
	if err != nil {
		return "", "", fmt.Errorf("generate a recovery key: %w", err)
	}
	return id.Recipient().String(), id.String(), nil
}

// RecipientOf returns the public half of a recovery key, whichever half is given. The
// error is Invalid if it is neither.
func RecipientOf(key string) (string, error) {
	if _, err := ParseRecipients(key); err == nil {
		return strings.TrimSpace(key), nil
	}
	ids, err := age.ParseIdentities(strings.NewReader(key))
	if err == nil && len(ids) == 1 {
		switch id := ids[0].(type) {
		case *age.HybridIdentity:
			return id.Recipient().String(), nil
		case *age.X25519Identity:
			return id.Recipient().String(), nil
		}
	}
	return "", domain.Invalid.Because("the recovery key is not one")
}

// ParseRecipients reads the public halves of keys. The error is Invalid.
func ParseRecipients(text string) ([]age.Recipient, error) {
	//nolint:staticcheck // the keys of pieces are X25519, and so may be a recovery key from an earlier release
	to, err := age.ParseRecipients(strings.NewReader(text))
	if err != nil {
		return nil, domain.Invalid.Because("the recovery key is not one")
	}
	return to, nil
}

// CheckPostQuantum returns Invalid unless recipients may become a node's recovery key. Whoever has kept a backup for
// an X25519 key could read it with a later quantum computer. Such a key that is in force already keeps working.
func CheckPostQuantum(recipients string) error {
	if _, err := ParseRecipients(recipients); err != nil {
		return err
	}
	if _, err := age.ParsePostQuantumRecipients(strings.NewReader(recipients)); err != nil {
		return domain.Invalid.Because("a new recovery key must be post-quantum: make one with serasi recovery replace")
	}
	return nil
}

// SealFor seals a short text for age recipients.
func SealFor(recipients string, text []byte) ([]byte, error) {
	to, err := ParseRecipients(recipients)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	w, err := age.Encrypt(&out, to...)
	if err == nil {
		_, err = w.Write(text)
		err = errors.Join(err, w.Close())
	}
	if err != nil {
		return nil, fmt.Errorf("recoverykey: seal: %w", err)
	}
	return out.Bytes(), nil
}

// Unseal undoes SealFor. The error is Invalid if the text is for another key, or damaged.
func Unseal(identity string, sealed []byte) ([]byte, error) {
	r, err := Decrypt(bytes.NewReader(sealed), identity)
	if err != nil {
		return nil, err
	}
	text, err := io.ReadAll(r)
	if err != nil {
		return nil, errors.Join(Damaged(), err)
	}
	return text, nil
}

// Decrypt opens a stream that was encrypted for the key identity. The error is Invalid.
func Decrypt(r io.Reader, identity string) (io.Reader, error) {
	ids, err := age.ParseIdentities(strings.NewReader(identity))
	if err != nil {
		return nil, domain.Invalid.Because("the recovery key is not one")
	}
	opened, err := age.Decrypt(r, ids...)
	var wrong *age.NoIdentityMatchError
	switch {
	case errors.As(err, &wrong):
		return nil, domain.Invalid.Because("this backup was made for another recovery key")
	case err != nil:
		return nil, domain.Invalid.Because("this is no backup, or its beginning is damaged")
	}
	return opened, nil
}

// Damaged is the error for a backup that fails to decrypt after its beginning.
func Damaged() error {
	return domain.Invalid.Because("this backup is damaged; take another one")
}
