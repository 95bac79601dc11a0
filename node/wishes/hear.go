package wishes

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/room"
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
	room.Thing
	room.Held
	share room.Share
}

// find has each room check the sender. unknown reports a thing that no room here could look for.
func (s *Service) find(tx casework.Tx, from casework.BalaiCode, w word) (found []find, unknown bool, err error) {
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

// rowID is the same for all who tell of one file. Any other thing is between two balai.
func (w word) rowID(from casework.BalaiCode) string {
	file, _ := casework.First(w.Things, isFile)
	return digest(w.Wire, string(w.Kind), cmp.Or(file.Ref, string(from)))
}

func (s *Service) hear(tx casework.Tx, from casework.BalaiCode, w word) error {
	if err := w.check(s.cfg.Today()); err != nil {
		return err
	}
	found, unknown, err1 := s.find(tx, from, w)
	r, known, err2 := load(tx, w.rowID(from))
	switch {
	case cmp.Or(err1, err2) != nil:
		return cmp.Or(err1, err2)
	case w.Back && (known && !r.Lost || len(found) == 0):
		return nil
	case !known && len(found) == 0:
		return s.sendAnswer(tx, from, answer{Row: w.Row, Outcome: Outcome{State: Nothing, Decided: s.now()}, Unknown: unknown})
	case !known:
		r = s.rowOf(from, w)
	}
	if !w.Back {
		r.Askers = slices.DeleteFunc(r.Askers, func(a asker) bool { return a.Balai == from })
		r.Askers = append(r.Askers, asker{Balai: from, Row: w.Row, First: w.First, Tells: w.Told, Unknown: unknown})
	}
	found = slices.DeleteFunc(found, func(f find) bool { return !f.isNewTo(r) })
	if r.First = r.First || w.Back; len(found) > 0 {
		if err := s.take(tx, &r, from, w, found); err != nil {
			return err
		}
	}
	return s.save(tx, &r)
}

func (s *Service) rowOf(from casework.BalaiCode, w word) row {
	at := w.At.UTC()
	if at.After(s.now()) {
		at = s.now()
	}
	return row{
		Wish: Wish{ID: w.rowID(from), Kind: w.Kind, From: from, At: at, Due: at.Add(access.SubjectTime)},
		Wire: w.Wire, Consent: w.Consent, AllUse: w.AllUse, Told: w.Told,
	}
}

// take does at once what protects, leaves the rest to a person, and tells those who hold something from here.
func (s *Service) take(tx casework.Tx, r *row, from casework.BalaiCode, w word, found []find) (err error) {
	var o occasion
	var onward []room.Holding
	for _, f := range found {
		r.keep(from, f)
		if f.Case.ID != "" {
			o.c = f.Case
		}
		onward = append(onward, slices.DeleteFunc(f.Onward, func(h room.Holding) bool { return h.Holder == from })...)
		err = errors.Join(err, s.protect(tx, r, from, f, &o))
	}
	waits, also := s.changes(tx, r, w.News, found)
	if err = errors.Join(err, also); err != nil {
		return err
	}
	if waits {
		r.Outcome = Outcome{State: Waiting}
	} else if r.State == "" {
		r.Outcome = Outcome{State: Done, Decided: s.now()}
		knownAlready := isNews(r.Kind) && o.c.ID != ""
		r.Unseen = !knownAlready && slices.ContainsFunc(found, func(f find) bool { return !f.Busy })
	}
	line := casework.Actor{Via: "node"}.Did(casework.KeepPrivacy, ofHeard)
	line.Case, line.Person = o.c.ID, o.c.Person                      // and not the sender, which may be where a hidden person is
	if err := s.cfg.Record(tx, line); err != nil || isNews(r.Kind) { // news go on once a person has taken them
		return cmp.Or(err, s.keepNews(tx, r, from, w.News))
	}
	if o.c.ID != "" {
		if o.c, err = casework.CaseOf(tx, o.c.ID); err != nil { // it may be hidden now
			return err
		}
		r.Secret, r.Hidden = o.c.NeedsGrant(), o.c.Hidden
		err = s.spreadFromCase(tx, r, o)
	}
	return errors.Join(err, s.spread(tx, r, onward, nil, News{}))
}

func (r *row) keep(from casework.BalaiCode, f find) {
	r.Things = append(slices.DeleteFunc(r.Things, f.is), keptThing{f.Thing, from, f.Owner, f.Path})
	r.Secret = r.Secret || f.Secret || r.Kind == room.Hide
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

// protect never hides a case for which this balai answers, or those who look after the person could not read
// it. It restricts that one, so that no outsider hears of them.
func (s *Service) protect(tx casework.Tx, r *row, from casework.BalaiCode, f find, o *occasion) (err error) {
	switch id := f.Case.ID; {
	case r.Kind == room.Hide && f.share.Hide != nil:
		return f.share.Hide(tx, f.Ref)
	case id == "":
	case r.Kind == room.Hide && f.Case.State == casework.HandedOver:
		return s.cfg.Cases.Hide(tx, id)
	case r.Kind == room.Withdrawal && r.Consent != "":
		o.consent, err = s.cfg.Cases.TakeWithdrawal(tx, id, r.Consent)
	case r.Kind == room.Restriction, r.Kind == room.Hide:
		return access.TakeRestriction(tx, id, from, s.now())
	}
	return err
}

// changes reports whether a record here would change.
func (s *Service) changes(tx casework.Tx, r *row, news News, found []find) (bool, error) {
	for _, f := range found {
		switch {
		case r.Kind == room.Erasure:
			return true, nil
		case r.Kind == room.Died && f.Case.ID != "" && f.Case.Died != news.Died, r.Kind == room.Alive && f.Case.Died != "":
			return true, nil
		case r.Kind != room.Correction:
		case f.share.Correct != nil && news.Initials+news.AgeBand != "":
			return true, nil
		case f.Case.ID != "":
			p, err := casework.PersonOf(tx, f.Case)
			if err != nil || slices.ContainsFunc(p.Lacks(news.Claims), func(c casework.Claim) bool { return p.Value(c.Kind) != c.Value }) {
				return true, err
			}
		}
	}
	return false, nil
}

// keepNews stores the words under the key of what they are about. A death and its correction replace each other.
func (s *Service) keepNews(tx casework.Tx, r *row, from casework.BalaiCode, news News) error {
	if !isNews(r.Kind) {
		return nil
	}
	if r.Kind != room.Died {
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
		earlier = slices.DeleteFunc(earlier, func(o row) bool { return o.State == Done })
		if err := cmp.Or(err, s.dropAll(tx, earlier)); err != nil {
			return err
		}
		// Where two balai disagree, a person must learn of it.
		r.Unseen = r.Unseen || r.State == Done && slices.ContainsFunc(earlier, func(o row) bool { return o.From != from })
	}
	return tx.Put(table.WishWords, r.Owner, r.ID, news)
}
