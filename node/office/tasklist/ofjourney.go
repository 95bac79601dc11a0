package tasklist

import (
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
)

// The kinds of task for a transfer that takes too long, or whose person is not where its paperwork expects.
const (
	ArrivalLate      = "arrival late"       // both balai: somebody has departed, and not arrived
	HandoverLate     = "handover late"      // both heads: somebody has arrived, and is not handed over
	ToOfferAgain     = "offer again"        // the sender's head: the transfer has lapsed after the arrival
	LapsedHere       = "lapsed here"        // the destination's head, likewise
	ToBringBack      = "bring back"         // the sender: the transfer is cancelled after the arrival
	CancelledHere    = "cancelled here"     // the destination's head, likewise
	ToConfirmReturn  = "confirm return"     // the destination: the sender says that the person is back
	ChartClosedThere = "chart closed"       // the sender: the destination has the person, but no chart
	ToLocate         = "locate after lapse" // the sender's nurses and lead: no balai is known to have the person
	ReturnOverruled  = "return overruled"   // the sender's nurses and lead: somebody who was back here is handed over
)

const (
	// journeyTakes is when both balai are asked about somebody on the road.
	journeyTakes = 2 * within
	// handoverTakes is how long after the arrival an unsigned handover goes to both heads.
	handoverTakes = 3 * within
)

// A traveller is the person of a transfer who has set out, with those who are asked about them.
type traveller struct {
	notedHandoff
	journey journey.Journey
	here    *domain.Case // nil if the file has not come
	heads   Assignees
	leads   Assignees // the lead, the supervisors and the heads
}

// ofJourney returns the tasks that keep somebody from being forgotten between two balai.
func (r *reader) ofJourney(t *entry, h notedHandoff) ([]AssignedTask, error) {
	place := journey.PlaceOf(h.Stored)
	isBetweenBalai := place.HasLeftSender() || h.CareContinues()
	hasLaterWord := place == journey.HandedOver || h.AfterLapse == referral.LapseReplaced
	if !isBetweenBalai || hasLaterWord {
		return nil, nil
	}
	c, err := r.about(t, h.Case)
	if err != nil {
		return nil, err
	}
	p := traveller{notedHandoff: h, here: c, leads: Assignees{Roles: chiefs, May: domain.PrepareAnswer}}
	shown := h.Shown()
	switch {
	case c != nil:
		p.leads.Users, p.leads.May = r.staff.active(c.Lead), domain.ReadCase
		t.followsCase = !journey.IsOver(shown) || c.Unsettled == h.ID // a death, or a later move, may be taken back
		shown, err = journey.WithCase(r.tx, shown, *c)
	case h.Case != "": // erased
		return nil, nil
	default:
		err = r.applyHandoffConfidentiality(t, h.ID)
	}
	if err != nil {
		return nil, err
	}
	p.journey, p.heads = journey.Of(shown), Assignees{Roles: []domain.Role{domain.Head}, May: p.leads.May}
	list, err := r.ofTravellersSteps(p)
	hasDied := shown.Died || c != nil && c.Died != ""
	if err != nil || hasDied {
		return list, err
	}
	earlier, err := r.ofEarlierLapse(p)
	return slices.Concat(list, earlier, p.ofDelay(), p.ofUnheardArrival(), p.ofCareAfterEnd()), err
}

// ofTravellersSteps returns a task for each step that is about where the person is, or follows the end. ofHandoff has the others.
func (r *reader) ofTravellersSteps(p traveller) (list []AssignedTask, _ error) {
	for _, step := range p.journey.OurSteps() {
		switch step.State {
		case journey.Locate:
			asked, err := r.ofUnknownPlace(p)
			if err != nil {
				return nil, err
			}
			list = append(list, asked...)
		case journey.ConfirmReturn:
			list = append(list, p.task(ToConfirmReturn, p.leads, p.journey.Since))
		case journey.AskStillHere:
			list = append(list, p.task(NoDeparture, p.leads, p.journey.Since))
		case journey.BringBack:
			list = append(list, p.task(ToBringBack, p.leads, p.Ended))
		case journey.Lapsed:
			w := p.task(ToOfferAgain, p.heads, p.Ended)
			w.Form = "/kasus/" + string(p.Case) + "/rujuk"
			list = append(list, w)
		case journey.Died:
			list = append(list, p.ofDeathInCare(r.cfg.Zone)...)
		default:
		}
	}
	return list, nil
}

// task is due as soon as it appears.
func (p traveller) task(kind string, who Assignees, since time.Time) AssignedTask {
	e := TaskItem{Kind: kind, Handoff: p.ID, Balai: p.From, Since: since, Due: since, Urgency: domain.Within24h}
	if p.Box == referral.Out {
		e.Balai = p.To
	}
	return AssignedTask{TaskItem: e, For: who}
}

func (p traveller) ofDelay() []AssignedTask {
	if journey.HasEnded(p.Handoff) {
		return nil
	}
	var w AssignedTask
	switch p.journey.Place {
	case journey.OnTheWay:
		w = p.task(ArrivalLate, p.leads, p.journey.Since.Add(journeyTakes))
	case journey.Arrived:
		w = p.task(HandoverLate, p.heads, p.journey.Since.Add(handoverTakes))
		w.Urgency = ""
	default:
		return nil
	}
	w.From = w.Since
	return []AssignedTask{w}
}

// ofUnheardArrival has the destination phone a sender that may still have the person on its round and its roll call.
func (p traveller) ofUnheardArrival() []AssignedTask {
	isHere := p.Box == referral.In && p.here != nil && p.here.AwaitsHandover()
	isUnheard := !p.Sender.Last && p.Sender.Outage.Cause != ""
	needsCall := isHere && isUnheard && p.Departed.IsZero()
	if !needsCall {
		return nil
	}
	return []AssignedTask{p.task(NoteUnheard, p.leads, p.Arrived)}
}

// ofDeathInCare asks to end the stay of somebody who has died at the destination of an ended transfer.
func (p traveller) ofDeathInCare(zone *time.Location) []AssignedTask {
	if !p.CareContinues() || p.here == nil {
		return nil
	}
	since := p.Ended
	if p.here.Died != "" {
		since = p.here.Died.In(zone)
	}
	w := p.task(ToTellOfDeath, p.heads, since)
	w.Form, w.Urgency, w.Due = w.Page()+formsBelow[ToConfirmReturn], "", time.Time{}
	return []AssignedTask{w}
}

// ofCareAfterEnd returns the calls to make while somebody lives at the destination of a transfer that has ended.
func (p traveller) ofCareAfterEnd() []AssignedTask {
	if !journey.HasEnded(p.Handoff) || p.journey.Place != journey.Arrived {
		return nil
	}
	if p.Box == referral.Out {
		isServed := p.here != nil && p.here.InCare()
		lacksChart := p.CareContinues() && (p.Sender.Closed || p.Sender.Older)
		if !isServed || !lacksChart {
			return nil
		}
		return []AssignedTask{p.task(ChartClosedThere, p.leads, p.Ended)}
	}
	w := p.task(LapsedHere, p.heads, p.Ended)
	if p.Stage == "cancelled" {
		w.Kind = CancelledHere
	}
	switch {
	case p.CareContinues():
		return []AssignedTask{w}
	case p.here == nil && p.followsMoves(): // without a case, nothing records what became of the person
		w.Until = p.Ended.Add(week)
		return []AssignedTask{w}
	}
	return nil
}

// ofUnknownPlace asks the lead and the nurses, because the person gets no dose until somebody says where they are.
func (r *reader) ofUnknownPlace(p traveller) ([]AssignedTask, error) {
	if p.here == nil || !p.here.InCare() {
		return nil, nil
	}
	nurses, err := r.nursesOf(p.Case)
	if err != nil {
		return nil, err
	}
	since := slices.MaxFunc([]time.Time{p.Ended, p.Left}, time.Time.Compare)
	forLead := p.task(ToLocate, r.staff.firstActiveOrChiefs(domain.ReadCase, p.here.Lead), since)
	forNurses := forLead
	forNurses.For = Assignees{Users: nurses, May: access.Assist, Not: p.here.Lead}
	forNurses.Case, forNurses.Handoff, forNurses.Path = p.Case, "", "/dampingan/"+string(p.Case)+"/obat"
	if len(nurses) == 0 {
		return []AssignedTask{forLead}, nil
	}
	return []AssignedTask{forLead, forNurses}, nil
}

// ofEarlierLapse keeps the task that a release before 1.0 gave for a week after a lapse on the road. Its person is not away.
func (r *reader) ofEarlierLapse(p traveller) ([]AssignedTask, error) {
	isEarlierLapse := p.Box == referral.Out && p.Stage == "lapsed" && !p.Moves.OutlastsEnd
	isAnswered := p.BackAtSender || !p.Aside.IsZero() || p.here != nil && p.here.Unsettled == p.ID
	if !isEarlierLapse || isAnswered || !p.journey.Place.IsOnTheRoad() {
		return nil, nil
	}
	list, err := r.ofUnknownPlace(p)
	for i := range list {
		list[i].Until = list[i].Since.Add(week)
	}
	return list, err
}

// ofOverruledReturn tells the sender for a week that the destination has taken over somebody whom staff here recorded as back.
// The nurses are not told who it is, because they may no longer open the case.
func (r *reader) ofOverruledReturn(t *entry, h notedHandoff) ([]AssignedTask, error) {
	c, err := r.about(t, h.Case)
	if c == nil {
		return nil, err
	}
	leadAndChiefs := Assignees{Users: r.staff.active(c.Lead), Roles: chiefs, May: domain.FollowUp}
	forLead := traveller{notedHandoff: h}.task(ReturnOverruled, leadAndChiefs, h.Ended)
	forLead.Number, forLead.Until = c.Number, h.Ended.Add(week)
	forNurses := forLead
	forNurses.Path, forNurses.For = "/", Assignees{Users: r.staff.active(h.Nurses...), May: access.Assist, Not: c.Lead, Still: true}
	if len(forNurses.For.Users) == 0 {
		return []AssignedTask{forLead}, nil
	}
	return []AssignedTask{forLead, forNurses}, nil
}
