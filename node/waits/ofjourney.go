package waits

import (
	"slices"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/referral"
)

// The kinds of task for a transfer that takes too long.
const (
	ArrivalLate      = "arrival late"       // both balai: somebody has departed, and not arrived
	HandoverLate     = "handover late"      // both heads: somebody has arrived, and is not handed over
	ToOfferAgain     = "offer again"        // the sender's head: the transfer has lapsed after the arrival
	LapsedHere       = "lapsed here"        // the destination's head, likewise
	ToConfirmReturn  = "confirm return"     // the destination: the sender says that the person is back
	ChartClosedThere = "chart closed"       // the sender: the destination has the person, but no chart
	ToLocate         = "locate after lapse" // the sender's nurse and lead: no balai is known to have the person
)

const (
	// journeyTakes is when both balai are asked about somebody on the road.
	journeyTakes = 2 * within
	// handoverTakes is how long after the arrival an unsigned handover goes to both heads.
	handoverTakes = 3 * within
)

// isOnTheRoad reports whether the person of an open transfer has departed and not arrived.
func (h notedHandoff) isOnTheRoad() bool {
	return h.Ended.IsZero() && !h.Departed.IsZero() && h.Arrived.IsZero()
}

// withDeparture makes the destination's task due with the journey, and not with the ledger's deadline.
func (h notedHandoff) withDeparture(list []Wait) {
	if !h.isOnTheRoad() {
		return
	}
	for i := range list {
		w := &list[i]
		if !slices.Contains([]string{Travels, JourneyIn, BedAhead}, w.Kind) {
			continue
		}
		w.Departed, w.Due = h.Departed, h.Departed.Add(journeyTakes)
		if !h.Deadline.IsZero() && h.Deadline.Before(w.Due) {
			w.Due = h.Deadline
		}
	}
}

// A journey is a transfer whose person has set out, with those who are asked about it.
type journey struct {
	notedHandoff
	here  *casework.Case // nil if the file has not come
	heads For
	leads For // the lead, the supervisors and the heads
}

// ofJourney returns the tasks that keep somebody from being forgotten between two balai.
func (r *reader) ofJourney(t *entry, h notedHandoff) ([]Wait, error) {
	hasSetOut := !h.Departed.IsZero() || !h.Arrived.IsZero()
	isUnsettled := h.Ended.IsZero() || h.Stage == "lapsed" && h.AfterLapse != referral.LapseReplaced
	if !hasSetOut || !isUnsettled {
		return nil, nil
	}
	c, err := r.about(t, h.Case)
	if err != nil {
		return nil, err
	}
	j := journey{notedHandoff: h, here: c, leads: For{Roles: chiefs, May: casework.PrepareAnswer}}
	switch {
	case c != nil:
		j.leads.Users, j.leads.May = r.staff.active(c.Lead), casework.ReadCase
	case h.Case != "": // erased
		return nil, nil
	default:
		if err := r.applyHandoffSecrecy(t, h.ID); err != nil {
			return nil, err
		}
	}
	j.heads = For{Roles: []casework.Role{casework.Head}, May: j.leads.May}
	switch {
	case c != nil && c.Died != "":
		t.followsCase = true // the death may be taken back
		return j.ofDeathAtDestination(c.Died.In(r.cfg.Zone)), nil
	case h.Ended.IsZero():
		return append(j.ofDelay(), j.ofUnheardArrival()...), nil
	case h.Box == referral.In:
		return append(j.ofLapseAtDestination(), j.ofUnheardArrival()...), nil
	}
	return r.ofLapseAtSender(j)
}

// task is due as soon as it appears.
func (j journey) task(kind string, who For, since time.Time) Wait {
	e := Errand{Kind: kind, Handoff: j.ID, Balai: j.From, Since: since, Due: since, Urgency: casework.Within24h}
	if j.Box == referral.Out {
		e.Balai = j.To
	}
	return Wait{Errand: e, For: who}
}

func (j journey) ofDelay() []Wait {
	if j.Died || j.Merger {
		return nil
	}
	w := j.task(ArrivalLate, j.leads, j.Departed.Add(journeyTakes))
	if !j.Arrived.IsZero() {
		w = j.task(HandoverLate, j.heads, j.Arrived.Add(handoverTakes))
		w.Urgency = ""
	}
	w.From = w.Since
	return []Wait{w}
}

// ofUnheardArrival has the destination phone a sender that may still have the person on its round and its roll call.
func (j journey) ofUnheardArrival() []Wait {
	isHere := j.Box == referral.In && j.here != nil && j.here.AwaitsHandover()
	isUnheard := !j.Sender.Last && j.Sender.Outage.Cause != ""
	needsCall := isHere && isUnheard && j.Departed.IsZero()
	if !needsCall {
		return nil
	}
	return []Wait{j.task(NoteUnheard, j.leads, j.Arrived)}
}

// ofDeathAtDestination asks to end the care under a lapsed transfer. Nothing else would end that copy, and until then
// it cannot be erased.
func (j journey) ofDeathAtDestination(died time.Time) []Wait {
	if j.Box != referral.In || !j.CareContinues() {
		return nil
	}
	w := j.task(ToTellOfDeath, j.heads, died)
	w.Form, w.Urgency, w.Due = w.Page()+formsBelow[ToConfirmReturn], "", time.Time{}
	return []Wait{w}
}

func (j journey) ofLapseAtDestination() []Wait {
	switch {
	case j.CareContinues() && !j.Returned.IsZero():
		return []Wait{j.task(ToConfirmReturn, j.leads, j.Returned)}
	case j.CareContinues():
		return []Wait{j.task(LapsedHere, j.heads, j.Ended)}
	case j.here == nil && !j.Arrived.IsZero(): // without a case, nothing records what became of the person
		w := j.task(LapsedHere, j.heads, j.Ended)
		w.Until = j.Ended.Add(week)
		return []Wait{w}
	}
	return nil
}

func (r *reader) ofLapseAtSender(j journey) (list []Wait, _ error) {
	isServed := j.here != nil && j.here.InCare()
	if !isServed {
		return nil, nil
	}
	if !j.CareContinues() {
		return r.ofUnknownPlace(j)
	}
	if j.here.State == casework.Open {
		w := j.task(ToOfferAgain, j.heads, j.Ended)
		w.Form = "/kasus/" + string(j.Case) + "/rujuk"
		list = append(list, w)
	}
	if j.Sender.Closed || j.Sender.Older {
		list = append(list, j.task(ChartClosedThere, j.leads, j.Ended))
	}
	return list, nil
}

// ofUnknownPlace asks the nurses and the lead, because the person is on their round again without anybody having seen them.
func (r *reader) ofUnknownPlace(j journey) ([]Wait, error) {
	if j.BackAtSender || !j.Aside.IsZero() {
		return nil, nil
	}
	members, err := access.TeamOf(r.tx, j.Case)
	if err != nil {
		return nil, err
	}
	since := slices.MaxFunc([]time.Time{j.Ended, j.Returned}, time.Time.Compare)
	lead := j.task(ToLocate, r.staff.firstActiveOrChiefs(casework.ReadCase, j.here.Lead), since)
	lead.Until = since.Add(week)
	nurses := lead
	nurses.For = For{May: access.Assist, Not: j.here.Lead}
	nurses.Case, nurses.Handoff, nurses.Path = j.Case, "", "/dampingan/"+string(j.Case)
	for _, m := range (caseTeam{members: members, staff: r.staff}).helping(access.Nurse) {
		nurses.For.Users = append(nurses.For.Users, m.User)
	}
	if len(nurses.For.Users) == 0 {
		return []Wait{lead}, nil
	}
	return []Wait{lead, nurses}, nil
}
