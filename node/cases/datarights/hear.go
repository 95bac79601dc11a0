package datarights

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// Words of the audit trail.
const (
	ofWishes  = "wishes"
	ofHeard   = "wish heard"
	ofDecided = "wish decided"
	ofLetter  = "wish letter"
	ofHolders = "holders"
)

// A find is a thing of a word that is here.
type find struct {
	feature.Thing
	feature.Held
	share feature.Share
}

// find has each feature check the sender. unknown reports a thing that no room here could look for.
func (s *Service) find(tx domain.Tx, from domain.BalaiCode, w word) (found []find, unknown bool, err error) {
	for _, t := range w.Things {
		share, _ := s.shareOf(t.Way)
		if share.Held == nil || !slices.Contains(share.Hears, w.Kind) {
			unknown = true
			continue
		}
		held, err := share.Held(tx, from, t)
		if err != nil {
			return nil, false, err
		}
		if held != nil {
			found = append(found, find{t, *held, share})
		}
	}
	return found, unknown, nil
}

func (s *Service) hear(tx domain.Tx, from domain.BalaiCode, w word) (err error) {
	if err := w.check(s.cfg.Today()); err != nil {
		return err
	}
	w.Signature, err = s.checkSignature(from, w)
	if err != nil {
		return err
	}
	found, unknown, err1 := s.find(tx, from, w)
	r, known, err2 := loadFor(tx, from, w)
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	if w.Back {
		replaced, err := s.isOfReplacedMachine(tx, w)
		if err != nil || replaced || known && !r.Lost || len(found) == 0 {
			return err
		}
	}
	if err := noteErased(tx, from, w, found); err != nil {
		return err
	}
	sender := asker{Balai: from, Row: w.Row, Name: w.name(from), First: w.First, Tells: w.Told, Unknown: unknown}
	switch {
	case known:
		return s.hearInRow(tx, &r, sender, w, found)
	case len(found) == 0:
		nothing := Outcome{State: Nothing, Decided: s.now()}
		return s.sendAnswer(tx, from, answer{Row: w.Row, Name: sender.Name, Outcome: nothing, Unknown: unknown})
	}
	r, isRepeat, err := repeatOf(tx, from, w, found)
	if err != nil {
		return err
	}
	if !isRepeat {
		r = s.rowOf(from, w)
	}
	return s.hearInRow(tx, &r, sender, w, found)
}

// noteErased acts only on the message of an erasure's origin. A balai that passes one on may keep its own copy.
func noteErased(tx domain.Tx, from domain.BalaiCode, w word, found []find) (err error) {
	if w.Kind != feature.Erasure || !w.First || w.Back {
		return nil
	}
	for _, f := range found {
		if f.share.ErasedAt != nil {
			if err := f.share.ErasedAt(tx, from, f.Ref); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Service) hearInRow(tx domain.Tx, r *row, sender asker, w word, found []find) (err error) {
	isSender := func(a asker) bool { return a.Balai == sender.Balai }
	fromOrigin := w.First && !w.Back && !isNews(w.Kind) && !slices.ContainsFunc(r.Askers, isSender)
	if fromOrigin {
		r.takeFromOrigin(w)
	}
	if !w.Back {
		r.Askers = append(slices.DeleteFunc(r.Askers, isSender), sender)
	}
	isDecided := r.State == Agreed || r.State == Refused
	found = slices.DeleteFunc(found, func(f find) bool {
		stillStands := r.Kind == feature.Withdrawal && isUnprotected(tx, r.Kind, r.Consent, f.Case)
		takesEffect := f.isNewTo(*r) || stillStands || fromOrigin && !isDecided
		return !takesEffect
	})
	r.First = r.First || w.Back
	switch {
	case len(found) == 0:
	case isNews(r.Kind):
		err = s.take(tx, r, sender.Balai, w.News, found)
	default:
		err = s.carryOut(tx, r, sender.Balai, found)
	}
	if err != nil {
		return err
	}
	return s.saveFor(tx, r, sender.Balai)
}

func (s *Service) rowOf(from domain.BalaiCode, w word) row {
	at, latest := w.At.UTC(), s.now()
	if w.Kind == feature.Withdrawal { // all balai know it by its time, also if the sender's clock is a little ahead
		latest = latest.Add(5 * time.Minute)
	}
	if at.After(latest) {
		at = s.now()
	}
	return row{
		SubjectNotice: SubjectNotice{ID: w.name(from), Kind: w.Kind, From: from, At: at, Due: at.Add(privacy.SubjectTime)},
		Wire:          w.Wire, Consent: w.Consent, AllUse: w.AllUse, Told: slices.Clone(w.Told), Signature: w.Signature, Retraction: w.Retraction,
	}
}

// take does at once what protects, leaves the rest to a person, and tells those who hold something from here.
func (s *Service) take(tx domain.Tx, r *row, from domain.BalaiCode, news News, found []find) (err error) {
	var o occasion
	var onward []feature.Holding
	for _, f := range found {
		r.keep(from, f)
		if f.Case.ID != "" {
			o.c = f.Case
		}
		onward = append(onward, slices.DeleteFunc(f.Onward, func(h feature.Holding) bool { return h.Holder == from })...)
		if err := s.protect(tx, r, from, f, &o); err != nil {
			return err
		}
	}
	waits, err := s.changes(tx, r, news, found)
	if err != nil {
		return err
	}
	if waits {
		r.Outcome = Outcome{State: Waiting}
	} else if r.State == "" {
		r.Outcome = Outcome{State: Done, Decided: s.now()}
		knownAlready := isNews(r.Kind) && o.c.ID != ""
		r.Unseen = !knownAlready && slices.ContainsFunc(found, func(f find) bool { return !f.Busy })
	}
	line := domain.Actor{Via: "node"}.Did(domain.KeepPrivacy, ofHeard)
	line.Case, line.Person = o.c.ID, o.c.Person // and not the sender, which may be where a hidden person is
	if err := s.cfg.Record(tx, line); err != nil {
		return err
	}
	if isNews(r.Kind) { // news go on once a person has taken them
		return s.keepNews(tx, r, from, news)
	}
	if o.c.ID != "" {
		if o.c, err = domain.CaseOf(tx, o.c.ID); err != nil { // it may be hidden now
			return err
		}
		r.Secret, r.Hidden = o.c.NeedsGrant(), o.c.Hidden
		err = s.spreadFromCase(tx, r, o)
		if err != nil {
			return err
		}
	}
	return s.spread(tx, r, onward, nil, News{})
}

func (r *row) keep(from domain.BalaiCode, f find) {
	r.Things = append(slices.DeleteFunc(r.Things, f.is), keptThing{f.Thing, from, f.Owner, f.Path})
	r.Secret = r.Secret || f.Secret || r.Kind == feature.Hide
	if f.Case.ID != "" {
		r.Case, r.Hidden, r.Proof, r.Lost = f.Case.ID, f.Case.Hidden, f.Held.Proof, false
	}
	if f.Case.ID != "" || r.Case == "" {
		r.Number = cmp.Or(f.Number, r.Number)
	}
	if isNews(r.Kind) && (f.Case.ID != "" || r.Owner == "") {
		r.Owner = f.Owner
	}
}

// protect does what needs no person's decision.
func (s *Service) protect(tx domain.Tx, r *row, from domain.BalaiCode, f find, o *occasion) (err error) {
	if r.Kind == feature.Hide && f.share.Hide != nil {
		return f.share.Hide(tx, f.Ref)
	}
	if isRetraction(r.Kind) {
		o.entry, err = s.takeRetraction(tx, r, from, f.Case)
		return err
	}
	switch effectOn(f.Case, r.Kind, r.Consent, from).Table {
	case table.Cases:
		err = s.cfg.Cases.Hide(tx, f.Case.ID)
	case table.Consents:
		o.consent, err = s.cfg.Cases.TakeWithdrawal(tx, f.Case.ID, r.Consent, r.At)
	case table.Limits:
		err = privacy.TakeRestriction(tx, f.Case.ID, from, s.now())
	}
	return err
}

// changes reports whether a record here would change.
func (s *Service) changes(tx domain.Tx, r *row, news News, found []find) (bool, error) {
	for _, f := range found {
		switch {
		case r.Kind == feature.Erasure:
			return true, nil
		case r.Kind == feature.Died && f.Case.ID != "" && f.Case.Died != news.Died, r.Kind == feature.Alive && f.Case.Died != "":
			return true, nil
		case r.Kind != feature.Correction:
		case f.share.Correct != nil && news.outline() != feature.Outline{}:
			return true, nil
		case f.Case.ID != "":
			p, err := domain.PersonOf(tx, f.Case)
			if err != nil || slices.ContainsFunc(p.Lacks(news.Claims), func(c domain.IdentityDetail) bool { return p.Value(c.Kind) != c.Value }) {
				return true, err
			}
		}
	}
	return false, nil
}

// keepNews stores the words under the key of what they are about. A death and its correction replace each other.
func (s *Service) keepNews(tx domain.Tx, r *row, from domain.BalaiCode, news News) error {
	if !isNews(r.Kind) {
		return nil
	}
	if r.Kind != feature.Died {
		news.Died = ""
	}
	for i := range news.Claims {
		claim := &news.Claims[i]
		if claim.By, claim.Balai = "", from; claim.At.After(s.now()) {
			claim.At = s.now()
		}
	}
	if isOfLife(*r) && r.Case != "" {
		earlier, err := rowsWhere(tx, func(o row) bool { return o.Case == r.Case && o.ID != r.ID && isOfLife(o) && o.State != Dropped })
		if err != nil {
			return err
		}
		earlier = slices.DeleteFunc(earlier, func(o row) bool { return o.State == Done })
		if err := s.dropAll(tx, earlier); err != nil {
			return err
		}
		// Where two balai disagree, a person must learn of it.
		r.Unseen = r.Unseen || r.State == Done && slices.ContainsFunc(earlier, func(o row) bool { return o.From != from })
	}
	return wishWordsTable.Put(tx, r.Owner, r.ID, news)
}
