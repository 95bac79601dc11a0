package caseload

import (
	"cmp"
	"fmt"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// ProfileRow is the row of Settings in which package directory keeps this balai's own profile.
const ProfileRow = "profile"

// DeclaredMode is the part of a balai's profile that this room reads.
type DeclaredMode struct {
	Mode casework.Mode `json:"mode,omitempty"` // SRP, SEP or OSS; new cases begin in it
}

// ModeOfBalai returns the mode that this balai has declared, or "". New cases begin in it.
func ModeOfBalai(tx casework.Tx) (casework.Mode, error) {
	var profile DeclaredMode
	if _, err := tx.Get(table.Settings, casework.NodeOwner, ProfileRow, &profile); err != nil {
		return "", fmt.Errorf("read the mode of the balai: %w", err)
	}
	return profile.Mode, nil
}

// ModeOfCase is the mode in which c is served at a balai that has declared ofBalai.
func ModeOfCase(c casework.Case, ofBalai casework.Mode) casework.Mode {
	if c.From != "" && c.Mode != casework.OSS { // the sender's mode came with the file
		return ofBalai
	}
	return cmp.Or(c.Mode, ofBalai)
}

func (f *caseTx) defaultMode() (err error) {
	if f.c.Mode == "" {
		f.c.Mode, err = ModeOfBalai(f.tx)
	}
	return err
}

// BalaiMode is ModeOfBalai in a view of its own. Anybody may know it.
func (cs *Cases) BalaiMode() (mode casework.Mode, err error) {
	err = cs.cfg.Plain(func(tx casework.Tx) error {
		mode, err = ModeOfBalai(tx)
		return err
	})
	return mode, err
}
