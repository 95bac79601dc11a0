package peerqueue

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/loop"
)

// kindAgain asks another balai to say again what it has open with this one. The ledger tells
// of a new incarnation, but not of a data folder that was put back from a copy, or a reverted machine.
const kindAgain Kind = "say again"

var lifeRow = stored.Setting[storedLife]{ID: "courier life"} // in Settings

// A Life is one incarnation of this node on one disk.
type Life struct {
	Incarnation string `json:"incarnation"`
	Disk        string `json:"disk,omitempty"`
}

// storedLife is the row lifeRow.
type storedLife struct {
	Life
	Since  time.Time `json:"since,omitzero"`   // zero for the first
	Revert string    `json:"revert,omitempty"` // a new id for each revert within this life
}

// Restored returns when this node last began anew, perhaps with less than it once had. It is zero
// if it never did, and differs from life to life. It needs a transaction that may write.
func (p *Post) Restored(tx domain.Tx) (time.Time, error) { return p.courier.noteLife(tx) }

func (c *Courier) noteLife(tx domain.Tx) (time.Time, error) {
	var was storedLife
	found, err := lifeRow.Get(tx, &was)
	if err != nil || found && was.Life == c.cfg.Life {
		return was.Since, err
	}
	now := storedLife{Life: c.cfg.Life}
	if found || c.cfg.Returned {
		now.Since = c.cfg.Clock().UTC().Round(0)
	}
	return now.Since, lifeRow.Put(tx, now)
}

// NoteReverted tells the courier that this node has lost work that it had at a given time. The courier
// then acts as after a restore, unless a restore or an earlier call since that time has covered the loss.
func (c *Courier) NoteReverted(ctx context.Context, hadAt time.Time) error {
	return c.cfg.Store.Update(ctx, func(tx domain.Tx) error { return c.NoteRevertedIn(tx, hadAt) })
}

// NoteRevertedIn is NoteReverted inside the caller's transaction.
func (c *Courier) NoteRevertedIn(tx domain.Tx, hadAt time.Time) error {
	since, err := c.noteLife(tx)
	if err != nil {
		return err
	}
	if since.After(hadAt) {
		return nil
	}
	tx.After(func() { loop.Wake(c.look) })
	life := storedLife{Life: c.cfg.Life, Since: c.cfg.Clock().UTC(), Revert: c.cfg.NewID()}
	return lifeRow.Put(tx, life)
}

// A pairing is a row of CourierPeers: between whom all that is open was last said. It is written
// after the last thing is queued, so a node that was off or crashed makes up for it.
type pairing struct {
	Ours   Life   `json:"ours"`
	Theirs string `json:"theirs"`           // empty: it is no member, and all has ended
	Asked  string `json:"asked,omitempty"`  // the last kindAgain of that balai that was followed
	Revert string `json:"revert,omitempty"` // as in storedLife
}

var courierPeersTable = stored.Table[pairing]{Name: table.CourierPeers}

// lostUnseen reports whether this node may have lost work since was, in a way that the ledger does not show.
func (p pairing) lostUnseen(was pairing) bool {
	copied := was.Ours.Incarnation == p.Ours.Incarnation && was.Ours.Disk != p.Ours.Disk
	reverted := p.Revert != "" && p.Revert != was.Revert
	return copied || reverted
}

var askedRow = stored.Setting[string]{ID: "courier asked by "}

func (c *Courier) receiveAgain(tx domain.Tx, from domain.BalaiCode, _ struct{}) error {
	tx.After(func() { loop.Wake(c.look) })
	return askedRow.Of(from).Put(tx, c.cfg.NewID())
}

// A round is what remains to be done until a pairing holds.
type round struct {
	from, to pairing
	left     []openEntry
}

type openEntry struct {
	OpenItem
	feature Feature
}

// Watch says again what is open with each balai of which either end has begun anew, and ends
// what is open with those that are no members any more. What fails is tried at the next call.
// Run calls it; it must not be called concurrently.
func (c *Courier) Watch(ctx context.Context) error {
	if !c.lifeNoted {
		if err := c.cfg.Store.Update(ctx, func(tx domain.Tx) error { _, err := c.noteLife(tx); return err }); err != nil {
			return err
		}
		c.lifeNoted = true
	}
	members := c.cfg.Incarnations()
	if c.watched = len(members); members == nil {
		return nil
	}
	if err := c.cfg.Store.View(func(tx domain.Tx) error { return c.planRounds(tx, members) }); err != nil {
		return err
	}
	receivers, err := c.receivers()
	for _, to := range receivers {
		if members[to] == "" && !c.isMember(to) {
			// A failure for one balai does not hold up the others.
			endErr := c.endQueue(ctx, to)
			err = errors.Join(err, endErr)
		}
	}
	for _, with := range slices.Sorted(maps.Keys(c.rounds)) {
		workErr := c.work(ctx, with)
		err = errors.Join(err, workErr)
	}
	return err
}

func (c *Courier) planRounds(tx domain.Tx, members map[domain.BalaiCode]string) error {
	known := map[domain.BalaiCode]pairing{}
	for code := range members {
		known[code] = pairing{}
	}
	err := courierPeersTable.Each(tx, domain.NodeOwner, "", func(id string, p pairing) error {
		known[domain.BalaiCode(id)] = p
		return nil
	})
	life, lifeErr := lifeRow.Value(tx)
	if err := errors.Join(err, lifeErr); err != nil {
		return err
	}
	fresh, admitted := map[domain.BalaiCode]*round{}, c.cfg.Members()
	for code, was := range known {
		want := pairing{Ours: c.cfg.Life, Theirs: members[code], Revert: life.Revert}
		if _, err := askedRow.Of(code).Get(tx, &want.Asked); err != nil {
			return err
		}
		onlyInvited := want.Theirs != "" && !slices.Contains(admitted, code)
		if old := c.rounds[code]; want == was || onlyInvited || code == c.cfg.Self {
			delete(c.rounds, code)
		} else if old == nil || old.to != want {
			fresh[code] = &round{from: was, to: want}
		}
	}
	if len(fresh) == 0 {
		return nil
	}
	for _, p := range c.posts {
		things, err := p.feature.Open(tx)
		if err != nil {
			return fmt.Errorf("list the open %s: %w", p.name, err)
		}
		for _, t := range things {
			if r := fresh[t.With]; r != nil {
				r.left = append(r.left, openEntry{t, p.feature})
			}
		}
	}
	maps.Copy(c.rounds, fresh)
	return nil
}

// work gives each thing a transaction of its own, so that one which fails holds back no other.
func (c *Courier) work(ctx context.Context, with domain.BalaiCode) (failed error) {
	r := c.rounds[with]
	r.left = slices.DeleteFunc(r.left, func(t openEntry) bool {
		do := t.feature.Repeat
		if r.to.Theirs == "" {
			do = t.feature.End
		}
		err := c.cfg.Store.Update(ctx, func(tx domain.Tx) error { return do(tx, t.OpenItem) })
		if err != nil {
			failed = fmt.Errorf("what is open with %s: %w", with, err)
		}
		return err == nil
	})
	if failed != nil {
		return failed
	}
	return c.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		if r.to.Theirs != "" && r.to.lostUnseen(r.from) {
			if err := c.send(tx, disclosure.NothingOfAPerson(), Message{To: with, Kind: kindAgain, About: string(kindAgain), Body: struct{}{}}); err != nil {
				return err
			}
		}
		return courierPeersTable.Put(tx, domain.NodeOwner, with, r.to)
	})
}

func (c *Courier) endQueue(ctx context.Context, to domain.BalaiCode) error {
	list, err := c.queueOf(to)
	for _, q := range list {
		// A message that fails does not hold up the others.
		finishErr := c.finish(ctx, q, Gone)
		err = errors.Join(err, finishErr)
	}
	return err
}

func (c *Courier) isMember(code domain.BalaiCode) bool {
	return code != c.cfg.Self && slices.Contains(c.cfg.Members(), code)
}

// mayAddress is isMember, also while a restored node has not got the ledger back.
func (c *Courier) mayAddress(tx domain.Tx, to domain.BalaiCode) (bool, error) {
	if slices.Contains(c.cfg.Members(), c.cfg.Self) || c.isMember(to) || to == "" {
		return c.isMember(to), nil
	}
	var p pairing
	_, err := courierPeersTable.Get(tx, domain.NodeOwner, to, &p)
	return p.Theirs != "", err
}
