package staffapi

import (
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/office/tasklist"
)

func (a careCalls) taskRoutes() {
	r, records := a.chapter("tasks"), a.care
	taskETag := recordETag[care.Task]()
	r.get("/tasks", "listTasks", domain.Find).does("What is due in the cases you may read: people at risk, then late first",
		withParams(a.listTasks))
	r.get("/cases/{id}/tasks", "getTasks", domain.ReadCase, etag(caseVersion)).does("What is due in a case, and its tasks",
		a.carePart(care.PartTasks))
	r.post("/cases/{id}/tasks", "addTask", domain.AddToCase, created, taskETag).does("Write down something to be done",
		withBody(func(c call, b taskInBody) (care.Record[care.Task], error) {
			return records.AddTask(c, c.by, c.caseID(), into[care.Task](b))
		}))
	r.post("/cases/{id}/tasks/{task}/done", "finishTask", domain.AddToCase, taskETag).does(
		"Say that something is done; 409 for the kinds stage, consent, goal and double, which end with their work",
		withBody(func(c call, b taskDoneInBody) (care.Record[care.Task], error) {
			if b.Visit || b.Danger != "" {
				return a.cases.Alarms().FinishVisit(c, c.by, c.caseID(), care.ID(c.param("task")), b.Result, danger.Kind(b.Danger))
			}
			return records.FinishTask(c, c.by, c.caseID(), care.ID(c.param("task")), b.Result)
		}))
	r.get("/errands", "listErrands", noRight).does(
		"All that waits for you, risk and urgency first and then by deadline: "+
			"handoffs, cases without a worker, signatures, tasks, notices, drafts",
		withParams(func(c call, q taskItemsQuery) (tasklist.TaskItems, error) {
			return a.taskIndex.TaskItems(c, c.by, into[tasklist.TaskQuery](q))
		}))

	calendarETag := etag(func(c care.Calendar) uint64 { return c.Version })
	r.get("/calendar", "getCalendar", domain.ReadStatus, calendarETag).does("Holidays and deadlines of this balai",
		passActor(records.Calendar))
	r.put("/calendar", "setCalendar", domain.SetUp, ifMatch, calendarETag).does("Replace holidays and deadlines",
		withBody(func(c call, b calendarInBody) (care.Calendar, error) {
			return a.setCalendar(c, into[care.Calendar](b))
		}))
	r.get("/calendar/booked", "listBooked", domain.SetUp).does("Who is expected on some days: askers, tasks with a time, fittings and courses",
		withParams(func(c call, q bookedQuery) ([]care.Booking, error) {
			var days []domain.Day
			for day := range strings.FieldsFuncSeq(q.Days, func(r rune) bool { return r == ',' }) {
				days = append(days, domain.Day(day))
			}
			list, err := a.taskIndex.Booked(c, c.by, days)
			return append([]care.Booking{}, list...), err
		}))
}

// setCalendar asks who is booked first, because the change calls their appointments off.
func (a careCalls) setCalendar(c call, next care.Calendar) (care.Calendar, error) {
	var booked []care.Booking
	if was, err := a.care.Calendar(c, c.by); err == nil && next.Check() == nil { // else SetCalendar says what is wrong
		if booked, err = a.taskIndex.BookedIfClosed(c, c.by, was, next); err != nil {
			return care.Calendar{}, err
		}
	}
	saved, err := a.care.SetCalendar(c, c.by, c.version, next)
	if err == nil {
		saved.Booked = booked
	}
	return saved, err
}

type bookedQuery struct {
	Days string `query:"days" maxLength:"4000" doc:"Such as 2026-12-30,2026-12-31"`
}

func (a careCalls) listTasks(c call, q tasksQuery) (page domain.Page[care.Due], err error) {
	query := care.TaskQuery{Whose: q.Whose, Late: q.Late != "", Kind: q.Kind, Cursor: q.Cursor, Limit: q.Limit}
	query.For = domain.UserID(q.For)
	if query.Within, err = daysOf(q.Within); err != nil {
		return page, err
	}
	return a.care.Tasks(c, c.by, query)
}

type tasksQuery struct {
	Whose  string `query:"whose" enum:"mine,unit,balai" doc:"Without it: mine"`
	Late   string `query:"late" enum:"true" doc:"Only what is overdue"`
	Within string `query:"within" pattern:"^[1-9][0-9]{0,2}$" patternDescription:"a number of days" doc:"Only what is due within so many days"`
	Kind   string `query:"kind" enum:"task,stage,consent,review,goal,feedback,double,aftercare,assessment,plan"`
	For    string `query:"for" pattern:"^([0-9a-f]{32})?$" patternDescription:"an id of 32 hex digits" doc:"Only the tasks of this user"`
	Paging
}

type taskInBody struct {
	What  string `json:"what"`
	Due   string `json:"due" doc:"2006-01-02"`
	At    string `json:"at,omitempty" doc:"Time of day at the balai, as 15:04"`
	Place string `json:"place,omitempty" doc:"Where it happens"`
	For   string `json:"for,omitempty" doc:"Id of the account that does it; without it: the lead of the case"`
}

type taskDoneInBody struct {
	Result string `json:"result,omitempty"`
	Visit  bool   `json:"visit,omitempty" doc:"The task was a visit: save the result as its note"`
	Danger string `json:"danger,omitempty" doc:"This is urgent: the kind of danger, such as other. It marks the person"`
}

type taskItemsQuery struct {
	Case    string `query:"case" pattern:"^([0-9a-f]{32})?$" patternDescription:"an id of 32 hex digits" doc:"Only what waits in this case, whoever is waited for"`
	Kind    string `query:"kind" maxLength:"100" doc:"Only tasks of this kind; secrecy: each case of a secret category that is in no confidentiality group"`
	Section string `query:"section" maxLength:"100" doc:"Only tasks of this section of GET /day"`
	Group   string `query:"group" maxLength:"100" doc:"Only the tasks of this folded row of GET /day; news: all notifications"`
	From    string `query:"from" maxLength:"32" doc:"Begin at the task with this key, if it still waits"`
	Cursor  string `query:"cursor" maxLength:"1000" doc:"next of the page before"`
	Limit   int    `query:"limit" minimum:"1" maximum:"200" default:"200"`
}

type calendarInBody struct {
	Holidays  []care.Holiday `json:"holidays"`
	Deadlines care.Deadlines `json:"deadlines"`
}
