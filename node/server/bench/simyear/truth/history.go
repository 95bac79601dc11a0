// Package truth describes what happened in a simulated year, and counts the figures that reports must show for it.
//
// It knows nothing of cases, records or corrections. It imports only the standard library, so that it cannot share a
// fault with the code that it checks.
package truth

// A History is all that happened at some balai. Lives go on after its period.
type History struct {
	Period    // the balai import their registers on its first day
	Balai     []*Balai
	People    []*Person
	Transfers []*Transfer
	Holidays  map[string]bool // by Day.String
}

// A Person is an invented client, or a family or community that is served as one.
type Person struct {
	Name, Sex    string
	Born         Day
	NIK          string
	NIKSince     Day // the birth, the day on which the civil registry issued it, or Never
	Regency      Regency
	Village      string
	Cluster      string
	Category     string // PPKS code
	Disabilities []string
	Members      int        // of a family or community
	Episodes     []*Episode // oldest first
	Erased       Day        // 0: never. It changes no figure
}

// A Regency is a kabupaten or kota.
type Regency struct{ Code, Name string }

// The PPKS categories that reports treat differently from the others.
const (
	ConfidentialCategory = "17"
	FamilyCategory       = "25"
	CommunityCategory    = "26"
)

// AgeOn returns the completed years of p on a day.
func (p *Person) AgeOn(d Day) int {
	born, then := p.Born.At(0), d.At(0)
	years := then.Year() - born.Year()
	if born.AddDate(years, 0, 0).After(then) {
		years--
	}
	return years
}

// An Arrival is how an episode began.
type Arrival int

// The ways to arrive.
const (
	InRegister Arrival = iota // before the history began
	FirstTime
	Readmitted
	ByTransfer
)

// An Exit is why an episode ended, in the words of form F10.
type Exit string

// The reasons to leave.
const (
	GoalReached Exit = "tujuan tercapai"
	Reunified   Exit = "reunifikasi"
	Withdrew    Exit = "mengundurkan diri"
	Absconded   Exit = "meninggalkan balai tanpa izin"
	Died        Exit = "meninggal dunia"
	MovedHouse  Exit = "pindah alamat"
	Transferred Exit = "dirujuk"
	Settled     Exit = "selesai di tempat" // helped on the spot, and never a beneficiary
)

// HasAftercare reports whether the balai visits somebody who left so, after three and after six months.
func (e Exit) HasAftercare() bool {
	return e == GoalReached || e == Reunified || e == Withdrew || e == MovedHouse
}

// An Episode is an unbroken time in which one balai looks after a person.
type Episode struct {
	Person        *Person
	Balai         *Balai
	Worker        int // from 0
	Arrival       Arrival
	Source        string
	Came          Day // the first contact
	ResponseHours int // from then to the rapid assessment; 0 if there was none
	Admitted      Day // a beneficiary from this day, or Never
	Left          Day // or Never
	Exit          Exit
	OnPaper       bool // referred by a letter, to a place that has no node
	Resident      bool
	Ward          string // of a resident: the dormitories for that sex and age
	Bed           int    // its number among the beds of the ward
	Events        []Event
	Device        *Device
	Training      *Training
}

// An EventKind is something that takes one day.
type EventKind int

// The kinds of event.
const (
	Service    EventKind = iota
	Assessment           // the first comprehensive one
	Reassessment
	Conference
	PlanApproval
	Illness
	Violence
	NIKRecording
	NIKIssue
	ProgrammeProposal
	ProgrammeGrant
	AftercareVisit
	LateConsent // of a client from the register, or of one who has come of age
)

// FamilyTracing is the activity that the report also counts by itself.
const FamilyTracing = "penelusuran keluarga"

// An Event happened to a person at the balai of its episode.
type Event struct {
	Kind EventKind
	Day  Day

	Component, Activity, Base string // of a service
	Item                      string // of a service that hands something over
	Amount                    int    // of the item; 0 if nobody counted
	Rupiah                    int64  // the value of all of it
	MistypedRupiah            int64  // what the office believes until CorrectedOn
	CorrectedOn               Day
	InBatch                   bool // of a service: it is entered for many people at once
	ForgottenUntil            Day  // of a service: nobody tells the office of it before this day
	Score                     int  // of an assessment: social functioning
	AfterMonths               int  // of an aftercare visit
}

// A Device is an assistive device for one person.
type Device struct{ Asked, Made, Delivered Day }

// A Training is a vocational course that a person completes.
type Training struct {
	Began, Passed Day
	Employed      Day // or Never
	OwnBusiness   bool
}

// An Outcome is how a transfer ended.
type Outcome int

// The outcomes of a transfer.
const (
	Arrived   Outcome = iota + 1
	Cancelled         // after it was accepted
	Declined
	Withdrawn // before an answer
)

// A Transfer is an offer of a person to another balai.
type Transfer struct {
	From                     *Episode
	To                       *Balai
	Next                     *Episode // if the person arrived
	Field                    string
	Offered, Answered, Ended Day
	Waitlisted               Day // 0, or the day of a first answer before Answered
	Outcome                  Outcome
}

// Fields are the ministry's four fields of work (bidang).
var Fields = []string{"rehabilitasi", "jaminan", "pemberdayaan", "kemiskinan"}

// A Balai is one centre, with all that happened there.
type Balai struct {
	Code       string
	Workers    int
	Beds       map[string]int // by ward
	Episodes   []*Episode
	Staff      []Employee
	Partners   []Partner
	Complaints []Complaint
	Trips      []Trip
	Visitors   []Visitor
	Requests   []Request
	Breaches   []Day
	Referrals  []PartnerReferral
	NewHouse   NewHouse

	OwnQuestion Day // when it adds a question to the comprehensive assessment, or Never

	Careless     bool // it has no units, and fills in no optional field
	ReviewsPlans bool
}

// An Employee works at a balai from one day to another, both included.
type Employee struct {
	Name, Profession string
	From, Until      Day
	CertifiedUntil   Day // 0 without a certificate
}

// A Partner is a welfare institution (LKS) or a hospital that has an agreement with the balai.
type Partner struct {
	Name            string
	Institution     bool
	AccreditedUntil Day // 0 without accreditation
	From, Until     Day

	Entered, Accredited Day // 0: before the year
}

// A PartnerReferral goes to a partner, or comes from one.
type PartnerReferral struct {
	Outgoing, Accepted bool
	Sent, Answered     Day
}

// A NewHouse is a dormitory that opens during the year.
type NewHouse struct {
	Opened Day
	Beds   int
}

// A Complaint is answered so many hours after it came.
type Complaint struct {
	Came, Answered Day
	Hours          int
}

// A Trip is one day of outreach.
type Trip struct {
	Day Day
	Met int
}

// A Visitor comes to the counter.
type Visitor struct {
	Day    Day
	Field  string
	End    string // informed, served, referred, registered or left
	Rating int    // 1 to 4, or 0
}

// A Request comes by phone, and is answered on the same day.
type Request struct {
	Day   Day
	Field string
}
