package tasklist

import (
	"cmp"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// NoteUnheard is the kind of task for a note on a handoff that has not reached the other balai.
const NoteUnheard = "note unheard"

// RecordUnheard is the kind of task for a record, such as a new medicine, that was written after the offer
// and has not reached the other balai.
const RecordUnheard = "record unheard"

// NoDeparture is the kind of task for an arrival or a handover that the destination has recorded, although nobody here
// has recorded a departure. It may be a slip about somebody who is still here, and now gets no doses.
const NoDeparture = "no departure"

// notedHandoff is a row of Handoffs.
type notedHandoff struct {
	referral.Stored
	Unheard  time.Time `json:"unheard"`
	Withheld time.Time `json:"withheld"`

	WithheldFrom domain.BalaiCode `json:"withheldFrom"`
	BackAtSender bool             `json:"backAtSender"`
	Nurses       []domain.UserID  `json:"nurses"`

	Moves struct {
		OutlastsEnd bool `json:"outlastsEnd"`
	} `json:"journey"`
}

// followsMoves is false for a transfer that a release before 1.0 has cancelled, which was taken for the person's return.
func (h notedHandoff) followsMoves() bool { return h.Moves.OutlastsEnd || h.Stage == "lapsed" }

// ofNotedHandoff adds to what waits in a handoff that somebody should telephone. That stays for a
// week, because nobody tells the node of the call.
func (r *reader) ofNotedHandoff(t *entry, h notedHandoff) ([]AssignedTask, error) {
	list, err := r.ofHandoff(t, h.Handoff)
	if err != nil {
		return nil, err
	}
	delays, err := r.ofJourney(t, h)
	list = append(list, delays...)
	if err == nil && h.Ended.IsZero() {
		var more []AssignedTask
		more, err = r.ofHandoffDanger(t, h.ID)
		list = append(list, more...)
	}
	if err == nil && !h.Withheld.IsZero() {
		var more []AssignedTask
		more, err = r.ofWithheld(t, h)
		list = append(list, more...)
	}
	if err == nil && h.Box == referral.Out && journey.PlaceOf(h.Stored) == journey.HandedOver {
		var more []AssignedTask
		more, err = r.ofUnexpectedHandover(t, h)
		list = append(list, more...)
	}
	if err != nil || h.Unheard.IsZero() {
		return list, err
	}
	e := TaskItem{Kind: NoteUnheard, Handoff: h.ID, Balai: h.From, Since: h.Unheard}
	if h.Box == referral.Out {
		e.Balai = h.To
	}
	who := Assignees{Roles: chiefs, May: domain.PrepareAnswer}
	c, err := r.about(t, h.Case)
	if c != nil {
		who.Users, who.May = r.staff.active(c.Lead), domain.ReadCase
	} else if err == nil {
		err = r.applyHandoffConfidentiality(t, h.ID)
	}
	return append(list, AssignedTask{TaskItem: e, For: who, Until: h.Unheard.Add(week)}), err
}

// ofWithheld asks the lead, who reads every record of the case. If the entries wait for an upgrade of the other balai,
// it asks the head too, who can press for that.
func (r *reader) ofWithheld(t *entry, h notedHandoff) ([]AssignedTask, error) {
	c, err := r.about(t, h.Case)
	if c == nil || h.CameToNothing() && h.WithheldFrom == "" {
		return nil, err
	}
	e := TaskItem{Kind: RecordUnheard, Handoff: h.ID, Balai: cmp.Or(h.WithheldFrom, h.To), Since: h.Withheld, Due: h.Withheld}
	right := domain.ReadCase
	if c.State == domain.HandedOver {
		right = domain.FollowUp
	}
	who := r.staff.firstActiveOrChiefs(right, c.Lead)
	if h.WithheldFrom != "" && len(who.Roles) == 0 {
		who.Roles = []domain.Role{domain.Head}
	}
	return []AssignedTask{{TaskItem: e, For: who, Until: h.Withheld.Add(week)}}, err
}

// ofUnexpectedHandover tells the sender for a week that somebody is handed over whom its staff have not sent off.
// Staff record no journey of somebody who needs no bed.
func (r *reader) ofUnexpectedHandover(t *entry, h notedHandoff) ([]AssignedTask, error) {
	if !h.Back.IsZero() {
		return r.ofOverruledReturn(t, h)
	}
	if !h.Residential || !h.Departed.IsZero() {
		return nil, nil
	}
	c, err := r.about(t, h.Case)
	if c == nil {
		return nil, err
	}
	who := Assignees{Users: r.staff.active(c.Lead), Roles: chiefs, May: domain.FollowUp}
	w := traveller{notedHandoff: h}.task(NoDeparture, who, cmp.Or(h.Arrived, h.Ended))
	w.Number, w.Until = c.Number, h.Ended.Add(week)
	return []AssignedTask{w}, err
}
