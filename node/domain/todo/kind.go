package todo

import (
	"time"

	"serasi/node/domain"
)

// Harm says what is at stake if a task is left undone. Lower values stand higher in a list.
type Harm int

// The ranks of harm. The first two never stand among the tasks that can wait.
const (
	HarmSafety  Harm = iota - 2 // somebody may be hurt, or stay lost
	HarmRights                  // a legal duty or a person's right over their data
	HarmCare                    // somebody waits for help or for an answer
	HarmRoutine                 // administration
	HarmNone                    // only information
)

// A Kind describes all tasks with one value of TaskItem.Kind.
type Kind struct {
	Harm Harm

	// Acknowledged tasks are done outside the program, by a phone call or by reading. Each user ends
	// theirs with tasklist.Index.Acknowledge. All other tasks end with a form.
	Acknowledged bool
	// ReturnsAfter is when an acknowledged task is shown again if its cause remains. Zero: after 30 days.
	ReturnsAfter time.Duration

	// LeadsOn is set if the user needs the page that follows the form, and so does not return to the list.
	LeadsOn bool

	// Section is where supervisors and the head find the task, unless it is urgent. "": SectionOther.
	Section string
	// Inbox is set for what came in from outside. It is the right that opens that channel of the inbox.
	Inbox domain.Action
	// InInboxAtOnce makes the inbox count the task even before its From.
	InInboxAtOnce bool
	// Untaken is set if the task ends as soon as somebody takes the person on. Only such an emergency makes the node call
	// again: calls about work that is under way would teach people to ignore them.
	Untaken bool
	// ReachesDuty tells whoever is on duty of an emergency that they may not open, without any detail.
	ReachesDuty bool
	// Audited is set if the task is about people who have no case, so that the audit trail still records the read.
	Audited bool
	// Folds hands the tasks that are about no case to Provider.Fold.
	Folds bool
	// Booking is set if the task is an appointment on the day of its deadline. It is the kind of that care.Booking.
	Booking string
}

// The sections of the page of the day. What is urgent comes first for everybody. Supervisors and the head
// get the rest by the kind of decision, everybody else by deadline.
const (
	SectionDanger    = "danger"
	SectionEmergency = "emergency"
	SectionRisk      = "risk" // the ordinary tasks of people at risk
	SectionUrgent    = "urgent"
	SectionPriority  = "priority" // safety and legal duties, whatever their deadline
	SectionLate      = "late"
	SectionToday     = "today"
	SectionSoon      = "soon"
	SectionUndated   = "undated"

	SectionUnassigned = "unassigned"
	SectionDeclined   = "declined"
	SectionSign       = "sign"
	SectionHandoffs   = "handoffs"
	SectionOther      = "other"

	SectionResting     = "resting"
	SectionInformation = "information"
)

// The kinds of task that several features give. See Reader.OfPaper.
const (
	ToStop        = "stopped"    // the person has said "stop" to something that only people can end
	ToTellOfDeath = "death tell" // another balai, a partner or an office still counts on the person
)
