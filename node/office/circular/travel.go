package circular

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

const leaderPatience = 10 * time.Second

// A stock is what a member states. Nothing is stated before the first circular.
type stock struct {
	List    string `json:"list"` // checksum of its list
	InForce string `json:"inForce,omitempty"`
	// Has are the short ids of the circulars in force. It is nil from release 1.1.
	Has []string `json:"has,omitzero"`
}

func shortID(e entry) string { return e.text.ID()[:8] }

func (l list) stock() stock {
	s := stock{List: broadcast.Checksum(l.travelling()), InForce: l.inForce(), Has: []string{}}
	for _, e := range l {
		if l.isNewest(e) {
			s.Has = append(s.Has, shortID(e))
		}
	}
	return s
}

// A CircularReach says which balai have a circular, by what each last stated.
type CircularReach struct {
	Have    []domain.BalaiCode `json:"have"`
	Lack    []domain.BalaiCode `json:"lack,omitempty"`
	Unknown []domain.BalaiCode `json:"unknown,omitempty" doc:"They have stated nothing, or their release states only that they differ"`
}

func reachOf(e entry, inForceHere string, members []domain.BalaiCode, stocks map[domain.BalaiCode]stock) *CircularReach {
	r := &CircularReach{Have: []domain.BalaiCode{}}
	for _, code := range members {
		switch theirs := stocks[code]; {
		case theirs.InForce == inForceHere, slices.Contains(theirs.Has, shortID(e)):
			r.Have = append(r.Have, code)
		case theirs.Has != nil:
			r.Lack = append(r.Lack, code)
		default:
			r.Unknown = append(r.Unknown, code)
		}
	}
	return r
}

// Run exchanges circulars with the other members until ctx ends.
func (s *Service) Run(ctx context.Context) { s.exchange.Run(ctx) }

// Exchange does once what Run does again and again.
func (s *Service) Exchange(ctx context.Context) error { return s.exchange.Look(ctx) }

// ownStock is broadcast.List.Own.
func (s *Service) ownStock(ctx context.Context, announced bool) (any, multisig.Council, error) {
	l, err := s.stored()
	if err != nil || len(l) == 0 && !announced {
		return nil, multisig.Council{}, err
	}
	c, err := s.officers()
	if err == nil {
		l, err = s.judgedBefore(ctx, c, l)
	}
	return l.stock(), s.judged, err
}

func (s *Service) stored() (list, error) {
	return stored.In(s.cfg.ViewImpersonal, listOf)
}

// judgedBefore judges the list anew after a start, when this may be a later program, and when the officers have changed.
func (s *Service) judgedBefore(ctx context.Context, c officers, l list) (_ list, err error) {
	if reflect.DeepEqual(c.Council, s.judged) {
		return l, nil
	}
	if len(l) > 0 {
		if c, err = s.officersOfToday(ctx); err == nil {
			l, err = s.keep(ctx, c, nil)
		}
	}
	if err == nil {
		s.judged = c.Council
	}
	return l, err
}

// officersOfToday asks the leader first. A node that is restored, or was long away, would else take the officers of
// years ago for those of today.
func (s *Service) officersOfToday(ctx context.Context) (officers, error) {
	ctx, stop := context.WithTimeout(ctx, leaderPatience)
	defer stop()
	if _, err := s.cfg.AwaitLedger(ctx); err != nil {
		return officers{}, domain.Unavailable.Because("this server cannot ask the other balai who the federation officers are today; try again later")
	}
	return s.officers()
}

func (s *Service) keep(ctx context.Context, c officers, file []byte, more ...signed) (l list, err error) {
	err = s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		l, err = s.take(tx, c, file, more...)
		return err
	})
	return l, err
}

// takeList keeps what counts of a member's list, one circular after another, each with its file.
func (s *Service) takeList(ctx context.Context, from domain.BalaiCode, text []byte) error {
	var theirs []signed
	if json.Unmarshal(text, &theirs) != nil {
		return nil
	}
	c, err := s.officersOfToday(ctx)
	if err != nil {
		return err
	}
	have, err := s.stored()
	if err != nil {
		return err
	}
	for _, e := range have.with(c, s.cfg.Clock(), theirs...) {
		if e.withdrawn { // an earlier release still passes it on
			continue
		}
		if was, _ := have.find(e.text.ID()); len(was.Signed.Approvals) == len(e.Signed.Approvals) {
			continue
		}
		file, failed := s.fileFor(ctx, from, e.text)
		if failed == nil {
			_, failed = s.keep(ctx, c, file, e.Signed)
		}
		err = cmp.Or(err, failed) // one that does not come holds back no other
	}
	return err
}

// fileFor returns the file of a text, from here or from a member.
func (s *Service) fileFor(ctx context.Context, from domain.BalaiCode, t Text) ([]byte, error) {
	file, err := s.Give(ctx, peer.Caller{}, t.Checksum)
	if !errors.Is(err, domain.NotFound) {
		return file, err
	}
	if file, err = s.exchange.Fetch(ctx, from, t.Checksum, 0); err == nil && broadcast.Checksum(file) != t.Checksum {
		err = errors.New("it is not the one that was signed")
	}
	if err != nil {
		return nil, fmt.Errorf("the file of %s from %s: %w", t.subject(), from, err)
	}
	return file, nil
}

// Give returns the list or the file that a member asks for by its checksum.
func (s *Service) Give(_ context.Context, _ peer.Caller, name string) (content []byte, err error) {
	if len(name) != 2*sha256.Size {
		return nil, peer.ErrNotFound
	}
	err = s.cfg.ViewImpersonal(func(tx domain.Tx) error {
		l, err := listOf(tx)
		if content = l.travelling(); err == nil && broadcast.Checksum(content) != name {
			content, err = fileOf(tx, name)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	if content == nil {
		return nil, peer.ErrNotFound
	}
	return content, nil
}
