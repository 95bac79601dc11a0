package feature

import (
	"errors"
	"fmt"
	"reflect"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// A rule is checked when a thing is made. These are the facts that change under it afterwards. Each is
// raised at the one place where it becomes true, and all features answer in that transaction: so a crash
// keeps the fact with all that follows, or neither.

// Death says that the person of a case has died, or that this was a mistake. It is raised for each case
// of the person, secret ones too.
//
// Nothing asks for the dead or proposes them for aid, what was ordered ends also at other balai, and
// whoever depended on them gets a worker's attention. No case may learn in which other one it was written.
type Death struct {
	Case  domain.Case // Died is the day, and empty once the death is taken back
	Noted time.Time   // when it became known here: what was arranged later was meant for the dead
}

// Handover says that another balai answers for a case from now on.
//
// What this balai had promised ends, and whoever stays behind gets a worker's attention.
type Handover struct{ Case domain.Case }

// ClosedCase says that a case has ended here.
//
// Its bed and its places are free. What was begun for the person may still be finished.
type ClosedCase struct{ Case domain.Case }

// Joined says that two records are of one person, or that this was taken back.
//
// One person has one bed, one place and one line, and counts once.
type Joined struct {
	Cases [2]domain.Case // of which it was said
	Apart bool           // they are two people after all

	Reopened bool // nothing was said: the first case is open again, beside another of its person
}

// Presence says that somebody with several cases has got a bed, or has returned from an absence, in one of them.
//
// The person is away in all of them or in none, as far as each case may know of the others.
type Presence struct {
	Case     domain.CaseID
	Returned bool // otherwise the case has a new bed
}

// ClosedAccount says that somebody can no longer sign in. The row of the account says so already.
//
// No step waits for them any more.
type ClosedAccount struct {
	User      domain.UserID
	OfPartner bool
}

// ChangedCalendar says that the balai works on other days, or by other deadlines. The new calendar is
// stored already.
//
// Whoever is expected on a day that is closed now must hear of it.
type ChangedCalendar struct{ Was, Now care.Calendar }

// An EventHandler is what a feature does about a fact F. Make it with Follows or Ignore.
type EventHandler[F any] struct {
	follow func(domain.Tx, F) error
	why    string
}

// Follows answers a fact with f. It runs inside the transaction that raised the fact, and gets every
// row: nothing that it reads may be shown to whoever asked. An error undoes the fact, so f refuses
// nothing. It may get the same fact twice, and must then do no harm.
func Follows[F any](f func(tx domain.Tx, fact F) error) EventHandler[F] {
	return EventHandler[F]{follow: f}
}

// Ignore answers a fact with the reason why the feature has nothing to do about it.
func Ignore[F any](why string) EventHandler[F] { return EventHandler[F]{why: why} }

// EventHandlers are those of one feature, one for each fact.
type EventHandlers struct {
	Death           EventHandler[Death]
	Handover        EventHandler[Handover]
	ClosedCase      EventHandler[ClosedCase]
	Joined          EventHandler[Joined]
	ClosedAccount   EventHandler[ClosedAccount]
	ChangedCalendar EventHandler[ChangedCalendar]
	Retracted       EventHandler[Retracted]

	SubjectNotice EventHandler[SubjectNotice] `answer:"optional"` // most features take part through Hooks.Shares

	Presence EventHandler[Presence] `answer:"optional"` // only the feature that stores stays has a part in it
}

// IgnoreAll answers all facts with one reason. It is only for a feature that neither holds nor sends personal data.
func IgnoreAll(why string) EventHandlers {
	return EventHandlers{
		Ignore[Death](why), Ignore[Handover](why), Ignore[ClosedCase](why),
		Ignore[Joined](why), Ignore[ClosedAccount](why), Ignore[ChangedCalendar](why), Ignore[Retracted](why), Ignore[SubjectNotice](why),
		Ignore[Presence](why),
	}
}

// Facts delivers domain events to the features of one node. A nil Facts delivers them nowhere.
type Facts struct{ handlers []EventHandlers }

// Reach adds features, which handle each event in this order. Call it before any use case runs. The error names
// each event for which a feature has no handler.
func (fs *Facts) Reach(features ...Feature) (err error) {
	for _, f := range features {
		answers := f.Hooks().Events
		for field, answer := range reflect.ValueOf(answers).Fields() {
			if field.Tag == "" && answer.IsZero() {
				err = errors.Join(err, fmt.Errorf("%T has no answer to the fact %s", f, field.Name))
			}
		}
		fs.handlers = append(fs.handlers, answers)
	}
	return err
}

// Raise tells all features of a fact, which is one of the types in EventHandlers.
func Raise[F any](fs *Facts, tx domain.Tx, fact F) error {
	if fs == nil {
		return nil
	}
	tx = domain.UnguardedTx(tx)
	for _, handlers := range fs.handlers {
		handler, isFact := handlerOf[F](handlers)
		if !isFact {
			return fmt.Errorf("%T is no fact", fact)
		}
		if handler.follow == nil {
			continue
		}
		if err := handler.follow(tx, fact); err != nil {
			return fmt.Errorf("follow %T: %w", fact, err)
		}
	}
	return nil
}

func handlerOf[F any](handlers EventHandlers) (EventHandler[F], bool) {
	for _, field := range reflect.ValueOf(handlers).Fields() {
		if handler, ok := field.Interface().(EventHandler[F]); ok {
			return handler, true
		}
	}
	return EventHandler[F]{}, false
}
