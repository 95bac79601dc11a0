package datarights

import (
	"slices"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/feature"
)

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Tables: s.tableHooks(), Run: s.Run, Tasks: Tasks()}
}

// eventHandlers returns the handlers of domain events.
func (s *Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		SubjectNotice:   feature.Follows(s.answerNotice),
		Retracted:       feature.Follows(s.answerRetracted),
		Death:           feature.Follows(s.answerDeath),
		ClosedCase:      feature.Follows(s.answerClosedCase),
		Handover:        feature.Follows(s.answerHandover),
		Joined:          feature.Ignore[feature.Joined]("each holder knows the person by the case that it was given"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("a wish waits for roles"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("the law counts 3x24 hours on the wall clock"),
	}
}

func (s *Service) answerNotice(tx domain.Tx, w feature.SubjectNotice) (err error) {
	if w.Kind == feature.CorrectionRequest {
		return s.forwarder.update(tx, w.Cases[0])
	}
	if w.Kind == feature.Hide {
		return s.beginHiding(tx, w.Cases[0], w.Offer)
	}
	cases, sheet := w.Cases, s.cfg.NewID()
	if w.Kind == feature.Restriction || w.Kind == feature.Correction { // they are about the person
		if cases, err = domain.CasesIncludingConfidential(tx, w.Cases[0]); err != nil {
			return err
		}
	}
	for _, c := range cases {
		r := s.newRow(w.Kind, c, sheet)
		switch w.Kind {
		case feature.Erasure:
			if err := s.beginErasure(tx, r, c, w.Local); err != nil {
				return err
			}
		case feature.Correction:
			if err := s.beginCorrection(tx, r, c, w.Claims, w.Before); err != nil {
				return err
			}
		default:
			r.Consent, r.AllUse = w.Consent.ID, w.Consent.Scope == domain.ForProcessing && !w.Consent.InError
			if said := w.Consent.Withdrawn; said.Before(r.At) && said.Year() >= 2000 { // holders compare it with later consents
				r.At = said.UTC()
			}
			if err := s.begin(tx, r, occasion{c: c, consent: w.Consent}); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Service) newRow(kind feature.SubjectNoticeKind, c domain.Case, sheet string) *row {
	now, wire := s.now(), s.cfg.NewID()
	return &row{Wire: wire, Sheet: sheet, First: true, Hidden: c.Hidden, SubjectNotice: SubjectNotice{
		Kind: kind, Case: c.ID, Number: c.Number, Secret: c.NeedsGrant(),
		At: now, Due: now.Add(privacy.SubjectTime), Outcome: Outcome{State: Done, Decided: now},
	}}
}

// begin stores nothing of a wish that concerns nobody else, as most do not.
func (s *Service) begin(tx domain.Tx, r *row, o occasion) error {
	s.originate(r, o.c)
	if isNews(r.Kind) {
		r.Owner = string(o.c.ID)
	}
	if err := s.spreadFromCase(tx, r, o); err != nil || len(r.Lines) == 0 {
		return err
	}
	if r.Owner != "" {
		if err := wishWordsTable.Put(tx, r.Owner, r.ID, o.news); err != nil {
			return err
		}
	}
	return s.save(tx, r)
}

// beginHiding asks one balai to hide an offer. It gets the same message as for a restriction, and so learns no reason.
func (s *Service) beginHiding(tx domain.Tx, c domain.Case, offer feature.Holding) error {
	r := s.newRow(feature.Hide, c, s.cfg.NewID())
	s.originate(r, c)
	if err := s.spread(tx, r, []feature.Holding{offer}, nil, News{}); err != nil {
		return err
	}
	return s.save(tx, r)
}

// hidesOwnOffer reports whether beginHiding made r. Every other row of that kind was heard from another balai.
func (r *row) hidesOwnOffer() bool { return r.Kind == feature.Hide && r.From == "" }

// beginErasure is the last moment at which the case can say who holds something. If another balai has
// asked for this erasure, that wish goes on.
func (s *Service) beginErasure(tx domain.Tx, fresh *row, c domain.Case, local bool) error {
	earlier, err := rowsWhere(tx, func(r row) bool { return r.Case == c.ID })
	if err != nil {
		return err
	}
	asked := false
	for _, r := range earlier {
		if r.Secret, r.Hidden = c.NeedsGrant(), c.Hidden; r.Kind == feature.Erasure {
			r.Unlisted = false
			if asked = true; r.State != Agreed {
				r.Outcome = Outcome{State: Agreed}
			}
			if err := s.spreadFromCase(tx, &r, occasion{c: c, erasing: true}); err != nil {
				return err
			}
		}
		for i, l := range r.Lines {
			if isNews(r.Kind) && (l.State == Sent || l.State == ToWrite) { // their words go with the case
				r.Lines[i].State = Withheld
			}
		}
		if err := s.save(tx, &r); err != nil {
			return err
		}
	}
	isOutdated, err := s.hasTravelledSince(tx, c, earlier)
	isCovered := (asked || local) && !isOutdated
	if err != nil || isCovered {
		return err
	}
	fresh.Outcome = Outcome{State: Agreed}
	return s.begin(tx, fresh, occasion{c: c, erasing: true})
}

// hasTravelledSince reports whether a balai that was told of an earlier erasure has had the file again since.
// It may have erased only its old copy, so it needs a new request.
func (s *Service) hasTravelledSince(tx domain.Tx, c domain.Case, earlier []row) (bool, error) {
	requests := slices.DeleteFunc(slices.Clone(earlier), func(r row) bool { return r.Kind != feature.Erasure })
	if len(requests) == 0 {
		return false, nil
	}
	latest := slices.MaxFunc(requests, func(a, b row) int { return a.At.Compare(b.At) })
	all, err := s.holders(tx, c, feature.Erasure)
	hadItAgain := func(h feature.Holding) bool {
		wasTold := isFile(h.Thing) && slices.Contains(latest.Told, h.Holder)
		return wasTold && h.Until.After(latest.At)
	}
	return slices.ContainsFunc(all, hadItAgain), err
}

// staleAfterDays is the age from which a death is no news. A store of an earlier release raises all its deaths once.
const staleAfterDays = 30

func isOfLife(r row) bool { return r.Kind == feature.Died || r.Kind == feature.Alive }

func (s *Service) answerDeath(tx domain.Tx, d feature.Death) error {
	c := d.Case
	if !d.Noted.IsZero() && d.Noted.AddDate(0, 0, staleAfterDays).Before(s.now()) {
		return nil
	}
	kind := feature.Died
	if c.Died == "" {
		kind = feature.Alive
	}
	earlier, err := rowsWhere(tx, func(r row) bool { return r.Case == c.ID && isOfLife(r) && r.State != Dropped })
	if err != nil || kind == feature.Alive && len(earlier) == 0 { // nobody was told of the death
		return err
	}
	o := occasion{c: c, news: News{Died: c.Died}}
	for _, r := range earlier {
		switch said, _, err := r.news(tx); {
		case err != nil:
			return err
		case said.Died != c.Died:
			o.before = append(o.before, r.Lines...)
		case r.State == Done:
			return nil
		default: // another balai has told of it, and here it is true now
			r.Outcome = Outcome{State: Agreed, By: r.By}
			return s.save(tx, &r)
		}
	}
	if err := s.dropAll(tx, earlier); err != nil {
		return err
	}
	return s.begin(tx, s.newRow(kind, c, s.cfg.NewID()), o)
}

// dropAll ends wishes that a later one contradicts, so that nobody hears them again.
func (s *Service) dropAll(tx domain.Tx, list []row) (err error) {
	for _, r := range list {
		r.Outcome, r.Unseen = Outcome{State: Dropped, Decided: s.now()}, false
		for i, l := range r.Lines {
			if l.IsOpen() {
				r.Lines[i].State = Dropped
			}
		}
		if err := s.save(tx, &r); err != nil {
			return err
		}
	}
	return nil
}

// answerHandover lets correction requests and a restriction follow the person. One from afar stops no transfer, and no file carries it.
// It also asks again about an erasure, because the person is no longer in care here.
func (s *Service) answerHandover(tx domain.Tx, h feature.Handover) error {
	if err := s.askAgainAfterCare(tx, h.Case.ID); err != nil {
		return err
	}
	if err := s.forwarder.update(tx, h.Case); err != nil {
		return err
	}
	if person, err := disclosure.Of(tx, h.Case.ID); err != nil || !person.Restricted {
		return err
	}
	list, err := rowsWhere(tx, func(r row) bool {
		restricts := r.Kind == feature.Restriction || r.Kind == feature.Hide
		return r.Case == h.Case.ID && restricts && !r.hidesOwnOffer()
	})
	if err != nil {
		return err
	}
	if len(list) == 0 { // it is in another case of the person, or came with the stop of an earlier release
		return s.begin(tx, s.newRow(feature.Restriction, h.Case, s.cfg.NewID()), occasion{c: h.Case})
	}
	r := &list[len(list)-1]
	if err := s.spreadFromCase(tx, r, occasion{c: h.Case}); err != nil {
		return err
	}
	return s.save(tx, r)
}

func (s *Service) answerClosedCase(tx domain.Tx, closed feature.ClosedCase) error {
	if closed.Case.Epoch == 0 { // it never travelled
		return nil
	}
	return s.askAgainAfterCare(tx, closed.Case.ID)
}

// askAgainAfterCare asks again about an erasure that was refused because the person was in care.
func (s *Service) askAgainAfterCare(tx domain.Tx, id domain.CaseID) error {
	list, err := rowsWhere(tx, func(r row) bool { return r.Case == id && r.Kind == feature.Erasure })
	if err != nil {
		return err
	}
	for _, r := range slices.DeleteFunc(list, func(r row) bool { return r.Ground != InCare }) {
		r.Outcome, r.Due = Outcome{State: Waiting}, s.now().Add(privacy.SubjectTime)
		if err := s.save(tx, &r); err != nil {
			return err
		}
	}
	return nil
}
