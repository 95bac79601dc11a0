package feature

import (
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// intakeClosedRow is the row of table.Settings with the name of this balai's successor.
var intakeClosedRow = stored.Setting[string]{ID: "intake closed"}

// CloseIntake makes CheckIntake send people to a successor. An empty name opens the intake again.
func CloseIntake(tx domain.Tx, successor string) error {
	return intakeClosedRow.Put(tx, successor)
}

// CheckIntake refuses a new case, request or referral at a balai that has merged into another.
// The error is Invalid, so that every form shows it and keeps what was typed.
func CheckIntake(tx domain.Tx) error {
	var successor string
	if _, err := intakeClosedRow.Get(tx, &successor); err != nil || successor == "" {
		return err
	}
	return domain.Invalid.Because("this balai has merged and takes nobody new; go to %s", successor)
}
