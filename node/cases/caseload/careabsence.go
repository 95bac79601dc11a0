package caseload

import (
	"fmt"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// An absence is the person's, but it is stored in one case. The case with the bed therefore gets a copy of an absence that
// is open in another, and a return in one case ends it in the others. Neither passes from a case to one that may not know
// of it.

// raisePresence lets the node look at the person's other cases, which the user may not be allowed to open.
func (f *caseTx) raisePresence(returned bool) error {
	all, err := domain.CasesIncludingConfidential(f.tx, f.c)
	if err != nil {
		return err
	}
	if len(all) == 1 {
		return nil
	}
	return raise(f, feature.Presence{Case: f.c.ID, Returned: returned})
}

func (cs *Cases) answerPresence(tx domain.Tx, p feature.Presence) error {
	f, err := cs.loadCase(tx, p.Case, "")
	if err != nil {
		return err
	}
	if !p.Returned {
		return cs.followAbsences(tx, []domain.Case{f.c})
	}
	stay, err := f.latestStay()
	if err != nil {
		return err
	}
	return f.shareReturn(stay.Data)
}

// followAbsences is followAbsence for each of the cases that has a bed.
func (cs *Cases) followAbsences(tx domain.Tx, cases []domain.Case) error {
	for _, c := range cases {
		f, err := cs.loadCase(tx, c.ID, "")
		if err != nil {
			return err
		}
		stay, err := f.stayNow()
		if err != nil {
			return err
		}
		if stay == nil {
			continue
		}
		seen := stay.Version
		if err := f.followAbsence(stay); err != nil {
			return err
		}
		if stay.Version == seen {
			continue
		}
		if err := f.recordAsNode(ofStay); err != nil {
			return err
		}
	}
	return nil
}

// followAbsence copies into the current stay an absence that is open in another case of the person, and tells the lead.
// Parting two joined records takes the copy back.
func (f *caseTx) followAbsence(stay *stayRecord) error {
	if err := f.askHiddenCasesAboutAbsence(); err != nil {
		return err
	}
	if stay.Data.NowAway() != nil {
		return nil
	}
	away, err := f.knownAbsence()
	if err != nil {
		return err
	}
	if away == nil {
		return nil
	}
	return versions{f}.keep(changeJoining, allRowsOf(table.Stays, table.Tasks), func() error {
		if err := saveVersion(f, care.StaysTable, stay, stay.Version, stay.Data.WithAbsence(*away)); err != nil {
			return err
		}
		return casewrite.Of(f).Ask(absenceMatter(*away), askIfBack)
	})
}

// knownAbsence returns an absence without an end from the cases that may show in this one, or nil.
func (f *caseTx) knownAbsence() (*care.Absence, error) {
	known, err := f.c.OwnCases(f.tx)
	if err != nil {
		return nil, err
	}
	var stays []stayRecord
	for _, c := range known {
		own, err := care.RecordsOf(f.tx, care.StaysTable, c.ID)
		if err != nil {
			return nil, err
		}
		stays = append(stays, own...)
	}
	for _, a := range care.AbsencesAt(stays, f.cfg.Balai) {
		if a.Until == "" {
			return &a, nil
		}
	}
	return nil, nil
}

// askHiddenCasesAboutAbsence tells the lead of a confidential case that its absence cannot show at the bed of this case.
func (f *caseTx) askHiddenCasesAboutAbsence() error {
	return f.eachOtherAbsence(func(other *caseTx, stay stayRecord) error {
		if f.Knows(f.c, other.c) {
			return nil
		}
		return versions{other}.keep(changeJoining, allRowsOf(table.Tasks), func() error {
			return casewrite.Of(other).Ask(absenceMatter(*stay.Data.NowAway()), askToPassOnAbsence)
		})
	})
}

// shareReturn ends the absences of the person's other cases with the return that was just saved in a stay of this one.
func (f *caseTx) shareReturn(returned care.Stay) error {
	if len(returned.Away) == 0 {
		return nil
	}
	back := returned.Away[len(returned.Away)-1]
	if err := casewrite.Of(f).Drop(f.c, absenceMatter(back)); err != nil {
		return err
	}
	now := f.now.In(f.cfg.Zone)
	return f.eachOtherAbsence(func(other *caseTx, stay stayRecord) error {
		away := *stay.Data.NowAway()
		if !away.IsEndedBy(back) && !away.IsDatedAhead(now) {
			return nil
		}
		err := versions{other}.keep(ChangeReturn, []rowKey{{table.Stays, string(stay.ID)}}, func() error {
			return saveVersion(other, care.StaysTable, &stay, stay.Version, stay.Data.WithReturn(back.Until, back.BackAt, now))
		})
		if err != nil {
			return err
		}
		if err := casewrite.Of(other).Drop(other.c, absenceMatter(away)); err != nil {
			return err
		}
		return other.recordAsNode(ofStay)
	})
}

// eachOtherAbsence calls do, as work of the node, for the person's other cases that have an open absence and may know of this
// case. stay holds the absence.
func (f *caseTx) eachOtherAbsence(do func(other *caseTx, stay stayRecord) error) error {
	all, err := domain.CasesIncludingConfidential(f.tx, f.c)
	if err != nil {
		return err
	}
	for _, c := range all[1:] {
		other, err := f.loadCase(f.tx, c.ID, "")
		if err != nil {
			return err
		}
		stay, err := other.latestStay()
		if err != nil {
			return err
		}
		if stay.Data.NowAway() == nil || !f.Knows(c, f.c) {
			continue
		}
		if err := do(other, stay); err != nil {
			return err
		}
	}
	return nil
}

func absenceMatter(a care.Absence) string {
	return fmt.Sprintf("away since %s %d", a.From, a.LeftAt.Unix())
}

// absenceBeforeAdmission returns the absence with which a new stay begins, or nil. It is that of the stay before, which after
// a merger is the one at the merged balai. stays are those of the case.
func (f *caseTx) absenceBeforeAdmission(stays []stayRecord) (*care.Absence, error) {
	if away := care.LatestStay(stays, f.cfg.Balai).Data.NowAway(); away != nil {
		return away, nil
	}
	_, old, err := stayBeforeMerger(f.tx, f.c, f.cfg.Balai)
	return old.AbsenceWithoutReturn(), err
}
