package datarights

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// A restored node repeats the withdrawals, restrictions and erasures that it has lost (package peerbackup). If that
// were all, a holder that had not heard yet would never hear, and an erased case could not say whom to tell.
// So a wish that protects or erases is a revocation of its own.

// asRevocation is what a restore must not lose of r: whom to tell, and what people have decided. It leaves out what
// other nodes say again by themselves, and the names of partners. News have none: they go with what they tell of.
func (r *row) asRevocation() (string, error) {
	if isNews(r.Kind) {
		return "", nil
	}
	kept := *r
	kept.Says, kept.Unlisted, kept.Unsaid, kept.Lost = "", false, false, false
	kept.Lines, kept.Given = slices.Clone(r.Lines), map[domain.BalaiCode]given{}
	for i := range kept.Lines {
		l := &kept.Lines[i]
		if l.Name = ""; l.isTold() && !l.ByLetter {
			l.Outcome = Outcome{State: Sent}
		}
		g := r.Given[l.Holder]
		g.Said, g.Heard = time.Time{}, nil
		kept.Given[l.Holder] = g
	}
	text, err := json.Marshal(kept)
	return string(text), err
}

// RevocationRules returns the rule by which wishes outlive a restore.
func (s *Service) RevocationRules() revocation.Rules {
	read := func(tx domain.Tx, e revocation.Effect) (string, bool, error) {
		r, err := wishesTable.Row(tx, e.Owner, e.ID)
		return r.Says, r.Says != "", err
	}
	return revocation.Rules{{Table: table.Wishes, Read: read, Apply: s.Repeat}}
}

// Repeat brings back a wish that this store is from before, and has Follow tell its holders again.
//
// Whoever has stolen an old disk can write such a line. So a node that does not know that it was restored
// replaces no wish, and leaves an erasure to a person.
func (s *Service) Repeat(ctx context.Context, n revocation.Effect) error {
	var r row
	if err := json.Unmarshal([]byte(n.Says), &r); err != nil {
		return fmt.Errorf("repeat a wish: %w", err)
	}
	if r.ID != n.ID || !domain.IsID(r.ID) || isNews(r.Kind) || r.Given == nil && len(r.Lines) > 0 {
		return nil
	}
	if isRetraction(r.Kind) && (r.Retraction == nil || len(r.Retraction.Check()) > 0) {
		return nil
	}
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		was, known, err1 := load(tx, r.ID)
		restored, err2 := access.IsUnderReview(tx)
		c, err3 := caseHere(tx, r.Case)
		if err := cmp.Or(err1, err2, err3); err != nil || known && (!restored || was.Says == n.Says) {
			return err
		}
		if r.Kind == feature.Erasure && (r.State == Agreed || r.State == Done) {
			if r.Outcome = (Outcome{State: Agreed, By: r.By}); !restored {
				r.Outcome = Outcome{State: Waiting}
			}
		}
		for i, l := range r.Lines {
			if l.IsPartner {
				r.Lines[i].Name = s.cfg.PartnerName(tx, l.Holder)
			}
		}
		r.Unsaid, r.Lost = true, r.Case != "" && c.ID == ""
		r.Pending = cmp.Or(was.Pending, r.Pending) // or nothing would clear its mark
		tx.After(s.ring)
		return r.put(tx)
	})
}

// resume does for a repeated wish what had to wait until the node runs. What it did to a case is a revocation of that case.
func (s *Service) resume(tx domain.Tx, r *row) (err error) {
	r.Unsaid = false
	for _, t := range r.Things {
		if share, _ := s.shareOf(t.Way); r.Kind == feature.Hide && share.Hide != nil {
			if failed := share.Hide(tx, t.Ref); failed != nil && !errors.Is(failed, domain.NotFound) {
				return failed
			}
		}
	}
	for _, l := range r.Lines {
		if l.isTold() {
			if err := s.say(tx, r, l.Holder, News{}); err != nil {
				return err
			}
		}
	}
	return nil
}

// isNewTo reports whether the word of r has yet to take effect on f. Said again, it undoes nothing that was
// decided here since. But a restored node may have fetched a file or an offer anew.
func (f find) isNewTo(r row) bool {
	switch {
	case r.Kind == feature.Erasure && r.State == Done, r.Kind == feature.Hide && !isFile(f.Thing), r.Lost && f.Case.ID != "":
		return true
	case r.First && isFile(f.Thing):
		return false
	}
	return !slices.ContainsFunc(r.Things, f.is)
}

func (f find) is(t keptThing) bool { return t.Way == f.Way && t.Ref == f.Ref }
