package handoff

import (
	"crypto/hpke"
	"fmt"
)

// PassingSealKey returns a public sealing key whose other half nobody keeps. The ledger wants one of a
// balai that asks to be admitted before it has its store back; its first start announces the real one.
func PassingSealKey() ([]byte, error) {
	key, err := hpke.MLKEM768X25519().GenerateKey()
	if err != nil {
		return nil, fmt.Errorf("make a sealing key: %w", err)
	}
	return key.PublicKey().Bytes(), nil
}
