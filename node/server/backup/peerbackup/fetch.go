package peerbackup

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"slices"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/node/platform/recoverykey"
	"serasi/node/platform/store"
)

const (
	fetchesAtOnce = 8
	surveyWithin  = 20 * time.Second
	fetchTries    = 4
)

// A Source is a backup peer as a restore found it.
type Source struct {
	Balai  domain.BalaiCode `json:"balai"`
	Until  time.Time        `json:"until,omitzero"`   // how far its copy reaches; zero if it has no whole one
	Silent bool             `json:"silent,omitempty"` // it may have more
	Short  bool             `json:"short,omitempty"`  // the other has more: this one was away, or holds back the end
	False  bool             `json:"false,omitempty"`  // it gave what the balai has not signed, or lacked what it claimed

	GivenUp      bool      `json:"givenUp,omitempty"`     // it has work that the chosen backup peer lacks
	GivenUpUntil time.Time `json:"givenUpUntil,omitzero"` // how far that work reaches, also if its copy is not whole
}

// A Fetch downloads the copy of a lost node from its backup peers. Call Find, Rows, Documents and Replay in that order.
// A later Fetch with the same folder does not download again what is there.
type Fetch struct {
	line  Line
	balai domain.BalaiCode
	shelf *shelf
	rest  time.Duration // between two tries
	files string        // a store whose documents need not be fetched; may be empty

	awaiting func([]domain.BalaiCode, time.Duration) // see FetchConfig.Awaiting

	chosen   domain.BalaiCode // the backup peer whose copy is to count; may be empty
	holdings map[domain.BalaiCode]*holding
	copies   map[domain.BalaiCode]keptCopy
	newest   fetchedCopy
	replayed *replayed // nil until a store is built from the copy

	mu      sync.Mutex // guards sources
	sources map[domain.BalaiCode]*Source
}

// FetchConfig says what a Fetch downloads, and where to.
type FetchConfig struct {
	Line     Line // with keys that the federation officers have admitted
	Balai    domain.BalaiCode
	FromPeer domain.BalaiCode // the backup peer whose copy counts; may be empty
	Dir      string
	Pause    time.Duration // between two tries

	// Awaiting is told whose answer Find still needs, whenever that changes, and how much longer it waits. It may be nil.
	Awaiting func(members []domain.BalaiCode, left time.Duration)
}

// NewFetch opens the folder of a download.
func NewFetch(c FetchConfig) (*Fetch, error) {
	downloads, err := openShelf(c.Dir)
	if err != nil {
		return nil, err
	}
	return &Fetch{line: c.Line, balai: c.Balai, chosen: c.FromPeer, shelf: downloads, rest: c.Pause, awaiting: c.Awaiting}, nil
}

// survey asks all members at once what they have.
func survey(ctx context.Context, line Line, members []domain.BalaiCode) map[domain.BalaiCode]*holding {
	ctx, cancel := context.WithTimeout(ctx, surveyWithin)
	defer cancel()
	var mu sync.Mutex
	var asking sync.WaitGroup
	all := map[domain.BalaiCode]*holding{}
	for _, code := range members {
		asking.Go(func() {
			if a, _, err := ask(ctx, line, code, request{Ask: askHolding}, nil); err == nil {
				mu.Lock()
				all[code] = a.Holding
				mu.Unlock()
			}
		})
	}
	asking.Wait()
	return all
}

// vouched returns the signing keys that most of the members who name any have in their ledger. The machine
// has no ledger yet, and one backup peer's word would let it sign a copy of its own making. The backup peer that
// a person has chosen decides a tie.
func vouched(holdings map[domain.BalaiCode]*holding, chosen domain.BalaiCode) (keys []ed25519.PublicKey) {
	votes := map[string]map[domain.BalaiCode]bool{}
	for code, h := range holdings {
		for _, key := range h.Keys {
			if votes[string(key)] == nil {
				votes[string(key)] = map[domain.BalaiCode]bool{}
			}
			votes[string(key)][code] = true
		}
	}
	for key, by := range votes {
		if 2*len(by) > voters(holdings) || 2*len(by) == voters(holdings) && by[chosen] {
			keys = append(keys, ed25519.PublicKey(key))
		}
	}
	return keys
}

// voters counts those who name keys. A member whose ledger lags may know none.
func voters(holdings map[domain.BalaiCode]*holding) (n int) {
	for _, h := range holdings {
		if len(h.Keys) > 0 {
			n++
		}
	}
	return n
}

// Find asks until all who are said to keep the balai have given their links, or its patience ends.
func (f *Fetch) Find(ctx context.Context, members []domain.BalaiCode, patience time.Duration) (Answers, error) {
	f.holdings, f.sources = map[domain.BalaiCode]*holding{}, map[domain.BalaiCode]*Source{}
	given := map[domain.BalaiCode][][]byte{}
	var told []domain.BalaiCode
	for begun := time.Now(); ; {
		maps.Copy(f.holdings, survey(ctx, f.line, members))
		for _, code := range f.backupPeers(members) {
			if h := f.holdings[code]; given[code] == nil && h != nil && h.Newest != nil {
				given[code] = f.linksOf(ctx, code)
			}
			silent := f.holdings[code] == nil || f.holdings[code].Newest != nil && given[code] == nil
			f.sources[code] = &Source{Balai: code, Silent: silent}
		}
		awaited, left := f.awaited(members), patience-time.Since(begun)
		if len(awaited) == 0 || left < 0 {
			break
		}
		if f.awaiting != nil && !slices.Equal(awaited, told) {
			told = awaited
			f.awaiting(awaited, left)
		}
		if err := rest(ctx, f.rest); err != nil {
			return Answers{}, err
		}
	}
	keys := vouched(f.holdings, f.chosen)
	f.copies = map[domain.BalaiCode]keptCopy{}
	for code, signed := range given {
		if c, found := f.copyOf(f.sources[code], signed, keys); found {
			f.copies[code] = c
		}
	}
	return Answers{holdings: f.holdings, chosen: f.chosen}, nil
}

// awaited are the silent backup peers whose copy may count. Until most members have named the balai's signing keys,
// the members that have not are awaited too, even if a person has chosen a backup peer.
func (f *Fetch) awaited(members []domain.BalaiCode) (awaited []domain.BalaiCode) {
	tooFewNameKeys := 2*voters(f.holdings) <= len(members)
	for _, code := range members {
		source, h := f.sources[code], f.holdings[code]
		mayCount := f.chosen == "" || code == f.chosen
		owesCopy := source != nil && source.Silent && mayCount
		owesKeys := tooFewNameKeys && (h == nil || len(h.Keys) == 0)
		if owesCopy || owesKeys {
			awaited = append(awaited, code)
		}
	}
	return awaited
}

// backupPeers are the members that have something of the balai, or of which one says so.
func (f *Fetch) backupPeers(members []domain.BalaiCode) []domain.BalaiCode {
	return slices.DeleteFunc(slices.Clone(members), func(member domain.BalaiCode) bool {
		for code, h := range f.holdings {
			if code == member && h.Newest != nil || slices.Contains(h.BackupPeers, member) {
				return false
			}
		}
		return true
	})
}

// linksOf returns nil unless it got them all.
func (f *Fetch) linksOf(ctx context.Context, peer domain.BalaiCode) (all [][]byte) {
	for weight := 0; weight < 2*weightAWard; {
		a, _, err := ask(ctx, f.line, peer, request{Ask: askLinks, From: int64(len(all))}, nil)
		if err != nil {
			return nil
		}
		size := 0
		for _, signed := range a.Links {
			all, size, weight = append(all, signed), size+len(signed), weight+len(signed)+256
		}
		if size < handedBytes { // the last answer; nobody can give them one by one for ever
			break
		}
	}
	return all
}

func rest(ctx context.Context, d time.Duration) error {
	loop.Pause(ctx, d, nil)
	return ctx.Err()
}

// errNobodyHas means that all backup peers have answered, and none has the piece.
var errNobodyHas = fmt.Errorf("no keeper has this piece: %w", fs.ErrNotExist)

// best fetches the rows of the generation that reaches furthest among those whose pieces the backup peers have between them.
// A batch that nobody has ends its generation.
func (f *Fetch) best(ctx context.Context, links []link) (best generation, l list, err error) {
	for _, g := range generationsOf(links) {
		if best.base.signed != nil && g.compare(best) <= 0 {
			break
		}
		its, err := f.rowsOf(ctx, &g)
		switch {
		case errors.Is(err, errNobodyHas):
		case err != nil:
			return best, l, err
		case best.base.signed == nil || g.compare(best) > 0:
			best, l = g, its
		}
	}
	if best.base.signed == nil {
		return best, l, domain.NotFound.Because(
			"no balai that answers has a copy of %s that can be restored: repeat the same command when its backup peers are on, or add a backup file to it (serasi restore FILE); the approval stays valid", f.balai)
	}
	f.judge(best)
	return best, l, nil
}

// checkKey notices a wrong recovery key before the documents are fetched, which may take hours.
func (f *Fetch) checkKey(l list, recovery string) error {
	key, err := f.shelf.read(l.parts[0])
	if err != nil {
		return err
	}
	if _, err := recoverykey.Unseal(recovery, key); err != nil {
		return errors.Join(domain.Invalid.Because(
			"the copy at the backup peers was made for another recovery key: repeat the same command with that key; the approval stays valid. If that key is lost, use serasi restore FILE --file-only"), err)
	}
	return nil
}

func (f *Fetch) documentsOf(ctx context.Context, g generation, l list) error {
	return f.all(ctx, slices.DeleteFunc(g.pieces(l), func(p wanted) bool { return !p.document || f.inFiles(p.name) }))
}

// interrupted says how to go on when a backup peer fails in the middle of a restore.
func interrupted(peer domain.BalaiCode, cause error) error {
	if _, ownDisk := errors.AsType[*fs.PathError](cause); ownDisk {
		return errors.Join(domain.Unavailable.Because(
			"what was fetched cannot be written to this disk: make room, and repeat the same command; the approval stays valid"), cause)
	}
	return errors.Join(domain.Unavailable.Because(
		"%s has stopped answering: repeat the same command when it is on, or add --from and the other backup peer; the approval stays valid",
		peer), cause)
}

func (f *Fetch) rowsOf(ctx context.Context, g *generation) (l list, err error) {
	if err := f.piece(ctx, wanted{name: g.base.Body}); err != nil {
		return l, err
	}
	if l, err = f.shelf.listOf(g.base); err != nil {
		return l, err
	}
	if err := f.all(ctx, slices.DeleteFunc(g.pieces(l), func(p wanted) bool { return p.document })); err != nil {
		return l, err
	}
	if slices.ContainsFunc(l.parts, func(n name) bool { return !f.shelf.has(n) }) {
		return l, errNobodyHas
	}
	if gap := slices.IndexFunc(g.batches, func(b link) bool { return !f.shelf.has(b.Body) }); gap >= 0 {
		g.batches = g.batches[:gap]
	}
	return l, nil
}

// all fetches the pieces that somebody has.
func (f *Fetch) all(ctx context.Context, pieces []wanted) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	var fetching sync.WaitGroup
	turns, begun := make(chan struct{}, fetchesAtOnce), map[name]bool{}
	for _, p := range pieces {
		if begun[p.name] || ctx.Err() != nil {
			continue
		}
		begun[p.name] = true
		turns <- struct{}{}
		fetching.Go(func() {
			if err := f.piece(ctx, p); err != nil && !errors.Is(err, errNobodyHas) {
				fail(err)
			}
			<-turns
		})
	}
	fetching.Wait()
	return context.Cause(ctx)
}

// answering are the backup peers to ask for a piece. Each gets its share of the work. One that never took a link,
// because it was full or has lost its own disk, hands nothing out.
func (f *Fetch) answering(n name) (all []domain.BalaiCode) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, code := range slices.Sorted(maps.Keys(f.sources)) {
		if !f.sources[code].Silent && f.holdings[code].Newest != nil {
			all = append(all, code)
		}
	}
	first := int(n[0]) % max(1, len(all))
	return slices.Concat(all[first:], all[:first])
}

func (f *Fetch) blame(peer domain.BalaiCode) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.sources[peer].False = true
}

// piece gets one from whoever has it. A backup peer that stops answering may have it, so that is an error.
func (f *Fetch) piece(ctx context.Context, p wanted) error {
	if f.shelf.sound(p.name) {
		return nil
	}
	for tries := 1; ; tries++ {
		var unknown error
		for _, peer := range f.answering(p.name) {
			switch err := f.from(ctx, peer, p); {
			case err == nil:
				return nil
			case errors.Is(err, errDamaged), errors.Is(err, errMalformed):
				f.blame(peer)
			case f.mayHave(peer, err):
				unknown = interrupted(peer, err)
			}
		}
		if unknown == nil {
			return errNobodyHas
		}
		if err := rest(ctx, f.rest); err != nil || tries == fetchTries {
			return errors.Join(unknown, err)
		}
	}
}

// mayHave reports whether a backup peer that failed is worth waiting for. Once one is chosen, no other holds the restore up.
func (f *Fetch) mayHave(peer domain.BalaiCode, err error) bool {
	return !errors.Is(err, domain.NotFound) && (f.chosen == "" || peer == f.chosen)
}

// from goes on where an earlier try ended, and begins anew once if what it then has is wrong.
func (f *Fetch) from(ctx context.Context, peer domain.BalaiCode, p wanted) error {
	const largest = 256 << 20
	resumed := f.shelf.received(p.name)
	for have := resumed; ; {
		a, data, err := ask(ctx, f.line, peer, request{Ask: askGet, Name: p.name, From: have}, nil)
		if err != nil {
			return err
		}
		if err := f.shelf.extend(p.name, data); err != nil {
			return err
		}
		if have += int64(len(data)); have >= a.Have || len(data) < handedBytes || have > largest {
			break
		}
	}
	digest := p.name
	if p.document { // only its key tells whether it is right, when it is replayed
		digest = name{}
	}
	err := f.shelf.finish(p.name, digest)
	if errors.Is(err, errDamaged) && resumed > 0 {
		return f.from(ctx, peer, p)
	}
	return err
}

func (f *Fetch) inFiles(n name) bool {
	if f.files == "" {
		return false
	}
	_, file, err := store.SealedDocument(f.files, n.String())
	return err == nil && file.Close() == nil
}

// forStore is g as the store replays it.
func (f *Fetch) forStore(ctx context.Context, g generation, l list) (store.Generation, error) {
	rows, err := f.shelf.rowsOf(g, l)
	rows.Document = func(blob string, take func(io.Reader) (bool, error)) error { return f.document(ctx, blob, take) }
	return rows, err
}

func (s *shelf) rowsOf(g generation, l list) (store.Generation, error) {
	key, err := s.read(l.parts[0])
	pieces := slices.Clone(l.parts[1:])
	for _, b := range g.batches {
		pieces = append(pieces, b.Body)
	}
	return store.Generation{
		Made: g.last().made(), Key: key,
		Pieces: func(yield func([]byte, error) bool) {
			for i := 0; i < len(pieces) && yield(s.read(pieces[i])); {
				i++
			}
		},
	}, err
}

// document offers the copy that is here, and if that does not open, the one of each backup peer.
func (f *Fetch) document(ctx context.Context, blob string, take func(io.Reader) (bool, error)) error {
	n := blobNames([]string{blob})[0]
	try := func(content *io.SectionReader, file io.Closer, err error) (bool, error) {
		if err != nil {
			return false, nil
		}
		good, err := take(content)
		return good, errors.Join(err, file.Close(), os.RemoveAll(f.shelf.path(n))) // the disk need not hold it twice
	}
	if f.inFiles(n) {
		if good, err := try(store.SealedDocument(f.files, blob)); good || err != nil {
			return err
		}
	}
	if good, err := try(f.shelf.open(n)); good || err != nil {
		return err
	}
	for _, peer := range f.answering(n) {
		if err := f.from(ctx, peer, wanted{name: n, document: true}); err != nil && f.mayHave(peer, err) {
			return interrupted(peer, err)
		} else if err != nil {
			continue
		}
		if good, err := try(f.shelf.open(n)); good || err != nil {
			return err
		}
		f.blame(peer)
	}
	return errNobodyHas
}
