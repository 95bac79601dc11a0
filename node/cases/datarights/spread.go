package datarights

import (
	"errors"
	"slices"

	"serasi/node/cases/privacy"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/feature"
)

// holders returns who has something of a case that a kind of wish can concern; an empty kind: anything.
func (s *Service) holders(tx domain.Tx, c domain.Case, kind feature.SubjectNoticeKind) (all []feature.Holding, err error) {
	var listed []string // posts whose features say who holds what
	for _, share := range s.shares {
		if listed = append(listed, share.Posts...); kind == "" || slices.Contains(share.Hears, kind) {
			some, also := share.Given(tx, c)
			for i := range some {
				some[i].Hears = share.Hears
			}
			all, err = append(all, some...), errors.Join(err, also)
		}
	}
	noted, also := peerqueue.Holders(tx, c.ID)
	for _, h := range noted {
		isInherited := h.GivenBy != ""
		if !isInherited {
			h.Hears = s.heardBy(h.Way)
		}
		hears := kind == "" || slices.Contains(h.Hears, kind)
		twice := slices.ContainsFunc(all, func(o feature.Holding) bool { return o.Holder == h.Holder && o.Thing == h.Thing })
		if h.Unaware = c.NeedsGrant(); hears && !twice && (isInherited || !slices.Contains(listed, h.Way)) {
			all = append(all, h)
		}
	}
	return all, errors.Join(err, also)
}

// heardBy returns the kinds of wish that can concern what was given in a way.
func (s *Service) heardBy(way string) []feature.SubjectNoticeKind {
	if share, known := s.shareOf(way); known {
		return share.Hears
	}
	return slices.DeleteFunc(slices.Clone(feature.SubjectNoticeKinds), isNews)
}

// AllHolders returns everybody who has something of a case, for the successor of a merged balai.
func (s *Service) AllHolders(tx domain.Tx, c domain.Case) ([]feature.Holding, error) {
	return s.holders(tx, c, "")
}

// An occasion is what decides whom a wish concerns.
type occasion struct {
	c       domain.Case
	consent domain.Consent // that was withdrawn; zero if this balai never had it
	news    News
	known   domain.Person       // before a correction
	before  []RecipientStatus   // of the death that is taken back or corrected
	entry   feature.EntryOrigin // that was entered in error

	erasing bool // the case is about to go

	person disclosure.Standing
}

// spreadFromCase gives a line to each holder of the case whom r concerns. It leaves out the balai with the
// file that another one tells. The caller saves r.
func (s *Service) spreadFromCase(tx domain.Tx, r *row, o occasion) error {
	all, err := s.holders(tx, o.c, r.Kind)
	if err != nil || len(all) == 0 {
		return err
	}
	if o.person, err = disclosure.Of(tx, o.c.ID); err != nil {
		return err
	}
	all = slices.DeleteFunc(all, func(h feature.Holding) bool {
		return isFile(h.Thing) && slices.Contains(r.Told, h.Holder) || !s.concerns(r, o, h)
	})
	if r.Kind == feature.Correction {
		o.narrow(all)
	}
	told := slices.DeleteFunc(slices.Clone(all), func(h feature.Holding) bool { return h.Recalls })
	err = s.spread(tx, r, told, func(l RecipientStatus) bool { return s.mayHear(r, o, l) }, o.news)
	for _, h := range all {
		if h.Recalls && (o.erasing || r.Kind != feature.Erasure) && r.line(h.Holder) == nil {
			r.Lines = append(r.Lines, RecipientStatus{Holder: h.Holder, Ways: []string{h.Way}, Outcome: Outcome{State: Recalled, Decided: s.now()}})
		}
	}
	return err
}

// concerns holds to the rule that a holder hears only of what it was given.
func (s *Service) concerns(r *row, o occasion, h feature.Holding) bool {
	switch r.Kind {
	case feature.Withdrawal:
		if o.consent.InError { // a balai with the file hears of the retraction instead
			return !isFile(h.Thing) && s.restsOn(o, h)
		}
		return r.AllUse || s.restsOn(o, h)
	case feature.Correction:
		return !h.Idle && len(o.correctedFor(h)) > 0
	case feature.InError, feature.Reinstated:
		return wasGivenEntry(r, o, h)
	case feature.Died:
		return !h.Idle
	case feature.Alive:
		unaware := func(l RecipientStatus) bool {
			return l.Holder == h.Holder && (l.State == Withheld || l.State == ToWrite)
		}
		return !h.Idle && !slices.ContainsFunc(o.before, unaware)
	}
	return true
}

// restsOn reports whether a holder has a copy of the consent, or got something under it and has no other.
func (s *Service) restsOn(o occasion, h feature.Holding) bool {
	to := s.recipient(h.Holder, h.Partner)
	if h.GivenBy != "" {
		to = disclosure.Partner(h.GivenBy, h.FormerCode, h.Partner, domain.ByConsent)
	}
	switch {
	case o.consent.ID == "":
		return false
	case isFile(h.Thing):
		return to.IsNamedIn(o.consent) || o.consent.Balai == h.Holder || h.Until.IsZero() || !o.consent.At.After(h.Until)
	}
	return to.IsNamedIn(o.consent) && !o.person.Agreed(to, s.now())
}

func (s *Service) recipient(holder domain.BalaiCode, partner string) disclosure.Recipient {
	if partner != "" {
		return disclosure.Partner(s.cfg.Balai, holder, partner, domain.ByConsent)
	}
	return disclosure.Balai(holder, domain.ByConsent)
}

// mayHear lets news go to a partner only under a consent. A correction also goes on the basis on which the wrong
// data went, unless the person has withdrawn. For a balai the courier asks.
func (s *Service) mayHear(r *row, o occasion, l RecipientStatus) bool {
	to := s.recipient(l.Holder, l.Name)
	switch {
	case !isNews(r.Kind) || !l.IsPartner:
		return true
	case o.person.Restricted:
		return false
	case r.Given[l.Holder].NeedsNoConsent && !o.person.Secret:
		return !o.person.Withdrew(to, s.now())
	}
	return o.person.Agreed(to, s.now())
}

// spread adds holdings to the lines of r, and tells each holder that has got one more.
func (s *Service) spread(tx domain.Tx, r *row, all []feature.Holding, mayHear func(RecipientStatus) bool, news News) (err error) {
	var fresh []domain.BalaiCode
	aware := map[domain.BalaiCode]bool{}
	for _, h := range all {
		if aware[h.Holder] = aware[h.Holder] || !h.Unaware; r.add(h) && !slices.Contains(fresh, h.Holder) {
			fresh = append(fresh, h.Holder)
		}
	}
	for _, holder := range fresh {
		l, knows := r.line(holder), aware[holder] || r.Kind == feature.Erasure || r.Kind == feature.Hide || isRetraction(r.Kind)
		l.Outcome, l.Due, l.OnlyHide = Outcome{State: Sent}, s.now().Add(privacy.SubjectTime), !knows && !isNews(r.Kind)
		switch {
		case !knows && isNews(r.Kind), mayHear != nil && !mayHear(*l):
			l.State = Withheld
		case l.IsPartner:
			l.State, l.ByLetter = ToWrite, true
		case knows && l.hasFile() && !slices.Contains(r.Told, holder):
			r.Told = append(r.Told, holder)
		}
	}
	for _, holder := range fresh { // only now is it known who is told
		if r.line(holder).State == Sent {
			if err := s.say(tx, r, holder, news); err != nil {
				return err
			}
		}
	}
	return nil
}

// add reports whether r did not have h.
func (r *row) add(h feature.Holding) bool {
	g := r.Given[h.Holder]
	if slices.ContainsFunc(g.Things, func(t feature.Thing) bool { return t.Way == h.Way && t.Ref == h.Ref }) {
		return false
	}
	if r.line(h.Holder) == nil {
		r.Lines = append(r.Lines, RecipientStatus{Holder: h.Holder, IsPartner: h.Partner != "", Name: h.Partner})
		g.Since = h.Since
	}
	if l := r.line(h.Holder); !slices.Contains(l.Ways, h.Way) {
		l.Ways = append(l.Ways, h.Way)
	}
	if g.Things = append(g.Things, h.Thing); h.Paper != "" {
		g.Papers = append(g.Papers, h.Paper)
	}
	if r.Kind == feature.Correction {
		g.noteCorrected(h)
	}
	if r.Given == nil {
		r.Given = map[domain.BalaiCode]given{}
	}
	r.Given[h.Holder] = g
	return true
}
