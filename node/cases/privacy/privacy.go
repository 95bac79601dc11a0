package privacy

import (
	"context"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/platform/loop"
)

// Config is what a Service needs. All but TableHooks and Damaged is required.
type Config struct {
	Accounts *access.Accounts
	// Shred erases cases for good, with their keys.
	Shred func(ctx context.Context, owners ...string) error
	// TableHooks find what is kept of a person beside their cases, and the codes that features gave out. nil: there is nothing.
	TableHooks func() feature.TableHookList
	// Damaged reports whether the store has lost rows, which a repair may bring back. nil: it has not.
	Damaged func() bool
	// RemoveFromIndex takes a case out of the search index.
	RemoveFromIndex func(id domain.CaseID)
	Zone            *time.Location // of the balai: days begin at its midnight
}

// Check returns all that is wrong with c.
func (c Config) Check() error {
	return domain.Lacking("privacy", map[string]bool{
		"Accounts": c.Accounts == nil, "Shred": c.Shred == nil, "RemoveFromIndex": c.RemoveFromIndex == nil, "Zone": c.Zone == nil,
	})
}

// Service holds the use cases of the data protection officer: what people ask of their data,
// restrictions, erasures and incidents. It starts no background work, and is safe for concurrent
// use.
type Service struct {
	cfg        Config
	accounts   *access.Accounts
	guard      domain.Guard
	store      domain.Store
	authorizer access.Authorizer
	trail      access.AuditTrail
	clock      func() time.Time
	facts      *feature.Facts

	searching loop.Mutex // a second search at the same time would find the hashes destroyed, and report no traces
}

// New returns the use cases, or what Check says. They use the store, the clock and the events of c.Accounts.
func New(c Config) (*Service, error) {
	if err := c.Check(); err != nil {
		return nil, err
	}
	if c.TableHooks == nil {
		c.TableHooks = func() feature.TableHookList { return nil }
	}
	if c.Damaged == nil {
		c.Damaged = func() bool { return false }
	}
	a := c.Accounts
	return &Service{
		cfg: c, accounts: a, guard: a.Guard(), store: a.Guard().Store, clock: a.Now, facts: a.Facts(),
		authorizer: access.Authorizer{Clock: a.Now}, trail: access.AuditTrail{Clock: a.Now},
	}, nil
}

// AskRequest writes down what a person asks of the data of a case. The clock of 3x24
// hours runs from when it was asked. The error is Invalid with the faulty
// fields, NotFound or Forbidden.
func (p *Service) AskRequest(ctx context.Context, by domain.Actor, id domain.CaseID, in NewSubjectRequest) (SubjectRequest, error) {
	now := p.clock().UTC()
	if err := domain.JoinFieldErrors(in.Check(now)...); err != nil {
		return SubjectRequest{}, err
	}
	if in.At.IsZero() {
		in.At = now
	}
	r := SubjectRequest{
		ID: access.SortableID(now), Case: id, Kind: in.Kind, From: in.From, Words: in.Words, At: in.At.UTC(), By: by.User,
		Due: in.At.UTC().Add(SubjectTime),
	}
	err := p.guard.WriteCase(ctx, by, domain.KeepPrivacy, "request", id, func(tx *domain.GuardedTx, c domain.Case) error {
		r.Number = c.Number
		if err := p.putRequest(tx, c, &r); err != nil {
			return fmt.Errorf("request: %w", err)
		}
		return p.accounts.TellWatchers(tx, c, access.Notice{Kind: access.NoticeRequest, Case: id, Number: c.Number, About: r.ID, By: by.Name})
	})
	return stored.ZeroOnError(r, err)
}

// AnswerRequest says what was done about a request. A second answer is a Conflict, and so is one
// that does not refuse although nothing was done. A request that ended by its restriction still takes its words.
func (p *Service) AnswerRequest(
	ctx context.Context, by domain.Actor, id domain.CaseID, request string, in SubjectAnswer,
) (r SubjectRequest, err error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return r, err
	}
	err = p.guard.WriteCase(ctx, by, domain.KeepPrivacy, "request", id, func(tx *domain.GuardedTx, c domain.Case) error {
		found, err := RequestsTable.Get(tx, id, request, &r)
		switch {
		case err != nil:
			return fmt.Errorf("request: %w", err)
		case !found:
			return domain.NotFound.Because("there is no such request")
		case !r.Done.IsZero() && (r.Answer != "" || in.Refused):
			return domain.Conflict.Because("this request has been answered already")
		case r.Done.IsZero():
			r.Done, r.DoneBy, r.Refused, r.CarriedOut = p.clock().UTC(), by.User, in.Refused, !in.Refused
			if r.CarriedOut {
				err = checkCarriedOut(tx, c, r)
			}
		}
		if err != nil {
			return err
		}
		r.Answer = in.Answer
		return p.putRequest(tx, c, &r)
	})
	return stored.ZeroOnError(r, err)
}

// Requests returns what people asked: those not answered yet first, by when they are due, then the
// others, newest first. It needs the right to oversee the balai.
func (p *Service) Requests(ctx context.Context, by domain.Actor) (list []SubjectRequest, err error) {
	list, err = access.Oversee(ctx, p.guard, by, "requests", RequestsTable, func(tx domain.Tx, c domain.Case, r *SubjectRequest) (err error) {
		if access.ConfidentialityHides(by, c) {
			r.Words, r.Answer, r.Earlier.Answer = "", "", ""
		}
		r.hideOtherBalai(c)
		if r.Done.IsZero() {
			r.Next, _, err = NextStep(tx, c, *r)
		}
		return err
	})
	slices.SortFunc(list, func(x, y SubjectRequest) int {
		switch {
		case x.Done.IsZero() && y.Done.IsZero():
			return x.Due.Compare(y.Due)
		case x.Done.IsZero():
			return -1
		case y.Done.IsZero():
			return 1
		}
		return y.Done.Compare(x.Done)
	})
	return list, err
}

// TakeRestriction sets the restriction that another balai has told of, by whichever message. It stops no care,
// and one that is here already stays. Only a person here lifts it. The caller writes the audit line.
func TakeRestriction(tx domain.Tx, id domain.CaseID, from domain.BalaiCode, now time.Time) error {
	if found, err := stored.Has(tx, table.Limits, id, id); err != nil || found {
		return err
	}
	r := Restriction{Case: id, Since: now.UTC(), Why: string(from) + ": " + RestrictedThere}
	r.From = from
	return LimitsTable.Put(tx, id, id, r)
}

// RestrictedThere is the reason of a restriction that another balai has told of. It goes into the file, which is Indonesian.
const RestrictedThere = "Yang bersangkutan meminta agar pemakaian datanya dibatasi."

// Restrict lets nothing more of the person of a case leave the balai, and so ends what is under way.
// Whoever holds something of them is told, and the requests for it end. A second call changes nothing.
func (p *Service) Restrict(ctx context.Context, by domain.Actor, id domain.CaseID, in NewRestriction) (Restriction, error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return Restriction{}, err
	}
	by.TakesBack = true
	r := Restriction{Case: id, Since: p.clock().UTC(), By: by.User, Why: in.Why}
	err := p.guard.WriteCase(ctx, by, domain.KeepPrivacy, "restriction", id, func(tx *domain.GuardedTx, c domain.Case) error {
		if err := endRequestsToRestrict(tx, r); err != nil {
			return err
		}
		var was Restriction
		found, err := LimitsTable.Get(tx, id, id, &was)
		if err != nil || found && was.From == "" {
			if r = was; !access.ReadsReasons(by, c) || access.NotSuspended(tx) != nil {
				r.Why = ""
			}
			return err
		}
		if err := LimitsTable.Put(tx, id, id, r); err != nil {
			return err
		}
		return feature.Raise(p.facts, tx, feature.SubjectNotice{Kind: feature.Restriction, Cases: []domain.Case{c}})
	})
	return stored.ZeroOnError(r, err)
}

// Lift ends the restriction of a case; a second call changes nothing.
func (p *Service) Lift(ctx context.Context, by domain.Actor, id domain.CaseID) error {
	return p.guard.WriteCase(ctx, by, domain.KeepPrivacy, "restriction lifted", id, func(tx *domain.GuardedTx, _ domain.Case) error {
		return tx.Delete(table.Limits, string(id), string(id))
	})
}

// Restriction returns whether the use of a case is restricted, and why. Those
// who may read the case or keep its privacy may; without the grant they are not told why.
func (p *Service) Restriction(ctx context.Context, by domain.Actor, id domain.CaseID) (r Restriction, found bool, err error) {
	err = p.guard.ReadVia(ctx, by, domain.KeepPrivacy, "restriction", func(tx *domain.GuardedTx) error {
		act := domain.KeepPrivacy
		for _, nearer := range []domain.Action{domain.FollowUp, domain.ReadCase} {
			if _, ok, err := tx.Listed(nearer, id); err != nil {
				return err
			} else if ok {
				act = nearer
			}
		}
		tx.Line.Act = string(act)
		c, err := tx.Case(act, id)
		if err != nil {
			return err
		}
		if found, err = LimitsTable.Get(tx, id, id, &r); !access.ReadsReasons(by, c) {
			r.Why, r.From = "", "" // that balai may be where the person is
		}
		return err
	})
	if err != nil {
		return Restriction{}, false, err
	}
	return r, found, nil
}
