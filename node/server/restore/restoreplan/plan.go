package restoreplan

// A Plan is the next step, and the case that calls for it.
type Plan struct {
	Case     Case
	Action   Action
	Question Question // with Ask
	Awaits   Awaited  // with Watch and Stop
}

// A Case is what has happened to the balai.
type Case string

// The cases. The empty one says that nothing needs restoring.
const (
	DamagedFile   Case = "damaged file"
	LostRootKey   Case = "lost root key"
	NewDisk       Case = "new disk"
	Reverted      Case = "reverted machine"
	LoneBalai     Case = "lone balai"
	LostMajority  Case = "lost majority"
	AllLost       Case = "all nodes lost"
	Superseded    Case = "recovered without it"
	Replaced      Case = "replaced"
	Diverged      Case = "other history"
	RefusedKeys   Case = "refused keys"
	BehindPeers   Case = "behind its backup peers"
	LoneLedger    Case = "damaged ledger of a lone balai"
	FailingLedger Case = "failing ledger"
	Outdated      Case = "behind a member"
)

// An Action is a step.
type Action string

// The actions that change nothing.
const (
	Ask    Action = "ask"
	Watch  Action = "watch" // look again in a moment
	Stop   Action = "stop"  // end, and name what is awaited
	Finish Action = "finish"
)

// The actions that change something.
const (
	Unlock        Action = "unlock"         // give the folder a new root key
	Repair        Action = "repair"         // the database, in place
	FromFile      Action = "from file"      // with the keys of the backup
	Fetch         Action = "fetch"          // from the backup peers, with new keys that the officers approve
	SetAside      Action = "set aside"      // the folder, to make room for Fetch
	AskPeers      Action = "ask peers"      // whether they have more than a stopped node
	Start         Action = "start"          // the node
	Rejoin        Action = "rejoin"         // as a new instance
	RejoinInvited Action = "rejoin invited" // with new keys as well
	Found         Action = "found"          // a new federation
	Move          Action = "move"           // to the new federation of another balai
	Request       Action = "request"        // a recovery from the officers
	Recover       Action = "recover"        // with their answers
	Overrule      Action = "overrule"       // the member that has more of the ledger than the voters
	Suspend       Action = "suspend"        // access, and give the links of its review
	GiveLinks     Action = "give links"     // of a review that waits
)

// A Question is what only a person knows.
type Question string

// The questions for a file.
const (
	WhichBackup      Question = "which backup"
	WhichInvitation  Question = "which invitation"
	WhichOfficerKeys Question = "which officer keys"
)

// The questions for yes or no.
const (
	WasReverted      Question = "was reverted"
	NobodyJoined     Question = "nobody joined"       // since the backup of a lone balai
	UseFileNow       Question = "use the file now"    // although there may be later work
	VotersAreLost    Question = "voters are lost"     // by the officers' decision
	AllAreLost       Question = "all are lost"        // likewise
	RecoverAnyway    Question = "recover anyway"      // likewise, although most voters answer
	RecoverAtMember  Question = "recover at member"   // likewise; it has more of the ledger than the voters
	OverruleMember   Question = "overrule the member" // likewise
	IsFounder        Question = "is the founder"      // of the new federation
	NewServerIsGone  Question = "new server is gone"  // which had replaced this one
	OthersAreRight   Question = "others are right"    // by the officers' decision
	OwnIsRight       Question = "own is right"        // likewise
	ReplaceFolder    Question = "replace the folder"  // with the copy of the backup peers
	ForgotPassphrase Question = "forgot the passphrase"
	LinksAtHand      Question = "links at hand" // of a review that an earlier run began
)

// YesOrNo lists those questions. Scripts answer them by their text, so it must not change.
var YesOrNo = []Question{
	WasReverted, NobodyJoined, UseFileNow, VotersAreLost, AllAreLost, RecoverAnyway, RecoverAtMember, OverruleMember, IsFounder,
	NewServerIsGone, OthersAreRight, OwnIsRight, ReplaceFolder, ForgotPassphrase, LinksAtHand,
}

// Awaited is the one thing without which a restore cannot go on.
type Awaited string

// What can be awaited.
const (
	TheNode           Awaited = "the node" // to hear the others, and to catch up
	AnInvitation      Awaited = "an invitation"
	OfficerKeys       Awaited = "officer keys"
	Approval          Awaited = "approval" // of new keys
	Answers           Awaited = "answers"  // to the request for a recovery
	Decision          Awaited = "decision" // of the officers about two histories
	Majority          Awaited = "majority"
	Election          Awaited = "election" // among voters that answer
	RecoveryElsewhere Awaited = "recovery elsewhere"
	VoterWithEvents   Awaited = "a voter with the member's events"
	RecoveryAtMember  Awaited = "recovery at the member"
	OtherOverrulings  Awaited = "overruling at the other voters"
	Review            Awaited = "review"
	HeadsDecision     Awaited = "the head's decision" // to give up what the backup peers have
	NewServer         Awaited = "the new server"
	AnotherFault      Awaited = "another fault" // that doctor names
)
