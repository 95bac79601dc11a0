package caseload

import (
	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// addOwnClaims is addClaims for what somebody here has typed.
func (f *caseTx) addOwnClaims(claims []domain.IdentityDetail) error {
	return f.correcting(func() error {
		if err := f.addClaims(claims); err != nil {
			return err
		}
		return f.Save(true)
	})
}

// correcting runs a change of the person's claims, and has those told who were given what has changed.
func (f *caseTx) correcting(change func() error) error {
	before, err := domain.PersonOf(f.tx, f.c)
	if err != nil {
		return err
	}
	if err := change(); err != nil {
		return err
	}
	return f.raiseCorrection(before)
}

// correctFormer tells the holders of earlier cases what was typed differently when the person returned.
func (f *caseTx) correctFormer(former domain.CaseID) error {
	if former == "" {
		return nil
	}
	all, err := domain.EpisodesIncludingConfidential(f.tx, f.c)
	if err != nil || len(all) < 2 {
		return err
	}
	earlier := all[:len(all)-1]
	return f.raiseCorrection(earlier.PersonOf(former))
}

func (f *caseTx) raiseCorrection(before domain.Person) error {
	after, err := domain.PersonOf(f.tx, f.c)
	changed := after.ChangedSince(before)
	if err != nil || len(changed) == 0 {
		return err
	}
	return feature.Raise(f.cfg.Facts, f.tx,
		feature.SubjectNotice{Kind: feature.Correction, Cases: []domain.Case{f.c}, Claims: changed, Before: before})
}
