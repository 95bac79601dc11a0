package partner

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// Enter adds a partner inside a transaction and returns its code. The caller has checked the right to do so.
func Enter(tx domain.Tx, p Partner, now time.Time) (code string, err error) {
	if err := domain.JoinFieldErrors(p.Check()...); err != nil {
		return "", err
	}
	added, err := addPartner(tx, p.Details, now)
	if err == nil && p.Places.Day != "" && p.Places.Fit(p.Kind) {
		added.Places = p.Places
		err = putPartner(tx, added)
	}
	return string(added.Code), err
}

// Keep protects a partner from Withdraw. Call it before anything else refers to its code.
func Keep(tx domain.Tx, code domain.BalaiCode) (Partner, error) {
	p, err := Load(tx, code)
	if err != nil || p.Version > 1 {
		return p, err
	}
	p.Version++
	return p, putPartner(tx, p)
}

// CodesInUse returns the partners that a referral or a consent names. The code of a withdrawn partner may be
// given again, and a consent must never pass to another organisation that way.
func CodesInUse(tx domain.Tx) (map[domain.BalaiCode]bool, error) {
	used := map[domain.BalaiCode]bool{}
	referrals, err := outsideIndexTable.Rows(tx, domain.NodeOwner)
	if err != nil {
		return nil, err
	}
	for _, r := range referrals {
		used[r.To] = true
	}
	return used, domain.ConsentsTable.All(domain.UnguardedTx(tx), func(_, _ string, c domain.Consent) error {
		used[c.Recipient], used[domain.BalaiCode(c.Partner)] = true, true
		return nil
	})
}

// Withdraw removes a partner that Enter added; places is the Receipt of those it came with.
// The error is Conflict if it was changed or is in use.
func Withdraw(tx domain.Tx, code domain.BalaiCode, places string, inUse map[domain.BalaiCode]bool) error {
	p, err := Load(tx, code)
	if err != nil {
		return err
	}
	if p.Version != 1 || inUse[code] || len(p.Shared)+len(p.Scans) > 0 || p.Places.Receipt() != places {
		return domain.Conflict.Because("it was changed or used since the import")
	}
	return tx.Delete(table.Partners, domain.NodeOwner, string(code))
}
