package staffapi

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

type stayRecord = care.Record[care.Stay]

func (a careCalls) stayRoutes() {
	r, records := a.chapter("places"), a.care
	stayETag := recordETag[care.Stay]()
	r.get("/cases/{id}/stays", "getStays", domain.ReadCase, etag(currentStayVersion)).does(
		"Where a person lived and lives; the ETag is that of the stay under way", a.carePart(care.PartStay))
	r.post("/cases/{id}/stays", "admit", domain.AddToCase, created, stayETag).does("Give a person a bed", passIDBody(records.Admit))
	r.post("/cases/{id}/stays/move", "moveBed", domain.AddToCase, ifMatch, stayETag).does("Another bed from a day on",
		passIDVersionBody(records.MoveBed))
	r.post("/cases/{id}/stays/away", "goAway", domain.AddToCase, ifMatch, stayETag).does(
		"Elsewhere for a while, as in a hospital; the bed is kept",
		withBody(func(c call, b awayInBody) (stayRecord, error) {
			away := care.Absence{Kind: b.Kind, Where: b.Where, From: domain.Day(b.From), LeftAt: b.At}
			return records.GoAway(c, c.by, c.caseID(), c.version, away, b.SureOfTime)
		}))
	r.post("/cases/{id}/stays/back", "comeBack", domain.AddToCase, ifMatch, stayETag).does("Back again",
		withBody(func(c call, b backInBody) (stayRecord, error) {
			return records.ComeBackAt(c, c.by, c.caseID(), c.version, domain.Day(b.Day), b.At)
		}))
	r.post("/cases/{id}/stays/leave", "leave", domain.AddToCase, ifMatch, stayETag).does("The stay ends; an absence goes on until comeBack",
		withBody(func(c call, b leaveInBody) (stayRecord, error) {
			return records.Leave(c, c.by, c.caseID(), c.version, domain.Day(b.Day), b.Left)
		}))

	houseETag := etag(func(h care.Dormitory) uint64 { return h.Version })
	putHouse := withBody(func(c call, b housePlan) (care.Dormitory, error) {
		dormitory := into[care.Dormitory](b)
		dormitory.ID = c.row() // a new house has neither id nor version
		return records.PutDormitory(c, c.by, c.version, dormitory)
	})
	r.get("/houses", "listHouses", domain.Find).does("Houses, beds, who has them, and who may need one",
		passActor(records.BoardAndUnhoused))
	r.post("/houses", "addHouse", domain.SetUp, created, houseETag).does("Add a house with its beds", putHouse)
	r.put("/houses/{row}", "editHouse", domain.SetUp, ifMatch, houseETag).does(
		"Change a house; beds without an id are new, beds left out are gone", putHouse)
}

func currentStayVersion(f care.File) uint64 {
	stay, _ := care.CurrentStay(f.Care.Stays, f.Here)
	return stay.Version
}

// housePlan is what a caller may write of a house.
type housePlan struct {
	Site   string     `json:"site,omitempty"`
	Name   string     `json:"name"`
	Sex    string     `json:"sex,omitempty" doc:"L or P; without it: both"`
	AgeMin int        `json:"ageMin,omitempty"`
	AgeMax int        `json:"ageMax,omitempty"`
	Beds   []care.Bed `json:"beds"`
}

type awayInBody struct {
	Kind  string `json:"kind" doc:"rumah sakit, izin, tanpa izin or lainnya"`
	Where string `json:"where,omitempty"`
	From  string `json:"from" doc:"2006-01-02"`

	At time.Time `json:"at,omitzero" doc:"The time on that day; without it: now if the day is today"`

	SureOfTime bool `json:"sureOfTime,omitempty" doc:"Confirms a beginning before the last return, which is otherwise refused"`
}

type backInBody struct {
	Day string `json:"day" doc:"2006-01-02"`

	At time.Time `json:"at,omitzero" doc:"The time on that day; without it: now if the day is today"`
}

type leaveInBody struct {
	Day  string `json:"day" doc:"2006-01-02"`
	Left string `json:"left" doc:"selesai, pindah balai, keluarga, tanpa izin, meninggal or lainnya"`
}
