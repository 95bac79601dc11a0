package partner

import (
	"cmp"
	"fmt"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// Enter adds a partner inside a transaction and returns its code. The caller has checked the right to do so.
func Enter(tx casework.Tx, p Partner, now time.Time) (code string, err error) {
	if err := casework.Faulty(p.Check()...); err != nil {
		return "", err
	}
	last, err := tx.Last(table.Partners, casework.NodeOwner)
	if err != nil {
		return "", fmt.Errorf("read the last partner: %w", err)
	}
	n := 0
	if _, err := fmt.Sscanf(cmp.Or(last, "M0"), "M%d", &n); err != nil {
		return "", fmt.Errorf("the last partner is %q: %w", last, err)
	}
	p.Code, p.Version, p.Changed = casework.BalaiCode(fmt.Sprintf("M%05d", n+1)), 1, now
	return string(p.Code), putPartner(tx, p)
}

// CodesInUse returns the partners that a referral or a consent names. The code of a withdrawn partner may be
// given again, and a consent must never pass to another organisation that way.
func CodesInUse(tx casework.Tx) (map[casework.BalaiCode]bool, error) {
	used := map[casework.BalaiCode]bool{}
	referrals, err := casework.RowsOf[indexRow](tx, table.OutsideIndex, casework.NodeOwner)
	for _, r := range referrals {
		used[r.To] = true
	}
	return used, cmp.Or(err, tx.All(table.Consents, func(_, _ string, decode func(any) error) (bool, error) {
		var c casework.Consent
		err := decode(&c)
		used[c.Recipient], used[casework.BalaiCode(c.Partner)] = true, true
		return true, err
	}))
}

// Withdraw removes a partner that Enter added. The error is Conflict if it was changed or is in use.
func Withdraw(tx casework.Tx, code casework.BalaiCode, inUse map[casework.BalaiCode]bool) error {
	p, err := loadPartner(tx, code)
	if err != nil {
		return err
	}
	if p.Version != 1 || inUse[code] {
		return casework.Conflict.Because("it was changed or used since the import")
	}
	return tx.Delete(table.Partners, casework.NodeOwner, string(code))
}
