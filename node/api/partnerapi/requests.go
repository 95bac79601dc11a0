package partnerapi

import (
	"net/http"

	"serasi/node/api/apigateway"
	"serasi/node/office/publicrequest"
	"serasi/node/referrals/partnerapp"
)

func (a api) requestRoutes() []apigateway.Route {
	const scope = partnerapp.Requests
	return []apigateway.Route{{
		Method: http.MethodPost, Path: "/requests", Scope: scope, Serve: taking(a.ask), Creates: true,
		Name: "handInRequest", Summary: "Pass on what somebody of the public asks for, under your own number", In: NewRequest{}, Out: Request{},
		Example: apigateway.Example{Body: `{"number":"{new}","need":"Tetangga saya tinggal sendiri dan tidak bisa berjalan.","age":"older","relation":"neighbour"}`},
	}, {
		Method: http.MethodGet, Path: "/requests/{id}", Scope: scope, Serve: a.getRequest,
		Name: "getRequest", Summary: "What the code of a request shows", Out: Request{},
		Example: apigateway.Example{Path: "/requests/{request}"},
	}, {
		Method: http.MethodPost, Path: "/requests/{id}/additions", Scope: scope, Serve: taking(a.addToRequest), Creates: true,
		Name: "addToRequest", Summary: "Add words to a request, eight times at most", In: RequestAddition{}, Out: Request{},
		Example: apigateway.Example{Path: "/requests/{request}/additions", Body: `{"number":"{new}","text":"Rumahnya di belakang pasar."}`},
	}, {
		Method: http.MethodPost, Path: "/requests/{id}/withdrawal", Scope: scope, Serve: a.withdrawRequest,
		Name: "withdrawRequest", Summary: "Take back a request; staff read that first", Out: Request{},
		Example: apigateway.Example{Path: "/requests/{request}/withdrawal"},
	}}
}

// A NewRequest is what somebody has asked for at the partner's counter.
type NewRequest struct {
	Number    string `json:"number" maxLength:"100" doc:"Your own, never used again"`
	Need      string `json:"need" maxLength:"1500" doc:"What happened, and what is needed"`
	Name      string `json:"name,omitempty" maxLength:"100" doc:"Of the person who needs help"`
	Age       string `json:"age,omitempty" enum:"child,adult,older"`
	Place     string `json:"place,omitempty" maxLength:"100" doc:"Where that person is"`
	Relation  string `json:"relation,omitempty" enum:"self,family,neighbour,volunteer" doc:"Who asks"`
	Asker     string `json:"asker,omitempty" maxLength:"50" doc:"Name of who asks"`
	Reach     string `json:"reach,omitempty" maxLength:"100" doc:"How to reach who asks"`
	Complaint bool   `json:"complaint,omitempty" doc:"It is a complaint about the balai"`
}

// A RequestAddition is more words.
type RequestAddition struct {
	Number string `json:"number,omitempty" doc:"Your own. Without it, the same words count once"`
	Text   string `json:"text" maxLength:"500"`
}

// A Request is what its code shows. It repeats nothing that was sent.
type Request struct {
	ID          string       `json:"id"`
	Reference   string       `json:"reference" doc:"What staff call it: P-4F2A91"`
	Code        string       `json:"code" doc:"For whoever asked: it opens the page /status of the balai. Keep it as you would a password"`
	Received    string       `json:"received" format:"date"`
	Additions   int          `json:"additions"`
	Withdrawn   bool         `json:"withdrawn"`
	PassedTo    string       `json:"passedTo,omitempty" doc:"Code of the balai that has it now"`
	Appointment *Appointment `json:"appointment,omitempty"`
	Messages    []Message    `json:"messages,omitempty" doc:"What staff wrote in the last 14 days"`
	Progress    *Progress    `json:"progress,omitempty" doc:"Only with the consent of the person"`
}

// An Appointment is at the balai, in its time.
type Appointment struct {
	Day  string `json:"day" format:"date"`
	Time string `json:"time,omitempty"`
}

func counterOf(c *apigateway.Call) publicrequest.Counter {
	const what = "request through a partner"
	p := c.Caller
	return publicrequest.Counter{Partner: p.Partner.Code, Name: p.Partner.Name, Reads: p.Read(what), Writes: p.Wrote(what)}
}

func (a api) tellRequest(c *apigateway.Call, id string, fresh bool, failed error) (apigateway.Response, error) {
	if failed != nil {
		return apigateway.Response{}, failed
	}
	st, err := a.Requests.FollowFor(c.Context(), counterOf(c), id)
	out := Request{
		ID: id, Reference: st.Number, Code: st.Code, Received: string(st.Received), Additions: st.Added, Withdrawn: st.Withdrawn,
		PassedTo: string(st.Balai), Progress: progressOf(st.Progress),
	}
	if st.Appointment.Day != "" {
		out.Appointment = &Appointment{string(st.Appointment.Day), st.Appointment.Time}
	}
	for _, m := range st.Replies {
		out.Messages = append(out.Messages, Message{FromBalai: true, At: m.At, Text: m.Text})
	}
	c.Told(out.Progress != nil)
	return handedIn(c, fresh, apigateway.Response{Body: out}), err
}

func (a api) ask(c *apigateway.Call, in NewRequest) (apigateway.Response, error) {
	fresh, err := a.Requests.AskFor(c.Context(), counterOf(c), in.Number, publicrequest.Submission{
		Complaint: in.Complaint, Need: in.Need, Age: in.Age, Name: in.Name, Place: in.Place, Relation: in.Relation, Asker: in.Asker, Reach: in.Reach,
	})
	return a.tellRequest(c, counterOf(c).IDOf(in.Number), fresh, err)
}

func (a api) getRequest(c *apigateway.Call) (apigateway.Response, error) {
	return a.tellRequest(c, c.PathValue("id"), false, nil)
}

func (a api) addToRequest(c *apigateway.Call, in RequestAddition) (apigateway.Response, error) {
	fresh, err := a.Requests.AddFor(c.Context(), counterOf(c), c.PathValue("id"), in.Number, in.Text)
	return a.tellRequest(c, c.PathValue("id"), fresh, err)
}

func (a api) withdrawRequest(c *apigateway.Call) (apigateway.Response, error) {
	return a.tellRequest(c, c.PathValue("id"), false, a.Requests.WithdrawFor(c.Context(), counterOf(c), c.PathValue("id")))
}
