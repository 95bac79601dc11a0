package setupcmd

import (
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/cluster/health"
)

// A task is what setup leaves to a person. Scripts depend on its names, and on its ids.
type task struct {
	ID      string `json:"id"`
	Step    string `json:"step"`
	Command string `json:"command,omitempty"`
	Link    string `json:"link,omitempty"`
}

// The ids of the tasks that are no item of the readiness list.
const (
	taskAdmin      = "admin"
	taskApproval   = "approval"
	taskConfirmKey = "confirm-key"
	taskHeadLink   = "head-link"
	taskName       = "name"
	taskRestart    = "restart"
	taskReview     = "review"
)

// stopFor ends the run, because no further step is possible until a person has done t.
func (s *setup) stopFor(t task) error {
	s.todo = append(s.todo, t)
	return &exit.Error{Code: exit.Unhealthy, Message: t.Step, Hint: s.resumeHint()}
}

// listOpenItems adds what the node itself knows to wait for a person.
func (s *setup) listOpenItems(checkup health.Checkup) {
	for _, finding := range checkup.Findings {
		if finding.Code == awaitsOfficers {
			s.todo = append(s.todo, task{ID: taskApproval, Step: finding.Step, Command: finding.Command})
		}
	}
	for _, item := range checkup.Readiness {
		if item.State == health.ItemTodo {
			s.todo = append(s.todo, task{ID: string(item.ID), Step: item.Step, Command: item.Command})
		}
	}
}

// summarise gives a script the tasks, and says whether this run has changed anything.
func (s *setup) summarise() {
	s.AddToJSON("todo", append([]task{}, s.todo...))
	s.AddToJSON("changed", s.hasChanged)
	if !s.NoInput {
		return
	}
	if !s.hasChanged {
		s.TellUnchanged()
	}
	if len(s.todo) > 0 {
		s.heading(s.T("Yang masih memerlukan orang", "What still needs a person"))
	}
	for _, t := range s.todo {
		s.Tell("- %s: %s", t.ID, format.Plain(t.Step))
	}
}
