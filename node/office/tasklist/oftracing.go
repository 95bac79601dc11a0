package tasklist

import (
	"time"

	"serasi/node/cases/familytracing"
)

// tracingTerm is how long another balai's question waits for the lead alone.
const tracingTerm = 5 * 24 * time.Hour

// ofTracing asks the lead of the case, also of a closed one. A decision that is late goes to the chiefs too,
// because it ends unanswered a week later.
func (r *reader) ofTracing(t *entry, m familytracing.TrackingRecord) ([]AssignedTask, error) {
	if m.Wants == "" {
		return nil, nil
	}
	c, err := r.about(t, m.Case)
	if c == nil || err != nil {
		return nil, err
	}
	e := TaskItem{
		Kind: m.Wants, Case: c.ID, Number: c.Number, Balai: m.Balai, Path: "/kasus/" + string(c.ID) + "/telusur", Since: m.WantedSince,
	}
	if m.IsContact() {
		e.Path += "/" + m.ID
	}
	lead := r.staff.firstActiveOrChiefs(familytracing.Right, c.Lead)
	switch m.Wants {
	case familytracing.WantsAnswer, familytracing.WantsDecision:
		e.Due = m.WantedSince.Add(tracingTerm)
		all := Assignees{Users: lead.Users, Roles: chiefs, May: familytracing.Right}
		return []AssignedTask{{TaskItem: e, For: lead, Until: e.Due}, {TaskItem: e, For: all, From: e.Due}}, nil
	case familytracing.WantsCall: // nobody tells the node of the call
		return []AssignedTask{{TaskItem: e, For: lead, Until: m.WantedSince.Add(week)}}, nil
	}
	return []AssignedTask{{TaskItem: e, For: lead}}, nil
}
