package caseload

import (
	"cmp"
	"fmt"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// ProfileRow is the row of Settings in which package directory keeps this balai's own profile.
const ProfileRow = "profile"

var declaredModeRow = stored.Setting[DeclaredMode]{ID: ProfileRow}

// DeclaredMode is the part of a balai's profile that this feature reads.
type DeclaredMode struct {
	Mode domain.Mode `json:"mode,omitempty"` // SRP, SEP or OSS; new cases begin in it
}

// modeOfBalai returns the mode that this balai has declared, or "". New cases begin in it.
func modeOfBalai(tx domain.Tx) (domain.Mode, error) {
	var profile DeclaredMode
	if _, err := declaredModeRow.Get(tx, &profile); err != nil {
		return "", fmt.Errorf("read the mode of the balai: %w", err)
	}
	return profile.Mode, nil
}

// ModeOfCase is the mode in which c is served at a balai that has declared ofBalai.
func ModeOfCase(c domain.Case, ofBalai domain.Mode) domain.Mode {
	if c.From != "" && c.Mode != domain.OSS { // the sender's mode came with the file
		return ofBalai
	}
	return cmp.Or(c.Mode, ofBalai)
}

func (f *caseTx) defaultMode() (err error) {
	if f.c.Mode == "" {
		f.c.Mode, err = modeOfBalai(f.tx)
	}
	return err
}

// BalaiMode is modeOfBalai in a view of its own. Anybody may know it.
func (cs *Cases) BalaiMode() (domain.Mode, error) {
	return stored.In(cs.cfg.ViewImpersonal, modeOfBalai)
}

// Facilities are what a balai has, by what it has entered. They say nothing of any person.
type Facilities struct {
	Mode                    domain.Mode
	Beds, Courses, Outreach bool
}

// Facilities decide the menu, so they cost no more than a look at the end of three tables.
func (cs *Cases) Facilities() (has Facilities, err error) {
	err = cs.cfg.ViewImpersonal(func(tx domain.Tx) error {
		for in, kept := range map[table.Name]*bool{table.Houses: &has.Beds, table.Courses: &has.Courses, table.Trips: &has.Outreach} {
			last, err := tx.Last(in, domain.NodeOwner)
			if err != nil {
				return fmt.Errorf("look for %s: %w", in, err)
			}
			*kept = last != ""
		}
		has.Mode, err = modeOfBalai(tx)
		return err
	})
	return has, err
}
