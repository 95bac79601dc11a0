package custody

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/feature"
	"serasi/replication/ledger"
)

const (
	eventsAtOnce = 20_000 // that one look at the ledger passes over

	leaderPatience  = 3 * time.Second
	witnessPatience = 15 * time.Second
)

// Config is what a Service needs.
type Config struct {
	feature.Base
	Ledger Ledger
	Key    Key
	Peers  Peers
}

// Ledger is this node's copy of the ledger.
type Ledger interface {
	View(f func(ledger.View) error) error
	// Fresh waits until View shows all that was committed before the call.
	Fresh(ctx context.Context) (uint64, error)
}

// Key is the signing key of the balai.
type Key interface {
	PublicKey() ed25519.PublicKey
	SignBytes(message []byte) []byte
}

// Peers are the other balai.
type Peers interface {
	// Heard returns those that can be asked now.
	Heard() []domain.BalaiCode
	peer.Fetcher
}

// A Service makes sheets and files. Use it from any goroutine.
type Service struct {
	cfg  Config
	turn chan struct{} // other balai have the ledger read for them one at a time
}

// New returns the service of one node.
func New(c Config) *Service { return &Service{cfg: c, turn: make(chan struct{}, 1)} }

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers()}
}

// eventHandlers say that nothing follows from any fact.
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("the sheet reads the death from the case"),
		Handover:        feature.Ignore[feature.Handover]("the sheet reads the handover from the ledger"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("the sheet reads the closure from the case"),
		Joined:          feature.Ignore[feature.Joined]("custody is of one case"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("it stores no account"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("it has no deadline"),
		Retracted:       feature.Ignore[feature.Retracted]("sheet and file are made anew from the case"),
	}
}

// Sheet says who was responsible for a case from when to when. It asks no witness, and works with the
// line down: the sheet then holds until the last event that this node has.
//
// The error is NotFound, Forbidden, or Unavailable while this node has no ledger that knows its key.
func (s *Service) Sheet(ctx context.Context, by domain.Actor, id domain.CaseID) (membership.CustodySheet, error) {
	_, sheet, err := s.issue(ctx, by, id, "custody sheet")
	return sheet, err
}

// File returns the file that proves the sheet. The balai that had the case and the voters are asked to be
// its witnesses; those that are away, or run an earlier release, are missing in it. The errors are those of Sheet.
func (s *Service) File(ctx context.Context, by domain.Actor, id domain.CaseID) (name string, content []byte, err error) {
	b, sheet, err := s.issue(ctx, by, id, "custody file")
	if err != nil {
		return "", nil, err
	}
	if b.Witnesses, err = s.witnesses(ctx, b, sheet); err != nil {
		return "", nil, err
	}
	content, err = b.encode(s.cfg.Key)
	return "tanggung-jawab-" + sheet.Number + ".serasi", content, err
}

// issue makes the body of a file without witnesses, and checks it as a court would.
func (s *Service) issue(ctx context.Context, by domain.Actor, id domain.CaseID, what string) (b body, sheet membership.CustodySheet, err error) {
	c, err := s.released(ctx, by, id, what)
	if err != nil {
		return b, sheet, err
	}
	b = body{Number: c.Number, Opened: c.Opened.UTC()}
	if c.State == domain.Closed {
		b.Closed = c.Ended.UTC()
	}
	if b.Case, err = ledger.ParseID(c.Handle); err != nil {
		return b, sheet, fmt.Errorf("handle of case %s: %w", id, err)
	}
	x, own, err := s.vouch(ctx, b.Case)
	if err != nil {
		return b, sheet, err
	}
	b.Issuer, b.Events = own, eventsOf(x)
	if sheet, err = b.verify(s.cfg.Key.PublicKey()); err != nil {
		s.cfg.Log.Warn("the ledger here proves no custody", "case", id, "err", err)
		return b, sheet, errBehind
	}
	if !inLedger(sheet) && (c.Epoch > 0 || c.From != "") || uint64(len(sheet.Periods)) < c.Epoch && c.State != domain.Arriving {
		return b, membership.CustodySheet{}, errBehind
	}
	if sheet.Periods[0].How != membership.Opened { // what proves nothing need not leave
		b.Opened = time.Time{}
	}
	return b, sheet, nil
}

var errBehind = domain.Unavailable.Because("this server has not caught up with the other balai yet, so it cannot prove who had the case; try again later")

// inLedger reports whether a case was ever offered.
func inLedger(s membership.CustodySheet) bool {
	return len(s.Periods) > 1 || s.Failed > 0 || s.OfferedTo != ""
}

// released opens a case for whoever reads it, or follows it up after a handover. Both sheet and file are
// made to be carried out.
func (s *Service) released(ctx context.Context, by domain.Actor, id domain.CaseID, what string) (c domain.Case, err error) {
	err = s.cfg.ReadVia(ctx, by, domain.ReadCase, what, func(r *domain.GuardedTx) error {
		_, err := r.Case(domain.ReadCase, id)
		if errors.Is(err, domain.Forbidden) {
			if left, _, failed := r.Seen(id); failed != nil || left.ID != "" {
				err = failed
			}
		}
		if err != nil {
			return err
		}
		permit, err := disclosure.AuthorizeDisclosure(r, id, disclosure.CarriedOut(), s.cfg.Now())
		c = permit.Case()
		return err
	})
	return c, err
}

// vouch reads the excerpt of a case, and signs until when it is whole: until now if the leader says that
// this node lacks nothing, and else until its last event.
func (s *Service) vouch(ctx context.Context, handle ledger.ID) (x ledger.Excerpt, w witness, err error) {
	now := ledger.At(s.cfg.Clock())
	asking, stop := context.WithTimeout(ctx, leaderPatience)
	_, stale := s.cfg.Ledger.Fresh(asking)
	stop()
	x.Case = handle
	for whole := false; !whole && err == nil; err = cmp.Or(err, ctx.Err()) {
		err = s.cfg.Ledger.View(func(v ledger.View) error {
			whole = x.Gather(v, eventsAtOnce)
			return nil
		})
	}
	if err != nil {
		return x, w, fmt.Errorf("read the ledger: %w", err)
	}
	w = witness{Balai: s.cfg.Balai, Event: x.Upto, Hash: x.Hash, Until: x.Time}
	if stale == nil {
		w.Until = max(w.Until, now)
	}
	w.Signature = s.cfg.Key.SignBytes(w.signed(digest(x)))
	return x, w, nil
}

// witnesses asks other balai, and returns the words of those whose ledger gives the same events. Of a case
// that never left they say just that, and that the issuer's key is good: they learn a handle, which is random.
func (s *Service) witnesses(ctx context.Context, b body, sheet membership.CustodySheet) ([]witness, error) {
	x := b.excerpt()
	v, _, err := ledger.ReplayExcerpt(x)
	if err != nil {
		return nil, err
	}
	asked := slices.DeleteFunc(s.cfg.Peers.Heard(), func(code domain.BalaiCode) bool {
		m, _ := v.Member(ledger.NodeID(code))
		return !m.Voter && !slices.ContainsFunc(sheet.Periods, func(p membership.CustodyPeriod) bool { return p.Balai == code })
	})
	slices.Sort(asked)
	ctx, stop := context.WithTimeout(ctx, witnessPatience)
	defer stop()
	var asking sync.WaitGroup
	all, sum := make([]witness, len(asked)), digest(x)
	for i, code := range asked {
		asking.Go(func() {
			if w, err := s.ask(ctx, code, b.Case); err == nil && w.Balai == code && w.holds(v, sum) {
				all[i] = w
			} else {
				s.cfg.Log.Info("a balai is no witness of a custody file", "balai", code, "err", err)
			}
		})
	}
	asking.Wait()
	return slices.DeleteFunc(all, func(w witness) bool { return w.Balai == "" }), nil
}

func (s *Service) ask(ctx context.Context, code domain.BalaiCode, handle ledger.ID) (w witness, err error) {
	text, err := s.cfg.Peers.Fetch(ctx, code, peer.CustodyWitness, handle.String(), 0)
	if err == nil {
		err = json.Unmarshal(text, &w)
	}
	return w, err
}

// Give returns this balai's word as a witness to a member that asks for it by name. The word rests on the ledger alone, which the member has too.
func (s *Service) Give(ctx context.Context, _ peer.Caller, name string) (content []byte, err error) {
	handle, err := ledger.ParseID(name)
	if err != nil {
		return nil, peer.ErrNotFound
	}
	ctx, stop := context.WithTimeout(ctx, witnessPatience)
	defer stop()
	select {
	case s.turn <- struct{}{}:
		defer func() { <-s.turn }()
	case <-ctx.Done():
		return nil, domain.TooMany.Because("this node is a witness for others now")
	}
	_, w, err := s.vouch(ctx, handle)
	if err == nil {
		content, err = json.Marshal(w)
	}
	return content, err
}
