package staffapi

import (
	"serasi/node/domain"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
)

// DayCalls returns the calls about a user's task list.
func DayCalls(taskIndex *tasklist.Index) Calls {
	return func(a *API) { dayCalls{a, taskIndex}.dayRoutes() }
}

type dayCalls struct {
	*API
	taskIndex *tasklist.Index
}

func (a dayCalls) dayRoutes() {
	r := a.chapter("cases")
	r.get("/day", "getDay", noRight).does("Your first page: what waits in sections, the schedule of today, and notifications",
		passActor(a.taskIndex.Day))
	r.post("/errands/{id}/acknowledge", "acknowledgeErrand", noRight).does(
		"Take a task off your own list after reading it or making its phone call; id is its key", passIDNoContent(a.taskIndex.Acknowledge))
	r.get("/expiries", "listExpiries", domain.ReadStatus).does("What ends on a date and is yours to renew, the earliest first",
		passActor(a.taskIndex.Expiries))
	r.get("/arrivals", "listArrivals", access.Assist).does(
		"Who has come from another balai, and still needs a bed (admit) or the comparison of their travel sheet (checkReturn)",
		withParams(func(c call, q arrivalsQuery) (tasklist.Arrivals, error) {
			return a.taskIndex.Arrivals(c, c.by, string(q.Group))
		}))
	r.get("/worklist", "getWorklist", domain.Find).does("Open cases, the most urgent first, and how many each filter shows",
		withParams(func(c call, q worklistQuery) (tasklist.Worklist, error) {
			return a.taskIndex.Worklist(c, c.by, into[tasklist.WorklistQuery](q))
		}))
}

type arrivalsQuery struct {
	Group hexID `query:"group" doc:"Only the people of this collective referral"`
}

type worklistQuery struct {
	Filter string `query:"filter" enum:"all,mine,danger,urgent,unassigned,late,offered,resident,children,elderly"`
	Cursor string `query:"cursor" maxLength:"1000" doc:"next of the page before"`
}
