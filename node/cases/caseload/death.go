package caseload

import (
	"cmp"
	"context"
	"strings"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// A death is a fact about the person. Case.Died holds its day in each of their cases, so no reader has
// to look into another one, which may be secret.

const ofDeath = "death" // in the audit trail

// deathRow is a row of Deaths. It marks a case in which the death was written down, so that it stays
// with the right person if joined records are parted.
type deathRow struct {
	Noted time.Time        `json:"noted"`
	From  domain.BalaiCode `json:"from,omitempty"` // the balai that told of it
	First time.Time        `json:"first,omitzero"` // when that day was recorded before Noted, here or at another balai
}

var deathsTable = stored.Table[deathRow]{Name: table.Deaths}

// A DeathReport says that the person of a case has died.
type DeathReport struct {
	Day  domain.Day `json:"day" doc:"On which the person died"`
	Note string     `json:"note,omitempty" doc:"Where, and who told it. It stays in this case"`
}

var errDied = domain.Conflict.Because("this person has died; if that is a mistake, take it back first")

// RecordDeath says that the person of a case has died, or corrects the day. The case may be closed or
// on offer. An open one stays open, and its worker is asked to end it.
//
// The error is Invalid with the fields, Conflict or Frozen if another balai answers for the case,
// Forbidden or NotFound.
func (cs *Cases) RecordDeath(ctx context.Context, by domain.Actor, id domain.CaseID, in DeathReport) (c domain.Case, err error) {
	err = cs.write(ctx, by, domain.WriteCase, ofDeath, id, func(f *caseTx) error {
		p, err := domain.PersonOf(f.tx, f.c)
		if err := cmp.Or(err, cs.checkInCareOrClosed(f.c)); err != nil {
			return err
		}
		faults := domain.Checker(f.deathDayFieldErrors("day", in.Day, p))
		faults.Text("note", in.Note, domain.MaxValue)
		if err := domain.JoinFieldErrors(faults...); err != nil {
			return err
		}
		if f.c.Died != in.Day || in.Note != "" {
			err = f.writeHistory(diedLabel + " pada " + in.Day.In(time.UTC).Format("02-01-2006") + ". " + in.Note)
		}
		if err == nil {
			err = f.noteDeath(in.Day, f.now)
		}
		c = f.c
		return err
	})
	return stored.ZeroOnError(c, err)
}

// writeHistory adds a line to the file, which is Indonesian.
func (f *caseTx) writeHistory(line string) error {
	if err := f.Step(domain.HistoryEntry{What: domain.WasEdited, Words: strings.TrimSpace(line)}); err != nil {
		return err
	}
	return f.Save(true)
}

func (f *caseTx) deathDayFieldErrors(field string, day domain.Day, p domain.Person) []domain.FieldError {
	if faults := dayFieldErrors(f, field, day); len(faults) > 0 {
		return faults
	}
	return beforeBirthFieldErrors(field, day, p)
}

// TakeBackDeath says that the person of a case is alive after all. Their cases that were closed by the
// death are open again, and what it ended goes on as far as it can. A second call changes nothing.
//
// The errors are those of RecordDeath.
func (cs *Cases) TakeBackDeath(ctx context.Context, by domain.Actor, id domain.CaseID, why string) (c domain.Case, err error) {
	err = cs.write(ctx, by, domain.WriteCase, ofDeath, id, func(f *caseTx) error {
		var faults domain.Checker
		faults.Need("why", why, domain.MaxValue)
		err := cmp.Or(cs.checkInCareOrClosed(f.c), domain.JoinFieldErrors(faults...))
		if err == nil && f.c.Died != "" {
			err = f.takeBackDeath(why)
		}
		c = f.c
		return err
	})
	return stored.ZeroOnError(c, err)
}

func (f *caseTx) takeBackDeath(why string) error {
	if err := f.writeHistory(deathUndoneLabel + ": " + why); err != nil {
		return err
	}
	return f.raiseDeath("", f.now)
}

// noteDeath is for a death that somebody has written down in this case.
func (f *caseTx) noteDeath(day domain.Day, noted time.Time) error {
	earlier, err := FirstDeathEntry(f.tx, f.c)
	if err != nil {
		return err
	}
	row := deathRow{Noted: noted}
	if earlier.Day == day {
		row.First = earlier.Written
	}
	if err := put(f.tx, deathsTable, f.c.ID, string(f.c.ID), row); err != nil || f.c.Died == day {
		return err
	}
	if f.c.Died != "" { // only the day is corrected, which ends nothing more
		noted = time.Time{}
	}
	return f.raiseDeath(day, noted)
}

// raiseDeath sets the day of death, or takes it away, and tells all features.
func (f *caseTx) raiseDeath(day domain.Day, noted time.Time) error {
	if err := f.setDied(day); err != nil {
		return err
	}
	return raise(f, feature.Death{Case: f.c, Noted: noted})
}

// setDied leaves the version as it is: whoever frees the bed and then closes the case is not refused.
func (f *caseTx) setDied(day domain.Day) error {
	f.was.Died, f.c.Died = day, day
	return f.Save(true)
}

// noticeDeathInCase finds a death in the reason for which the case was just closed.
func (f *caseTx) noticeDeathInCase(was domain.Case) error {
	switch closedBy, wasClosedBy := isClosedByDeath(f.c), isClosedByDeath(was); {
	case closedBy && !wasClosedBy:
		return f.noteDeath(cmp.Or(f.c.Died, f.day(f.c.Ended)), f.now)
	case closedBy && f.c.Died == f.day(was.Ended) && !f.c.Ended.Equal(was.Ended):
		return f.noteDeath(f.day(f.c.Ended), f.now)
	case wasClosedBy && !closedBy && f.by != "" && !f.c.RegisteredInError(): // the person of a duplicate has still died
		return f.raiseDeath("", f.now)
	}
	return nil
}

func isClosedByDeath(c domain.Case) bool {
	return c.State == domain.Closed && c.Reason == care.EndedByDeath
}

// noticeDeathInRecord finds a death in a record that was just saved, and refuses new aid for the dead.
func (f *caseTx) noticeDeathInRecord(data any) error {
	switch x := data.(type) {
	case care.Stay:
		if x.Left == care.LeftByDeath && f.c.Died == "" { // else the death has ended the stay
			return f.noteDeath(x.Until, f.now)
		}
	case care.Provision:
		if f.c.Died != "" && f.by != "" && x.IsUnderWay() {
			return errDied
		}
	case care.Visit:
		return f.noticeDeathInVisit(x)
	}
	return nil
}

func (f *caseTx) noticeDeathInVisit(v care.Visit) error {
	if v.Died == "" {
		return nil
	}
	if f.by == "" { // of a partner
		return f.askToConfirmDeath(string(v.Died))
	}
	p, err := domain.PersonOf(f.tx, f.c)
	if err := cmp.Or(err, domain.JoinFieldErrors(f.deathDayFieldErrors("died", v.Died, p)...)); err != nil {
		return err
	}
	return f.noteDeath(v.Died, f.now)
}

// askToConfirmDeath is for a report that may be about somebody else in the household, or that comes from
// outside.
func (f *caseTx) askToConfirmDeath(report string) error {
	if f.c.Died != "" {
		return nil
	}
	return casewrite.Of(f).Ask(askToConfirm+report, askToConfirm)
}

// spreadDeath brings the day of death of one case into all others of the person.
func (cs *Cases) spreadDeath(tx domain.Tx, d feature.Death) error {
	p, err := personFileOf(tx, d.Case)
	if err != nil {
		return err
	}
	var changed []domain.Case
	for _, c := range p.Cases[1:] {
		if c.Died == d.Case.Died {
			continue
		}
		f, err := cs.loadCase(tx, c.ID, "")
		if err != nil {
			return err
		}
		if err := f.setDied(d.Case.Died); err != nil {
			return err
		}
		if err := f.recordAsNode(ofDeath); err != nil {
			return err
		}
		changed = append(changed, f.c)
	}
	for _, c := range changed { // only now, or each would spread it again
		if err := feature.Raise(cs.cfg.Facts, tx, feature.Death{Case: c, Noted: d.Noted}); err != nil {
			return err
		}
	}
	return nil
}

// followVerdictInDeath gives a death to a record that was joined, and takes it from one that was parted.
func (cs *Cases) followVerdictInDeath(tx domain.Tx, id domain.CaseID) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	p, err := personFileOf(tx, f.c)
	if err != nil {
		return err
	}
	day, err := p.died()
	if err != nil || day == f.c.Died {
		return err
	}
	if err := f.raiseDeath(day, f.now); err != nil {
		return err
	}
	return f.recordAsNode(ofDeath)
}
