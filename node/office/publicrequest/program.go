package publicrequest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// A Counter is the program of a partner that takes down what people ask for. It stands where a volunteer stands
// who fills in the public page for a family: it holds the code, and hears what the code shows. So its name is
// part of the asker's, and staff read it when they ask the person who may hear.
type Counter struct {
	Partner domain.BalaiCode
	Name    string            // of the partner
	Reads   domain.AuditEntry // its lines in the audit trail
	Writes  domain.AuditEntry
}

// MaxCounterAsker is the most characters of an asker's name that leave room for that of a counter.
const MaxCounterAsker = 50

const throughCounter = " (lewat "

// IDOf is what a counter calls the request that it has handed in, or would hand in, under its own number.
func (c Counter) IDOf(number string) string {
	return hexDigest("counter", string(c.Partner), strings.TrimSpace(number))
}

func (c Counter) code(secret, id string) string {
	return codeFrom(secret, "counter", string(c.Partner), id)
}

func (c Counter) beside(asker string) string {
	name := []rune(c.Name)
	return cmp.Or(asker, "Pemohon") + throughCounter + string(name[:min(len(name), MaxLine-MaxCounterAsker-len(throughCounter)-1)]) + ")"
}

func withoutCounter(asker string) string {
	name, _, _ := strings.Cut(asker, throughCounter)
	return name
}

// shortPrint tells one message from another. It is on the card, so that an erasure changes no answer, and too
// short to tell who was meant.
func shortPrint(parts ...string) string { return hexDigest(parts...)[:6] }

func (s *Service) recordCounter(tx domain.Tx, line domain.AuditEntry, card Card) error {
	line.Case, line.Why = card.Case, card.ID.Number()+" "+line.Why
	return s.cfg.Record(tx, line)
}

// AskFor stores a request under the counter's own number. The same again changes nothing, and fresh is false.
// The error is Invalid, TooMany, or Conflict if the number has another request.
func (s *Service) AskFor(ctx context.Context, c Counter, number string, in Submission) (fresh bool, err error) {
	f := in.check()
	if f.Need("number", strings.TrimSpace(number), MaxLine); !slices.ContainsFunc(f, func(x domain.FieldError) bool { return x.Field == "asker" }) {
		f.Text("asker", in.Asker, MaxCounterAsker)
	}
	if err := domain.JoinFieldErrors(f...); err != nil {
		return false, err
	}
	mark := shortPrint(number, fmt.Sprint(in.Complaint), in.Topic, in.Need, in.Age, in.Name, in.Place, in.Relation, in.Asker, in.Reach)
	in.Asker = c.beside(in.Asker)
	err = s.updateOnce(ctx, func(tx domain.Tx) error {
		secret, err := nodeSecret(tx)
		if err != nil {
			return err
		}
		code := c.code(secret, c.IDOf(number))
		switch known, err := openByCode(tx, code); {
		case err == nil && slices.Contains(known.Prints, mark):
			return errRepeated
		case err == nil:
			return domain.Conflict.Because("you have sent another request under this number; add to that one, or take a new number")
		case !errors.Is(err, errWrongCode):
			return err
		}
		r, err := s.begin(tx, code, in)
		if err != nil {
			return err
		}
		r.Prints, fresh = []string{mark}, true
		if err := r.admitCounter(hexDigest(secret, "counter", string(c.Partner))); err != nil {
			return err
		}
		if err := r.save(); err != nil {
			return err
		}
		return s.recordCounter(tx, c.Writes, r.Card)
	})
	return fresh && err == nil, err
}

// admitCounter gives a counter the room of a balai. Its requests are of many families, so none stands behind.
func (r *record) admitCounter(network string) error {
	all, err1 := loadOf(r.tx, allNetworks)
	own, err2 := loadOf(r.tx, network)
	if err := cmp.Or(err1, err2); err != nil || all >= maxUnanswered || own >= maxFromOneBalai {
		return cmp.Or(err, domain.TooMany.Because("your office has too many unanswered requests; call the balai"))
	}
	r.Sender, r.Network = sender{Network: network}, hexDigest(network, string(r.ID)) // nor is one spam because another is
	return r.addLoad(1)
}

// withCode runs f with the code of a counter's request. The error is NotFound if there is none.
func (s *Service) withCode(c Counter, id string, f func(code string) error) error {
	var secret string
	err := s.cfg.ViewImpersonal(func(tx domain.Tx) error {
		_, err := secretRow.Get(tx, &secret)
		return err
	})
	if err == nil {
		err = f(c.code(secret, id))
	}
	if errors.Is(err, errWrongCode) {
		return errNoRequest
	}
	return err
}

// FollowFor is Follow for a counter, and is in the audit trail.
func (s *Service) FollowFor(ctx context.Context, c Counter, id string) (st Status, err error) {
	err = s.withCode(c, id, func(code string) error {
		var card Card
		if st, card, err = s.follow(code); err != nil {
			return err
		}
		return s.updateOnce(ctx, func(tx domain.Tx) error { return s.recordCounter(tx, c.Reads, card) })
	})
	return stored.ZeroOnError(st, err)
}

// AddFor is Add for a counter. The same words under the same number, which may be empty, count once.
func (s *Service) AddFor(ctx context.Context, c Counter, id, number, text string) (fresh bool, err error) {
	mark := shortPrint("addition", id, number, text)
	err = s.withCode(c, id, func(code string) error {
		return s.changeByCode(ctx, code, func(r *record) error {
			if slices.Contains(r.Prints, mark) {
				return errRepeated
			}
			if err := s.addWords(r, text); err != nil {
				return err
			}
			r.Prints, fresh = append(r.Prints, mark), true
			return s.recordCounter(r.tx, c.Writes, r.Card)
		})
	})
	return fresh && err == nil, err
}

// WithdrawFor is Withdraw for a counter.
func (s *Service) WithdrawFor(ctx context.Context, c Counter, id string) error {
	return s.withCode(c, id, func(code string) error {
		return s.changeByCode(ctx, code, func(r *record) error {
			if err := s.withdraw(r); err != nil {
				return err
			}
			return s.recordCounter(r.tx, c.Writes, r.Card)
		})
	})
}
