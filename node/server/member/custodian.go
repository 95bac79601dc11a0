package member

import (
	"serasi/node/domain"
	"serasi/replication/ledger"
)

// CustodianOf returns the balai that the ledger names for a case, or "".
func (m *Member) CustodianOf(handle string) (code domain.BalaiCode, _ error) {
	id, err := ledger.ParseID(handle)
	if err != nil {
		return "", err
	}
	err = m.Ledger().View(func(v ledger.View) error {
		custody, _ := v.Custody(id)
		code = domain.BalaiCode(custody.Owner)
		return nil
	})
	return code, err
}
