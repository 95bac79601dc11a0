package revocation

import (
	"context"
	"errors"
	"fmt"
	"strings"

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

	// Topic is set for a rule about one part of the node's own rows, such as the password of an account. Read and
	// Apply get the table and id of the row, but the list of revocations has the subject that [Subject] returns.
	Topic string
	// OnlyRow limits a rule with a Topic to one row of its table.
	OnlyRow string
}

// Subject returns the subject under which the list of revocations has a topic of a row. It looks like an account
// that does not exist. Release 1.0 passes over such a record, whereas one of an unknown table would stay pending there.
func Subject(topic, id string) Effect {
	return Effect{Table: table.Users, Owner: domain.NodeOwner, ID: topic + ":" + id}
}

// ErrAwaitsReview is what Apply returns for an effect that is carried out once two people have reviewed access.
// The effect stays pending, and does not count as failed.
var ErrAwaitsReview = errors.New("this revocation waits for the review of access")

// subjectOf returns the subject to which a row of the rule's table belongs, if the row can revoke.
func (r Rule) subjectOf(owner, id string) (_ Effect, revokes bool) {
	switch {
	case r.Topic != "":
		return Subject(r.Topic, id), r.OnlyRow == "" || r.OnlyRow == id
	case r.PerCase != nil:
		return Effect{Table: r.Table, Owner: owner, ID: owner}, r.PerCase(id)
	}
	return Effect{Table: r.Table, Owner: owner, ID: id}, true
}

// Rules has one rule for each table that can revoke, and one for each topic.
type Rules []Rule

// Check returns an error for each table about people that does not say whether it revokes, and for each
// whose rules do not fit its declaration.
func (rs Rules) Check(tables []table.Table) (err error) {
	count := map[table.Name]int{}
	for _, rule := range rs {
		if rule.Topic == "" {
			count[rule.Table]++
		}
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

// ruleFor returns the rule of an effect, and the effect as that rule takes it.
func (rs Rules) ruleFor(e Effect) (_ Rule, ofRow Effect, found bool) {
	topic, id, hasTopic := strings.Cut(e.ID, ":")
	if hasTopic && e.Table == table.Users {
		if rule, found := domain.First(rs, func(r Rule) bool { return r.Topic == topic }); found {
			e.Table, e.ID = rule.Table, id
			return rule, e, true
		}
	}
	rule, found := domain.First(rs, func(r Rule) bool { return r.Table == e.Table && r.Topic == "" })
	return rule, e, found
}

// SubjectsOf returns the subjects to which a row belongs. There is none if the row cannot revoke.
func (rs Rules) SubjectsOf(t table.Name, owner, id string) (subjects []Effect) {
	for _, rule := range rs {
		if rule.Table != t {
			continue
		}
		if subject, revokes := rule.subjectOf(owner, id); revokes {
			subjects = append(subjects, subject)
		}
	}
	return subjects
}

// Read returns the subject with what it says now: see Rule.Read.
func (rs Rules) Read(tx domain.Tx, subject Effect) (_ Effect, known bool, err error) {
	now := subject.Subject()
	if rule, ofRow, found := rs.ruleFor(now); found {
		now.Says, known, err = rule.Read(tx, ofRow)
	}
	return now, known && err == nil, err
}

// Apply carries e out. It fails for a table that only a later release has a rule for, so that e stays pending.
func (rs Rules) Apply(ctx context.Context, e Effect) error {
	rule, ofRow, found := rs.ruleFor(e)
	if !found {
		return fmt.Errorf("a revocation in table %q needs a later release", e.Table)
	}
	return rule.Apply(ctx, ofRow)
}

// InForce returns all that the store revokes now. It skips rows that cannot be read: damage has a check of its own.
func (rs Rules) InForce(tx domain.Tx) (all []Effect, err error) {
	for _, rule := range rs {
		var previous Effect
		failed := tx.All(rule.Table, func(owner, id string, _ func(any) error) (bool, error) {
			subject, revokes := rule.subjectOf(owner, id)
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
