package tasklist

import (
	"cmp"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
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

var notedHandoffsTable = stored.ReadOnly[notedHandoff]{Name: table.Handoffs}

// followsMoves is false for a transfer that a release before 1.0 has cancelled, which was taken for the person's return.
func (h notedHandoff) followsMoves() bool { return h.Moves.OutlastsEnd || h.Stage == "lapsed" }

// ofNotedHandoff adds to what waits in a handoff that somebody should telephone. That stays for a
// week, because nobody tells the node of the call.
func ofNotedHandoff(r *todo.Reader, h notedHandoff) ([]todo.Task, error) {
	list, err := ofHandoffRow(r, h.Handoff)
	if err != nil {
		return nil, err
	}
	delays, err := ofJourney(r, h)
	list = append(list, delays...)
	if err == nil && h.Ended.IsZero() {
		var more []todo.Task
		more, err = ofHandoffDanger(r, h.ID)
		list = append(list, more...)
	}
	if err == nil && !h.Withheld.IsZero() {
		var more []todo.Task
		more, err = ofWithheld(r, h)
		list = append(list, more...)
	}
	if err == nil && h.Box == referral.Out && journey.PlaceOf(h.Stored) == journey.HandedOver {
		var more []todo.Task
		more, err = ofUnexpectedHandover(r, h)
		list = append(list, more...)
	}
	if err != nil || h.Unheard.IsZero() {
		return list, err
	}
	e := todo.TaskItem{Kind: NoteUnheard, Handoff: h.ID, Balai: h.From, Since: h.Unheard}
	if h.Box == referral.Out {
		e.Balai = h.To
	}
	who := todo.Assignees{Roles: todo.Chiefs, May: domain.PrepareAnswer}
	c, err := r.About(h.Case)
	if c != nil {
		who.Users, who.May = r.Staff.Active(c.Lead), domain.ReadCase
	} else if err == nil {
		err = applyHandoffConfidentiality(r, h.ID)
	}
	return append(list, todo.Task{TaskItem: e, For: who, Until: h.Unheard.Add(todo.Week)}), err
}

// ofWithheld asks the lead, who reads every record of the case. If the entries wait for an upgrade of the other balai,
// it asks the head too, who can press for that.
func ofWithheld(r *todo.Reader, h notedHandoff) ([]todo.Task, error) {
	c, err := r.About(h.Case)
	if c == nil || h.CameToNothing() && h.WithheldFrom == "" {
		return nil, err
	}
	e := todo.TaskItem{Kind: RecordUnheard, Handoff: h.ID, Balai: cmp.Or(h.WithheldFrom, h.To), Since: h.Withheld, Due: h.Withheld}
	right := domain.ReadCase
	if c.State == domain.HandedOver {
		right = domain.FollowUp
	}
	who := r.Staff.FirstActiveOrChiefs(right, c.Lead)
	if h.WithheldFrom != "" && len(who.Roles) == 0 {
		who.Roles = []domain.Role{domain.Head}
	}
	return []todo.Task{{TaskItem: e, For: who, Until: h.Withheld.Add(todo.Week)}}, err
}

// ofUnexpectedHandover tells the sender for a week that somebody is handed over whom its staff have not sent off.
// Staff record no journey of somebody who needs no bed.
func ofUnexpectedHandover(r *todo.Reader, h notedHandoff) ([]todo.Task, error) {
	if !h.Back.IsZero() {
		return ofOverruledReturn(r, h)
	}
	if !h.Residential || !h.Departed.IsZero() {
		return nil, nil
	}
	c, err := r.About(h.Case)
	if c == nil {
		return nil, err
	}
	who := todo.Assignees{Users: r.Staff.Active(c.Lead), Roles: todo.Chiefs, May: domain.FollowUp}
	w := traveller{notedHandoff: h}.task(NoDeparture, who, cmp.Or(h.Arrived, h.Ended))
	w.Number, w.Until = c.Number, h.Ended.Add(todo.Week)
	return []todo.Task{w}, err
}
