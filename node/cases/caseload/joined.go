package caseload

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// answerJoined leaves one person one bed, and asks which of two cases goes on. It moves nothing.
func (cs *Cases) answerJoined(tx domain.Tx, j feature.Joined) error {
	for _, c := range j.Cases {
		if err := cs.followVerdictInDeath(tx, c.ID); err != nil {
			return err
		}
	}
	f, err := cs.loadCase(tx, j.Cases[0].ID, "")
	if err != nil {
		return err
	}
	all, err := domain.CasesIncludingConfidential(tx, f.c)
	switch {
	case err != nil:
		return err
	case !j.Cases[1].Among(all):
		return f.answerParted(all, j)
	case j.Apart || f.c.Died != "": // a third record may still join them
		return nil
	}
	for _, c := range j.Cases {
		if !hasEnded(c) {
			if err := f.askToPassOn(c, askToPassOnHere); err != nil {
				return err
			}
		}
	}
	if err := cs.leaveOneBed(tx, all); err != nil {
		return err
	}
	if err := cs.followAbsences(tx, all); err != nil {
		return err
	}
	return f.askWhichGoesOn(all, j.Reopened)
}

// answerParted is for two records that are no longer one person. these are the cases on the side of f.
func (f *caseTx) answerParted(these []domain.Case, j feature.Joined) error {
	a, b := j.Cases[0], j.Cases[1]
	those, err := domain.CasesIncludingConfidential(f.tx, b)
	if err != nil {
		return err
	}
	if err := f.dropAsksBetween(these, those); err != nil {
		return err
	}
	if err := f.dropInheritedIdentity(f.tx, a.ID, b); err != nil {
		return err
	}
	if err := f.dropInheritedIdentity(f.tx, b.ID, a); err != nil {
		return err
	}
	all := slices.Concat(these, those)
	if err := f.Cases.giveBedsBack(f.tx, all); err != nil {
		return err
	}
	return f.followAbsences(f.tx, all) // a third record that stays joined may hold an absence
}

// leaveOneBed keeps the bed that was taken last. An absence stays open in the case whose bed is freed.
func (cs *Cases) leaveOneBed(tx domain.Tx, all []domain.Case) error {
	type sleeper struct {
		*caseTx
		from domain.Day
	}
	var list []sleeper
	for _, c := range all {
		f, err := cs.loadCase(tx, c.ID, "")
		if err != nil {
			return err
		}
		if stay, err := f.stayNow(); err != nil {
			return err
		} else if stay != nil {
			list = append(list, sleeper{f, stay.Data.From})
		}
	}
	slices.SortStableFunc(list, func(a, b sleeper) int {
		return cmp.Or(cmp.Compare(b.from, a.from), cmp.Compare(a.c.Number, b.c.Number))
	})
	return feature.Doubles(tx, list, func(s sleeper) domain.Case { return s.c }, func(_, _ sleeper) bool { return true }, func(s, kept sleeper) error {
		err := versions{s.caseTx}.keep(changeJoining, allRowsOf(table.Stays, table.Tasks), func() error {
			if err := s.endStay(kept.from, "pindah kamar"); err != nil {
				return err
			}
			return casewrite.Of(s).Ask("second bed "+s.cfg.NewID(), askWhereSleeps)
		})
		if err != nil {
			return err
		}
		return s.recordAsNode(ofStay)
	})
}

// giveBedsBack restores the stays that leaveOneBed ended, for records that were parted. One that is still joined to
// a third with a bed waits until that is parted too.
func (cs *Cases) giveBedsBack(tx domain.Tx, cases []domain.Case) error {
	for _, c := range cases {
		f, err := cs.loadCase(tx, c.ID, "")
		if err != nil {
			return err
		}
		v := versions{f}
		if err := v.checkNoOtherBed(); errors.Is(err, errHasOtherBed) {
			continue
		}
		restored, err := v.restoreState(changeJoining, "")
		if err == nil && restored {
			err = f.recordAsNode(ofStay)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// askWhichGoesOn asks in the newer of two open cases, or in the one that is more secret.
func (f *caseTx) askWhichGoesOn(all []domain.Case, reopened bool) error {
	open := slices.DeleteFunc(slices.Clone(all), func(c domain.Case) bool { return !isResponsible(c) })
	slices.SortFunc(open, func(a, b domain.Case) int { return cmp.Compare(a.Number, b.Number) })
	compete := func(a, b domain.Case) bool { return reopened || a.Person != b.Person }
	return feature.Doubles(f.tx, open, func(c domain.Case) domain.Case { return c }, compete, func(c, first domain.Case) error {
		return casewrite.Of(f).AskIn(c.ID, twoCases(first), fmt.Sprintf(askWhichGoesOn, first.Number))
	})
}

func twoCases(other domain.Case) string { return "also " + other.Handle }

func (f *caseTx) dropAsksBetween(these, those []domain.Case) error {
	for _, a := range these {
		for _, b := range those {
			if err := casewrite.Of(f).Drop(a, twoCases(b)); err != nil {
				return err
			}
			if err := casewrite.Of(f).Drop(b, twoCases(a)); err != nil {
				return err
			}
		}
	}
	return nil
}

// dropAsksWhichGoesOn is for a case that has ended here: that answers the question.
func (f *caseTx) dropAsksWhichGoesOn() error {
	all, err := domain.CasesIncludingConfidential(f.tx, f.c)
	if err != nil {
		return err
	}
	return f.dropAsksBetween(all[:1], all[1:])
}

// fitStay holds a stay that has just begun against the person's death and their other cases. The bed
// of a secret case refuses nobody who may not know of it: it is freed instead.
func (f *caseTx) fitStay(r *care.Record[care.Stay]) error {
	if f.c.Died != "" {
		if r.Data.From > f.c.Died {
			return errDied
		}
		return f.leave(r, f.c.Died, care.LeftByDeath) // it was entered late
	}
	all, err := domain.CasesIncludingConfidential(f.tx, f.c)
	if err != nil || len(all) == 1 {
		return err
	}
	taken, err := BedsTable.Rows(f.tx, domain.NodeOwner)
	housed := slices.DeleteFunc(all[1:], func(c domain.Case) bool {
		return !slices.ContainsFunc(taken, func(b BedUse) bool { return b.Case == c.ID })
	})
	switch {
	case err != nil || len(housed) == 0:
		return err
	case slices.ContainsFunc(housed, func(c domain.Case) bool { return f.Knows(f.c, c) }):
		return errHasOtherBed
	}
	return raise(f, feature.Joined{Cases: [2]domain.Case{f.c, housed[0]}})
}
