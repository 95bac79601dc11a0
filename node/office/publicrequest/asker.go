package publicrequest

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// errRepeated undoes a transaction that has nothing new to write, and is no error for the caller.
var errRepeated = errors.New("done before")

func (s *Service) updateOnce(ctx context.Context, f func(domain.Tx) error) error {
	if err := s.cfg.Store.Update(ctx, f); !errors.Is(err, errRepeated) {
		return err
	}
	return nil
}

// leastNonce is the length of a random form number that nobody else can have.
const leastNonce = 26

// Ask stores a request and returns its code. The address is stored as a keyed hash until staff answer.
// The same nonce with the same words gives the same code, so that sending twice makes one request.
//
// The error is Invalid or TooMany.
func (s *Service) Ask(ctx context.Context, address, nonce string, in Submission) (code string, err error) {
	if err := domain.JoinFieldErrors(in.check()...); err != nil {
		return "", err
	}
	if len(nonce) < leastNonce {
		nonce = rand.Text()
	}
	err = s.updateOnce(ctx, func(tx domain.Tx) error {
		secret, err := nodeSecret(tx)
		if err != nil {
			return err
		}
		code = codeFrom(secret, nonce, fmt.Sprintf("%#v", in))
		if id, err := access.OpenCode(tx, requestCodes, hexDigest(code)); id != "" {
			return errRepeated
		} else if !errors.Is(err, domain.NotFound) {
			return err
		}
		r, err := s.begin(tx, code, in)
		if err != nil {
			return err
		}
		if err := r.admit(senderAt(secret, address)); err != nil {
			return err
		}
		if err := r.save(); err != nil {
			return err
		}
		return s.recordAsker(r, "public asks")
	})
	return stored.ZeroOnError(code, err)
}

// begin returns a new request that a code opens, also with an error. The caller saves it.
func (s *Service) begin(tx domain.Tx, code string, in Submission) (*record, error) {
	r := &record{tx: tx}
	r.Card = Card{ID: ID(hexDigest(rand.Text())), Complaint: in.Complaint, At: s.cfg.Now()}
	r.CodeHash, r.Said = hexDigest(code), in
	r.NoContact = in.Reach == ""
	if err := feature.CheckIntake(tx); err != nil {
		return r, err
	}
	if err := r.waitFrom(r.At); err != nil {
		return r, err
	}
	return r, requestCodesTable.Put(tx, domain.NodeOwner, r.CodeHash, r.ID)
}

func (s *Service) recordAsker(r *record, act domain.Action) error {
	return s.cfg.Record(r.tx, domain.Actor{Via: "public"}.Did(act, r.ID.Number()))
}

// Follow returns what a code shows. It writes nothing. The error is Invalid for a code that opens nothing.
func (s *Service) Follow(code string) (Status, error) {
	st, _, err := s.follow(code)
	return st, err
}

func (s *Service) follow(code string) (st Status, card Card, err error) {
	err = s.cfg.Store.View(func(tx domain.Tx) error {
		r, err := openByCode(tx, code)
		if err == nil {
			st, err = s.statusOf(r)
			st.Code, card = spell(code), r.Card
		}
		return err
	})
	return st, card, err
}

func (s *Service) statusOf(r *record) (Status, error) {
	news, err := s.newsOf(r)
	st := Status{
		News:      news,
		Number:    r.ID.Number(),
		Complaint: r.Complaint,
		Received:  domain.DayOf(r.At.In(s.cfg.Zone)),
		Added:     r.Additions,
		Withdrawn: r.Withdrawn,
		NoContact: r.NoContact,
		Confirmed: r.ComesTo.Day != "" && r.ComesTo == news.Appointment,
	}
	if err == nil && news.Balai == "" && !r.Complaint && !r.Withdrawn && !r.Crowded {
		st.Free, err = s.freeAppointments(r.tx, r.Invited)
	}
	return st, err
}

// replyDays is how long a code shows a message. Otherwise a later erasure would show by its vanishing.
const replyDays = 14

// newsOf decides what the holder of the code may know now.
func (s *Service) newsOf(r *record) (News, error) {
	n, err := s.ownNews(r)
	followsCaseHere := r.Case != "" && n.Progress != (caseload.Progress{})
	if other := cmp.Or(r.To, r.TakenFrom); other != "" && !followsCaseHere {
		heard := r.Heard
		if heard.Progress != (caseload.Progress{}) && s.cfg.Now().After(r.HeardAt.Add(newsLasts)) {
			heard = News{}
		}
		if !r.HidesTo || heard.Progress != (caseload.Progress{}) {
			heard.Balai, heard.Replies = cmp.Or(heard.Balai, other), slices.Concat(n.Replies, heard.permittedReplies())
			n = heard
		}
	}
	oldest := s.cfg.Now().AddDate(0, 0, -replyDays)
	n.Replies = slices.DeleteFunc(n.Replies, func(t DatedText) bool { return !r.Complaint && t.At.Before(oldest) })
	return n, err
}

// ownNews is what this balai may tell. A consent that was given at another balai does not count for it.
func (s *Service) ownNews(r *record) (n News, err error) {
	n = News{Appointment: r.Appointment, Cancelled: r.Cancelled, Replies: r.Replies, Progress: r.Agreed}
	if r.Case != "" && !r.Replaced {
		n.Progress, err = s.cfg.Cases.ProgressFor(r.tx, r.Case, s.outsider(r))
	}
	if r.MeetsOfCase && n.Progress == (caseload.Progress{}) {
		n.Appointment, n.Cancelled = Appointment{}, Appointment{}
	}
	n.Replies = n.permittedReplies()
	return n, err
}

// permittedReplies returns a copy without the replies whose consent has ended.
func (n News) permittedReplies() []DatedText {
	agreed := n.Progress != (caseload.Progress{})
	return slices.DeleteFunc(slices.Clone(n.Replies), func(t DatedText) bool { return t.OfCase && !agreed })
}

func (s *Service) outsider(r *record) caseload.Outsider {
	return caseload.Outsider{
		Key:  cmp.Or(r.Holder, string(s.cfg.Balai)+" "+r.ID.Number()),
		Name: cmp.Or(r.usableContent().Said.Asker, caseload.NamelessHolder),
	}
}

var errTooManyChanges = domain.TooMany.Because("nothing more can be added to this request; please call the balai")

// changeByCode applies what the asker did, and puts the request before whoever has it now.
func (s *Service) changeByCode(ctx context.Context, code string, change func(*record) error) error {
	return s.updateOnce(ctx, func(tx domain.Tx) error {
		r, err := openByCode(tx, code)
		if err != nil {
			return err
		}
		if r.Network == "" && r.Sender.Network != "" { // spam waits again only within the limits
			if err := r.admit(r.Sender); err != nil {
				return err
			}
		}
		withdrawn := r.Withdrawn
		if err := change(r); err != nil {
			return err
		}
		if r.Changes++; r.Changes > maxChanges && withdrawn == r.Withdrawn {
			return errTooManyChanges
		}
		if err := s.announceChange(r); err != nil {
			return err
		}
		return r.save()
	})
}

// Add adds words to a request. The error is Invalid or TooMany.
func (s *Service) Add(ctx context.Context, code, text string) error {
	return s.changeByCode(ctx, code, func(r *record) error {
		if n := len(r.Added); n > 0 && r.Added[n-1].Text == text && domain.DayOf(r.Added[n-1].At.In(s.cfg.Zone)) == s.cfg.Today() {
			return errRepeated
		}
		return s.addWords(r, text)
	})
}

func (s *Service) addWords(r *record, text string) error {
	var f domain.Checker
	f.Prose("text", text, MaxMessage, true)
	switch {
	case r.Additions >= maxAdded:
		return errTooManyChanges
	case f != nil:
		return domain.JoinFieldErrors(f...)
	}
	r.addText(DatedText{At: s.cfg.Now(), Text: text})
	r.Additions++
	return nil
}

// Withdraw deletes nothing. Staff must see the withdrawal first, because it may have been forced.
func (s *Service) Withdraw(ctx context.Context, code string) error {
	return s.changeByCode(ctx, code, func(r *record) error {
		if err := s.withdraw(r); err != nil {
			return err
		}
		return s.recordAsker(r, "public withdraws")
	})
}

func (s *Service) withdraw(r *record) error {
	if r.Withdrawn {
		return errRepeated
	}
	r.Withdrawn = true
	return s.cancelAppointments(r)
}

// Book takes a free appointment, or confirms the one that staff gave. The error is Invalid for any other.
func (s *Service) Book(ctx context.Context, code string, a Appointment) error {
	return s.changeByCode(ctx, code, func(r *record) error {
		st, err := s.statusOf(r)
		r.ComesTo = a
		switch {
		case err != nil:
			return err
		case a == st.Appointment && st.Confirmed:
			return errRepeated
		case a == st.Appointment && a.Day != "":
			return nil
		case !slices.Contains(st.Free, a):
			return domain.JoinFieldErrors(domain.FieldError{Field: "appointment", Words: "is not free; choose another time"})
		}
		return r.hold(a)
	})
}
