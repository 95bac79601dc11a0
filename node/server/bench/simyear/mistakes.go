package simyear

import (
	"context"
	"slices"

	"serasi/node/client"
	"serasi/node/server/bench/simyear/truth"
)

// A Mistake is what staff get wrong in one episode, and correct later. None of them may change a figure.
type Mistake int

// The kinds of mistake.
const (
	NoMistake           Mistake = iota
	ServiceTwice                // one of the two is marked as entered in error
	ServiceInWrongCase          // it is marked as entered in error, and entered in the right case
	ServiceOnWrongDay           // it is edited
	ServiceAfterClosure         // it is entered in the closed case
	RegisteredTwice             // the second registration is taken back
	ClosedByMistake             // the closure is taken back
	ReopenedAtOnce              // a mistaken closure is undone with the older call, which reopens the case
	DeadByMistake               // the death and the closure are taken back
	WrongReason                 // the reason for leaving is corrected
	WrongDetails                // the cluster is corrected soon, and the name weeks after the closure
	mistakeKinds
)

// possibleMistakes is for an episode that ends without a transfer.
func possibleMistakes(e *truth.Episode) []Mistake {
	list := []Mistake{ServiceTwice, ServiceInWrongCase, ServiceOnWrongDay}
	if e.Exit == truth.Died || e.Person.Category == truth.ConfidentialCategory {
		return list
	}
	list = append(list, ServiceAfterClosure, WrongReason)
	if e.Arrival == truth.FirstTime {
		list = append(list, RegisteredTwice, WrongDetails)
	}
	if e.Device == nil && e.Training == nil { // a closure may end these, and staff would have to enter them again
		list = append(list, ClosedByMistake, DeadByMistake)
	}
	return list
}

// corrected returns a wrong entry and its correction some days later. Nothing else is entered in between.
func (c *Clerk) corrected(what string, day truth.Day, wrong, correct func(context.Context) error) []entry {
	return []entry{onTime(what, day, wrong), {"correction of " + what, day, day + c.between(1, maxDelay), correct}}
}

func (c *Clerk) serviceEntries(f *caseFile, event truth.Event) []entry {
	add := with(f.addRecord, event)
	var wrong client.RecordService
	addWrong := func(to *caseFile, day truth.Day) func(context.Context) error {
		return func(ctx context.Context) (err error) {
			in := serviceOf(event)
			in.Day = day.String()
			wrong, err = to.worker().AddService(ctx, to.id, in)
			return err
		}
	}
	addAndRetract := func(from *caseFile, reason string) func(context.Context) error {
		return func(ctx context.Context) error {
			if err := add(ctx); err != nil {
				return err
			}
			return from.retract(ctx, wrong.ID, reason)
		}
	}
	isFirst := event == f.Events[slices.IndexFunc(f.Events, func(e truth.Event) bool { return e.Kind == truth.Service })]
	switch {
	case event.InBatch:
		return nil
	case event.CorrectedOn != 0:
		return f.mistypedEntries(event)
	case event.ForgottenUntil != 0:
		return []entry{onTime("forgotten service", event.ForgottenUntil, add)}
	case f.mistake == ServiceAfterClosure && event.Day.Month(0).Has(f.Left):
		return []entry{onTime("service in a closed case", f.Left+maxDelay, add)}
	case isFirst && f.mistake == ServiceTwice:
		return c.corrected("a double service", event.Day, addWrong(f, event.Day), addAndRetract(f, "duplicate"))
	case isFirst && f.mistake == ServiceInWrongCase:
		other := c.files[c.year.lifelong[f.Balai]]
		return c.corrected("a service in the wrong case", event.Day, addWrong(other, event.Day), addAndRetract(other, "wrong-person"))
	case isFirst && f.mistake == ServiceOnWrongDay: // last year's number
		return c.corrected("a misdated service", event.Day, addWrong(f, event.Day-365), func(ctx context.Context) error {
			right := serviceOf(event)
			right.Why = "Salah tahun."
			return errOf(f.worker().EditService(ctx, f.id, wrong.ID, wrong.Version, right))
		})
	}
	return []entry{c.oftenLate("service", event.Day, add)}
}

func (f *caseFile) mistypedEntries(event truth.Event) []entry {
	var saved client.RecordService
	mistype := func(ctx context.Context) (err error) {
		in := serviceOf(event)
		in.Value = event.MistypedRupiah
		saved, err = f.worker().AddService(ctx, f.id, in)
		return err
	}
	correct := func(ctx context.Context) error {
		in := serviceOf(event)
		in.Why = "Kurang satu nol."
		return errOf(f.worker().EditService(ctx, f.id, saved.ID, saved.Version, in))
	}
	return []entry{onTime("mistyped aid", event.Day, mistype), onTime("corrected aid", event.CorrectedOn, correct)}
}

// retract takes an entry back, and has the supervisor check that.
func (f *caseFile) retract(ctx context.Context, id, reason string) error {
	saved, err := f.worker().RetractEntry(ctx, f.id, client.NewRetraction{Entry: id, Reason: reason, Why: "Salah input."})
	if err != nil || f.Person.Category == truth.ConfidentialCategory {
		return err
	}
	return errOf(f.office.supervisor().ReviewRetraction(ctx, f.id, saved.ID, client.RetractionReview{}))
}

// mistakeEntries returns the mistakes that are about the case as a whole.
func (c *Clerk) mistakeEntries(f *caseFile) []entry {
	const why = "Salah memilih orang."
	// The end of the month before the person leaves, if they were here by then.
	day := max(f.Left.Month(-1).Last, f.Admitted+1, c.year.First+1)
	closeCase := with(f.discharge, closure(truth.Absconded, day))
	switch f.mistake {
	case RegisteredTwice:
		twin := &caseFile{Episode: f.Episode, office: f.office}
		register := func(ctx context.Context) error {
			if err := twin.register(ctx, ""); err != nil {
				return err
			}
			return twin.addConsent(ctx, f.Admitted)
		}
		return c.corrected("a second registration", f.Admitted, register, func(ctx context.Context) error {
			return atVersion(ctx, twin, f.office.supervisor().TakeBackRegistration, client.TakeBackRegistrationInput{Why: why})
		})
	case ClosedByMistake:
		return c.corrected("a mistaken closure", day, closeCase, func(ctx context.Context) error {
			return atVersion(ctx, f, f.worker().TakeBackClosure, client.TakeBackClosureInput{Why: why})
		})
	case ReopenedAtOnce:
		return []entry{onTime("mistaken closure", day, closeCase), onTime("reopening", day, with(f.reopen, day))}
	case DeadByMistake:
		die := func(ctx context.Context) error {
			if err := f.recordDeath(ctx, day); err != nil {
				return err
			}
			return f.discharge(ctx, closure(truth.Died, day))
		}
		return c.corrected("a mistaken death", day, die, func(ctx context.Context) error {
			return errOf(f.worker().TakeBackDeath(ctx, f.id, client.TakeBackDeathInput{Why: why}))
		})
	case WrongReason:
		return []entry{c.oftenLate("corrected reason", f.Left, func(ctx context.Context) error {
			return atVersion(ctx, f, f.worker().CorrectClosure, client.CorrectClosureInput{Reason: string(f.Exit)})
		})}
	case WrongDetails:
		return []entry{c.oftenLate("corrected cluster", f.Admitted, f.correctCluster), onTime("corrected name", f.Left+30, f.correctName)}
	default:
		return nil
	}
}

func (f *caseFile) reopen(ctx context.Context, closed truth.Day) error {
	if err := atVersion(ctx, f, f.worker().ReopenCase, client.OnDay{}); err != nil || !f.Resident {
		return err
	}
	return f.giveBed(ctx, closed)
}

func (f *caseFile) correctCluster(ctx context.Context) error {
	return atVersion(ctx, f, f.worker().EditCase, client.Patch{Cluster: &f.Person.Cluster})
}

func (f *caseFile) correctName(ctx context.Context) error {
	return errOf(f.worker().AddClaims(ctx, f.id, client.AddClaimsInput{Claims: []client.ClaimInput{stated("name", f.Person.Name)}}))
}
