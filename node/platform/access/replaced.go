package access

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// ReplacementRow is the row of Settings that holds a Replacement.
var ReplacementRow = stored.Setting[Replacement]{ID: "replaced"}

// A Replacement records that the balai was restored on another machine.
type Replacement struct {
	Incarnation string    `json:"incarnation"` // that was replaced; a later one in this folder deletes the row
	At          time.Time `json:"at"`          // by the ledger
}

// ErrReplaced is the answer of a replaced machine to a change.
var ErrReplaced = domain.Forbidden.Because("this server was replaced and saves nothing any more; work on the balai's new server")

// endsWithReplacement are the acts that a replaced machine does not offer. The store refuses the writes of all
// others, but it cannot tell a setting from what the node must still record.
var endsWithReplacement = map[domain.Action]bool{
	domain.Register: true, domain.WriteCase: true, domain.AddToCase: true, domain.Erase: true, domain.Import: true,
	domain.SetUp: true, domain.SetDuty: true, domain.LeaveGroup: true,
	ChooseKeepers: true, OpenPublicPort: true, AllowOffline: true, RunTraining: true,
}

// replacementOf returns nil unless this machine was replaced.
func replacementOf(tx domain.Tx) (*Replacement, error) {
	var r Replacement
	if found, err := ReplacementRow.Get(tx, &r); !found || err != nil {
		return nil, err
	}
	return &r, nil
}

// LeftBehind is the work on a replaced machine that the new one may lack.
type LeftBehind struct {
	Replaced bool       `json:"replaced" doc:"The balai was restored on another machine. If not, the rest is empty"`
	At       time.Time  `json:"at,omitzero" doc:"When it was replaced"`
	Since    domain.Day `json:"since,omitempty" doc:"The first day that is listed; absent: all"`
	Items    []LeftWork `json:"items" doc:"The newest first. Only cases whose audit trail the reader may see"`
}

// LeftWork is what was written to one case, or by one kind of act outside the cases.
type LeftWork struct {
	Case   domain.CaseID `json:"case,omitempty"`
	Number string        `json:"number,omitempty"`
	Acts   []string      `json:"acts" doc:"As the audit trail names them"`
	Times  int           `json:"times"`
	Last   time.Time     `json:"last"`
}

// LeftBehind lists what was written on a replaced machine from a day on. The machine cannot know which backup
// was restored, so without a day it takes that of its last backup before it was replaced.
func (a *Accounts) LeftBehind(ctx context.Context, by domain.Actor, since domain.Day) (LeftBehind, error) {
	out := LeftBehind{Items: []LeftWork{}}
	err := a.guard.Read(ctx, by, domain.Oversee, "replaced server", func(r *domain.GuardedTx) error {
		var faults domain.Checker
		faults.Day("since", since)
		replacement, err := replacementOf(r)
		if err := cmp.Or(domain.JoinFieldErrors(faults...), err); err != nil || replacement == nil {
			return err
		}
		out.Replaced, out.At, out.Since = true, replacement.At, since
		last, _, err := AuditTrail{}.Head(r)
		if err == nil && since == "" {
			out.Since, err = a.dayOfBackup(r, last, replacement.At)
		}
		if err != nil {
			return err
		}
		first, err := a.firstLineOf(r, last, out.Since)
		if err == nil {
			out.Items, err = workIn(r, first, last)
		}
		return err
	})
	return out, err
}

func (a *Accounts) dayOfLine(line domain.AuditEntry) domain.Day {
	return domain.DayOf(line.At.In(a.zone))
}

func (a *Accounts) dayOfBackup(tx domain.Tx, last uint64, before time.Time) (domain.Day, error) {
	for seq := last; seq > 0; seq-- {
		line, err := getLine(tx, seq)
		if err != nil {
			return "", err
		}
		if line.Act == "backup" && line.Outcome == domain.Done && line.At.Before(before) {
			line.At = line.At.Add(-time.Hour) // a backup is recorded when it has ended
			return a.dayOfLine(line), nil
		}
	}
	return "", nil
}

// firstLineOf returns where a day begins in the trail. It looks well beyond lines of earlier days,
// because a machine that was off for long may have come back with a wrong clock.
func (a *Accounts) firstLineOf(tx domain.Tx, last uint64, day domain.Day) (uint64, error) {
	first := last + 1
	for seq := last; seq > 0 && first-seq <= maxLooked; seq-- {
		line, err := getLine(tx, seq)
		if err != nil {
			return 0, err
		}
		if a.dayOfLine(line) >= day {
			first = seq
		}
	}
	return first, nil
}

// writesOfOutsiders are the acts of the trail that write, and are no action of the permission table.
var writesOfOutsiders = []string{"partner writes", "partner answers", "public asks", "public withdraws"}

// mayHaveWritten errs towards yes: the trail does not say whether an act changed something.
func mayHaveWritten(line domain.AuditEntry) bool {
	scope, known := scopeFor[domain.Action(line.Act)]
	writes := known && scope != ScopeRead || slices.Contains(writesOfOutsiders, line.Act)
	return line.Outcome == domain.Done && writes
}

func workIn(r *domain.GuardedTx, first, last uint64) ([]LeftWork, error) {
	all, places := []LeftWork{}, map[string]int{}
	for seq := last; seq >= first; seq-- {
		line, err := getLine(r, seq)
		if err != nil {
			return nil, err
		}
		c, listed, err := caseOfWork(r, line)
		if err != nil {
			return nil, err
		}
		if !listed {
			continue
		}
		subject := cmp.Or(string(c.ID), line.Act)
		if _, begun := places[subject]; !begun {
			places[subject] = len(all)
			all = append(all, LeftWork{Case: c.ID, Number: c.Number, Last: line.At})
		}
		work := &all[places[subject]]
		work.Times++
		if !slices.Contains(work.Acts, line.Act) {
			work.Acts = append(work.Acts, line.Act)
		}
	}
	return all, nil
}

// caseOfWork reports whether a line is listed, and under which case. Of an erased case only the erasure
// is, without a case: it must be repeated on the new machine.
func caseOfWork(r *domain.GuardedTx, line domain.AuditEntry) (c domain.Case, listed bool, err error) {
	if !mayHaveWritten(line) || line.Case == "" {
		return c, mayHaveWritten(line), nil
	}
	if _, err := domain.UnopenedCase(r, line.Case); errors.Is(err, domain.NotFound) {
		return c, line.Act == string(domain.Erase), nil
	}
	return r.Listed(domain.ReadAudit, line.Case)
}
