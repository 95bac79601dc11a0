package familytracing

import (
	"time"

	"serasi/node/domain/todo"
)

var taskKinds = map[string]todo.Kind{
	WantsAnswer:   {Harm: todo.HarmSafety},
	WantsDecision: {Harm: todo.HarmSafety},
	WantsCall:     {Harm: todo.HarmSafety},
	WantsReading:  {Harm: todo.HarmSafety},
	WantsRenewal:  {Harm: todo.HarmSafety},
}

// Tasks returns what the feature adds to the task lists.
func Tasks() todo.Provider {
	return todo.Provider{Kinds: taskKinds, Sources: []todo.Source{todo.Rows(tracingMattersTable.ReadOnly, ofTracing, todo.OutlivesDeath)}}
}

// tracingTerm is how long another balai's question waits for the lead alone.
const tracingTerm = 5 * 24 * time.Hour

// ofTracing asks the lead of the case, also of a closed one. A decision that is late goes to the chiefs too,
// because it ends unanswered a week later.
func ofTracing(r *todo.Reader, m TrackingRecord) ([]todo.Task, error) {
	if m.Wants == "" {
		return nil, nil
	}
	c, err := r.About(m.Case)
	if c == nil || err != nil {
		return nil, err
	}
	e := todo.TaskItem{
		Kind: m.Wants, Case: c.ID, Number: c.Number, Balai: m.Balai, Path: "/kasus/" + string(c.ID) + "/telusur", Since: m.WantedSince,
	}
	if m.IsContact() {
		e.Path += "/" + m.ID
	}
	lead := r.Staff.FirstActiveOrChiefs(Right, c.Lead)
	switch m.Wants {
	case WantsAnswer, WantsDecision:
		e.Due = m.WantedSince.Add(tracingTerm)
		all := todo.Assignees{Users: lead.Users, Roles: todo.Chiefs, May: Right}
		return []todo.Task{{TaskItem: e, For: lead, Until: e.Due}, {TaskItem: e, For: all, From: e.Due}}, nil
	case WantsCall: // nobody tells the node of the call
		return []todo.Task{{TaskItem: e, For: lead, Until: m.WantedSince.Add(todo.Week)}}, nil
	}
	return []todo.Task{{TaskItem: e, For: lead}}, nil
}
