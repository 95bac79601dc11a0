package circular

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/council"
	"serasi/node/loop"
	"serasi/node/peer"
	"serasi/node/spread"
)

const (
	leaderPatience = 10 * time.Second
	// longestRest is how many looks are left out after failures, at most: a node with a full disk would else fetch the same file all day.
	longestRest = 30
)

// A stock is what a member states. Nothing is stated before the first circular.
type stock struct {
	List    string `json:"list"` // checksum of its list
	InForce string `json:"inForce,omitempty"`
}

// stocks returns what the members have stated, and in no order those who can be asked.
func (s *Service) stocks() (map[casework.BalaiCode]stock, []casework.BalaiCode) {
	stated, heard := s.cfg.Members.StatedCirculars()
	all := map[casework.BalaiCode]stock{}
	for code, body := range stated {
		var k stock
		if json.Unmarshal(body, &k) == nil && len(k.List) == 2*sha256.Size {
			all[code] = k
		}
	}
	rand.Shuffle(len(heard), func(i, j int) { heard[i], heard[j] = heard[j], heard[i] })
	return all, heard
}

func (s *Service) ring() { loop.Ring(s.bell) }

// Run exchanges circulars with the other members until ctx ends.
func (s *Service) Run(ctx context.Context) {
	for failure, rest := "", s.cfg.Every; ; {
		err := s.Exchange(ctx)
		if rest = min(2*rest, longestRest*s.cfg.Every); err == nil {
			rest = s.cfg.Every
		} else if ctx.Err() == nil && err.Error() != failure {
			failure = err.Error()
			s.cfg.Log.Warn("a circular does not arrive", "err", err)
		}
		if !loop.Pause(ctx, rest, s.bell) {
			return
		}
	}
}

// Exchange does once what Run does again and again.
func (s *Service) Exchange(ctx context.Context) error {
	stocks, heard := s.stocks()
	l, err := s.stored()
	if err != nil || len(stocks)+len(l) == 0 {
		return err
	}
	c, err := s.officers()
	if err == nil {
		l, err = s.judgedBefore(ctx, c, l)
	}
	if err != nil {
		return err
	}
	own := stock{List: spread.Checksum(l.travelling()), InForce: l.inForce()}
	if own != stocks[s.cfg.Balai] {
		body, _ := json.Marshal(own) // only strings
		err = s.cfg.Members.StateCirculars(body)
	}
	s.lists.Judged(c, own.List)
	stated := func(code casework.BalaiCode) string { return stocks[code].List }
	return errors.Join(err, s.lists.ReadOne(ctx, s.cfg.Members, peer.Circulars, heard, stated, func(from casework.BalaiCode, text []byte) error {
		return s.takeList(ctx, from, text)
	}))
}

func (s *Service) stored() (list, error) {
	return stored.In(s.cfg.Plain, listOf)
}

// judgedBefore judges the list anew after a start, when this may be a later program, and when the officers have changed.
func (s *Service) judgedBefore(ctx context.Context, c council.Council, l list) (_ list, err error) {
	if reflect.DeepEqual(c, s.judged) {
		return l, nil
	}
	if len(l) > 0 {
		if c, err = s.officersOfToday(ctx); err == nil {
			l, err = s.keep(ctx, c, nil)
		}
	}
	if err == nil {
		s.judged = c
	}
	return l, err
}

// officersOfToday asks the leader first. A node that is restored, or was long away, would else take the officers of
// years ago for those of today.
func (s *Service) officersOfToday(ctx context.Context) (council.Council, error) {
	ctx, stop := context.WithTimeout(ctx, leaderPatience)
	defer stop()
	if _, err := s.cfg.Fresh(ctx); err != nil {
		return council.Council{}, casework.Unavailable.Because("this server cannot ask the other balai who the officers are today; try again later")
	}
	return s.officers()
}

func (s *Service) keep(ctx context.Context, c council.Council, file []byte, more ...signed) (l list, err error) {
	err = s.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		l, err = s.take(tx, c, file, more...)
		return err
	})
	return l, err
}

// takeList keeps what counts of a member's list, one circular after another, each with its file.
func (s *Service) takeList(ctx context.Context, from casework.BalaiCode, text []byte) error {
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
func (s *Service) fileFor(ctx context.Context, from casework.BalaiCode, t Text) ([]byte, error) {
	file, err := s.Give(ctx, peer.Caller{}, t.Checksum)
	if !errors.Is(err, casework.NotFound) {
		return file, err
	}
	if file, err = spread.Fetch(ctx, s.cfg.Members, from, peer.Circulars, t.Checksum, 0, MaxFile); err == nil && spread.Checksum(file) != t.Checksum {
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
	err = s.cfg.Plain(func(tx casework.Tx) error {
		l, err := listOf(tx)
		if content = l.travelling(); err == nil && spread.Checksum(content) != name {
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
