package revocation

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// A Rule says how the rows of one table revoke.
type Rule struct {
	Table table.Name
	// Read returns what a subject revokes now, or "". It is not known if the store has nothing of the
	// subject, or only something that can never follow a revocation.
	Read func(tx domain.Tx, subject Effect) (says string, known bool, err error)
	// Apply carries an effect out in a store that is from before it. It never lifts, and may be called twice.
	Apply func(context.Context, Effect) error
	// PerCase is set if the newest of a case's rows counts, so that the case is the subject. It picks those rows by id.
	PerCase func(id string) bool
}

// Rules has one rule for each table that can revoke.
type Rules []Rule

// Check returns an error for each table about people that does not say whether it revokes, and for each
// whose rules do not fit its declaration.
func (rs Rules) Check(tables []table.Table) (err error) {
	count := map[table.Name]int{}
	for _, rule := range rs {
		count[rule.Table]++
	}
	for _, t := range tables {
		want := 1
		if t.Revokes == "" || t.Revokes == table.NoRevocation {
			want = 0
		}
		switch {
		case t.Revokes == "" && t.Holds != table.Nothing:
			err = errors.Join(err, fmt.Errorf("table %q must be declared with revokes or revokesNothing", t.Name))
		case count[t.Name] != want:
			err = errors.Join(err, fmt.Errorf("table %q needs %d revocation rules, and has %d", t.Name, want, count[t.Name]))
		}
	}
	return err
}

func (rs Rules) of(t table.Name) (Rule, bool) {
	i := slices.IndexFunc(rs, func(r Rule) bool { return r.Table == t })
	if i < 0 {
		return Rule{}, false
	}
	return rs[i], true
}

// SubjectOf returns the subject to which a row belongs, if the row can revoke.
func (rs Rules) SubjectOf(t table.Name, owner, id string) (_ Effect, revokes bool) {
	rule, found := rs.of(t)
	if rule.PerCase != nil {
		return Effect{Table: t, Owner: owner, ID: owner}, rule.PerCase(id)
	}
	return Effect{Table: t, Owner: owner, ID: id}, found
}

// Read returns the subject with what it says now: see Rule.Read.
func (rs Rules) Read(tx domain.Tx, subject Effect) (_ Effect, known bool, err error) {
	now := subject.Subject()
	if rule, found := rs.of(subject.Table); found {
		now.Says, known, err = rule.Read(tx, now)
	}
	return now, known && err == nil, err
}

// Apply carries e out. It fails for a table that only a later release has a rule for, so that e stays pending.
func (rs Rules) Apply(ctx context.Context, e Effect) error {
	rule, found := rs.of(e.Table)
	if !found {
		return fmt.Errorf("a revocation in table %q needs a later release", e.Table)
	}
	return rule.Apply(ctx, e)
}

// InForce returns all that the store revokes now. It skips rows that cannot be read: damage has a check of its own.
func (rs Rules) InForce(tx domain.Tx) (all []Effect, err error) {
	for _, t := range table.Revoking() {
		var previous Effect
		failed := tx.All(t, func(owner, id string, _ func(any) error) (bool, error) {
			subject, revokes := rs.SubjectOf(t, owner, id)
			if !revokes || subject == previous {
				return true, nil
			}
			previous = subject
			if now, known, _ := rs.Read(tx, subject); known && now.Says != "" {
				all = append(all, now)
			}
			return true, nil
		})
		err = errors.Join(err, failed)
	}
	return all, err
}
