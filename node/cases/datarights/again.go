package datarights

import (
	"errors"
	"slices"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// openNotices are all that are still kept, also those that everybody has done: a restore undoes that.
type openNotices struct{ *Service }

func (openNotices) Open(tx domain.Tx) (open []peerqueue.OpenItem, _ error) {
	all, err := rowsWhere(tx, func(r row) bool { return r.State != Dropped })
	for _, r := range all {
		for _, l := range r.Lines {
			if l.isTold() {
				open = append(open, peerqueue.OpenItem{With: l.Holder, ID: r.ID})
			}
		}
		for _, a := range r.Askers {
			open = append(open, peerqueue.OpenItem{With: a.Balai, ID: r.ID})
		}
	}
	return open, err
}

func (s openNotices) Repeat(tx domain.Tx, t peerqueue.OpenItem) error {
	r, found, err := load(tx, t.ID)
	if err != nil {
		return err
	}
	if !found || r.State == Dropped {
		return nil
	}
	if l := r.line(t.With); l != nil && l.isTold() {
		if err := s.sayAgain(tx, &r, t.With); err != nil {
			return err
		}
		if err := r.put(tx); err != nil {
			return err
		}
	}
	for _, a := range r.Askers {
		if a.Balai == t.With {
			if err := s.sayBack(tx, &r, a); err != nil {
				return err
			}
			if err := s.answer(tx, &r, a); err != nil {
				return err
			}
		}
	}
	return nil
}

// sayAgain lets no news leave for somebody who has gone into hiding since.
func (s *Service) sayAgain(tx domain.Tx, r *row, holder domain.BalaiCode) error {
	if !isNews(r.Kind) {
		return s.say(tx, r, holder, News{})
	}
	news, _, err1 := r.news(tx)
	may, err2 := s.stillHears(tx, r, *r.line(holder))
	if err := errors.Join(err1, err2); err != nil {
		return err
	}
	if !may {
		r.line(holder).withhold()
		return nil
	}
	return s.say(tx, r, holder, news)
}

// file is the thing by which this balai speaks of the case of r to others that had it.
func (r *row) file() (feature.Thing, bool) {
	kept, found := domain.First(r.Things, func(t keptThing) bool { return isFile(t.Thing) })
	kept.Proof = r.Proof
	return kept.Thing, found && r.Proof != ""
}

// sayBack returns a wish to the balai at which the person spoke. Restored, it would know nothing of it, and
// have the erased case again.
func (s *Service) sayBack(tx domain.Tx, r *row, to asker) error {
	file, had := r.file()
	if !had || !to.First || isNews(r.Kind) || r.Kind == feature.Hide {
		return nil
	}
	w := word{Row: r.ID, Wire: r.Wire, Kind: r.Kind, At: r.At, Things: []feature.Thing{file}, Back: true, Consent: r.Consent, AllUse: r.AllUse}
	w.Signature, w.Retraction = r.Signature, r.Retraction
	if err := s.sendIDs(tx, peerqueue.Message{To: to.Balai, Kind: kindWord, About: "return of " + r.ID, Body: w}); !errors.Is(err, domain.Invalid) {
		return err
	}
	return nil
}

// End turns to a letter for a holder that has left the federation. If it is the balai that was telling all
// the others, this one goes on in its place.
func (s openNotices) End(tx domain.Tx, t peerqueue.OpenItem) error {
	r, found, err := load(tx, t.ID)
	if err != nil {
		return err
	}
	if !found {
		return nil
	}
	if l := r.line(t.With); l != nil {
		l.turnToLetter()
	}
	gone, asked := domain.First(r.Askers, func(a asker) bool { return a.Balai == t.With })
	r.Askers = slices.DeleteFunc(r.Askers, func(a asker) bool { return a.Balai == t.With })
	if file, had := r.file(); asked && gone.First && had && !isNews(r.Kind) {
		var others []feature.Holding
		for _, code := range r.Told {
			if code != s.cfg.Balai && code != t.With {
				others = append(others, feature.Holding{Thing: file, Holder: code})
			}
		}
		err = s.spread(tx, &r, others, nil, News{})
		if err != nil {
			return err
		}
	}
	return s.save(tx, &r)
}
