package peerqueue

import (
	"context"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/platform/waves"
)

// A delivery is one pass over the messages that wait for a balai.
type delivery struct {
	held       map[string]bool // the things about which a message stays
	unanswered map[Kind]int
}

// deliverTo tries what waits for one balai. A message that stays holds back only those about the same thing.
func (c *Courier) deliverTo(ctx context.Context, to domain.BalaiCode) error {
	list, failed := c.queueOf(to)
	d := delivery{held: map[string]bool{}, unanswered: map[Kind]int{}}
	var sender waves.Sender
	for rest := list; len(rest) > 0; {
		var wave []queued
		wave, rest = d.nextWave(rest, sender.Size())
		outcomes, errs := make([]Outcome, len(wave)), make([]error, len(wave))
		sender.Send(len(wave), func(i int) bool {
			outcomes[i], errs[i] = c.deliver(ctx, wave[i], list)
			return outcomes[i] == Delivered
		})
		for i, q := range wave {
			d.note(q, outcomes[i], errs[i])
		}
		failed = errors.Join(failed, errors.Join(errs...))
	}
	return failed
}

// nextWave takes up to size messages of one kind about different things. So the kinds keep their order too.
func (d delivery) nextWave(list []queued, size int) (wave, rest []queued) {
	for i, q := range list {
		mustFollow := slices.ContainsFunc(wave, func(earlier queued) bool { return earlier.Kind != q.Kind || earlier.thing() == q.thing() })
		switch {
		case len(wave) == size, mustFollow:
			return wave, list[i:]
		case d.held[q.thing()], d.unanswered[q.Kind] >= maxUnanswered:
			d.held[q.thing()] = true
		default:
			wave = append(wave, q)
		}
	}
	return wave, nil
}

func (d delivery) note(q queued, outcome Outcome, failure error) {
	if outcome == "" {
		d.unanswered[q.Kind]++
	}
	stays := outcome == "" || outcome == deferred || outcome == awaitsUpgrade
	d.held[q.thing()] = stays || failure != nil
}

// deliver tries one message of a list, and stores what came of it.
func (c *Courier) deliver(ctx context.Context, q queued, list []queued) (Outcome, error) {
	outcome, err := c.try(ctx, q)
	switch outcome {
	case "":
		return outcome, err
	case deferred:
		return outcome, c.noteDeferred(ctx, q)
	case awaitsUpgrade:
		return outcome, c.keepForUpgrade(ctx, q, list)
	}
	return outcome, c.finish(ctx, q, outcome)
}
