package health

import "time"

// An AlertWay is mail or calls, and whether messages leave that way.
type AlertWay struct {
	Setting   string    `json:"setting" enum:"mail-relay,call-gateway"`
	Delivered time.Time `json:"delivered,omitzero" doc:"When the server last took a message"`
	Failing   bool      `json:"failing,omitempty" doc:"A message has not left"`
}

// trustChecks are about servers and browsers that the node does not control.
var trustChecks = []check{
	{
		code:     "traces.unsent",
		severity: Mild,
		after:    time.Minute,
		causes:   []string{"network.down"},
		known:    working,
		impact:   "Staff notice nothing. The collector lacks the steps of handoffs.",
		step:     "Check the setting traces and its collector. For an office's own authority, set trusted-authority.",
		command:  "config check",
		find: func(f Facts, _ *History) []finding {
			return findingIf(f.Work.Untraced != "", "Traces do not arrive at the collector", f.Work.Untraced)
		},
	},
}
