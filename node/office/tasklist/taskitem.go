package tasklist

import (
	"encoding/binary"
	"encoding/hex"
	"strconv"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/danger"
)

// The kinds of a TaskItem. The words stand in the catalogue of the pages as
// "errand.<kind>": add, never rename.
const (
	ToAnswer  = "answer"     // a handoff waits for our answer
	Answered  = "answered"   // the other balai has asked or reported, and the next step is ours
	Travels   = "travels"    // somebody is on the way
	Resting   = "resting"    // a case of one's own that nobody touched for long
	IsDue     = "due"        // a task, overdue or soon
	ToReview  = "review"     // something waits for a second pair of eyes
	HalfTyped = "half typed" // a draft

	NoWorker   = "no worker"   // a case that nobody looks after
	NoBed      = "bed"         // somebody who came to live here has no bed yet
	WorkerLeft = "worker left" // a case whose worker cannot work with it any more
	Ended      = "ended "      // an offer came to nothing and the person still waits; followed by its stage
	Serves     = "serves"      // a referral to us whose service is to begin, or to be reported
	Troubled   = "trouble"     // a handoff that this node could not carry out
	ToStop     = "stopped"     // the person has said "stop" to something that only people can end

	ToClass = "secrecy" // cases of a secret category that are in no secrecy group

	ToSign      = "sign"       // a referral or an answer waits for the signature of the head
	SentBack    = "sent back"  // what one prepared came back from the head
	Unfinished  = "unfinished" // a referral or an answer that one began to prepare
	ToApprove   = "plan"       // a service plan waits for its approval
	LetterWaits = "letter "    // a letter waits for its next step; followed by its state

	ToBring         = "partner letter"   // a letter to a partner is signed now, and has to be brought there
	PartnerSilent   = "partner silent"   // a partner has not answered in time
	PartnerAnswered = "partner answered" // the answer of a partner was not read yet
	ToHear          = "complaint"        // a complaint waits for an answer
	ToImport        = "import"           // a table waits for whoever brought it

	ToAnswerAround = "around"          // another balai asks for a place, without a name
	AnsweredAround = "around answered" // another balai answered such a question of one's own

	ToJudge       = "judge"    // an emergency waits for its review
	ToAnswerAsked = "asked"    // a person asked something of their data
	ToConfirm     = "confirm"  // an erasure waits for its second person
	ToTell        = "tell"     // a breach of data must be told
	ToSecond      = "second"   // an act of an admin IT waits for its second person
	Seconded      = "seconded" // what one asked for is confirmed and may be done
	ToSetUp       = "account"  // a colleague cannot sign in before the account is set up
	Overdue       = "overdue " // a duty of data protection has passed its deadline; followed by its kind
	ToKnow        = "notice "  // followed by the kind of a Notice
)

// A TaskItem is one thing that waits for somebody, for the page of the day.
type TaskItem struct {
	Kind    string                        `json:"kind" doc:"safety, danger, danger comes, danger unheard, danger unattended, danger review, missed contact, incident, answer, cancel request, answered, travels, resting, due, review, half typed, no worker, worker left, bed, ended and the stage, serves, trouble, stopped, left over, death close, death tell, journey, bed ahead, journey out, journey in, handover, reconcile, telephone, secrecy, sign, sent back, unfinished, plan, month, letter and its state, partner letter, partner silent, partner answered, complaint, import, around, around answered, device and what it needs, course result, site check, judge, asked, basis, correct, erasure close, confirm, tell, second, seconded, account, restore, suspended, overdue and its kind, or notice and its kind"`
	Words   string                        `json:"words,omitempty" doc:"More about it, as somebody wrote it"`
	Reason  string                        `json:"reason,omitempty" doc:"Coded reason of an offer that came to nothing"`
	Case    domain.CaseID                 `json:"case,omitempty" doc:"Where it leads, if it is about a case"`
	Number  string                        `json:"number,omitempty" doc:"Of the case"`
	Name    string                        `json:"name,omitempty" doc:"Of the person, as you may see it"`
	Age     string                        `json:"age,omitempty" doc:"Of the person, if you may read the case: 34, 9-11"`
	Handoff domain.HandoffID              `json:"handoff,omitempty" doc:"Where it leads, if it is about a handoff"`
	Balai   domain.BalaiCode              `json:"balai,omitempty" doc:"The other end"`
	Path    string                        `json:"path,omitempty" doc:"The page it leads to, if elsewhere"`
	Due     time.Time                     `json:"due,omitzero" doc:"Deadline"`
	At      time.Time                     `json:"at,omitzero" doc:"When a task is to happen, if it has a time of day"`
	Where   string                        `json:"where,omitempty" doc:"Where a task is to happen"`
	Stage   domain.Stage                  `json:"stage,omitempty" doc:"The stage that is to be finished"`
	Doubt   bool                          `json:"doubt,omitempty" doc:"Its words may tell of a danger, so somebody checks it on the day on which they came"`
	Version uint64                        `json:"version,omitempty" doc:"Of a case without a worker, unless it is secret"`
	Unit    string                        `json:"unit,omitempty" doc:"Of such a case"`
	Since   time.Time                     `json:"since,omitzero" doc:"Since when it waits"`
	Urgency domain.Urgency                `json:"urgency,omitempty" doc:"24h or 3d, if it is urgent"`
	Groups  []domain.ConfidentialityGroup `json:"groups,omitempty" doc:"Secrecy groups that somebody has to decide about"`
	Users   []domain.UserID               `json:"users,omitempty" doc:"Who is waited for, in the list of one case; who missed a contact"`
	Roles   []domain.Role                 `json:"roles,omitempty" doc:"Or whoever has one of these roles"`
	Count   int                           `json:"count,omitempty" doc:"How many cases it is about, if it is about several: ask for this kind to have each"`
	Secret  bool                          `json:"secret,omitempty" doc:"It needs a grant that you do not have: only that it waits is told, and the initials to whoever can give the case a worker"`

	Departed time.Time     `json:"departed,omitzero" doc:"Since when the person is on the way here"`
	NeedsBed bool          `json:"needsBed,omitempty" doc:"The offer of another balai asks for a bed here"`
	Dangers  []danger.Kind `json:"dangers,omitempty" doc:"What is feared for the person"`
	AtRisk   bool          `json:"atRisk,omitempty" doc:"The person has a risk mark that you may see; not set in the list of one case"`
	Missed   bool          `json:"missed,omitempty" doc:"It is an overdue visit or written task for such a person"`

	Act string `json:"act,omitempty" doc:"With sign and answered: the step of the handoff that is due, such as accept or answer"`

	Key         string `json:"key,omitempty" doc:"Identifies the task while it waits"`
	Form        string `json:"form,omitempty" doc:"The page whose form ends the task; with acknowledge, the page that it is about"`
	Acknowledge bool   `json:"acknowledge,omitempty" doc:"A phone call or reading ends it: say so with acknowledgeErrand"`
}

// A TaskQuery asks for a page of what waits for somebody.
type TaskQuery struct {
	Case    domain.CaseID // what waits in this case, whoever is waited for
	Kind    string        // only tasks of this kind; those that are told as one stand each for itself
	Section string        // only tasks of this section of the Day
	Group   string        // only the tasks of this DayRow.Group, or the news for GroupNews
	From    string        // begin at the task with this key, if it still waits
	Cursor  string        // Next of the page before
	Limit   int           // 1 to 200; 0: 200
}

// TaskItems are a page of what waits for somebody, the most urgent first.
type TaskItems struct {
	Items   []TaskItem `json:"items"`
	Next    string     `json:"next,omitempty" doc:"Cursor of the next page"`
	Total   int        `json:"total,omitempty" doc:"How many all pages have together"`
	More    int        `json:"more,omitempty" doc:"How many wait after this page"`
	Partial bool       `json:"partial,omitempty" doc:"A part of what is stored could not be read"`
}

// Place is where t stands among others, as text that sorts: by its tier, then by harm,
// then by deadline, those without one last, and what waits longest first.
func (t TaskItem) Place() string { return string(t.appendPlace(nil)) }

func (t *TaskItem) appendPlace(to []byte) []byte {
	due := t.Due.Unix()
	if t.Due.IsZero() {
		due = 1 << 40
	} else if !t.At.IsZero() {
		due = t.At.Unix()
	}
	rank := strconv.Itoa(int(t.tier())) + strconv.Itoa(int(t.harm()-HarmSafety))
	var times [16]byte
	binary.BigEndian.PutUint64(times[:], uint64(max(due, 0)))
	binary.BigEndian.PutUint64(times[8:], uint64(max(t.Since.Unix(), 0)))
	return hex.AppendEncode(append(to, rank...), times[:])
}

// harm is that of the kind, but somebody on the road is in the care of neither balai.
func (t *TaskItem) harm() Harm {
	if !t.Departed.IsZero() {
		return HarmSafety
	}
	return KindOf(t.Kind).Harm
}

// A tier is the first thing by which tasks are sorted.
type tier int

const (
	tierAlarm tier = iota
	tierMissedContact
	tierEmergency // somebody needs help today, which no paperwork may push down
	tierRiskCare  // safety and contacts of a person at risk
	tierRiskPaperwork
	tierUrgent
	tierOrdinary
)

func (t *TaskItem) tier() tier {
	switch {
	case t.isAlarm():
		return tierAlarm
	case t.Missed:
		return tierMissedContact
	case t.Urgency == domain.Within24h:
		return tierEmergency
	case t.AtRisk && (t.isContact() || t.Urgency != "" || !t.At.IsZero() || KindOf(t.Kind).Harm == HarmSafety):
		return tierRiskCare
	case t.AtRisk:
		return tierRiskPaperwork
	case t.Urgency == domain.Within3d, t.Doubt:
		return tierUrgent
	}
	return tierOrdinary
}
