package tasklist

import (
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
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
	journeyTakes = 2 * todo.Within
	// handoverTakes is how long after the arrival an unsigned handover goes to both heads.
	handoverTakes = 3 * todo.Within
)

// A traveller is the person of a transfer who has set out, with those who are asked about them.
type traveller struct {
	notedHandoff
	journey journey.Journey
	here    *domain.Case // nil if the file has not come
	heads   todo.Assignees
	leads   todo.Assignees // the lead, the supervisors and the heads
}

// ofJourney returns the tasks that keep somebody from being forgotten between two balai.
func ofJourney(r *todo.Reader, h notedHandoff) ([]todo.Task, error) {
	place := journey.PlaceOf(h.Stored)
	isBetweenBalai := place.HasLeftSender() || h.CareContinues()
	hasLaterWord := place == journey.HandedOver || h.AfterLapse == referral.LapseReplaced
	if !isBetweenBalai || hasLaterWord {
		return nil, nil
	}
	c, err := r.About(h.Case)
	if err != nil {
		return nil, err
	}
	p := traveller{notedHandoff: h, here: c, leads: todo.Assignees{Roles: todo.Chiefs, May: domain.PrepareAnswer}}
	shown := h.Shown()
	switch {
	case c != nil:
		p.leads.Users, p.leads.May = r.Staff.Active(c.Lead), domain.ReadCase
		shown, err = journey.WithCase(r.Tx, shown, *c)
	case h.Case != "": // erased
		return nil, nil
	default:
		err = applyHandoffConfidentiality(r, h.ID)
	}
	if err != nil {
		return nil, err
	}
	p.journey, p.heads = journey.Of(shown), todo.Assignees{Roles: []domain.Role{domain.Head}, May: p.leads.May}
	list, err := ofTravellersSteps(r, p)
	hasDied := shown.Died || c != nil && c.Died != ""
	if err != nil || hasDied {
		return list, err
	}
	earlier, err := ofEarlierLapse(r, p)
	return slices.Concat(list, earlier, p.ofDelay(), p.ofUnheardArrival(), p.ofCareAfterEnd()), err
}

// ofTravellersSteps returns a task for each step that is about where the person is, or follows the end. ofHandoff has the others.
func ofTravellersSteps(r *todo.Reader, p traveller) (list []todo.Task, _ error) {
	for _, step := range p.journey.OurSteps() {
		switch step.State {
		case journey.Locate:
			asked, err := ofUnknownPlace(r, p)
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
			list = append(list, p.ofDeathInCare(r.Zone)...)
		default:
		}
	}
	return list, nil
}

// task is due as soon as it appears.
func (p traveller) task(kind string, who todo.Assignees, since time.Time) todo.Task {
	e := todo.TaskItem{Kind: kind, Handoff: p.ID, Balai: p.From, Since: since, Due: since, Urgency: domain.Within24h}
	if p.Box == referral.Out {
		e.Balai = p.To
	}
	return todo.Task{TaskItem: e, For: who}
}

func (p traveller) ofDelay() []todo.Task {
	if journey.HasEnded(p.Handoff) {
		return nil
	}
	var w todo.Task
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
	return []todo.Task{w}
}

// ofUnheardArrival has the destination phone a sender that may still have the person on its round and its roll call.
func (p traveller) ofUnheardArrival() []todo.Task {
	isHere := p.Box == referral.In && p.here != nil && p.here.AwaitsHandover()
	isUnheard := !p.Sender.Last && p.Sender.Outage.Cause != ""
	needsCall := isHere && isUnheard && p.Departed.IsZero()
	if !needsCall {
		return nil
	}
	return []todo.Task{p.task(NoteUnheard, p.leads, p.Arrived)}
}

// ofDeathInCare asks to end the stay of somebody who has died at the destination of an ended transfer.
func (p traveller) ofDeathInCare(zone *time.Location) []todo.Task {
	if !p.CareContinues() || p.here == nil {
		return nil
	}
	since := p.Ended
	if p.here.Died != "" {
		since = p.here.Died.In(zone)
	}
	w := p.task(todo.ToTellOfDeath, p.heads, since)
	w.Form, w.Urgency, w.Due = w.Page()+formsBelow[ToConfirmReturn], "", time.Time{}
	return []todo.Task{w}
}

// ofCareAfterEnd returns the calls to make while somebody lives at the destination of a transfer that has ended.
func (p traveller) ofCareAfterEnd() []todo.Task {
	if !journey.HasEnded(p.Handoff) || p.journey.Place != journey.Arrived {
		return nil
	}
	if p.Box == referral.Out {
		isServed := p.here != nil && p.here.InCare()
		lacksChart := p.CareContinues() && (p.Sender.Closed || p.Sender.Older)
		if !isServed || !lacksChart {
			return nil
		}
		return []todo.Task{p.task(ChartClosedThere, p.leads, p.Ended)}
	}
	w := p.task(LapsedHere, p.heads, p.Ended)
	if p.Stage == "cancelled" {
		w.Kind = CancelledHere
	}
	switch {
	case p.CareContinues():
		return []todo.Task{w}
	case p.here == nil && p.followsMoves(): // without a case, nothing records what became of the person
		w.Until = p.Ended.Add(todo.Week)
		return []todo.Task{w}
	}
	return nil
}

// ofUnknownPlace asks the lead and the nurses, because the person gets no dose until somebody says where they are.
func ofUnknownPlace(r *todo.Reader, p traveller) ([]todo.Task, error) {
	if p.here == nil || !p.here.InCare() {
		return nil, nil
	}
	nurses, err := access.NursesOf(r.Tx, p.Case, r.Staff)
	if err != nil {
		return nil, err
	}
	since := slices.MaxFunc([]time.Time{p.Ended, p.Left}, time.Time.Compare)
	forLead := p.task(ToLocate, r.Staff.FirstActiveOrChiefs(domain.ReadCase, p.here.Lead), since)
	forNurses := forLead
	forNurses.For = todo.Assignees{Users: nurses, May: access.Assist, Not: p.here.Lead}
	forNurses.Case, forNurses.Handoff, forNurses.Path = p.Case, "", "/dampingan/"+string(p.Case)+"/obat"
	if len(nurses) == 0 {
		return []todo.Task{forLead}, nil
	}
	return []todo.Task{forLead, forNurses}, nil
}

// ofEarlierLapse keeps the task that a release before 1.0 gave for a week after a lapse on the road. Its person is not away.
func ofEarlierLapse(r *todo.Reader, p traveller) ([]todo.Task, error) {
	isEarlierLapse := p.Box == referral.Out && p.Stage == "lapsed" && !p.Moves.OutlastsEnd
	isAnswered := p.BackAtSender || !p.Aside.IsZero() || p.here != nil && p.here.Unsettled == p.ID
	if !isEarlierLapse || isAnswered || !p.journey.Place.IsOnTheRoad() {
		return nil, nil
	}
	list, err := ofUnknownPlace(r, p)
	for i := range list {
		list[i].Until = list[i].Since.Add(todo.Week)
	}
	return list, err
}

// ofOverruledReturn tells the sender for a week that the destination has taken over somebody whom staff here recorded as back.
// The nurses are not told who it is, because they may no longer open the case.
func ofOverruledReturn(r *todo.Reader, h notedHandoff) ([]todo.Task, error) {
	c, err := r.About(h.Case)
	if c == nil {
		return nil, err
	}
	leadAndChiefs := todo.Assignees{Users: r.Staff.Active(c.Lead), Roles: todo.Chiefs, May: domain.FollowUp}
	forLead := traveller{notedHandoff: h}.task(ReturnOverruled, leadAndChiefs, h.Ended)
	forLead.Number, forLead.Until = c.Number, h.Ended.Add(todo.Week)
	forNurses := forLead
	forNurses.Path, forNurses.For = "/", todo.Assignees{Users: r.Staff.Active(h.Nurses...), May: access.Assist, Not: c.Lead, Still: true}
	if len(forNurses.For.Users) == 0 {
		return []todo.Task{forLead}, nil
	}
	return []todo.Task{forLead, forNurses}, nil
}
