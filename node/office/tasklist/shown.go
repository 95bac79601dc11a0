package tasklist

import (
	"context"
	"errors"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

var errLooked = errors.New("waits: the look is over")

// look gives f a Reader, and records the cases that it has shown. Everybody has a page of the day, even those for whom
// nothing waits that the authorizer could be asked about, and pages leave out what is refused here.
func (x *Index) look(ctx context.Context, by domain.Actor, f func(*domain.GuardedTx) error) error {
	return x.lookAtPeople(ctx, by, func(r *domain.GuardedTx) (bool, error) { return false, f(r) })
}

// lookAtPeople is look for an f that reports whether it names somebody who may have no case here.
func (x *Index) lookAtPeople(ctx context.Context, by domain.Actor, f func(*domain.GuardedTx) (private bool, _ error)) (err error) {
	line, private := by.Did(domain.Find, ofTasks), false
	by.StepUp = true // as in shown
	ended := x.cfg.Peek(ctx, by, domain.Find, ofTasks, func(r *domain.GuardedTx) error {
		if private, err = f(r); err == nil {
			r.Line.Case = "" // that line is not written
			line.Cases = r.Shown(ctx)
		}
		return errLooked
	})
	if !errors.Is(ended, errLooked) {
		return ended
	}
	if err != nil || !private && line.Cases == "" {
		return err
	}
	return x.cfg.RecordApart(ctx, line)
}

// shownToToken is shown, and reports whether the scopes of a token hide some of what waits
// for its owner. Such a list must not pass for complete.
func (x *Index) shownToToken(tx domain.Tx, by domain.Actor, list []candidate) (out []candidate, hides bool, err error) {
	if out, err = x.shown(tx, by, list); err != nil {
		return nil, false, err
	}
	if by.Token != "" && len(out) != len(list) {
		by.Token = ""
		all, err := x.shown(tx, by, list)
		if err != nil {
			return nil, false, err
		}
		hides = len(all) > len(out)
	}
	out, err = x.withoutDone(tx, by, out)
	return withoutRepeats(out), hides, err
}

// shown leaves out what by may not know of, and strips the details where they may only know that
// something waits.
func (x *Index) shown(tx domain.Tx, by domain.Actor, list []candidate) (out []candidate, err error) {
	by.StepUp = true // one more proof is asked for when it is done
	if list, err = x.withDangers(tx, by, list); err != nil {
		return nil, err
	}
	if list, err = x.filterByProviders(domain.UnguardedTx(tx), by, list); err != nil {
		return nil, err
	}
	out = list[:0]
	for _, f := range list {
		if f.due != nil && x.cfg.Shows != nil {
			if may, err := x.cfg.Shows(domain.UnguardedTx(tx), by, *f.due); err != nil {
				return nil, err
			} else if !may {
				continue
			}
		}
		if f.For.May != "" {
			err = x.may(tx, by, f)
		}
		switch {
		case err == nil:
			out = append(out, f)
		case !errors.Is(err, domain.Forbidden):
			return nil, err
		case lacksWorker(f.Kind) && x.cfg.Authorizer.Check(tx, by, domain.Entrust, f.on.asCase()) == nil:
			f.For.May = domain.Entrust
			f.veiled, f.Secret, f.Path = true, len(f.on.confidentiality) > 0, "/kasus/"+string(f.on.id)+"/piket"
			out = append(out, f)
		case f.For.Still:
			f.TaskItem, f.on = todo.TaskItem{Kind: f.Kind, Traits: f.Traits, Path: f.Path, Since: f.Since}, subject{}
			out = append(out, f)
		case len(f.on.confidentiality) > 0 && x.cfg.Authorizer.Check(tx, by, domain.GrantSecrecy, nil) == nil:
			f.TaskItem = todo.TaskItem{
				Kind:    f.Kind,
				Traits:  f.Traits,
				Handoff: f.Handoff,
				Balai:   f.Balai,
				Due:     f.Due,
				Since:   f.Since,
				Urgency: f.Urgency,
				Secret:  true,
				Path:    "/izin",
			}
			f.on = subject{}
			out = append(out, f)
		case f.reachesDuty() && x.cfg.Authorizer.Check(tx, by, domain.Entrust, f.on.asCase()) == nil:
			f.TaskItem = todo.TaskItem{Kind: InboundEmergency, Due: f.Due, Since: f.Since, Urgency: f.Urgency, Path: "/piket"}
			f.on = subject{}
			out = append(out, f)
		}
		err = nil
	}
	return out, nil
}

func (f *candidate) reachesDuty() bool {
	return f.Urgency == domain.Within24h && kindOf(&f.TaskItem).ReachesDuty
}

func (x *Index) may(tx domain.Tx, by domain.Actor, f candidate) error {
	c := f.on.asCase()
	by.ForCare = f.isOfArrival()
	if c != nil && c.ID != "" && f.For.May == domain.ReadCase {
		_, err := c.Unopened().Sees(tx, x.cfg.Authorizer, by)
		return err
	}
	return x.cfg.Authorizer.Check(tx, by, f.For.May, c)
}

// withPerson adds the case number and the name of the person, as far as by may know.
func (x *Index) withPerson(tx *domain.GuardedTx, by domain.Actor, f candidate) (todo.TaskItem, error) {
	tx.Shows(f.on.id, f.Case)
	if f.on.id == "" {
		return f.TaskItem, nil
	}
	c, reads, err := tx.Listed(domain.ReadCase, f.on.id)
	known := reads
	if err == nil && !reads { // what let by know of the task opens its case
		if f.For.May == domain.ReadCase {
			f.For.May = domain.FollowUp
		}
		c, known, err = tx.Listed(f.For.May, f.on.id)
	}
	if !known { // erased or closed to by a moment ago
		return f.TaskItem, err
	}
	if f.Name != "" && !reads { // the initials of a handoff
		return f.TaskItem, nil
	}
	f.Number = c.Number
	if !reads && f.For.May == access.Assist {
		p, err := caseload.PersonForTeam(tx, access.Authorizer{Clock: x.cfg.Clock}, by, c)
		f.Name = p.Name()
		return f.TaskItem, err
	}
	if reads || f.veiled {
		return x.withName(tx, by, f, c, reads)
	}
	return f.TaskItem, nil
}

// withName adds the person's name if by reads the case c, and otherwise the initials.
func (x *Index) withName(tx *domain.GuardedTx, by domain.Actor, f candidate, c domain.Case, reads bool) (todo.TaskItem, error) {
	p, err := domain.PersonOf(tx, c)
	if err == nil && reads && len(p.Cases) > 1 { // another episode may be closed to the reader
		p, err = domain.PersonFor(tx, x.cfg.Authorizer, by, c)
	}
	if err != nil {
		return f.TaskItem, err
	}
	if f.Name = p.Initials(); reads {
		f.Name, f.Age = p.Name(), domain.Card{}.Known(p, c.AgedUntil(x.cfg.Clock().In(x.cfg.Zone))).Age
	}
	if lacksWorker(f.Kind) && !f.veiled && !c.NeedsGrant() {
		f.Version, f.Unit = c.Version, c.Unit
	}
	if f.Kind == ToClass {
		if slices.Contains(by.Roles, domain.Head) { // not every member of the team may read the assessment
			if c.Assessed, err = forms.AssessedGroups(tx, c.ID); err != nil {
				return f.TaskItem, err
			}
		}
		f.Groups = c.Undecided()
	}
	return f.TaskItem, nil
}

func (x *Index) withPersons(tx *domain.GuardedTx, by domain.Actor, list []candidate) (out []todo.TaskItem, err error) {
	for _, f := range list {
		e, err := x.withPerson(tx, by, f)
		if err != nil {
			return nil, err
		}
		e.Key, e.Form, e.Acknowledge = f.key(), formOf(f, by), f.isAcknowledged()
		out = append(out, e)
	}
	return out, nil
}

// isPrivate reports whether f is about a person, so that the audit trail must record the read.
func (f candidate) isPrivate() bool {
	return f.on.id != "" || f.Handoff != "" || kindOf(&f.TaskItem).Audited
}

// ofTasks is a word of the audit trail.
const ofTasks = "errands"

// withoutRepeats leaves out each urgent task about somebody whom another row of the list names already.
func withoutRepeats(list []candidate) []candidate {
	named := map[domain.CaseID]int{} // how pressing that row is, from 1
	for _, f := range list {
		if f.Urgency != "" && (f.Kind == NoWorker || f.Kind == ToKnow+access.NoticeHere || f.Stage == domain.Access) {
			of := f.on.id
			if f.Notice != nil {
				of = f.Notice.Case
			}
			named[of] = max(named[of], domain.NotUrgent.Rank()-f.Urgency.Rank())
		}
	}
	return slices.DeleteFunc(list, func(f candidate) bool {
		return f.Repeats != "" && f.Urgency != "" && named[f.Repeats] >= domain.NotUrgent.Rank()-f.Urgency.Rank()
	})
}
