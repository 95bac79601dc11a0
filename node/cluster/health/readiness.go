package health

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
)

// An ItemID names an item of the readiness list. Programs depend on these names: never rename or remove one.
type ItemID string

// The items, in the order in which a balai is set up.
const (
	ItemAddress     ItemID = "address"
	ItemCertificate ItemID = "certificate"
	ItemRecoveryKey ItemID = "recovery-key"
	ItemBackup      ItemID = "backup"
	ItemBackupPeers ItemID = "backup-peers"
	ItemDocuments   ItemID = "documents"
	ItemTestMessage ItemID = "test-message"
	ItemPhone       ItemID = "phone"
	ItemWatched     ItemID = "watched"
	ItemHolidays    ItemID = "holidays"
	ItemHead        ItemID = "head"
)

// An ItemState says what the evidence shows about an item.
type ItemState string

// The states of an item.
const (
	ItemOK            ItemState = "ok"
	ItemNotApplicable ItemState = "not-applicable"
	ItemTodo          ItemState = "todo"    // a person must act
	ItemWaiting       ItemState = "waiting" // the node is at work on it
	ItemUnknown       ItemState = "unknown" // the check cannot run
)

var itemStates = []ItemState{ItemOK, ItemNotApplicable, ItemTodo, ItemWaiting, ItemUnknown}

func (s ItemState) holds() bool { return s == ItemOK || s == ItemNotApplicable }

// An Assignee is who must take the next step of an item.
type Assignee string

// The assignees.
const (
	ByAdmin      Assignee = "admin"
	ByOtherBalai Assignee = "other-balai"
	ByStaff      Assignee = "staff"
	ByNode       Assignee = "node"
)

// A ReadinessItem is one thing that must be proven before a balai relies on its node. Unlike a Finding, it is
// open until there is evidence for it. It changes no lamp, probe or exit code.
type ReadinessItem struct {
	ID       ItemID    `json:"id" doc:"Fixed name, for programs; a later program may have more"`
	State    ItemState `json:"state" enum:"ok,not-applicable,todo,waiting,unknown" doc:"The first two hold"`
	Title    string    `json:"title"`
	Evidence string    `json:"evidence" doc:"What the state rests on"`
	Since    time.Time `json:"since,omitzero" doc:"Since when it has been open, across restarts"`
	Who      Assignee  `json:"who,omitempty" enum:"admin,other-balai,staff,node" doc:"Who must act; absent if it holds"`
	Step     string    `json:"step,omitempty" doc:"What to do next"`
	Command  string    `json:"command,omitempty" doc:"That step as a command line"`
	Page     string    `json:"page,omitempty" doc:"The page for that step"`
}

// Holds reports whether nothing is left to do or to find out.
func (i ReadinessItem) Holds() bool { return i.State.holds() }

func readinessIn(l domain.Language, items []ReadinessItem) (said []ReadinessItem) {
	for _, i := range items {
		i.Title, i.Evidence, i.Step = l.Words(i.Title), l.Words(i.Evidence), l.Words(i.Step)
		said = append(said, i)
	}
	return said
}

// Unready returns the items of the readiness list that do not hold.
func (c Checkup) Unready() []ReadinessItem {
	return slices.DeleteFunc(slices.Clone(c.Readiness), ReadinessItem.Holds)
}

// SetupFacts are the facts that only the readiness list needs. A nil field could not be read.
type SetupFacts struct {
	KeyTypedBack *time.Time // when the recovery key in use was last typed from paper; zero: never
	Alerting     *Alerting
	HasPhone     *bool // the directory has the duty phone number of this balai
	Holidays     *YearsHolidays
	HasHead      *bool // a head of the balai can sign in
	HadHead      bool
	HeadAwaited  bool      // a head has an account, and has not set it up
	TokenEnds    time.Time // when the first long-lived token in use expires; zero: there is none
}

// Alerting says how far alerts reach those who look after this node, and what they watch.
type Alerting struct {
	Configured bool // a mail relay or a call gateway is set
	Addressed  bool // one of them has an address for it
	Sent       bool // the last message to one of them has left
	Failing    bool // the last message to one of them has not
	Confirmed  bool // one of them has said that a message arrived, and messages still leave
	Muted      bool // nobody who has said so watches this balai
	Watches    Watches
	Admins     []AdminMail // the confirmed mail addresses of those who watch this balai

	ConfirmedAt time.Time // of the newest confirmation by somebody who watches this balai
}

// Watches are the other balai whose critical faults reach a person at this one.
type Watches struct {
	WithPhone    []domain.BalaiCode `json:"withPhone,omitempty" doc:"Their duty phone number is known there"`
	WithoutPhone []domain.BalaiCode `json:"withoutPhone,omitempty"`
}

// watchesMost keeps a statement within statementBytes.
const watchesMost = 250

func (w Watches) bounded() Watches {
	return Watches{w.WithPhone[:min(len(w.WithPhone), watchesMost)], w.WithoutPhone[:min(len(w.WithoutPhone), watchesMost)]}
}

func (w Watches) equal(other Watches) bool {
	return slices.Equal(w.WithPhone, other.WithPhone) && slices.Equal(w.WithoutPhone, other.WithoutPhone)
}

func (w Watches) valid() bool {
	return w.equal(w.bounded()) && allBalai(w.WithPhone) && allBalai(w.WithoutPhone)
}

// YearsHolidays says whether the calendar has the holidays of the running year.
type YearsHolidays struct {
	Year  int
	Known bool
}

// A Link is an address of this node that it prints or sends, compared with the certificate that is shown there.
type Link struct {
	Host   string
	Public bool // of the public port
	Fit    LinkFit
	Place  LinkPlace
}

// LinkPlace says whether the host of a link is an IP address of this machine. It is 0 for a name.
type LinkPlace int

// The places of a link.
const (
	LinkHere LinkPlace = iota + 1
	LinkElsewhere
)

// LinkFit is what a browser finds when it opens a link.
type LinkFit int

// The results for a link.
const (
	LinkFits         LinkFit = iota + 1
	LinkPlain                // plain HTTP, on this machine
	LinkProxied              // a proxy shows its own certificate, and the node has not looked yet
	LinkUnreachable          // the node cannot connect to that proxy
	LinkProxyRefused         // the certificate of that proxy does not verify
	LinkLoopback             // only this machine can open it
	LinkUncovered            // the balai's authority cannot sign for it
	LinkNextFits             // only the authority that waits for the change-over can
	LinkMismatched           // a certificate from elsewhere is for other names, is untrusted, or is not valid now
)

// A requirement is how one item is judged.
type requirement struct {
	id        ItemID
	title     string
	needsCase bool // it does not apply to a member without cases
	judge     func(Facts, *Evidence) ReadinessItem
}

var requirements = []requirement{
	{ItemAddress, "Address for other balai", false, judgeAddress},
	{ItemCertificate, "Certificate for the links", false, judgeCertificate},
	{ItemRecoveryKey, "Recovery key on paper", true, judgeRecoveryKey},
	{ItemBackup, "Tested backup", true, judgeBackup},
	{ItemBackupPeers, "Copies at two backup peers", true, judgeBackupPeers},
	{ItemDocuments, "Documents of the cases", true, judgeDocuments},
	{ItemTestMessage, "Test message", false, judgeTestMessage},
	{ItemPhone, "Duty phone number", true, judgePhone},
	{ItemWatched, "Watch by another balai", false, judgeMemberHealth},
	{ItemHolidays, "This year's holidays", true, judgeHolidays},
	{ItemHead, "Account of the head", true, judgeHead},
}

// readiness judges all items, and records since when each has been open.
func (e *Evidence) readiness(f Facts) []ReadinessItem {
	e.noteReached(f)
	list := make([]ReadinessItem, 0, len(requirements))
	stored := map[ItemID]storedItem{}
	for _, r := range requirements {
		before := e.Items[r.id]
		var item ReadinessItem
		switch {
		case r.needsCase && f.NoCases:
			item = notApplicable("this member keeps no cases")
		case f.isMootAfterLeaving(string(r.id)):
			item = notApplicable("this balai has left the federation")
		case f.Stranded != nil:
			item = whileDown(before.State)
		default:
			item = r.judge(f, e)
		}
		item.ID, item.Title = r.id, r.title
		if !item.Holds() && f.Stranded == nil {
			item.Since = earliest(before.Since, stamp(f.Now))
		} else if !item.Holds() {
			item.Since = before.Since
		}
		stored[r.id] = storedItem{State: item.State, Since: item.Since}
		list = append(list, item)
	}
	e.Items = stored
	return list
}

// earliest returns since, unless that is zero or was noted by a clock that ran ahead.
func earliest(since, now time.Time) time.Time {
	if since.After(now) {
		return now
	}
	return cmp.Or(since, now)
}

// whileDown is an item of a node that does not run. Its database is locked, so only the last result is known.
func whileDown(last ItemState) ReadinessItem {
	next := step{text: "Start the node, so that it can check this."}
	switch {
	case last == "":
		return unknown("the node does not run, and has left no result", next)
	case last.holds():
		return unknown("the node does not run; this held when it last ran", next)
	}
	return unknown("the node does not run; this was open when it last ran", next)
}

// A step is what to do next about an item. Without who, the IT admin does it.
type step struct {
	who                 Assignee
	text, command, page string
}

func (s step) item(state ItemState, evidence string) ReadinessItem {
	who := cmp.Or(s.who, ByAdmin)
	return ReadinessItem{State: state, Evidence: evidence, Who: who, Step: s.text, Command: s.command, Page: s.page}
}

func proven(evidence string) ReadinessItem { return ReadinessItem{State: ItemOK, Evidence: evidence} }

func notApplicable(why string) ReadinessItem {
	return ReadinessItem{State: ItemNotApplicable, Evidence: why}
}

func todo(evidence string, next step) ReadinessItem { return next.item(ItemTodo, evidence) }

func unknown(why string, next step) ReadinessItem { return next.item(ItemUnknown, why) }

func pending(evidence string) ReadinessItem {
	next := step{who: ByNode, text: "The node does this by itself. Look again in a few minutes."}
	return next.item(ItemWaiting, evidence)
}

func unreadable() ReadinessItem {
	next := step{text: "Look for a fault of the disk or the database.", command: "serasi doctor"}
	return unknown("the evidence cannot be read", next)
}
