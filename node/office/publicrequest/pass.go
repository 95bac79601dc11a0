package publicrequest

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
)

const (
	kindPassed peerqueue.Kind = "public request"

	// A passed request waits here again if the other balai has not stored or answered it by then.
	storedWithin   = 24 * time.Hour
	answeredWithin = 7 * 24 * time.Hour

	// endedNeed stands for the asker's words, because no balai takes a request without a need.
	endedNeed = "Permintaan sudah ditarik. " + hiddenNeed
)

// passed is the request without what another balai has answered. Each change sends it again.
type passed struct {
	askerPart
	Ref       ID              `json:"ref"`
	First     ID              `json:"first,omitempty"` // its id where the asker wrote, if it was passed before
	Bidang    referral.Bidang `json:"bidang,omitempty"`
	Changes   int             `json:"changes,omitempty"`
	Withdrawn bool            `json:"withdrawn,omitempty"`
	Unnamed   bool            `json:"unnamed,omitempty"`
	Recalled  bool            `json:"recalled,omitempty"`
	Quiet     bool            `json:"quiet,omitempty"` // the recall leaves the appointment
	ComesTo   Appointment     `json:"comesTo,omitzero"`
	Again     bool            `json:"again,omitempty"` // no change and no reminder: either balai may have lost it
}

// A Destination is another balai with a node.
type Destination struct {
	Code   domain.BalaiCode
	Name   string
	Serves bool // it is the balai for the place
}

// Destinations returns where a request about a place can go, the balai for that place first.
func (s *Service) Destinations(ctx context.Context, by domain.Actor, place string) ([]Destination, error) {
	all, err := s.cfg.Directory(ctx, by)
	best := s.balaiFor(all, place)
	var near, far []Destination
	for _, c := range all {
		switch {
		case !c.Connected || c.Profile.Code == s.cfg.Balai:
		case c.Profile.Code == best:
			near = append(near, Destination{c.Profile.Code, c.Profile.Name, true})
		default:
			far = append(far, Destination{c.Profile.Code, c.Profile.Name, false})
		}
	}
	return append(near, far...), err
}

// balaiFor returns the one balai that follows from a place alone, or "": that with the narrowest
// working area, regency or province around it. Among equals this balai comes first.
func (s *Service) balaiFor(all []directory.Candidate, place string) (best domain.BalaiCode) {
	region, narrowest := domain.RegionCode(place), 0
	for _, c := range all {
		seat, self := cmp.Or(c.Profile.Region, c.Region), c.Profile.Code == s.cfg.Balai
		province, _, _ := strings.Cut(seat, ".")
		for _, area := range append([]string{seat, province}, c.Profile.Areas...) {
			fits := area != "" && domain.IsRegion(region) && strings.HasPrefix(region, area)
			if fits && (c.Connected && len(area) > narrowest || self && len(area) >= narrowest) {
				best, narrowest = c.Profile.Code, len(area)
			}
		}
	}
	return best
}

// A RequestPassing names the balai that should take a request.
type RequestPassing struct {
	To     domain.BalaiCode `json:"to"`
	Bidang referral.Bidang  `json:"bidang,omitempty"`
}

// Pass sends a request to another balai. The code goes on working here. It names that balai only if it
// follows from the place that the asker typed: any other choice could give away where the person is.
func (s *Service) Pass(ctx context.Context, by domain.Actor, id ID, version uint64, in RequestPassing) (PublicRequest, error) {
	var f domain.Checker
	in.Bidang.Check(&f)
	all, directoryErr := s.cfg.Directory(ctx, by)
	return s.change(ctx, by, id, version, "request passed", func(_ *domain.GuardedTx, r *record) error {
		if r.Complaint || r.Case != "" {
			return errNotMovable
		}
		if r.Recalled {
			return domain.Conflict.Because("this referral was answered or withdrawn already")
		}
		if directoryErr != nil {
			return directoryErr
		}
		if in.To != r.To { // else it is a reminder, which leaves the appointment there
			if err := s.sendRecall(r, r.To, false); err != nil {
				return err
			}
			if err := s.releaseTakenFrom(r); err != nil {
				return err
			}
			r.Heard = News{}
		}
		r.Delivered = time.Time{}
		r.PassedTo = r.others()
		r.To, r.Bidang, r.Outcome = in.To, cmp.Or(in.Bidang, r.Bidang), ""
		if r.HidesTo = in.To != s.balaiFor(all, r.Said.Place); !r.HidesTo {
			if err := r.hold(Appointment{}); err != nil {
				return err
			}
		}
		if err := domain.JoinFieldErrors(f...); err != nil {
			return err
		}
		return s.sendAndWait(r)
	})
}

// sendAndWait sends a request to the balai that it is passed to, and sets when that must have stored it.
func (s *Service) sendAndWait(r *record) error {
	if err := s.send(r, false); err != nil {
		return err
	}
	if err := r.takeUp(s.cfg.Today()); err != nil {
		return err
	}
	return r.waitFrom(s.cfg.Now().Add(storedWithin))
}

func (s *Service) send(r *record, again bool) error {
	body := passed{
		askerPart: r.usableContent().askerPart,
		Ref:       r.ID,
		First:     cmp.Or(r.First, r.Ref),
		Bidang:    r.Bidang,
		Changes:   r.Changes,
		Withdrawn: r.Withdrawn,
		Unnamed:   r.Unnamed || r.HidesTo,
		Recalled:  r.Recalled,
		Quiet:     r.QuietRecall,
		ComesTo:   r.ComesTo,
		Again:     again,
	}
	if again && (r.Withdrawn || r.Recalled) { // only the end is said again: a balai that has lost the words needs them no more
		body.askerPart, body.Bidang = askerPart{Said: Submission{Need: endedNeed}}, ""
	}
	id := string(r.ID)
	return s.post.Send(r.tx, disclosure.WithoutCase(), peerqueue.Message{To: r.To, Kind: kindPassed, About: id, Owner: id, Ref: id, Body: body})
}

// takeBack recalls a request that has become a case here. The code goes on showing the news of the
// other balai, because any change would tell of the case.
func (s *Service) takeBack(r *record) error {
	if r.To == "" {
		return nil
	}
	r.TakenFrom, r.To = r.To, ""
	return s.sendRecall(r, r.TakenFrom, true)
}

// releaseTakenFrom ends what takeBack left: the other balai's appointment, and its name on the code.
func (s *Service) releaseTakenFrom(r *record) error {
	other := r.TakenFrom
	r.TakenFrom = ""
	return s.sendRecall(r, other, false)
}

// cancelAppointments frees the appointment here, and the one that takeBack left at another balai.
func (s *Service) cancelAppointments(r *record) error {
	if err := r.hold(Appointment{}); err != nil {
		return err
	}
	return s.sendRecall(r, r.TakenFrom, false)
}

// sendRecall tells a balai, if one is named, that it is no longer asked. It gives no reason.
func (s *Service) sendRecall(r *record, to domain.BalaiCode, quiet bool) error {
	body := passed{Ref: r.ID, Recalled: true, Quiet: quiet}
	m := peerqueue.Message{To: to, Kind: kindPassed, About: string(r.ID), Owner: string(r.ID), Body: body, Vital: true}
	if err := s.post.Send(r.tx, disclosure.NothingOfAPerson(), m); !errors.Is(err, domain.Invalid) { // Invalid: no such balai
		return err
	}
	return nil
}

// announceChange puts a changed request before staff, here or where it was passed. A refusal of the
// courier must not reach the asker, who may not know that the request was passed.
func (s *Service) announceChange(r *record) error {
	r.ForLead = false
	if r.To != "" && s.send(r, false) == nil {
		return r.waitAtLatest(s.cfg.Now().Add(storedWithin))
	}
	return r.waitAtLatest(s.cfg.Now())
}

func (s *Service) passDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	if outcome == peerqueue.Erased {
		return withRequest(tx, m.About, func(r *record) error { return s.passAfterErasure(r, m.To) })
	}
	r, err := load(tx, ID(m.Ref))
	switch {
	case errors.Is(err, domain.NotFound):
		return nil
	case err == nil && r.TakenFrom == m.To && outcome != peerqueue.Delivered:
		r.TakenFrom = "" // the code stops naming that balai, as it does without a case
	case err != nil || r.To != m.To || outcome == peerqueue.Delivered && !r.Answered.IsZero():
		return err
	case outcome == peerqueue.Delivered:
		if r.Delivered.IsZero() {
			r.Delivered = s.cfg.Now()
		}
		err = r.waitFrom(r.Delivered.In(s.cfg.Zone).Add(answeredWithin))
	default:
		r.Bounced, r.To, r.Gone = r.To, "", outcome == peerqueue.Gone
		err = r.waitAtLatest(s.cfg.Now())
	}
	if err != nil {
		return err
	}
	return r.save()
}

func (s *Service) receivePassed(tx domain.Tx, from domain.BalaiCode, in passed) error {
	id := passedID(from, in.Ref)
	r, err := load(tx, id)
	if in.Recalled {
		if err != nil {
			return err
		}
		return s.receiveRecall(r, in.Quiet)
	}
	f := slices.Concat(in.Said.check(), in.ComesTo.check(), checkTexts(in.Added, maxReplies))
	f.NeedID("ref", string(in.Ref))
	f.ID("first", string(in.First))
	in.Bidang.Check(&f)
	if err := domain.JoinFieldErrors(f...); err != nil || in.Said.Complaint {
		return cmp.Or(err, errNotMovable)
	}
	if in.Again && (err == nil && r.Recalled || errors.Is(err, domain.NotFound) && in.Withdrawn) {
		return errNoRequest // it waits at the sender again, where staff see what became of it
	}
	if in.Again && err == nil {
		return s.receiveAgain(r, in)
	}
	if errors.Is(err, domain.NotFound) {
		if deleting, err := plainCardsTable.Get(tx, domain.NodeOwner, id, new(Card)); deleting || err != nil {
			return cmp.Or(err, errTooMany) // its key is about to be shredded; the sender tries again
		}
		r = &record{tx: tx}
		r.First = in.First
		r.Card, r.Ref, r.Said = Card{ID: id, At: s.cfg.Now(), From: from, Bidang: in.Bidang}, in.Ref, in.Said
		if err := r.admit(sender{Network: hexDigest(string(from))}); err != nil {
			return err
		}
		if err := s.recordAsker(r, "public asks"); err != nil {
			return err
		}
	} else if err != nil {
		return err
	}
	if r.merge(in); r.Withdrawn {
		err = s.cancelAppointments(r)
		if err != nil {
			return err
		}
	}
	if err := s.announceChange(r); err != nil {
		return err
	}
	if err := r.save(); err != nil {
		return err
	}
	return relayedRequestsTable.Put(tx, domain.NodeOwner, id, relayMark{ID: id})
}

// receiveRecall notes that the balai that passed a request on has taken it back.
func (s *Service) receiveRecall(r *record, quiet bool) error {
	if r.Recalled, r.QuietRecall, r.Unheard = true, quiet, false; !quiet {
		if err := s.cancelAppointments(r); err != nil {
			return err
		}
	}
	if err := s.announceChange(r); err != nil {
		return err
	}
	return r.save()
}

// merge only adds, because the sender may have been restored from a backup. It never takes Said
// or an addition a second time, because that would undo an erasure.
func (r *record) merge(in passed) {
	if r.Erased {
		in.Added = slices.DeleteFunc(in.Added, func(t DatedText) bool { return slices.ContainsFunc(r.AddedAt, t.At.Equal) })
	}
	for _, added := range in.Added {
		if !slices.ContainsFunc(r.Added, func(t DatedText) bool { return t.Text == added.Text && t.At.Equal(added.At) }) {
			r.addText(added)
		}
	}
	r.ComesTo, r.Changes, r.Unnamed = in.ComesTo, in.Changes, in.Unnamed
	r.Withdrawn, r.Recalled, r.Unheard = r.Withdrawn || in.Withdrawn, false, false
}

func checkTexts(list []DatedText, limit int) (f domain.Checker) {
	if len(list) > limit {
		f.Addf("text", "has %d entries; at most %d are possible", len(list), limit)
	}
	for _, remark := range list {
		f.Prose("text", remark.Text, MaxMessage, true)
	}
	return f
}

// passAfterErasure replaces a message that an erasure has destroyed. Without a lost recall, the other balai would
// go on looking for the person.
func (s *Service) passAfterErasure(r *record, to domain.BalaiCode) error {
	if r.To != to {
		return s.sendRecall(r, to, r.TakenFrom == to)
	}
	if !r.isOpenAt(to) {
		return nil
	}
	if err := s.send(r, true); !errors.Is(err, domain.Invalid) { // Invalid: that balai has left
		return err
	}
	return nil
}
