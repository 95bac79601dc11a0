package peerbackup

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/node/platform/store"
)

// A lane brings one backup peer up to the offer. Batches go first, and also during other work.
type lane struct {
	service *Service
	peer    domain.BalaiCode
	bell    chan struct{}
	stop    context.CancelFunc
	stopped <-chan struct{}
	checks  chan chan<- error // requests for the storage check

	// Only its goroutine uses these.
	known       bool     // top and base are what the backup peer has
	top         position // where its newest chain ends
	base        name
	filled      int64 // it has the pieces of that base's generation before this one
	early       sentEarly
	day         time.Time
	spent       int64 // bytes of documents in the 24 hours from day
	callSize    int64 // see callBytes
	lastCall    time.Time
	refuted     time.Time // when it last gave a false proof
	revocations laneRevocations
	done        bool // it is a former backup peer, and was released

	chain        uint64 // of the offer with which this round began
	checkDue     bool
	rung         bool      // the bell rang during this round, so another must follow
	failingSince time.Time // zero while the backup peer answers

	mu sync.Mutex // guards what follows
	laneState
}

// laneState is what the node knows of a backup peer.
type laneState struct {
	former    bool      // it is no backup peer any more, and is released once the present ones have all
	heard     time.Time // when it first answered in this run
	whole     link      // the last that a restore from there would reach
	newer     bool      // that is more than this node has
	compared  bool      // with this node, in this run
	rank      uint64
	documents int    // that wait for the budget or for room
	trouble   string // one of health's words, or empty
	worked    time.Time
}

func (l *lane) state() laneState {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.laneState
}

func (l *lane) note(change func(*laneState)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	change(&l.laneState)
}

func (l *lane) run(ctx context.Context) {
	var requested chan<- error
	for {
		err := l.round(ctx)
		if errors.Is(err, errNewChain) {
			l.known = false
			continue
		}
		l.report(ctx, err)
		if requested != nil {
			requested <- err
			requested = nil
		}
		if l.rung {
			l.rung = false
			loop.Wake(l.bell)
		}
		select {
		case <-ctx.Done():
			return
		case <-l.bell:
		case <-l.nextRetry():
		case requested = <-l.checks:
			l.checkDue = true
		}
	}
}

// errNewChain ends a round early. The backup peer can take no new work before the base of the new chain, so that base
// must not wait for the documents or the storage check of the former one.
var errNewChain = errors.New("keeping: a new chain has begun")

// How often a lane tries again after a failure.
const (
	retriesATick     = 30 // in the first interval: every 2 s
	lateRetriesATick = 4  // after that: every 15 s
)

// nextRetry returns nil if only the next batch starts a round. Many failures last only moments, as when the backup peer's
// ledger does not list a restored node yet, and the last saved work must not wait a minute for that.
func (l *lane) nextRetry() <-chan time.Time {
	if l.state().trouble != health.KeeperSilent {
		l.failingSince = time.Time{}
		return nil
	}
	l.failingSince = cmp.Or(l.failingSince, time.Now())
	if time.Since(l.failingSince) >= l.service.every {
		return time.After(l.service.every / lateRetriesATick)
	}
	return time.After(l.service.every / retriesATick)
}

// beside runs slow work on another goroutine, and sends each new batch meanwhile. The work must not use the lane's state.
func (l *lane) beside(ctx context.Context, work func(context.Context) error) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	done := make(chan error, 1)
	go func() { done <- work(ctx) }()
	for {
		select {
		case err := <-done:
			return err
		case <-l.bell:
		}
		l.rung = true
		if err := l.sendBatches(ctx, nil); err != nil {
			stop()
			<-done //nolint:errcheck // the work only says that it was stopped
			return err
		}
	}
}

// askBeside is ask for a call that may be slow.
func (l *lane) askBeside(ctx context.Context, r request, data []byte) (a answer, err error) {
	err = l.beside(ctx, func(ctx context.Context) (err error) {
		a, err = l.ask(ctx, r, data)
		return err
	})
	return a, err
}

func (l *lane) report(ctx context.Context, err error) {
	trouble := ""
	switch {
	case ctx.Err() != nil, errors.Is(err, errOwnDamage):
		return
	case errors.Is(err, domain.TooMany), err == nil && l.revocations.full:
		trouble = health.KeeperFull
	case !l.refuted.IsZero():
		trouble = health.KeeperFails
	case err != nil:
		trouble = health.KeeperSilent
	}
	if err != nil && trouble != l.state().trouble {
		l.service.folder.Log.Warn("a keeper does not get the copy of this balai", "keeper", l.peer, "err", err)
	}
	l.known = l.known && err == nil
	l.note(func(s *laneState) {
		if s.trouble = trouble; trouble == "" {
			s.worked = time.Now()
		}
	})
}

func (l *lane) ask(ctx context.Context, r request, data []byte) (answer, error) {
	a, _, err := ask(ctx, l.service.federation, l.peer, r, data)
	return a, err
}

func (l *lane) round(ctx context.Context) error {
	o, former := l.service.offer.Load(), l.state().former
	l.revocations.full, l.done = false, l.done && former
	if o != nil {
		l.chain = o.Chain
	}
	switch {
	case l.done, o == nil && l.revocations.known && l.state().compared:
		return nil
	case o == nil:
		return l.learnWithoutOffer(ctx)
	case !l.known || l.top.Chain != o.Chain:
		if err := l.learn(ctx, o); err != nil {
			return err
		}
	}
	switch s := l.state(); {
	case s.newer, !l.service.isSure(o):
		return l.sendRevocations(ctx, l.sendSomeRevocations)
	case former && l.service.isKeptElsewhere():
		_, err := l.ask(ctx, request{Ask: askRelease}, nil)
		l.done = err == nil
		return err
	case former && s.whole.signed == nil: // any member can say that it is a backup peer
		return nil
	case l.top.Chain != o.Chain && l.top.Rank >= o.Rank: // a chain of a lost disk that never became whole
		l.service.breakChain(o, l.top.Rank+1)
		return nil
	case l.top.Chain != o.Chain:
		newest := l.service.offerForEmptyPeer(ctx, o)
		if newest.Chain != o.Chain { // the next round compares the peer with that chain
			return nil
		}
		o = newest
	}
	err := l.sendAll(ctx, o)
	if errors.Is(err, domain.TooMany) { // the list has room of its own
		listErr := l.sendRevocations(ctx, l.sendSomeRevocations)
		err = errors.Join(err, listErr)
	}
	return err
}

func (l *lane) sendAll(ctx context.Context, o *offer) error {
	l.countWaiting(o)
	revocations := func(ctx context.Context, o *offer) error {
		return l.sendRevocations(ctx, func(ctx context.Context) error { return l.sendBatches(ctx, o) })
	}
	for _, step := range []func(context.Context, *offer) error{l.sendBatches, l.sendBase, revocations, l.fill, l.proveIfDue} {
		if err := step(ctx, o); err != nil {
			return err
		}
	}
	return nil
}

// sendRevocations repeats some, which sends a few, until none waits.
func (l *lane) sendRevocations(ctx context.Context, some func(context.Context) error) error {
	for l.hasUnsentRevocations() {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := some(ctx); err != nil {
			return err
		}
	}
	return nil
}

// askHolding believes of a backup peer only what this balai has signed or sealed.
func (l *lane) askHolding(ctx context.Context) (newest, whole link, base name, err error) {
	a, err := l.ask(ctx, request{Ask: askHolding}, nil)
	if err != nil {
		return newest, whole, base, err
	}
	self := l.service.folder.ID.Balai()
	var own chain
	_ = l.service.folder.Setting(chainRow, &own) // an unreadable store has a check of its own
	keys := append(slices.Concat(l.service.federation.Keys(self).All(), own.Signers), l.service.folder.ID.PublicKey())
	var links [2]link
	for i, signed := range [][]byte{a.Holding.Newest, a.Holding.Whole} {
		if signed == nil {
			continue
		}
		if links[i], err = genuineLink(signed, self, keys); err != nil {
			return newest, whole, base, err
		}
	}
	if a.Holding.Newest == nil && l.state().former { // it never was a backup peer, and has nothing to tell
		a.Holding.Revocations = tally{}
	}
	// What an erasure does here depends on whether access is suspended, so a revert must be noticed first.
	if !l.state().compared {
		if _, err := l.service.compare(ctx, l.peer, links[1], nil); err != nil {
			return newest, whole, base, err
		}
	}
	return links[0], links[1], a.Holding.Base, l.hearRevocations(ctx, a.Holding.Revocations, links[0])
}

func (l *lane) learnWithoutOffer(ctx context.Context) error {
	_, whole, _, err := l.askHolding(ctx)
	if err != nil {
		return err
	}
	_, err = l.service.compare(ctx, l.peer, whole, nil)
	l.note(func(s *laneState) { s.compared = err == nil })
	return err
}

func (l *lane) learn(ctx context.Context, o *offer) error {
	newest, whole, base, err := l.askHolding(ctx)
	if err != nil {
		return err
	}
	if base != l.base || newest.Chain != l.top.Chain || newest.N < l.top.N { // or its own disk was put back
		l.filled, l.early = 0, sentEarly{}
	}
	l.known, l.top, l.base = true, newest.position(), base
	l.countWaiting(o)
	newer, err := l.service.compare(ctx, l.peer, whole, o)
	l.note(func(s *laneState) {
		s.heard, s.whole, s.newer, s.rank = cmp.Or(s.heard, time.Now()), whole, newer, newest.Rank
		s.compared = true
	})
	if whole.signed != nil {
		return err
	}
	if newest.Chain == o.Chain && !o.has(l.top) {
		l.service.breakChain(o, o.Rank+1)
	}
	return l.service.noteProven(ctx, l.peer, time.Time{}) // what it proved is gone
}

// sendBatches sends those of the newest offer, and some revocations. The error is errNewChain if the round is out of date.
func (l *lane) sendBatches(ctx context.Context, _ *offer) error {
	for o := l.service.offer.Load(); o != nil && l.top.Chain == o.Chain; o = l.service.offer.Load() {
		sent, err := l.sendNextBatches(ctx, o)
		if err != nil {
			return err
		}
		if len(sent) == 0 {
			break
		}
		for _, batch := range sent {
			l.noteSent(o, batch)
		}
	}
	if l.isRoundOutdated() {
		return errNewChain
	}
	return l.sendSomeRevocations(ctx)
}

// isRoundOutdated reports whether a new chain has begun. A round still finishes a base that the backup peer has only
// in part, because the peer would otherwise get no whole copy while one new chain follows another.
func (l *lane) isRoundOutdated() bool {
	o := l.service.offer.Load()
	return o != nil && o.Chain != l.chain && l.state().whole.Chain == l.chain
}

func (l *lane) noteSent(o *offer, batch link) {
	l.top = batch.position()
	if len(batch.Documents) > 0 {
		l.countWaiting(o) // counted anew, because the last count may include them
	}
	l.note(func(s *laneState) {
		if batch.follows(s.whole.position()) {
			s.whole = batch
		}
	})
}

func (l *lane) sendBase(ctx context.Context, o *offer) error {
	if l.base == o.Base {
		return nil
	}
	if err := l.send(ctx, o, wanted{name: o.base.Body}, o.base.signed, true); err != nil {
		return err
	}
	if l.base, l.filled = o.Base, 0; l.top.Chain != o.Chain || l.top.N < o.base.N {
		l.top = o.base.position()
	}
	l.countWaiting(o)
	return l.sendBatches(ctx, o)
}

func (l *lane) open(o *offer, p wanted) (*io.SectionReader, io.Closer, error) {
	if p.document {
		return store.SealedDocument(l.service.folder.Config.Dir, p.name.String())
	}
	content, err := o.shelf.read(p.name)
	if err != nil {
		return nil, nil, l.replaceOwnCopy(o, p.name)
	}
	return io.NewSectionReader(bytes.NewReader(content), 0, int64(len(content))), io.NopCloser(nil), nil
}

// errOwnDamage is no fault of a backup peer.
var errOwnDamage = errors.New("keeping: a file of this node is damaged, and is being repaired")

func (l *lane) replaceOwnCopy(o *offer, unreadable name) error {
	l.service.offerMu.Lock()
	defer l.service.offerMu.Unlock()
	if newest := l.service.offer.Load(); newest.isOf(o) && newest.names(unreadable) { // else the piece was only tidied away
		l.service.folder.NoteRepair(ownFolder)
		l.service.breakChain(o, o.Rank+1)
	}
	return errOwnDamage
}

// checkOwn reads a piece of this node from the device. The error is fs.ErrNotExist for a document that is gone.
func (l *lane) checkOwn(o *offer, p wanted) error {
	if !p.document && !o.shelf.sound(p.name) {
		return l.replaceOwnCopy(o, p.name)
	}
	if !p.document {
		return nil
	}
	err := l.service.folder.DB.Documents().Verify(p.name.String())
	if errors.Is(err, store.ErrDamaged) {
		return errOwnDamage
	}
	return err
}

// digestOfDocument checks the document first: a backup peer never replaces a piece, so a damaged one must not go out.
func (l *lane) digestOfDocument(ctx context.Context, o *offer, p wanted) (digest name, err error) {
	err = l.beside(ctx, func(context.Context) error {
		if err := l.checkOwn(o, p); err != nil {
			return err
		}
		content, file, err := l.open(o, p)
		if err != nil {
			return err
		}
		sum, err := digestOf(content)
		digest = name(sum[:len(digest)])
		return errors.Join(err, file.Close())
	})
	return digest, err
}

// send gives the backup peer a piece, from where an earlier try ended, and then its link if it has one.
// If it yields, batches go meanwhile.
func (l *lane) send(ctx context.Context, o *offer, p wanted, link []byte, yields bool) (err error) {
	l.forgetCallSize()
	c := chunk{Name: p.name}
	if p.document {
		if c.Document, err = l.digestOfDocument(ctx, o, p); err != nil {
			return err
		}
	}
	content, file, err := l.open(o, p)
	if err != nil {
		return err
	}
	defer file.Close() //nolint:errcheck // it was only read
	c.Size = content.Size()
	if c.Size <= l.callBytes() { // else the first call only asks where to go on
		c.Length = c.Size
	}
	for {
		data, r := make([]byte, c.Length), request{Ask: askPut, Chunks: []chunk{c}}
		if _, err := io.ReadFull(io.NewSectionReader(content, c.Offset, c.Length), data); err != nil {
			return err
		}
		if link != nil && c.Offset+c.Length == c.Size {
			r.Links = [][]byte{link}
		}
		a, err := l.put(ctx, r, data, yields)
		if p.document {
			l.spent += c.Length
		}
		switch {
		case err != nil, a.Have == c.Size && (link == nil || r.Links != nil):
			return err
		case a.Have < c.Offset+c.Length || a.Have > c.Size || a.Have == c.Offset && r.Links != nil:
			return errMalformed
		case yields:
			if err := l.sendBatches(ctx, o); err != nil {
				return err
			}
		}
		c.Offset, c.Length = a.Have, min(l.callBytes(), c.Size-a.Have)
	}
}
