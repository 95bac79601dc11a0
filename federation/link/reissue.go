package link

import (
	"crypto/x509"
	"fmt"
	"math/big"
)

// SecondCertificate returns another certificate for the same key and name. It is the same at every call.
// A member lists it in the ledger in place of its previous key, and never shows it in a handshake.
func (i Identity) SecondCertificate() ([]byte, error) {
	template := *i.leaf
	template.SerialNumber = new(big.Int).Add(i.leaf.SerialNumber, big.NewInt(1))
	der, err := x509.CreateCertificate(nil, &template, &template, i.key.Public(), i.key)
	if err != nil {
		return nil, fmt.Errorf("sign the second certificate of %s: %w", i.id, err)
	}
	return der, nil
}
