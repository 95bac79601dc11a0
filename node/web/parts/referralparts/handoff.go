package referralparts

import (
	"time"

	"serasi/node/web/ui"
)

// A RouteStop is one step on the way of a handoff or a letter.
type RouteStop struct {
	Progress           ui.Progress
	At                 time.Time // zero for what has not happened
	Title, Note, Words string
}

// StageKind is how a stage is shown.
func StageKind(stage string, ended bool) string {
	switch stage {
	case "accepted", "received", "closed", "in-service", "reported":
		return ui.Good
	case "declined", "withdrawn", "expired", "cancelled", "lapsed", "rejected":
		return ui.Bad
	}
	if ended {
		return ui.Plain
	}
	return ui.Wait
}
