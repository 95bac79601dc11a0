package caseload

import (
	"serasi/node/domain"
	"serasi/node/domain/danger"
)

// WarningsOf returns the warnings and dangers that everybody on the team of c may know. The caller has opened c.
func WarningsOf(tx domain.Tx, c domain.Case, here domain.BalaiCode) (warning string, _ []danger.Kind, _ error) {
	warning, err := warningOf(tx, c)
	if err != nil {
		return "", nil, err
	}
	file, err := DangersOf(tx, c, here)
	if err != nil {
		return "", nil, err
	}
	return warning, file.kindsWithoutGrant(), nil
}

// kindsWithoutGrant leaves out the signs of confidential cases and sections.
func (d DangerFile) kindsWithoutGrant() []danger.Kind {
	signs := d.signs(func(domain.Case) bool { return false }, func(domain.Case, domain.ConfidentialityGroup) bool { return false })
	return danger.KindsOf(plainSigns(signs))
}
