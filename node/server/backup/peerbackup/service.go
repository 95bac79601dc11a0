// Package peerbackup continuously replicates an encrypted backup of this balai to two backup peers, stores backups
// for other balai, and downloads the copy of a lost node for package restore. DESIGN.md says who can do what.
//
//	chain.go   the store's commits become signed links and sealed pieces on a shelf
//	base.go    the full copy; renewal.go seals one beside the batches; inherit.go makes one of pieces that the peers have
//	schedule.go  when a batch is made or repeated; jobs.go has the weekly check and the new base; flush.go the last batch
//	lane.go    one backup peer gets them, and proves each week that it has them; fill.go sends parts and documents;
//	           urgent.go puts handoffs first
//	behind.go  a backup peer has work that this node lacks; hashes.go finds that out
//	backuppeer.go  this node as a backup peer
//	revocations.go  the list of revocations; revocationlines.go carries it; noorigin.go says whose lines count
//	repair.go  a damaged document comes back; owncopy.go gives the rows for a damaged database
//	choice.go  who keeps this balai, and what people see of it; place.go puts one on another island;
//	           lag.go says how far each is behind
//	fetch.go   an empty machine gets them back; copies.go compares the backup peers; replay.go builds a database;
//	           answers.go compares a stopped node with its peers
package peerbackup

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/revocation"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
	"serasi/replication/ledger"
)

// Federation is what keeping needs of the other members. Package member has it.
type Federation interface {
	Line
	// Keys are all signing keys that a balai ever had.
	Keys(domain.BalaiCode) ledger.Keys
	// Admission is the event by which officers last admitted a balai; 0 for a founder.
	Admission(domain.BalaiCode) uint64
	// HasLeft reports whether a balai has left the federation.
	HasLeft(domain.BalaiCode) bool
	// IsExcluded reports whether the federation has shut this node out.
	IsExcluded() bool
	IsSuspended(domain.BalaiCode) bool
	// Incarnations is empty for a balai that is no member any more, and nil while that is not known.
	Incarnations() map[domain.BalaiCode]string
	LedgerBearsClockOut() bool
	Presence(domain.BalaiCode) health.Presence
	// StateKeeping tells all members; KeepingStatements is what they have told.
	StateKeeping(body []byte) error
	KeepingStatements() map[domain.BalaiCode][]byte
}

// A Service is both sides of keeping at one node.
type Service struct {
	// OnGiveUp, if set before Run, is called before the node gives up work that a backup peer has until the given time.
	OnGiveUp func(ctx context.Context, until time.Time) error
	// IndexesLoaded, if set before Run, holds back the periodic work that would slow the node's start until it is closed.
	// Batches do not wait for it, because staff already save work meanwhile.
	IndexesLoaded <-chan struct{}

	folder     *datadir.Folder
	federation Federation
	recovery   func() (string, error) // recipient of the recovery key; empty while there is none
	every      time.Duration          // between batches that no write starts; negative: this node takes no part
	begun      time.Time

	bell    chan struct{} // cut now
	offer   atomic.Pointer[offer]
	sure    atomic.Bool   // the backup peers have said that this node lacks nothing
	rank    atomic.Uint64 // above zero: break the chain, see cutter.cut
	failing atomic.Bool   // the last cut failed
	stopped atomic.Bool   // Run has returned, so nobody would make a base

	offerMu loop.Mutex // held from deleting the pieces of an offer until the next offer is stored

	cutter  *cutter          // used by Run, and then by Flush
	newBase chan baseRequest // holds a request for a new base

	earlyBaseMu loop.Mutex // held while a lane waits for a base

	schedule    *schedule
	writes      writes
	revocations atomic.Pointer[revocationList]
	unrepeated  atomic.Bool // a revocation that was heard could not be repeated

	laneMu sync.Mutex // guards lanes
	lanes  map[domain.BalaiCode]*lane

	wardMu sync.Mutex // guards wards
	wards  map[domain.BalaiCode]*ward

	skipMu loop.Mutex // held while numbers are skipped

	rowMu  loop.Mutex // held while a row is read and written again, and guards stated
	stated []byte
}

// New returns a service that answers other balai, and sends nothing before Run. The rules do again what
// a backup peer tells of and the store is too old to know.
func New(f *datadir.Folder, federation Federation, recovery func() (string, error), rules revocation.Rules) *Service {
	s := &Service{
		folder: f, federation: federation, recovery: recovery,
		every: tickOf(f), begun: time.Now(),
		bell: make(chan struct{}, 1), writes: writes{rules: rules, bell: make(chan struct{}, 1)},
		lanes: map[domain.BalaiCode]*lane{}, wards: map[domain.BalaiCode]*ward{}, schedule: newSchedule(),
		newBase: make(chan baseRequest, 1),
	}
	if s.every > 0 && !f.Config.NoCases {
		f.DB.Watch(s.writes.wrote)
		f.DB.Watch(s.scheduleBatch)
	}
	return s
}

func tickOf(f *datadir.Folder) time.Duration { return cmp.Or(f.Config.Tuning.KeepEvery, time.Minute) }

// Run cuts and sends soon after each write and at fixed times, until ctx ends.
func (s *Service) Run(ctx context.Context) {
	if s.every < 0 {
		return
	}
	var all sync.WaitGroup
	defer all.Wait()
	all.Go(func() { s.startAfterIndexes(ctx, &all) })
	all.Go(func() {
		for turn := range s.folder.News.Every(ctx, min(s.every, 5*time.Second), nil) {
			wantsMore := s.look()
			turn.AgainIf(wantsMore || time.Since(s.begun) < s.every)
		}
	})
	all.Go(func() {
		for turn := range s.folder.News.Every(ctx, min(s.every, 20*time.Second), nil) {
			turn.AgainIf(s.saveLags(ctx))
		}
	})
	all.Go(func() { s.runSchedule(ctx) })
	s.runCutter(ctx, &all)
}

// startAfterIndexes starts the work that reads the whole store, or all copies of other balai.
func (s *Service) startAfterIndexes(ctx context.Context, all *sync.WaitGroup) {
	if s.IndexesLoaded != nil {
		select {
		case <-s.IndexesLoaded:
		case <-ctx.Done():
			return
		}
	}
	if l := s.revocations.Load(); l != nil {
		all.Go(func() { s.watchRevocations(ctx, l) })
	}
	all.Go(func() { s.repeat(ctx, 60*s.every, s.expireAll) })
	s.startJobs(ctx, all)
}

// runCutter makes a batch or a base whenever the bell rings or the interval ends, and soon again after a failure.
func (s *Service) runCutter(ctx context.Context, all *sync.WaitGroup) {
	defer func() { s.cutter.abandonRenewal() }()
	retry := newCutRetry(s.every, s.bell)
	defer retry.cancel()
	for range loop.Every(ctx, s.every, s.bell) {
		var err error
		s.cutter, err = s.step(ctx, s.cutter, all)
		wasFailing := s.failing.Swap(err != nil)
		if err == nil {
			retry.cancel()
			if wasFailing { // writes during this step have started no batch
				loop.Wake(s.bell)
			}
			continue
		}
		retry.schedule(err)
		if !wasFailing && ctx.Err() == nil {
			s.folder.Log.Error("no copy for the keepers could be made", "err", err)
		}
	}
}

func (s *Service) repeat(ctx context.Context, every time.Duration, do func()) {
	for range loop.Every(ctx, every, nil) {
		do()
	}
}

// look keeps this node's statement true. It starts the next step early when there is a new recovery key, or a
// further backup peer for a balai that has too few, and then reports true.
func (s *Service) look() bool {
	s.state()
	recovery, _ := s.recovery() // step reports an error
	candidates := len(s.candidates())
	if recovery == "" || candidates == 0 || s.failing.Load() {
		return false
	}
	o := s.offer.Load()
	if o == nil || o.Recovery != nameOf([]byte(recovery)) || len(s.settings().InForce) < min(backupPeersWanted, candidates) {
		loop.Wake(s.bell)
		return true
	}
	return false
}

func (s *Service) step(ctx context.Context, c *cutter, all *sync.WaitGroup) (*cutter, error) {
	recovery, err := s.recovery()
	if err != nil {
		return c, err
	}
	if recovery == "" || s.folder.Config.NoCases {
		c.abandonRenewal()
		s.openLanes(ctx, nil, all) // a disk from before the first backup must hear the revocations too
		return nil, s.folder.DB.ForgetChanges(ctx)
	}
	backupPeers, err := s.settle(ctx)
	if len(backupPeers) == 0 && err == nil && s.folder.DB.Damage() == nil { // a shelf that nobody renews would outlive erasures
		c.abandonRenewal()
		s.offer.Store(nil)
		s.openLanes(ctx, nil, all)
		if err := removeOwnCopy(ctx, s.folder); err != nil {
			return nil, err
		}
		return nil, s.folder.DB.ForgetChanges(ctx)
	}
	if err == nil && c == nil {
		s.openLanes(ctx, backupPeers, all) // the revocations do not wait for a base
		c, err = openCutter(s.folder)
	}
	if err != nil {
		return c, err
	}
	err = s.cut(ctx, c, recovery)
	s.openLanes(ctx, backupPeers, all)
	return c, err
}

func (s *Service) cut(ctx context.Context, c *cutter, recovery string) error {
	before, rank, behind := c.chain, s.rank.Swap(0), behindOf(s.folder)
	if rank <= c.chain.Rank { // a lane asked for it while the present chain was being begun
		rank = 0
	}
	goOn := behind.GivenUp && c.chain.oldestRank() <= behind.Rank
	if goOn { // all that ranks lower counts as past
		c.chain.Past, c.chain.Chain, c.chain.Raft, c.named = nil, 0, s.folder.ID.Raft.String(), nil
		rank = max(rank, behind.Rank+1)
	}
	c.chain.Unsure = c.chain.Unsure && !goOn && !s.sure.Load()
	handoff := s.schedule.handoffWritten.Swap(false)
	answer, err := s.cutAndRenew(ctx, c, recovery, rank)
	defer answer()
	s.schedule.follow(c.chain.Limit, s.folder.Clock(), s.every)
	if handoff {
		c.markUrgent()
	}
	if err != nil {
		s.rank.CompareAndSwap(0, rank)
	}
	if c.chain.Base == before.Base && c.chain.N == before.N && (err != nil || s.offer.Load() != nil && !handoff) {
		return err
	}
	s.offerMu.Lock()
	defer s.offerMu.Unlock()
	last := s.offer.Load()
	isTidyDue := c.chain.Base != before.Base || c.chain.N%64 == 0 && time.Since(c.tidiedAt) >= 60*s.every
	if isTidyDue && c.renewal == nil { // no link names the pieces of a renewal yet
		tidyErr := c.tidy() // also after a cut that failed half-way
		last, err = nil, errors.Join(err, tidyErr)
	}
	if o, ok := c.extend(last); ok {
		s.offer.Store(o)
	}
	return err
}

// cutAndRenew makes the next batch, and starts or finishes the base that was requested. Call answer once the offer
// is stored. A base that fails is reported only to whoever asked for it, because the chain goes on without it.
func (s *Service) cutAndRenew(ctx context.Context, c *cutter, recovery string, rank uint64) (answer func(), err error) {
	var requested baseRequest
	if c.renewal == nil {
		select {
		case requested = <-s.newBase:
		default:
		}
	}
	if requested.isEarly { // a base that fails counts too, because each try reads the whole store
		c.chain.EarlyBase = s.folder.Clock().UTC()
	}
	before, quiet := c.chain.Chain, quietTicks*s.every
	if requested.result != nil { // a batch lies between any two bases, so that their numbers tell which is newer
		quiet = 0
	}
	err = c.cut(ctx, recovery, quiet, rank)
	canRenew := err == nil && c.chain.Chain == before && s.folder.DB.Damage() == nil
	switch r := c.renewal; {
	case requested.result != nil && canRenew:
		c.startRenewal(ctx, requested.result, s.bell)
	case requested.result != nil:
		return func() { requested.result <- err }, err
	case r != nil && !canRenew:
		c.abandonRenewal()
	case r != nil && r.isSealed():
		failure := c.finishRenewal(ctx)
		loop.Wake(s.bell) // another request may wait
		return func() { r.result <- failure }, nil
	}
	return func() {}, err
}

// breakChain asks for a new chain, unless o is out of date anyway.
func (s *Service) breakChain(o *offer, rank uint64) {
	if s.offer.Load().isOf(o) {
		s.rank.Store(rank)
		loop.Wake(s.schedule.written) // saved work waits for that chain, also if nobody writes again
	}
}

// newest returns the present offer, or o if there is none.
func (s *Service) newest(o *offer) *offer { return cmp.Or(s.offer.Load(), o) }

// isSure reports whether o may go to a backup peer that has nothing newer. A restored node first hears them all:
// else the two would get different histories, and a later restore could take only one. For a silent one it
// waits an hour from when another answered: new work must be kept too.
func (s *Service) isSure(o *offer) bool {
	if !o.Unsure || s.sure.Load() {
		return true
	}
	unheard := s.statedBackupPeersOf(s.folder.ID.Balai())
	var kept, silent, waited bool
	for _, l := range s.allLanes() {
		switch state := l.state(); {
		case state.newer:
			return false
		case state.heard.IsZero():
			silent = true
			continue
		default:
			kept, waited = kept || state.whole.signed != nil, waited || time.Since(state.heard) > 60*s.every
		}
		unheard = slices.DeleteFunc(unheard, func(code domain.BalaiCode) bool { return code == l.peer })
	}
	if !kept && !waited {
		return len(unheard) == 0 && time.Since(s.begun) > 2*s.every
	}
	allAnswered := !silent && len(unheard) == 0
	if (waited || allAnswered) && !s.sure.Swap(true) {
		for _, l := range s.allLanes() { // those that answered earlier wait for this
			loop.Wake(l.bell)
		}
	}
	return s.sure.Load()
}

// isKeptElsewhere reports whether all present backup peers have rows and documents.
func (s *Service) isKeptElsewhere() bool {
	o := s.offer.Load()
	return o != nil && !slices.ContainsFunc(s.allLanes(), func(l *lane) bool {
		state := l.state()
		current := state.whole.Chain == o.Chain && state.whole.N+1 >= o.N && !state.newer // the last batch is on its way to all
		return !state.former && (!current || state.documents > 0 || state.trouble != "")
	})
}

// openLanes gives a lane to each backup peer and to whoever still says that it is one, and wakes them.
func (s *Service) openLanes(ctx context.Context, backupPeers []domain.BalaiCode, all *sync.WaitGroup) {
	wanted := slices.Concat(backupPeers, s.statedBackupPeersOf(s.folder.ID.Balai()))
	s.laneMu.Lock()
	defer s.laneMu.Unlock()
	for _, code := range wanted {
		l, former := s.lanes[code], !slices.Contains(backupPeers, code)
		if l == nil {
			ctx, stop := context.WithCancel(ctx)
			l = &lane{service: s, peer: code, bell: make(chan struct{}, 1), stop: stop, laneState: laneState{former: former, worked: time.Now()}}
			l.checks, l.stopped = make(chan chan<- error), ctx.Done()
			s.lanes[code] = l
			all.Go(func() { l.run(ctx) })
		}
		l.note(func(state *laneState) { state.former = former })
		loop.Wake(l.bell)
	}
	for code, l := range s.lanes {
		if !slices.Contains(wanted, code) {
			l.stop()
			delete(s.lanes, code)
		}
	}
}

func (s *Service) allLanes() (all []*lane) {
	s.laneMu.Lock()
	defer s.laneMu.Unlock()
	for _, l := range s.lanes {
		all = append(all, l)
	}
	slices.SortFunc(all, func(a, b *lane) int { return cmp.Compare(a.peer, b.peer) })
	return all
}
