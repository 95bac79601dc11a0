package waits

import (
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/referral"
)

// inboxRight returns the right that opens the door by which an errand came in, or "" if it began here.
func inboxRight(kind string) casework.Action {
	switch kind {
	case RequestWaits, RequestWithdrawn, RequestPassed, RequestCancelled:
		return access.AnswerRequests
	case RequestComplains:
		return casework.WriteReport
	case ToHear:
		return casework.ReadReport
	case ToAnswer, Travels, ToHandOver, Serves, ToAnswerAround:
		return casework.PrepareAnswer
	}
	if owed, found := strings.CutPrefix(kind, OwedToPartner); found && owed != "" {
		return access.AnswerRequests
	}
	return ""
}

func (w Wait) cameIn() bool { return inboxRight(w.Kind) != "" }

// OfHandoff returns the next step of this balai in h, and whether that stands in the inbox. While it is
// the turn of the other balai, the errand has only a deadline and an urgency.
func OfHandoff(h referral.Handoff) (e Errand, inInbox bool) {
	for _, w := range ofHandoff(h, nil, nil) {
		if w.Kind == nextErrandKind(h) {
			return w.Errand, w.cameIn()
		}
	}
	if s := h.Summary; h.Turn() != referral.Nobody {
		if e.Due = h.Deadline; s != nil {
			e.Urgency = urgent(s.Urgency)
		}
	}
	return e, false
}

// Now is the moment from which deadlines count, in the zone of the balai.
func (x *Index) Now() time.Time { return x.cfg.Clock().In(x.cfg.Zone) }

// arrivals returns what came in and waits now, for whomever.
func (x *Index) arrivals() (list []candidate) {
	now := x.cfg.Clock()
	x.mu.Lock()
	defer x.mu.Unlock()
	for k := range x.cameIn {
		w, _ := casework.First(k.allWaits(), Wait.cameIn)
		if w.From.After(now) && !strings.HasPrefix(w.Kind, OwedToPartner) { // a question to a partner does not stop the clock
			continue
		}
		if w.For = (For{May: inboxRight(w.Kind)}); k.id != "" {
			w.For.May = casework.ReadCase
		}
		list = append(list, candidate{Wait: w, on: k.on()})
	}
	return list
}

// inbox returns what came in and waits, as far as by may know of it. Unlike the page of the day it
// does not ask whose turn it is among the staff.
func (x *Index) inbox(ctx context.Context, by casework.Actor) (list []candidate, err error) {
	if err := x.Refresh(ctx); err != nil {
		return nil, err
	}
	list = slices.DeleteFunc(x.arrivals(), func(f candidate) bool { return !access.Gate{}.Ever(by, inboxRight(f.Kind)) })
	if len(list) == 0 {
		return nil, nil
	}
	var shown []candidate
	err = x.cfg.Plain(func(tx casework.Tx) error {
		for _, f := range list {
			one, err := x.shown(tx, by, []candidate{f})
			if err != nil {
				return err
			}
			if len(one) > 0 && (!one[0].Secret || f.on.id == "") { // what has a case has a worker with the grant
				shown = append(shown, one[0])
			}
		}
		return nil
	})
	return shown, err
}

// Inbox returns how many things that came in wait for an answer, as far as by may know of them.
func (x *Index) Inbox(ctx context.Context, by casework.Actor) (int, error) {
	list, err := x.inbox(ctx, by)
	return len(list), err
}

// AwaitingGrant returns those of them that are secret, and that by cannot read but may give the grant for.
func (x *Index) AwaitingGrant(ctx context.Context, by casework.Actor) (secret []Errand, err error) {
	list, err := x.inbox(ctx, by)
	for _, f := range list {
		if f.Secret {
			secret = append(secret, f.Errand)
		}
	}
	return secret, err
}
