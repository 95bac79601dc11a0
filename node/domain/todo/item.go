package todo

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/danger"
)

// A TaskItem is one thing that waits for somebody, for the page of the day.
type TaskItem struct {
	Kind    string                        `json:"kind" doc:"safety, danger, danger comes, danger unheard, danger unattended, danger review, missed contact, incident, answer, cancel request, answered, travels, resting, due, review, half typed, no worker, worker left, bed, ended and the stage, serves, trouble, stopped, left over, death close, death tell, journey, bed ahead, journey out, journey in, handover, reconcile, telephone, secrecy, sign, sent back, unfinished, plan, month, letter and its state, partner letter, partner silent, partner answered, complaint, import, around, around answered, device and what it needs, course result, site check, judge, asked, basis, correct, erasure close, confirm, tell, second, seconded, account, restore, suspended, overdue and its kind, or notice and its kind"`
	Words   string                        `json:"words,omitempty" doc:"More about it, as somebody wrote it"`
	Reason  string                        `json:"reason,omitempty" doc:"Coded reason of an offer that came to nothing"`
	Case    domain.CaseID                 `json:"case,omitempty" doc:"Where it leads, if it is about a case"`
	Number  string                        `json:"number,omitempty" doc:"Of the case"`
	Name    string                        `json:"name,omitempty" doc:"Of the person, as you may see it"`
	Age     string                        `json:"age,omitempty" doc:"Of the person, if you may read the case: 34, 9-11"`
	Handoff domain.HandoffID              `json:"handoff,omitempty" doc:"Where it leads, if it is about a handoff"`
	Balai   domain.BalaiCode              `json:"balai,omitempty" doc:"The other end"`
	Path    string                        `json:"path,omitempty" doc:"The page it leads to, if elsewhere"`
	Due     time.Time                     `json:"due,omitzero" doc:"Deadline"`
	At      time.Time                     `json:"at,omitzero" doc:"When a task is to happen, if it has a time of day"`
	Where   string                        `json:"where,omitempty" doc:"Where a task is to happen"`
	Stage   domain.Stage                  `json:"stage,omitempty" doc:"The stage that is to be finished"`
	Doubt   bool                          `json:"doubt,omitempty" doc:"Its words may tell of a danger, so somebody checks it on the day on which they came"`
	Version uint64                        `json:"version,omitempty" doc:"Of a case without a worker, unless it is secret"`
	Unit    string                        `json:"unit,omitempty" doc:"Of such a case"`
	Since   time.Time                     `json:"since,omitzero" doc:"Since when it waits"`
	Urgency domain.Urgency                `json:"urgency,omitempty" doc:"24h or 3d, if it is urgent"`
	Groups  []domain.ConfidentialityGroup `json:"groups,omitempty" doc:"Secrecy groups that somebody has to decide about"`
	Users   []domain.UserID               `json:"users,omitempty" doc:"Who is waited for, in the list of one case; who missed a contact"`
	Roles   []domain.Role                 `json:"roles,omitempty" doc:"Or whoever has one of these roles"`
	Count   int                           `json:"count,omitempty" doc:"How many cases it is about, if it is about several: ask for this kind to have each"`
	Secret  bool                          `json:"secret,omitempty" doc:"It needs a grant that you do not have: only that it waits is told, and the initials to whoever can give the case a worker"`

	Departed time.Time     `json:"departed,omitzero" doc:"Since when the person is on the way here"`
	NeedsBed bool          `json:"needsBed,omitempty" doc:"The offer of another balai asks for a bed here"`
	Dangers  []danger.Kind `json:"dangers,omitempty" doc:"What is feared for the person"`
	AtRisk   bool          `json:"atRisk,omitempty" doc:"The person has a risk mark that you may see; not set in the list of one case"`
	Missed   bool          `json:"missed,omitempty" doc:"It is an overdue visit or written task for such a person"`

	Act string `json:"act,omitempty" doc:"With sign and answered: the step of the handoff that is due, such as accept or answer"`

	Key         string `json:"key,omitempty" doc:"Identifies the task while it waits"`
	Form        string `json:"form,omitempty" doc:"The page whose form ends the task; with acknowledge, the page that it is about"`
	Acknowledge bool   `json:"acknowledge,omitempty" doc:"A phone call or reading ends it: say so with acknowledgeErrand"`

	// Traits describe a kind that a feature has declared. The task list sets them, and tasklist.KindOf reads them.
	Traits *Kind `json:"-"`
}

// Page returns the address of what t is about.
func (t TaskItem) Page() string {
	switch {
	case t.Path != "":
		return t.Path
	case t.Handoff != "":
		return "/rujukan/" + string(t.Handoff)
	case t.Case != "":
		return "/kasus/" + string(t.Case)
	}
	return "/"
}

// Doubting makes t a task for the day on which words came that may tell of a danger.
func (t TaskItem) Doubting(came time.Time, zone *time.Location) TaskItem {
	t.Doubt = true
	if due := domain.DayOf(came.In(zone)).Plus(1).In(zone).Add(-time.Minute); t.Due.IsZero() || due.Before(t.Due) {
		t.Due = due
	}
	return t
}
