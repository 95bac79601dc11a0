package peerbackup

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/platform/durable"
	"serasi/node/server/datadir"
)

const (
	keptFolder   = "kept"     // in the data folder: a shelf for each balai that this one keeps
	releasedFile = "released" // on a shelf: others keep that balai now

)

// What one balai can make its backup peer hold in memory, or read each hour. Beyond that the backup peer is full.
const (
	basesAChain = 16 // a chain gets one in 28 days, and a new chain begins only after a mishap
	basesAWard  = 1024
	listsAWard  = 128 << 20 // bytes
	weightAWard = 64 << 20  // of links; schedule.go keeps a balai below it
	filesAWard  = 1 << 20
	linksACall  = 8
)

// A ward is a balai that this one keeps.
type ward struct {
	code domain.BalaiCode

	listing sync.Mutex // held by a call that lists all pieces of a generation

	mu sync.Mutex // guards what follows
	*shelf
	whole       map[name]bool // bases that were found to have all their parts
	end         *position     // of the newest generation, if no batch lies beyond a gap; nil: look
	revocations tally
}

// Answer does what another balai asks of its backup peer. The caller is proven, and reaches only its own shelf.
func (s *Service) Answer(ctx context.Context, from peer.Caller, message []byte) ([]byte, error) {
	caller := from.Balai
	var r request
	data, err := decodeMessage(message, &r)
	if err != nil || r.From < 0 || len(r.Links) > linksACall || !domain.IsBalai(caller) {
		return nil, errBadRequest()
	}
	if s.every < 0 {
		return nil, errNothingKept()
	}
	if !from.MayAct && !slices.Contains(asksOfARestore, r.Ask) {
		return nil, domain.Unavailable.Because("the ledger here does not list the calling machine yet")
	}
	w, err := s.ward(caller, r.Ask == askPut)
	if err != nil {
		return nil, err
	}
	var a answer
	switch {
	case r.Ask == askHolding:
		a.Holding = &holding{Keys: s.federation.Keys(caller).All(), BackupPeers: s.statedBackupPeersOf(caller)}
		if w != nil {
			w.describe(a.Holding)
		}
		data = nil
	case w == nil:
		err = errNothingKept()
	default:
		a, data, err = s.serve(ctx, from, w, r, data)
	}
	if err != nil {
		return nil, err
	}
	return encodeMessage(a, data), nil
}

func errBadRequest() error {
	return domain.Invalid.Because("the backup peer does not understand this")
}
func errFull() error {
	return domain.TooMany.Because("the backup peer has no more room for this balai")
}
func errNothingKept() error { return domain.NotFound.Because("the backup peer does not have this") }

func (s *Service) serve(ctx context.Context, from peer.Caller, w *ward, r request, data []byte) (a answer, out []byte, err error) {
	switch r.Ask {
	case askPut:
		a, err = s.take(from, w, r, data)
	case askPutRevocations:
		err = s.takeRevocations(w, r, data)
	case askRevocations:
		out, err = w.giveRevocations(r)
	case askLacks:
		a, err = w.lacks(r)
	case askProve:
		a, err = w.prove(ctx, r)
		if len(a.Lacks) > 0 {
			s.folder.NoteRepair(keptFolder) // its balai sends them again
		}
	case askDocument:
		a, out, err = w.handOutDocument(r)
	case askRelease:
		err = durable.WriteFile(filepath.Join(w.dir, releasedFile), nil, 0o600)
	case askLinks, askGet:
		if err = s.mayHandOut(ctx, w); err == nil {
			a, out, err = w.handOut(r)
		}
	default:
		err = errBadRequest()
	}
	return a, out, err
}

// ward returns nil for a balai of which nothing is here, unless it is to begin.
func (s *Service) ward(code domain.BalaiCode, begin bool) (*ward, error) {
	s.wardMu.Lock()
	defer s.wardMu.Unlock()
	if w := s.wards[code]; w != nil {
		return w, nil
	}
	dir := filepath.Join(s.folder.Config.Dir, keptFolder, string(code))
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) && !begin {
		return nil, nil
	}
	sh, err := openShelf(dir)
	if err == nil {
		err = sh.dropForged(code)
	}
	if err != nil {
		return nil, fmt.Errorf("open what is kept for %s: %w", code, err)
	}
	s.wards[code] = &ward{code: code, shelf: sh, whole: map[name]bool{}, revocations: tallyOf(dir)}
	return s.wards[code], nil
}

func (s *Service) allWards() (all []*ward) {
	entries, _ := os.ReadDir(filepath.Join(s.folder.Config.Dir, keptFolder)) // none before the first
	for _, e := range entries {
		if w, err := s.ward(domain.BalaiCode(e.Name()), false); err != nil {
			s.folder.Log.Error("a copy of another balai cannot be read", "err", err)
		} else if w != nil {
			all = append(all, w)
		}
	}
	return all
}

func (w *ward) released() bool {
	_, err := os.Stat(filepath.Join(w.dir, releasedFile))
	return err == nil
}

func (w *ward) describe(h *holding) {
	w.mu.Lock()
	defer w.mu.Unlock()
	all := generationsOf(w.links())
	if h.Revocations = w.revocations; len(all) > 0 {
		h.Newest, h.Base = all[0].last().signed, all[0].base.name
	}
	if i := slices.IndexFunc(all, w.isWhole); i >= 0 {
		h.Whole = all[i].last().signed
	}
}

// isWhole reports whether the rows of g are all here. Documents come as the line allows.
func (w *ward) isWhole(g generation) bool {
	if !w.whole[g.base.name] {
		l, err := w.listOf(g.base)
		w.whole[g.base.name] = err == nil && !slices.ContainsFunc(l.parts, func(n name) bool { return !w.has(n) })
	}
	return w.whole[g.base.name]
}

// take answers only when all that is whole is durable.
func (s *Service) take(from peer.Caller, w *ward, r request, data []byte) (a answer, err error) {
	room, limit := s.freeRoom(), s.limitFor(w.code)
	keys, admitted := s.federation.Keys(w.code), s.federation.Admission(w.code)
	w.mu.Lock()
	defer w.mu.Unlock()
	finished := false
	for _, c := range r.Chunks {
		if c.Length < 0 || c.Length > int64(len(data)) || c.Offset < 0 || c.Size <= 0 || c.Offset > c.Size-c.Length {
			return a, errBadRequest()
		}
		left := min(room, limit-w.used)
		if c.Document != (name{}) { // rows must go on when documents have filled the shelf
			left = min(room-s.spare(), limit-limit/10-w.used)
		}
		if a.Have, err = w.takeChunk(c, data[:c.Length], left); err != nil {
			return a, err
		}
		data, finished = data[c.Length:], finished || a.Have == c.Size
	}
	if finished {
		err = w.syncPieces()
	}
	for _, signed := range r.Links {
		l, bad := genuineLink(signed, w.code, keys.All())
		switch {
		case err != nil:
			return a, err
		case bad != nil || !w.maySign(from, keys, admitted, l):
			return a, errBadRequest()
		case int64(len(signed)) > min(room, limit-w.used):
			return a, errFull()
		}
		since := s.folder.Clock().UTC()
		if l.made().Before(since) {
			since = l.made()
		}
		err = w.takeLink(record{since, admitted, l})
	}
	return a, err
}

// freeRoom is what the disk has for other balai: this one's own work comes first.
func (s *Service) freeRoom() int64 {
	free, _, err := datadir.SystemOf(s.folder.Config).Room(s.folder.Config.Dir)
	if err != nil {
		return 0
	}
	return int64(min(free, 1<<62)) - s.spare() //nolint:gosec // bounded
}

// spare is five times the room below which the store stops writing.
func (s *Service) spare() int64 {
	if least := s.folder.Config.Tuning.MinFree; least > 0 {
		return 5 * int64(min(least, 1<<56)) //nolint:gosec // bounded
	}
	return 1e9
}

// takeChunk returns how much of the piece is here. One that is whole is never replaced.
func (w *ward) takeChunk(c chunk, data []byte, room int64) (have int64, err error) {
	if w.has(c.Name) {
		return c.Size, nil
	}
	if have = w.received(c.Name); have > 0 && (have >= c.Size || c.Length == c.Size) {
		if err := os.Remove(w.path(c.Name) + partSuffix); err != nil {
			return 0, err
		}
		have = 0
	}
	if c.Size-have > room || w.files >= filesAWard || c.Document != (name{}) && w.files >= filesAWard-filesAWard/10 {
		return 0, errFull()
	}
	if have != c.Offset || c.Length == 0 {
		return have, nil
	}
	if have == 0 {
		w.used, w.files = w.used+fileCost, w.files+1
	}
	w.used += c.Length
	digest := cmp.Or(c.Document, c.Name)
	if c.Length == c.Size {
		err = w.putSynced(c.Name, digest, data)
	} else {
		if err := w.extend(c.Name, data); err != nil {
			return have + c.Length, err
		}
		if have+c.Length < c.Size {
			return have + c.Length, nil
		}
		err = w.finish(c.Name, digest)
	}
	if errors.Is(err, errDamaged) {
		err = errBadRequest()
	}
	return c.Size, err
}

// takeLink lets a chain grow only at its end, and a new chain begin only above the old ones.
func (w *ward) takeLink(r record) error {
	top := w.top()
	if !r.follows(top) {
		if _, again := w.find(r.name); again {
			return nil
		}
	}
	fits := r.follows(top) || r.Base && (r.Rank > top.Rank || r.Rank == top.Rank && r.Chain == top.Chain)
	if !fits || !w.has(r.Body) || r.Base && len(r.Documents) > 2*pastChains*namesAPosition {
		return domain.Invalid.Because("this does not follow what the backup peer has")
	}
	if r.Base && !w.hasRoomForBase(r.link) || !r.Base && w.weight+r.weight() > weightAWard {
		return errFull()
	}
	if err := os.Remove(filepath.Join(w.dir, releasedFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	err := w.add(r)
	if err != nil || r.Base {
		w.end = nil
	} else if w.end != nil {
		*w.end = r.position()
	}
	return err
}

// top is where the newest generation ends, as describe says it: batches behind a damaged line do not count.
func (w *ward) top() (top position) {
	if w.end != nil {
		return *w.end
	}
	if all := generationsOf(w.links()); len(all) > 0 {
		top = all[0].last().position()
	}
	if !slices.ContainsFunc(w.records, func(r record) bool { return r.Chain == top.Chain && r.N > top.N }) {
		w.end = new(top)
	}
	return top
}

func (w *ward) hasRoomForBase(base link) bool {
	all, ofChain, lists := 0, 0, w.size(base.Body)
	for _, held := range w.records {
		if !held.Base {
			continue
		}
		if all, lists = all+1, lists+w.size(held.Body); held.Chain == base.Chain {
			ofChain++
		}
	}
	return all < basesAWard && ofChain < basesAChain && lists <= listsAWard && w.size(base.Body) <= largestList
}

func (w *ward) piecesOf(base name) ([]wanted, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, g := range generationsOf(w.links()) {
		if g.base.name != base {
			continue
		}
		l, err := w.listOf(g.base)
		if errors.Is(err, errDamaged) || errors.Is(err, fs.ErrNotExist) { // its balai sends it again
			return []wanted{{name: g.base.Body}}, os.RemoveAll(w.path(g.base.Body))
		}
		return g.pieces(l), err
	}
	return nil, errNothingKept()
}

func (w *ward) lacks(r request) (a answer, err error) {
	w.listing.Lock()
	defer w.listing.Unlock()
	all, err := w.piecesOf(r.Name)
	if r.From > int64(len(all)) {
		r.From = 0
	}
	for a.To = r.From; a.To < int64(len(all)) && len(a.Lacks) < lacksAtOnce; a.To++ {
		if !w.has(all[a.To].name) {
			a.Lacks = append(a.Lacks, a.To)
		}
	}
	return a, err
}

// prove reads pieces from the disk. One that is damaged is thrown away and named, so that it comes again.
func (w *ward) prove(ctx context.Context, r request) (a answer, err error) {
	w.listing.Lock()
	defer w.listing.Unlock()
	all, err := w.piecesOf(r.Name)
	if err != nil || r.To < r.From || r.To-r.From > provedAtOnce {
		return a, errors.Join(err, errBadRequest())
	}
	proof := sha256.New()
	proof.Write(r.Nonce)
	for i := r.From; i < r.To && ctx.Err() == nil; i++ {
		switch {
		case slices.Contains(r.Skip, i):
		case i >= int64(len(all)):
			a.Lacks = append(a.Lacks, i)
		case w.sound(all[i].name):
			// A piece that cannot be read does not end the search for damaged ones.
			proofErr := addToProof(proof, all[i], w.open)
			err = errors.Join(err, proofErr)
		default:
			a.Lacks = append(a.Lacks, i)
			w.mu.Lock()
			clear(w.whole)
			err = errors.Join(err, os.RemoveAll(w.path(all[i].name)))
			w.mu.Unlock()
		}
	}
	a.Proof = proof.Sum(nil)
	return a, errors.Join(err, ctx.Err())
}

func addToProof(proof io.Writer, p wanted, open func(name) (*io.SectionReader, io.Closer, error)) error {
	content, file, err := open(p.name)
	if err != nil {
		return err
	}
	if _, err = proof.Write(p.link); err == nil {
		_, err = io.Copy(proof, content)
	}
	return errors.Join(err, file.Close())
}

// mayHandOut allows it only if officers have admitted the balai anew since the last link came: its
// own keys, old or stolen, fetch nothing. All members are told before the first byte leaves.
func (s *Service) mayHandOut(ctx context.Context, w *ward) error {
	admitted := s.federation.Admission(w.code)
	w.mu.Lock()
	approved := len(w.records) > 0 && !slices.ContainsFunc(w.records, func(r record) bool { return r.admitted >= admitted })
	w.mu.Unlock()
	if !approved {
		return domain.Forbidden.Because("a backup peer hands a copy out only after the federation officers have admitted its balai anew")
	}
	return s.noteHandedOut(ctx, w.code, admitted)
}

func (w *ward) handOut(r request) (a answer, data []byte, err error) {
	if r.Ask == askLinks {
		w.mu.Lock()
		defer w.mu.Unlock()
		for i, size := r.From, 0; i < int64(len(w.records)) && size < handedBytes; i++ {
			a.Links, size = append(a.Links, w.records[i].signed), size+len(w.records[i].signed)
		}
		return a, nil, nil
	}
	content, file, err := w.open(r.Name)
	if err != nil {
		return a, nil, errors.Join(errNothingKept(), err)
	}
	a.Have = content.Size()
	data, err = io.ReadAll(io.NewSectionReader(content, min(r.From, a.Have), handedBytes))
	return a, data, errors.Join(err, file.Close())
}

// expire ends the generations whose term is over. The newest whole one stays beyond it while its balai
// may still need it: that may have burned. If none is whole the two newest stay, for the other backup peer may
// have what they lack. It reports whether nothing is left.
func (w *ward) expire(now time.Time, needed bool) (empty bool, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	keep, err := w.newMarks()
	if err != nil {
		return false, err
	}
	clear(w.whole) // a part may have gone since
	all := generationsOf(w.links())
	last := slices.IndexFunc(all, w.isWhole)
	for i, g := range all {
		r, _ := w.find(g.base.name)
		if stays := needed && (i == last || last < 0 && i < 2); !stays && domain.Since(now, r.since) >= generationEnds {
			continue
		}
		l, err := w.listOf(g.base)
		lost := errors.Is(err, errDamaged) || errors.Is(err, errMalformed) || errors.Is(err, fs.ErrNotExist)
		if err != nil && (i == 0 || !lost) { // nobody knows what it names until the list can be read again
			return false, err
		}
		keep.generation(g, l)
	}
	w.end = nil
	err = w.keepOnly(keep, now)
	return len(w.records) == 0 && w.used == 0, err
}

// expireAll waits while the clock may be wrong. A balai that has left or was revoked hears no ledger, and hands nothing out.
func (s *Service) expireAll() {
	left := s.federation.HasLeft(s.folder.ID.Balai()) || s.federation.IsExcluded()
	if !left && !s.federation.LedgerBearsClockOut() {
		return
	}
	for _, w := range s.allWards() {
		w.checkLinks(s.folder)
		empty, err := w.expire(s.folder.Clock(), !left && !w.released() && !s.federation.HasLeft(w.code))
		if empty && err == nil {
			s.wardMu.Lock()
			delete(s.wards, w.code)
			err = os.RemoveAll(w.dir)
			s.wardMu.Unlock()
		}
		if err != nil {
			s.folder.Log.Error("old copies of another balai could not be removed", "balai", w.code, "err", err)
		}
	}
}
