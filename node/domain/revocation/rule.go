package revocation

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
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
	// OfCase is set for a rule with a Topic whose rows belong to a case. Its subjects come from [CaseSubject].
	OfCase bool
}

// Subject returns the subject under which the list of revocations has a topic of a row. It looks like an account
// that does not exist. Release 1.0 passes over such a record, whereas one of an unknown table would stay pending there.
func Subject(topic, id string) Effect {
	return Effect{Table: table.Users, Owner: domain.NodeOwner, ID: topic + ":" + id}
}

// CaseSubject is [Subject] for a row that belongs to a case.
func CaseSubject(topic string, id domain.CaseID, row string) Effect {
	return Subject(topic, string(id)+"/"+row)
}

// topicRow splits a subject that [CaseSubject] has made.
func (e Effect) topicRow() (topic string, id domain.CaseID, row string, ok bool) {
	topic, rest, _ := strings.Cut(e.ID, ":")
	owner, row, hasRow := strings.Cut(rest, "/")
	return topic, domain.CaseID(owner), row, e.Table == table.Users && hasRow && domain.IsID(owner)
}

// Case returns the case that e concerns, unless e is about one of the node's own rows.
func (e Effect) Case() (_ domain.CaseID, ok bool) {
	if e.Owner != domain.NodeOwner {
		return domain.CaseID(e.Owner), true
	}
	_, id, _, ok := e.topicRow()
	return id, ok
}

// ErrAwaitsReview is what Apply returns for an effect that is carried out once two people have reviewed access.
// The effect stays pending, and does not count as failed.
var ErrAwaitsReview = errors.New("this revocation waits for the review of access")

// subjectOf returns the subject to which a row of the rule's table belongs, if the row can revoke.
func (r Rule) subjectOf(owner, id string) (_ Effect, revokes bool) {
	switch {
	case r.OfCase:
		return CaseSubject(r.Topic, domain.CaseID(owner), id), true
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
	count, hasCaseTopic := map[table.Name]int{}, map[table.Name]bool{}
	for _, rule := range rs {
		if rule.Topic == "" {
			count[rule.Table]++
		}
		hasCaseTopic[rule.Table] = hasCaseTopic[rule.Table] || rule.OfCase
	}
	for _, t := range tables {
		want := 1
		if t.Revokes == "" || t.Revokes == table.NoRevocation {
			want = 0
		}
		if hasCaseTopic[t.Name] { // it can be the only rule of its table
			count[t.Name] = max(count[t.Name], 1)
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
			ofRow = Effect{Table: rule.Table, Owner: e.Owner, ID: id, Says: e.Says}
			if _, owner, row, ok := e.topicRow(); ok && rule.OfCase {
				ofRow.Owner, ofRow.ID = string(owner), row
			}
			return rule, ofRow, true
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
		failed := stored.AllIDs(tx, rule.Table, func(owner, id string) (bool, error) {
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
