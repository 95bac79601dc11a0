package peerqueue

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/loop"
)

// queued is a row of CourierQueue.
type queued struct {
	Message
	Row string    `json:"row"` // its own id in the table
	ID  string    `json:"id"`
	At  time.Time `json:"at"` // by seenTime, as Deferred is

	// Ask is asked again before each try: the person may say "stop" while the line is down.
	Ask disclosure.Question `json:"ask,omitzero"`

	Wire     string    `json:"wire,omitempty"`    // Message.ID
	Deferred time.Time `json:"deferred,omitzero"` // when the other node first said "not yet"
	Stalled  bool      `json:"stalled,omitempty"` // the feature was told of that
}

var courierQueueTable = stored.Table[queued]{Name: table.CourierQueue}

// thing is About. The features of earlier releases began Ref with it, or had it as Owner.
func (q queued) thing() string {
	first, _, _ := strings.Cut(q.Ref, " ")
	return cmp.Or(q.About, first, q.Owner)
}

// Send queues a message that r releases. It leaves once tx is durable.
//
// The error is Invalid if m.To is no other balai with a node (field "to") or the body is
// too large, and TooMany if too much waits for that balai and m is not vital.
func (p *Post) Send(tx domain.Tx, r disclosure.DisclosurePermit, m Message) error {
	if err := p.courier.send(tx, r, m); err != nil {
		return err
	}
	return p.noteHolder(tx, r, m)
}

func (c *Courier) send(tx domain.Tx, r disclosure.DisclosurePermit, m Message) error {
	if !r.Reaches(m.To) {
		return fmt.Errorf("a message of kind %s is not released for its balai", m.Kind)
	}
	if known, err := c.mayAddress(tx, m.To); !known {
		return cmp.Or(err, domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "is not another balai with a node"}))
	}
	if m.About == "" {
		return fmt.Errorf("a message of kind %s does not say what it is about", m.Kind)
	}
	body, err := json.Marshal(m.Body)
	if err != nil {
		return fmt.Errorf("encode a message of kind %s: %w", m.Kind, err)
	}
	if len(body) > MaxBody {
		return domain.Invalid.Because("this is too much for one message to another balai")
	}
	row, err := nextRow(tx, m) // first, so that it is not the row of a dropped message that is under way
	if err == nil && m.Replaces {
		err = dropReplaced(tx, m)
	}
	if err != nil {
		return err
	}
	q := queued{Message: m, Row: row, ID: c.cfg.NewID(), Wire: m.ID, Ask: r.Question()}
	q.At, err = c.keepTime(tx)
	if err != nil {
		return err
	}
	tx.After(func() { loop.Wake(c.wake) })
	if err := courierQueueTable.Put(tx, domain.NodeOwner, row, q); err != nil {
		return err
	}
	return courierBodiesTable.Put(tx, m.Owner, q.ID, json.RawMessage(body))
}

var courierBodiesTable = stored.Table[json.RawMessage]{Name: table.CourierBodies}

func dropReplaced(tx domain.Tx, m Message) error {
	list, err := queuedFor(tx, m.To)
	if err != nil {
		return err
	}
	for _, q := range list {
		if q.Kind == m.Kind && q.thing() == m.About {
			if err := tx.Delete(table.CourierQueue, domain.NodeOwner, q.Row); err != nil {
				return err
			}
			if err := tx.Delete(table.CourierBodies, q.Owner, q.ID); err != nil {
				return err
			}
		}
	}
	return nil
}

// nextRow returns an id behind all that waits for a balai. It counts, because a clock may
// go back.
func nextRow(tx domain.Tx, m Message) (string, error) {
	prefix := string(m.To) + "/"
	var waiting, last uint64
	err := stored.EachID(tx, table.CourierQueue, domain.NodeOwner, prefix, func(id string) (_ bool, err error) {
		serial, same := strings.CutPrefix(id, prefix)
		if same {
			waiting++
			last, err = strconv.ParseUint(serial, 16, 64)
		}
		return same, err
	})
	if err == nil && waiting >= maxQueued && !m.Vital {
		err = domain.TooMany.Because("too many messages wait for that balai")
	}
	return fmt.Sprintf("%s%016x", prefix, last+1), err
}

// Run delivers until ctx ends. Each balai is served by itself, so that one which hangs
// delays no other.
func (c *Courier) Run(ctx context.Context) {
	var lanes sync.WaitGroup
	defer lanes.Wait()
	poll := time.NewTicker(c.cfg.Poll)
	defer poll.Stop()
	warn := func(err error) {
		if err != nil && ctx.Err() == nil {
			c.cfg.Log.Warn("messages to other balai could not be handled", "err", err)
		}
	}
	lanes.Go(func() { c.watchLoop(ctx, warn) })
	wakes := map[domain.BalaiCode]chan struct{}{}
	for {
		receivers, err := c.receivers()
		warn(err)
		for _, to := range receivers {
			if wakes[to] == nil {
				wake := make(chan struct{}, 1)
				wakes[to] = wake
				lanes.Go(func() {
					for range wake {
						warn(c.deliverTo(ctx, to))
					}
				})
			}
			loop.Wake(wakes[to])
		}
		select {
		case <-ctx.Done():
			for _, wake := range wakes {
				close(wake)
			}
			return
		case <-poll.C:
		case <-c.wake:
		}
	}
}

// watchLoop calls Watch, and stores now and then how much time was seen to pass.
func (c *Courier) watchLoop(ctx context.Context, warn func(error)) {
	const keepEvery = 10 * time.Minute
	said, kept := "", time.Now()
	for turn := range c.cfg.Changes.Every(ctx, c.cfg.Poll/5, c.look) {
		err := c.Watch(ctx)
		if fmt.Sprint(err) != said {
			said = fmt.Sprint(err)
			warn(err)
		}
		isUnsure := c.watched == 0
		turn.AgainIf(err != nil || isUnsure || len(c.rounds) > 0)
		if time.Since(kept) >= keepEvery {
			kept = time.Now()
			warn(c.cfg.Store.Update(ctx, func(tx domain.Tx) error { _, err := c.keepTime(tx); return err }))
		}
		loop.Pause(ctx, c.cfg.Poll/5*time.Duration(c.watched/50), nil) // it reads a row for each member
	}
}

// Deliver tries once to deliver all that waits, for callers that do not use Run.
func (c *Courier) Deliver(ctx context.Context) error {
	receivers, err := c.receivers()
	for _, to := range receivers {
		// A balai that fails does not hold up the others.
		deliverErr := c.deliverTo(ctx, to)
		err = errors.Join(err, deliverErr)
	}
	return err
}

// receivers returns the balai for which something waits.
func (c *Courier) receivers() (list []domain.BalaiCode, err error) {
	err = c.cfg.Store.View(func(tx domain.Tx) error {
		return stored.EachID(tx, table.CourierQueue, domain.NodeOwner, "", func(id string) (bool, error) {
			to, _, _ := strings.Cut(id, "/")
			list = append(list, domain.BalaiCode(to))
			return true, nil
		})
	})
	return slices.Compact(list), err
}

// Waiting returns for each balai how long its oldest message was seen to wait.
func (c *Courier) Waiting() (map[domain.BalaiCode]time.Duration, error) {
	oldest := map[domain.BalaiCode]time.Duration{}
	return oldest, c.cfg.Store.View(func(tx domain.Tx) error {
		return courierQueueTable.Scan(tx, domain.NodeOwner, "", func(id string, decode func(*queued) error) (bool, error) {
			to, _, _ := strings.Cut(id, "/")
			if _, have := oldest[domain.BalaiCode(to)]; have { // the rows of a balai are in order
				return true, nil
			}
			var q queued
			now, err := c.seenNow(tx)
			err = errors.Join(err, decode(&q))
			oldest[domain.BalaiCode(to)] = domain.Since(now, q.At)
			return true, err
		})
	})
}

func (c *Courier) queueOf(to domain.BalaiCode) ([]queued, error) {
	return stored.In(c.cfg.Store.View, func(tx domain.Tx) ([]queued, error) { return queuedFor(tx, to) })
}

func queuedFor(tx domain.Tx, to domain.BalaiCode) ([]queued, error) {
	return courierQueueTable.WithPrefix(tx, domain.NodeOwner, string(to)+"/")
}

// maxUnanswered is how many messages of one kind may get no answer before the line counts as
// down until the next try. One is too few: it may be that message which takes too long.
const maxUnanswered = 3

// deferred is no end: the other node has said "not yet".
const deferred Outcome = "deferred"

// awaitsUpgrade is no end either: the message was not sent, because the other node is too old for it.
const awaitsUpgrade Outcome = "awaits upgrade"

// try sends a message once. Without an outcome it must be sent again.
func (c *Courier) try(ctx context.Context, q queued) (Outcome, error) {
	e, now := envelope{ID: cmp.Or(q.Wire, q.ID), Kind: q.Kind}, time.Time{}
	err := c.cfg.Store.View(func(tx domain.Tx) (err error) {
		if now, err = c.seenNow(tx); err == nil {
			_, err = courierBodiesTable.Get(tx, q.Owner, q.ID, &e.Body)
		}
		if err == nil && e.Body != nil && q.Ask.Case != "" {
			_, err = disclosure.AuthorizeDisclosure(tx, q.Ask.Case, q.Ask.Of(q.To), c.cfg.Clock())
		}
		return err
	})
	if disclosure.ObstacleIn(err) != 0 || errors.Is(err, domain.NotFound) {
		return Stopped, nil
	} else if err != nil {
		return "", err
	}
	if e.Body == nil {
		return Erased, nil
	}
	support, err := c.supportFor(q)
	switch {
	case err != nil:
		return "", err
	case support == peer.NeedsUpgrade:
		return awaitsUpgrade, nil
	case now.After(q.At.Add(giveUpAfter)):
		return Expired, nil
	case support == peer.NeverHeard:
		return "", nil
	}
	text, err := json.Marshal(e)
	if err != nil {
		return "", err
	}
	const perByte = time.Second / 4000 // a line of 32 kbit/s
	ctx, stop := context.WithTimeout(ctx, 10*time.Second+time.Duration(len(text))*perByte)
	defer stop()
	switch err = c.cfg.Send(ctx, q.To, text); {
	case err == nil:
		return Delivered, nil
	case errors.Is(err, domain.Invalid):
		return Unsupported, nil
	case errors.Is(err, domain.NotFound):
		return Refused, nil
	case errors.Is(err, domain.TooMany):
		return deferred, nil
	}
	c.cfg.Log.Debug("a balai does not take a message now", "balai", q.To, "kind", q.Kind, "err", err)
	return "", nil
}

// isQueued reports whether q still waits. Its row may belong to a later message by now.
func isQueued(tx domain.Tx, q queued) (bool, error) {
	var there queued
	_, err := courierQueueTable.Get(tx, domain.NodeOwner, q.Row, &there)
	return err == nil && there.ID == q.ID, err
}

// noteDeferred tells the feature of a message that the other node has put off for long.
func (c *Courier) noteDeferred(ctx context.Context, q queued) error {
	var now time.Time
	err := c.cfg.Store.View(func(tx domain.Tx) (err error) {
		now, err = c.seenNow(tx)
		return err
	})
	if err != nil || q.Stalled || !q.Deferred.IsZero() && domain.Since(now, q.Deferred) < c.cfg.Stall {
		return err
	}
	return c.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
		if waits, err := isQueued(tx, q); !waits {
			return err
		}
		if q.Stalled = !q.Deferred.IsZero(); !q.Stalled {
			q.Deferred, err = c.keepTime(tx)
			if err != nil {
				return err
			}
		} else {
			c.cfg.Log.Warn("another balai keeps putting a message off", "balai", q.To, "kind", q.Kind)
			if stalled := c.handlers[q.Kind].Stalled; stalled != nil {
				err = stalled(tx, q.Message)
				if err != nil {
					return err
				}
			}
		}
		return courierQueueTable.Put(tx, domain.NodeOwner, q.Row, q)
	})
}

// finish removes a message and tells its feature.
func (c *Courier) finish(ctx context.Context, q queued, outcome Outcome) error {
	return c.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		if waits, err := isQueued(tx, q); !waits {
			return err
		}
		if err := tx.Delete(table.CourierQueue, domain.NodeOwner, q.Row); err != nil {
			return err
		}
		found, err := courierBodiesTable.Get(tx, q.Owner, q.ID, new(json.RawMessage))
		if err != nil {
			return err
		}
		if !found {
			return c.report(tx, q, Erased)
		}
		if err := tx.Delete(table.CourierBodies, q.Owner, q.ID); err != nil {
			return err
		}
		return c.report(tx, q, outcome)
	})
}

func (c *Courier) report(tx domain.Tx, q queued, outcome Outcome) error {
	done := c.handlers[q.Kind].Done
	if done == nil {
		return nil
	}
	err := done(tx, q.Message, outcome)
	if outcome == Erased && errors.Is(err, domain.NotFound) { // the feature's rows went with the body
		return nil
	}
	return err
}
