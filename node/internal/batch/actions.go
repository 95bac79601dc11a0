package batch

import (
	"serasi/node/casework"
)

// The names of the actions. They are stored.
const (
	Assign        = "assign"
	RecordService = "service"
	ScheduleVisit = "visit"
	Refer         = "refer"
	Propose       = "propose"
	Enrol         = "enrol"
	Close         = "close"
	Review        = "review"
)

// An Action is something that can be done to many cases at once.
type Action struct {
	Name string
	// Permission says which roles are offered the action. Each case is checked again by its own use case.
	Permission casework.Action
}

// Actions lists the actions in the order of their buttons.
var Actions = []Action{
	{RecordService, casework.AddToCase},
	{Assign, casework.Assign},
	{ScheduleVisit, casework.AddToCase},
	{Review, casework.WriteCase},
	{Refer, casework.PrepareOffer},
	{Propose, casework.PrepareOffer},
	{Enrol, casework.AddToCase},
	{Close, casework.WriteCase},
}

// PermissionOf is empty for an unknown action.
func PermissionOf(action string) casework.Action {
	found, _ := casework.First(Actions, func(a Action) bool { return a.Name == action })
	return found.Permission
}
