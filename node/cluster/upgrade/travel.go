package upgrade

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
)

// A package travels in pieces, each of them a packet with a name of its own. The numbers are on the wire.
const (
	pieceBytes = 128 << 10
	nameDigits = 64 // of a list: its checksum. A handoff has half as many
	markDigits = 56 // of a piece: so many of the package's checksum, and then the piece's number
)

const (
	servedAtOnce = 2           // the others wait until those can give it too
	servedFor    = time.Minute // so long a member keeps its place after a piece
)

// A stock is what a member states: short enough for gossip to pass on. Nothing is stated before
// the first release.
type stock struct {
	List     string   `json:"list"`            // checksum of its list
	Holds    []string `json:"holds,omitempty"` // the packages of the current release that it has whole
	Platform string   `json:"platform"`
	Runs     string   `json:"runs"`
	Failed   string   `json:"failed,omitempty"` // a later version that did not come up there

	Nightly   bool   `json:"nightly,omitempty"`   // it installs releases with nobody present
	GoesFirst string `json:"goesFirst,omitempty"` // a version that it may be trying now, before any other member
	Proven    bool   `json:"proven,omitempty"`    // it has run its version for a day
}

func (k stock) holds(b Build) bool { return slices.Contains(k.Holds, b.Package) }

// stock is what this node has. The caller holds mu.
func (s *Service) stock() stock {
	k := stock{List: Checksum(s.text), Platform: Platform, Runs: s.cfg.Version, Failed: s.failure.Version}
	_, k.Nightly = s.nightChoice()
	k.Proven = s.hasRunForADay()
	current, _ := s.list.current()
	for _, b := range current.Builds {
		if s.shelf.has(b) == b.Bytes {
			k.Holds = append(k.Holds, b.Package)
		}
	}
	return k
}

// A trip is what Run remembers between two looks.
type trip struct {
	source  domain.BalaiCode          // gave the last piece
	gave    []domain.BalaiCode        // all who gave a piece of the package that is under way
	shunned map[domain.BalaiCode]bool // gave pieces of a package that was wrong
}

// Run exchanges the list with the other members, and fetches the current release, until ctx ends.
func (s *Service) Run(ctx context.Context) { s.exchange.Run(ctx) }

// ownStock is broadcast.List.Own.
func (s *Service) ownStock(_ context.Context, announced bool) (any, multisig.Council, error) {
	s.mu.Lock()
	isQuiet := len(s.list) == 0 && !announced
	s.mu.Unlock()
	if isQuiet {
		return nil, multisig.Council{}, nil
	}
	stocks := broadcast.Notices[stock](s.exchange.View())
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.take(); err != nil {
		return nil, s.council, err
	}
	if err := s.noteDates(); err != nil {
		s.cfg.Log.Debug("an unattended upgrade waits for the disk", "err", err) // the checks of the disk report the fault
	}
	own := s.stock()
	stocks[s.cfg.Self] = own
	if night, isOn := s.nightFacts(stocks); isOn && night.claimsFirst() {
		own.GoesFirst = night.release.Version
	}
	return own, s.council, nil
}

// download fetches the next piece of the current release, and reports whether one has come.
func (s *Service) download(ctx context.Context, view broadcast.View) (bool, error) {
	s.mu.Lock()
	current, _ := s.list.current()
	s.mu.Unlock()
	b, built := current.For(Platform)
	if !built || s.shelf.has(b) == b.Bytes || !current.Made.After(s.cfg.Made) {
		return false, nil
	}
	stocks := broadcast.Notices[stock](view)
	holders := slices.DeleteFunc(view.Heard, func(code domain.BalaiCode) bool { return !stocks[code].holds(b) })
	return s.fetchPiece(peer.WithBulk(ctx), b, holders)
}

func (s *Service) takeList(_ context.Context, _ domain.BalaiCode, text []byte) error {
	var theirs list
	if json.Unmarshal(text, &theirs) != nil {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.take(theirs...)
}

// fetchPiece asks one of the holders for the rest of the piece at which the package ends here.
func (s *Service) fetchPiece(ctx context.Context, b Build, holders []domain.BalaiCode) (bool, error) {
	t := &s.trip
	if trusted := slices.DeleteFunc(slices.Clone(holders), func(code domain.BalaiCode) bool { return t.shunned[code] }); len(trusted) > 0 {
		holders = trusted
	}
	if len(holders) == 0 {
		return false, nil
	}
	if !slices.Contains(holders, t.source) {
		t.source = holders[rand.IntN(len(holders))]
	}
	have := s.shelf.has(b)
	if !s.hasRoom(b) {
		return false, errNoRoom
	}
	from, start := t.source, have-have%pieceBytes
	data, err := s.exchange.Fetch(ctx, from, fmt.Sprintf("%s%08x", b.Package[:markDigits], have/pieceBytes), have-start)
	if have+int64(len(data)) > min(start+pieceBytes, b.Bytes) {
		data = nil // more than a piece
	}
	if err != nil || have+int64(len(data)) != min(start+pieceBytes, b.Bytes) {
		t.source = "" // busy, away or slow
	}
	if len(data) == 0 {
		return false, nil
	}
	if !slices.Contains(t.gave, from) {
		t.gave = append(t.gave, from)
	}
	err = s.add(PackagePiece{b.Package, have, data})
	switch {
	case errors.Is(err, ErrChecksum):
		for _, code := range t.gave {
			t.shunned[code] = true
		}
		err, t.gave, t.source = fmt.Errorf("from %v: %w", t.gave, err), nil, ""
	case err == nil && have+int64(len(data)) == b.Bytes:
		s.cfg.Log.Info("a signed release has arrived; serasi upgrade installs it", "package", b.Package)
		t.gave = nil
	}
	return err == nil, err
}

// Give returns the list or the piece that a member asks for by name. Only the packages of the current release leave.
func (s *Service) Give(_ context.Context, from peer.Caller, name string) (content []byte, err error) {
	if len(name) != nameDigits {
		return nil, peer.ErrNotFound
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.take() != nil {
		return nil, peer.ErrNotFound
	}
	if name == Checksum(s.text) {
		return s.text, nil
	}
	current, _ := s.list.current()
	for _, b := range current.Builds {
		n, err := strconv.ParseUint(name[markDigits:], 16, 32)
		if start := int64(n) * pieceBytes; err == nil && b.Package[:markDigits] == name[:markDigits] && start < b.Bytes && s.shelf.has(b) == b.Bytes {
			content, err = s.piece(from.Balai, b, start)
			return content, err
		}
	}
	return nil, peer.ErrNotFound
}

// piece reads one piece for a member that has a place, or gets one. The caller holds mu.
func (s *Service) piece(to domain.BalaiCode, b Build, start int64) ([]byte, error) {
	for code, at := range s.served {
		if time.Since(at) > servedFor {
			delete(s.served, code)
		}
	}
	path := s.shelf.path(b.Package + whole)
	if _, has := s.served[to]; !has {
		if len(s.served) >= servedAtOnce {
			return nil, domain.TooMany.Because("this node gives the release to others now")
		}
		if err := checkOrRemove(path, b); err != nil { // the disk may have spoilt it since
			return nil, err
		}
	}
	piece := make([]byte, min(pieceBytes, b.Bytes-start))
	if s.served[to] = time.Now(); start+int64(len(piece)) == b.Bytes {
		delete(s.served, to)
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	_, err = io.ReadFull(io.NewSectionReader(f, start, pieceBytes), piece)
	return piece, errors.Join(err, f.Close())
}
