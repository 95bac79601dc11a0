package caseload

import (
	"errors"

	"serasi/node/casework"
	"serasi/node/room"
)

// addOwnClaims is addClaims for what somebody here has typed.
func (f *caseTx) addOwnClaims(claims []casework.Claim) error {
	return f.correcting(func() error { return errors.Join(f.addClaims(claims), f.save(true)) })
}

// correcting runs a change of the person's claims, and has those told who were given what has changed.
func (f *caseTx) correcting(change func() error) error {
	before, err := casework.PersonOf(f.tx, f.c)
	if err != nil {
		return err
	}
	if err := change(); err != nil {
		return err
	}
	return f.raiseCorrection(before)
}

// correctFormer tells the holders of earlier cases what was typed differently when the person returned.
func (f *caseTx) correctFormer(former casework.CaseID) error {
	if former == "" {
		return nil
	}
	all, err := casework.EpisodesWithSecret(f.tx, f.c)
	if err != nil || len(all) < 2 {
		return err
	}
	earlier := all[:len(all)-1]
	return f.raiseCorrection(earlier.PersonOf(former))
}

func (f *caseTx) raiseCorrection(before casework.Person) error {
	after, err := casework.PersonOf(f.tx, f.c)
	changed := after.ChangedSince(before)
	if err != nil || len(changed) == 0 {
		return err
	}
	return room.Raise(f.cfg.Facts, f.tx, room.Wish{Kind: room.Correction, Cases: []casework.Case{f.c}, Claims: changed, Before: before})
}
