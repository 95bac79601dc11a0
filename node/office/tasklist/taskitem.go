package tasklist

import (
	"encoding/binary"
	"encoding/hex"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/todo"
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

	ToClass = "secrecy" // cases of a secret category that are in no secrecy group

	ToSign      = "sign"       // a referral or an answer waits for the signature of the head
	SentBack    = "sent back"  // what one prepared came back from the head
	Unfinished  = "unfinished" // a referral or an answer that one began to prepare
	ToApprove   = "plan"       // a service plan waits for its approval
	LetterWaits = "letter "    // a letter waits for its next step; followed by its state

	ToBring         = "partner letter"   // a letter to a partner is signed now, and has to be brought there
	PartnerSilent   = "partner silent"   // a partner has not answered in time
	PartnerAnswered = "partner answered" // the answer of a partner was not read yet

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
	Items   []todo.TaskItem `json:"items"`
	Next    string          `json:"next,omitempty" doc:"Cursor of the next page"`
	Total   int             `json:"total,omitempty" doc:"How many all pages have together"`
	More    int             `json:"more,omitempty" doc:"How many wait after this page"`
	Partial bool            `json:"partial,omitempty" doc:"A part of what is stored could not be read"`
}

// Place is where t stands among others, as text that sorts: by its tier, then by harm,
// then by deadline, those without one last, and what waits longest first.
func Place(t todo.TaskItem) string { return string(appendPlace(&t, nil)) }

func appendPlace(t *todo.TaskItem, to []byte) []byte {
	due := t.Due.Unix()
	if t.Due.IsZero() {
		due = 1 << 40
	} else if !t.At.IsZero() {
		due = t.At.Unix()
	}
	rank := strconv.Itoa(int(tierOf(t))) + strconv.Itoa(int(harmOf(t)-todo.HarmSafety))
	var times [16]byte
	binary.BigEndian.PutUint64(times[:], uint64(max(due, 0)))
	binary.BigEndian.PutUint64(times[8:], uint64(max(t.Since.Unix(), 0)))
	return hex.AppendEncode(append(to, rank...), times[:])
}

// harmOf is that of the kind, but somebody on the road is in the care of neither balai.
func harmOf(t *todo.TaskItem) todo.Harm {
	if !t.Departed.IsZero() {
		return todo.HarmSafety
	}
	return kindOf(t).Harm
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

func tierOf(t *todo.TaskItem) tier {
	switch {
	case isAlarm(t):
		return tierAlarm
	case t.Missed:
		return tierMissedContact
	case t.Urgency == domain.Within24h:
		return tierEmergency
	case t.AtRisk && (isContact(t) || t.Urgency != "" || !t.At.IsZero() || kindOf(t).Harm == todo.HarmSafety):
		return tierRiskCare
	case t.AtRisk:
		return tierRiskPaperwork
	case t.Urgency == domain.Within3d, t.Doubt:
		return tierUrgent
	}
	return tierOrdinary
}
