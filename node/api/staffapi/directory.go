package staffapi

import (
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
)

// DirectoryCalls returns the calls about the directory of balai.
func DirectoryCalls(directory *directory.Directory) Calls {
	return func(a *API) {
		calls := directoryCalls{a, directory}
		calls.directoryRoutes()
		calls.siteCheckRoutes()
	}
}

type directoryCalls struct {
	*API
	directory *directory.Directory
}

func (a directoryCalls) directoryRoutes() {
	r, dir := a.chapter("directory"), a.directory
	profileETag := etag(func(p directory.Profile) uint64 { return p.Version })
	r.get("/directory", "directory", access.ReadDirectory).does("All balai, with what they say of themselves; places are as of placesAt",
		withParams(a.listBalai))
	r.get("/directory/own", "ownProfile", domain.ReadStatus, forRoot, profileETag).does("What this balai says of itself",
		passActor(dir.Profile))
	r.get("/vacancies", "getVacancies", domain.Find).does("Free beds here, without those that are promised", passActor(dir.Vacancies))
	r.put("/directory/own", "setOwnProfile", domain.SetUp, forRoot, ifMatch, profileETag).does(
		"Say it anew; the others hear of it by themselves",
		withBody(func(c call, b directory.Profile) (directory.Profile, error) {
			return dir.SetProfile(c, c.by, c.version, b)
		}))
	r.put("/directory/own/identity", "identifyBalai", domain.SetUp, forRoot).does(
		"Say which of the ministry's units this balai is, or give a new name; the rest of the profile stays",
		withBody(func(c call, b directory.BalaiIdentity) (directory.Profile, error) { return dir.Identify(c, c.by, b) }))
	r.get("/cases/{id}/advice", "advice", domain.PrepareOffer).does(
		"Where a case could go, best first, with the reasons, and what the letter may begin with", passID(dir.Suggest))

	r.post("/cases/{id}/inquiries", "askAround", domain.PrepareOffer, created).does("Ask several balai for a place, without saying for whom",
		withBody(func(c call, b askAroundInBody) (directory.Inquiry, error) {
			return dir.AskAround(c, c.by, c.caseID(), b.To)
		}))
	r.get("/cases/{id}/inquiries", "listInquiries", domain.ReadCase).does("What was asked about a case without a name, and the answers",
		passID(dir.Inquiries))
	r.get("/inquiries", "listHeard", domain.PrepareAnswer).does("What other balai ask, those without an answer first", passActor(dir.Heard))
	r.put("/inquiries/{inquiry}/answer", "answerInquiry", domain.PrepareAnswer).does("Say whether there is a place; a yes holds it for a time",
		withBody(func(c call, b answerInquiryInBody) (directory.HeardInquiry, error) {
			return dir.AnswerInquiry(c, c.by, c.id(), into[directory.PlaceAnswer](b))
		}))
}

func (a directoryCalls) listBalai(c call, q directoryQuery) (list []listedBalai, err error) {
	all, err := a.directory.All(c, c.by)
	for _, b := range all {
		if !b.Matches(q.Q) {
			continue
		}
		var former []formerName
		for _, u := range b.Former {
			former = append(former, formerName{u.Name, u.Short, u.Location, u.Region, directory.LastUnitDay, u.Merged()})
		}
		list = append(list, listedBalai{b.Profile, b.Location, b.Connected, b.Described, former, b.Gone, b.Outage})
	}
	return list, err
}

type directoryQuery struct {
	Q string `query:"q" maxLength:"100" doc:"Words of its name now or before, abbreviation, code or place, or of what it offers"`
}

type listedBalai struct {
	Profile   directory.Profile `json:"profile"`
	Location  string            `json:"location,omitempty"`
	Connected bool              `json:"connected" doc:"It has a node"`
	Described bool              `json:"described" doc:"It has said what it does"`
	Former    []formerName      `json:"former,omitempty" doc:"What it was called before, and what was merged into it"`
	Gone      bool              `json:"gone,omitempty" doc:"It was merged, and into which balai is not known"`
	Outage    referral.Outage   `json:"outage,omitzero" doc:"Why an offer would not be delivered now"`
}

type formerName struct {
	Name     string `json:"name"`
	Short    string `json:"short"`
	Location string `json:"location"`
	Region   string `json:"region"`
	Until    string `json:"until" doc:"Last day of the name"`
	Merged   bool   `json:"merged,omitempty" doc:"It was a balai of its own"`
}

type askAroundInBody struct {
	To []domain.BalaiCode `json:"to" doc:"Codes of the balai to ask, at most 8"`
}

type answerInquiryInBody struct {
	Answer string `json:"answer" doc:"place, waiting list or no"`
	From   string `json:"from,omitempty" doc:"Day from which there is a place: 2006-01-02"`
	Text   string `json:"text,omitempty" doc:"Conditions, or advice"`
	Hours  int    `json:"hours,omitempty" doc:"For how long a yes holds the place: 1 to 336; left out: 48"`
}
