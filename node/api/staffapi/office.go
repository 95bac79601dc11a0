package staffapi

import (
	"serasi/node/domain"
	"serasi/node/office/registers"
)

func (a reportCalls) officeRoutes() {
	r, office := a.chapter("office"), a.registers
	staffETag := etag(func(s registers.Staff) uint64 { return s.Version })
	staffURL := location(func(s registers.Staff) string { return "/staff/" + s.ID })
	r.get("/staff", "listStaff", domain.ReadReport).does("Who works at this balai, with their certificates",
		withParams(func(c call, q staffQuery) ([]registers.Staff, error) { return office.Staff(c, c.by, q.Gone != "") }))
	r.post("/staff", "addStaff", domain.WriteReport, created, staffETag, staffURL).does("Enter somebody who works here",
		passBody(office.AddStaff))
	r.get("/staff/{staff}", "getStaff", domain.ReadReport, staffETag, staffURL).does("One of them", passID(office.OneOfStaff))
	r.put("/staff/{staff}", "changeStaff", domain.WriteReport, ifMatch, staffETag, staffURL).does(
		"Change what is known of somebody; who leaves gets a last day", passIDVersionBody(office.ChangeStaff))

	complaintETag := etag(func(c registers.Complaint) uint64 { return c.Version })
	complaintURL := location(func(c registers.Complaint) string { return "/complaints/" + c.ID })
	r.get("/complaints", "listComplaints", domain.ReadReport).does("Complaints about this balai, newest first",
		withParams(func(c call, q complaintsQuery) (domain.Page[registers.Complaint], error) {
			return office.Complaints(c, c.by, q.Open != "", q.Cursor)
		}))
	r.post("/complaints", "complain", domain.Register, created, complaintETag, complaintURL).does("Record a complaint",
		passBody(office.Complain))
	r.get("/complaints/{complaint}", "getComplaint", domain.ReadReport, complaintETag, complaintURL).does("One of them, with its answer",
		passID(office.Complaint))
	r.put("/complaints/{complaint}/answer", "answerComplaint", domain.WriteReport, ifMatch, complaintETag, complaintURL).does(
		"Say what was answered; the time of the first answer stays",
		withBody(func(c call, b answerComplaintInBody) (registers.Complaint, error) {
			return office.AnswerComplaint(c, c.by, c.id(), c.version, b.Answer)
		}))
}

type staffQuery struct {
	Gone string `query:"gone" enum:"yes" doc:"Also those who have left"`
}

type complaintsQuery struct {
	Open   string `query:"open" enum:"yes" doc:"Only those without an answer"`
	Cursor string `query:"cursor" maxLength:"1000" doc:"next of the page before"`
}

type answerComplaintInBody struct {
	Answer string `json:"answer"`
}
