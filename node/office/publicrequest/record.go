package publicrequest

import (
	"cmp"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// storedCard is a row of table.RequestCards.
type storedCard struct {
	Card
	CodeHash string `json:"codeHash,omitempty"`
	Ref      ID     `json:"ref,omitempty"`      // its ID at the balai From
	First    ID     `json:"first,omitempty"`    // and at the balai that the asker wrote to, if that is yet another
	Changes  int    `json:"changes,omitempty"`  // made by the asker
	Crowded  bool   `json:"crowded,omitempty"`  // its network had sent several, so only staff book for it
	Counted  bool   `json:"counted,omitempty"`  // in the monthly report
	Unnamed  bool   `json:"unnamed,omitempty"`  // the asker does not know that this balai has it
	HidesTo  bool   `json:"hidesTo,omitempty"`  // nor that the balai To has it
	Deleting bool   `json:"deleting,omitempty"` // only its key remains to be shredded

	// What the code shows of the asker's own acts is here, so that an erasure does not change it.
	Additions int         `json:"additions,omitempty"`
	NoContact bool        `json:"noContact,omitempty"`
	ComesTo   Appointment `json:"comesTo,omitzero"`
	Prints    []string    `json:"prints,omitempty"` // of the messages of a Counter

	Sender      sender    `json:"sender,omitzero"`       // kept until the answer, and for spam
	Unread      bool      `json:"unread,omitempty"`      // the asker added words since the last step of staff
	Invited     bool      `json:"invited,omitempty"`     // staff wrote back, so all appointments are open to it
	MeetsOfCase bool      `json:"meetsOfCase,omitempty"` // staff gave the appointment under a consent
	Delivered   time.Time `json:"delivered,omitzero"`    // since when the balai To owes an answer

	AnsweredThere time.Time          `json:"answeredThere,omitzero"` // when another balai first answered; never cleared
	TakenFrom     domain.BalaiCode   `json:"takenFrom,omitempty"`    // had it until it became a case here; the code still shows its news
	PassedTo      []domain.BalaiCode `json:"passedTo,omitempty"`     // all that were sent its words
	QuietRecall   bool               `json:"quietRecall,omitempty"`  // the asker must not notice that the balai From took it back

	Introduced bool   `json:"introduced,omitempty"` // its case knows who asked
	Holder     string `json:"holder,omitempty"`     // how consents name the holder, if they stood around the person before they got this code
	Replaced   bool   `json:"replaced,omitempty"`   // the holder got a new code, so this one shows nothing of the case

	ForLead bool        `json:"forLead,omitempty"` // finished with a known case, and waits only so that its lead reads it
	Erased  bool        `json:"erased,omitempty"`  // it had a case that is gone; never cleared
	AddedAt []time.Time `json:"addedAt,omitempty"` // of the additions, so that merge knows them after an erasure
}

var requestCardsTable = stored.Table[storedCard]{Name: table.RequestCards}

// askerPart is what the asker has said. It follows a request to another balai.
type askerPart struct {
	Said  Submission  `json:"said"`
	Added []DatedText `json:"added,omitempty"`
}

// content is a row of table.PublicRequests. An erasure of its case destroys it.
type content struct {
	askerPart
	Replies []DatedText       `json:"replies,omitempty"`
	Agreed  caseload.Progress `json:"agreed,omitzero"` // an outcome without a case, which the asker may hear
	Heard   News              `json:"heard,omitzero"`  // from the balai To
	HeardAt time.Time         `json:"heardAt,omitzero"`

	SaidUnfiled bool `json:"saidUnfiled,omitempty"` // its case existed before, and has no note of it yet

	// These count from the end of Added.
	Unfiled    int `json:"unfiled,omitempty"`    // not copied into a case
	Unanswered int `json:"unanswered,omitempty"` // not answered by another balai
}

var publicRequestsTable = stored.Table[content]{Name: table.PublicRequests}

// A record is a request inside one transaction.
type record struct {
	storedCard
	content
	tx domain.Tx
}

var errNoRequest = domain.NotFound.Because("there is no such request")

func load(tx domain.Tx, id ID) (*record, error) {
	r := &record{tx: tx}
	if !domain.IsID(string(id)) {
		return nil, errNoRequest
	}
	if found, err := requestCardsTable.Get(tx, domain.NodeOwner, id, &r.storedCard); !found || err != nil || r.Deleting {
		return nil, cmp.Or(err, errNoRequest)
	}
	if found, err := publicRequestsTable.Get(tx, id, id, &r.content); err != nil || r.Case == "" {
		if !found { // erased by its name
			r.Said.Need = hiddenNeed
		}
		return r, err
	}
	if gone, err := caseIsGone(tx, r.Case); !gone {
		return r, err
	}
	r.forgetCase()
	return r, nil
}

// forgetCase makes r a plain request again, so that staff can answer new words and no audit line gives
// the erased case a key. An import that is undone removes a case but leaves the content of its requests.
// The front desk must not read the part of it that was in the case.
func (r *record) forgetCase() {
	r.Case, r.Outcome, r.Erased = "", "", true
	if !r.SaidUnfiled {
		added := r.unfiledAdditions()
		r.content = content{askerPart: askerPart{Submission{Need: hiddenNeed}, added}, Unfiled: len(added), Unanswered: len(added)}
	}
}

func allCards(tx domain.Tx) ([]storedCard, error) {
	return requestCardsTable.Rows(tx, domain.NodeOwner)
}

func (r *record) save() error {
	if !r.Answered.IsZero() {
		r.Doubted = time.Time{}
	} else if r.Version == 0 && danger.Suspected(r.Said.Need) {
		r.Doubted = r.At
	}
	r.Version++
	if err := requestCardsTable.Put(r.tx, domain.NodeOwner, r.ID, r.storedCard); err != nil {
		return err
	}
	return publicRequestsTable.Put(r.tx, r.ID, r.ID, r.content)
}

func (r *record) addText(t DatedText) {
	r.Added, r.Unread = newest(append(r.Added, t)), true
	r.AddedAt = newest(append(r.AddedAt, t.At))
	if danger.Suspected(t.Text) {
		r.Doubted = t.At
	}
	r.Unfiled++
	r.Unanswered++
}

func (r *record) lastAdded(n int) []DatedText { return r.Added[max(len(r.Added)-n, 0):] }

func (r *record) unfiledAdditions() []DatedText { return r.lastAdded(min(r.Unfiled, r.Unanswered)) }

// closingHour ends the working day by which staff should have answered.
const closingHour = 16 * time.Hour

// waitFrom makes r wait for staff from a moment on, and for the head after the next working day.
func (r *record) waitFrom(from time.Time) error {
	calendar, err := caseload.CalendarOf(r.tx)
	r.Answered, r.WaitsFrom = time.Time{}, from
	r.Due = calendar.After(domain.DayOf(from).Plus(1), 0).In(from.Location()).Add(closingHour)
	return err
}

// waitAtLatest is waitFrom that never postpones: adding words must not take a request off the head's page.
func (r *record) waitAtLatest(from time.Time) error {
	if r.Answered.IsZero() && !r.WaitsFrom.IsZero() && r.WaitsFrom.Before(from) {
		return nil
	}
	return r.waitFrom(from)
}

func (r *record) markAnswered(now time.Time) {
	r.Answered, r.WaitsFrom, r.Due, r.Delivered = now, time.Time{}, time.Time{}, time.Time{}
}

// takeUp frees the place that r had among the unanswered, and counts it in the month unless it is spam.
func (r *record) takeUp(today domain.Day) error {
	if err := r.addLoad(-1); err != nil {
		return err
	}
	if r.Network, r.Bounced, r.Gone = "", "", false; r.Outcome != Spam {
		r.Sender = sender{}
	}
	if r.Counted || r.Complaint || r.Outcome == Spam {
		return nil
	}
	r.Counted = true
	return care.CountInMonth(r.tx, today, 1, "requests", r.Bidang.AskedFigure())
}
