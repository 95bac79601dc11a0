package care

import "serasi/node/domain"

// IsReview reports whether t is the short entry of a review that changed nothing.
func (t Task) IsReview() bool { return t.Kind == DueReview && !t.Done.IsZero() }

// review asks for the next review of the plan in force. Its approval, a conference and a short entry each count as one.
func (b *dueCollector) review(inForce Plan) {
	last := b.dayOf(inForce.Approved)
	for _, r := range b.d.Care.Conferences {
		last = max(last, r.Data.Day)
	}
	for _, r := range b.d.Care.Tasks {
		if r.Data.IsReview() {
			last = max(last, b.dayOf(r.Data.Done))
		}
	}
	due := last.Plus(b.c.Deadlines.Review)
	// The shorter interval starts with its reason, so that taking a bed does not make a review overdue.
	if since, days := b.intensiveSince(last), b.c.Deadlines.ReviewIntensive; since != "" && days > 0 {
		due = min(due, since.Plus(days))
	}
	anchor := string(last)
	for b.done[dueID(b.d.Case, DueReview, anchor)] { // a second review on one day must not end the series
		anchor += "+"
	}
	b.addDerived(DueReview, 0, anchor, due, "", "")
}

// intensiveSince returns the first day since the last review on which the person lived here or was at risk.
// It is empty unless one of the two holds now.
func (b *dueCollector) intensiveSince(last domain.Day) (since domain.Day) {
	note := func(day domain.Day) {
		if since == "" || day < since {
			since = max(day, last)
		}
	}
	if !b.d.AtRiskSince.IsZero() {
		note(b.dayOf(b.d.AtRiskSince))
	}
	if b.d.OldBed != "" {
		note(last)
	}
	if _, housed := CurrentStay(b.d.Care.Stays, b.d.Balai); !housed {
		return since
	}
	for _, r := range b.d.Care.Stays { // a change of bed begins a new stay, and must not postpone the review
		if r.Balai == b.d.Balai && (r.Data.Until == "" || r.Data.Until >= last) {
			note(r.Data.From)
		}
	}
	return since
}
