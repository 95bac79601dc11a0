package batch

import (
	"serasi/node/domain"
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
	Permission domain.Action
}

// Actions lists the actions in the order of their buttons.
var Actions = []Action{
	{RecordService, domain.AddToCase},
	{Assign, domain.Assign},
	{ScheduleVisit, domain.AddToCase},
	{Review, domain.WriteCase},
	{Refer, domain.PrepareOffer},
	{Propose, domain.PrepareOffer},
	{Enrol, domain.AddToCase},
	{Close, domain.WriteCase},
}

// PermissionOf is empty for an unknown action.
func PermissionOf(action string) domain.Action {
	found, _ := domain.First(Actions, func(a Action) bool { return a.Name == action })
	return found.Permission
}
