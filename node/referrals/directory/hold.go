package directory

import (
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
)

// A yes holds a place for a stated time, or until the balai that asked says that its search is over. That
// word only frees the place early, so nothing stays held if it is lost with a restore or a line.

// For how many hours a yes holds the place, unless it says otherwise, and at most.
const (
	UsualHold   = 48
	longestHold = 14 * 24
)

// An ending tells a balai that was asked that the search is over.
type ending struct {
	Handoff domain.HandoffID `json:"handoff,omitempty"` // only to the balai that gets the offer
}

// Holds reports whether a is a yes whose time has not run out.
func (a *PlaceAnswer) Holds(now time.Time) bool {
	return a != nil && a.Answer == HasPlace && now.Before(a.HeldUntil)
}

// heldPlaces returns for whom this balai holds a bed by a yes. Once their offer is accepted it counts as a
// promise, and a place that begins on a later day takes none of today's.
func (d *Directory) heldPlaces(tx domain.Tx) (people []referral.Summary, err error) {
	heard, err := heardInquiries(tx)
	for _, q := range heard {
		if !q.Answer.Holds(d.now()) || q.Answer.From > d.cfg.Today() || !q.Over.IsZero() && q.Handoff == "" {
			continue
		}
		var h referral.Handoff
		if q.Handoff != "" {
			if _, err := referral.HandoffsTable.Get(tx, domain.NodeOwner, q.Handoff, &h); err != nil {
				return nil, err
			}
		}
		if slices.Contains([]string{"", "offered", "asked"}, h.Stage) {
			people = append(people, referral.Summary{AgeBand: q.Question.AgeBand, Sex: q.Question.Sex})
		}
	}
	return people, err
}

// endSearches notes which questions of this balai need no answer any more. It looks at the cases, and so
// notices an offer by whichever way it was made.
func (d *Directory) endSearches(ctx context.Context) error {
	ended := map[string]referral.Handoff{}
	err := d.cfg.Store.View(func(tx domain.Tx) error {
		return inquiryIndexTable.Each(tx, domain.NodeOwner, "", func(id string, row openInquiry) error {
			if !row.Over.IsZero() {
				return nil
			}
			offer, over, err := d.searchIsOver(tx, row.Case, id)
			if over {
				ended[id] = offer
			}
			return err
		})
	})
	if err != nil || len(ended) == 0 {
		return err
	}
	return d.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
		for id, offer := range ended {
			if err := d.endSearch(tx, id, offer); err != nil {
				return err
			}
		}
		return nil
	})
}

// searchIsOver reports whether the case was offered since a question, and by which handoff; or whether it needs no place any more.
func (d *Directory) searchIsOver(tx domain.Tx, id domain.CaseID, question string) (offer referral.Handoff, over bool, err error) {
	var q Inquiry
	found, err := inquiriesTable.Get(tx, id, question, &q)
	if err != nil || !found || q.At.Add(keepHeard).Before(d.now()) {
		return offer, err == nil, err
	}
	s, err := disclosure.Of(tx, id)
	if err != nil {
		return offer, false, err
	}
	handoffs, err := d.cfg.Files.HandoffsOf(tx, id)
	for _, h := range handoffs {
		asked := slices.ContainsFunc(q.Asked, func(a Asked) bool { return a.Balai == h.To })
		if h.Box == referral.Out && !h.Created.Before(q.At) && (asked && h.Residential || h.Kind == referral.Transfer) { // a wheelchair is no bed
			return h, true, err
		}
	}
	// A case that was on offer before the question may still be declined, and the question is its way out.
	return offer, s.Case.State == domain.Closed || s.Case.State == domain.HandedOver || s.Case.Died != "", err
}

// endSearch writes the end of a search, and whom to tell of it.
func (d *Directory) endSearch(tx domain.Tx, id string, offer referral.Handoff) error {
	var row openInquiry
	var q Inquiry
	found, err := inquiryIndexTable.Get(tx, domain.NodeOwner, id, &row)
	if err == nil && found {
		found, err = inquiriesTable.Get(tx, row.Case, id, &q)
	}
	if err != nil {
		return err
	}
	if !found {
		return tx.Delete(table.InquiryIndex, domain.NodeOwner, id)
	}
	row.Over, row.Waits, row.Unread, row.Chosen, row.Handoff = d.now(), nil, nil, offer.To, offer.ID
	for i, a := range q.Asked {
		q.Asked[i].End = Freeing
		if a.Balai == offer.To {
			q.Asked[i].End = Chosen
		}
		if q.At.Add(keepHeard).After(d.now()) { // else they have forgotten the question
			row.Tells = append(row.Tells, a.Balai)
		} else if a.Balai != offer.To {
			q.Asked[i].End = Freed
		}
	}
	if err := inquiriesTable.Put(tx, row.Case, id, q); err != nil {
		return err
	}
	if err := inquiryIndexTable.Put(tx, domain.NodeOwner, id, row); err != nil {
		return err
	}
	return d.sendOwed(tx, id, row)
}

// endings returns what those who were asked have still to hear. It is ids only, and tells the others
// neither why the search is over nor who was chosen.
func (d *Directory) endings(id string, row openInquiry) (out []outgoing) {
	if row.Over.Add(keepHeard).Before(d.now()) {
		return nil
	}
	for _, to := range row.Tells {
		end := &ending{}
		if to == row.Chosen {
			end.Handoff = row.Handoff
		}
		out = append(out, outgoing{to: to, release: disclosure.NothingOfAPerson(), message: message{ID: id, End: end}})
	}
	return out
}

// markEnded notes that a balai has heard the end of a search, or that it cannot be told.
func (d *Directory) markEnded(tx domain.Tx, id string, to domain.BalaiCode, heard bool) error {
	return d.updateAsked(tx, id, to, func(a *Asked, row *openInquiry) {
		row.Tells = slices.DeleteFunc(row.Tells, func(b domain.BalaiCode) bool { return b == to })
		switch {
		case a.End == Chosen:
		case !heard:
			a.End = Untold
		default:
			a.End = Freed
		}
	})
}

// hearEnding keeps the end of another balai's search, and tells whoever had said that there is a place or a list.
func (d *Directory) hearEnding(tx domain.Tx, from domain.BalaiCode, id string, end ending) error {
	var q HeardInquiry
	found, err := heardInquiriesTable.Get(tx, domain.NodeOwner, id, &q)
	if err != nil || !found || q.From != from || !q.Over.IsZero() {
		return err
	}
	q.Over, q.Handoff = d.now(), end.Handoff
	if d.cfg.NotifyPlaceFreed != nil && end.Handoff == "" && (q.Answer.Holds(d.now()) || q.Answer != nil && q.Answer.Answer == Waitlist) {
		err = d.cfg.NotifyPlaceFreed(tx, q)
		if err != nil {
			return err
		}
	}
	return heardInquiriesTable.Put(tx, domain.NodeOwner, id, q)
}
