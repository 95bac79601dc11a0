// Package paths has the addresses of the pages that other areas link to.
package paths

import (
	"net/url"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// Pages of the staff.
const (
	AssignCases   = "/kasus/tugaskan" // takes the cases that were ticked in a list
	Answers       = "/tanya-balai"    // questions to all balai
	Assisted      = "/dampingan"
	Certificate   = "/sertifikat"
	ClusterHealth = "/pantau"
	Dispatch      = "/ekspedisi"
	FieldVisit    = "/lapangan"
	Flows         = "/arus" // the handoffs between all balai
	Circulars     = "/edaran"
	Inbox         = "/kotak"
	Notices       = "/telusur" // the board of tracing notices
	Questions     = "/pertanyaan"
	BalaiInbox    = Inbox + "?pintu=balai" // what other balai have sent
	Requests      = "/permintaan"
	OpenHandoffs  = "/antrean/rujukan"
	SentList      = "/direktori/keluar"
)

// Pages for asking from home, at the public port.
const (
	Ask      = "/minta"
	Complain = "/adu"
	Status   = "/status"
)

// TasksPlace is where a case lists its tasks.
const TasksPlace = "rencana#tugas"

// ConsentPlace is where the consents of a case are listed.
const ConsentPlace = "privasi#persetujuan"

// LaterPart names the part of the page that holds what can wait. Asked for by itself, it lists all tasks.
const LaterPart = "nanti"

// Case is the address of a page under a case.
func Case(id domain.CaseID, rest string) string {
	if rest == "" {
		return "/kasus/" + string(id)
	}
	return "/kasus/" + string(id) + "/" + rest
}

// Danger is the page of a mark for those who do not read the case.
func Danger(id domain.CaseID) string { return "/bahaya/" + string(id) }

// Brief is the page of a person for a profession that reads no files.
func Brief(id domain.CaseID) string { return Assisted + "/" + string(id) }

func Goal(file care.File, g care.Goal) string {
	return Case(file.Case.ID, "rencana/tujuan/"+string(g.ID))
}

// Card is "" for a case that the visitor may not open.
func Card(c domain.Card) string {
	if c.Shut {
		return ""
	}
	return "/kasus/" + string(c.ID)
}

// OwnIncident is the form of an incident for a profession that reads no files.
func OwnIncident(id domain.CaseID) string { return Brief(id) + "/kejadian" }

func Letter(id letter.ID) string { return "/surat/" + string(id) }

// WithQuery adds q to path, unless it is empty.
func WithQuery(path string, q url.Values) string {
	if len(q) == 0 {
		return path
	}
	return path + "?" + q.Encode()
}

// Local returns path if it leads to a page of ours, else "/".
func Local(path string) string {
	u, err := url.Parse(path)
	if err != nil || u.Host != "" || u.Scheme != "" || !strings.HasPrefix(path, "/") || strings.HasPrefix(path, "//") || strings.ContainsAny(path, "\\\r\n") {
		return "/"
	}
	return path
}
