package health

import (
	"slices"
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/replication/participation"
)

// Facts are what the features of a node tell about themselves at one moment. The
// engine judges them and asks nobody. Durations that nobody knows are negative;
// a nil part was not looked at, and its checks are left out.
type Facts struct {
	Balai    domain.BalaiCode
	Version  string
	Now      time.Time     // the node's clock
	Up       time.Duration // how long the node has been listening to others; 0: long enough
	Local    bool          // profile of one site: less patience with silence
	Silence  time.Duration // how long a balai may say nothing; 0: as the profile says
	Behind   uint64        // entries that may be missing here; 0: 1,000
	NoCases  bool          // the member keeps no cases, so it needs no backups
	Disk     *Disk
	Store    *Store
	Clock    *Clock
	Time     *LedgerTime
	Machine  *Machine
	Peers    []Peer // all other active members; nil before admission
	Address  *Address
	Group    *Group  // nil: not admitted, or the node does not run
	Voting   *Voting // nil: likewise
	Work     *Work
	Backup   *Backup
	Release  *Release  // nil: this node has no signed release
	Stranded *Stranded // what a node that does not run was found to need

	FailingJobs []string // names of the periodic jobs that keep failing

	Plan          ServerPlan
	Incarnation   uint32 // grows with each restore or rejoin
	LongShutdowns int    // see EventLog.LongShutdowns
	Data          *DataVersions

	Setup     SetupFacts
	Left      time.Time // when the balai left the federation; then Group and Peers are nil
	Replaced  bool      // the balai was restored on another machine
	Rehearsal bool      // the node is for practice, on one machine
}

// Disk is the disk of the data folder.
type Disk struct {
	Free, Total uint64
	Reserve     uint64  // below it nothing is written
	Full        bool    // the store refuses to write
	PerDay      float64 // bytes by which the free room shrinks; 0: it does not, or unknown
	WriteP99    time.Duration
	AppendP99   time.Duration // of the replicated log
	Hanging     time.Duration // how long a write has not come back; zero if none waits

	FreeInodes, Inodes uint64 // Inodes is 0 if the file system has no such limit
}

// leastInodes is how many files a backup or an incoming case may have to create before it removes one.
const leastInodes = 16

// LacksInodes reports whether no file can be created, however many bytes are free.
func (d Disk) LacksInodes() bool { return d.Inodes > 0 && d.FreeInodes < leastInodes }

// Store is node.db.
type Store struct {
	Stopped bool // a write failed
	Damaged int  // places that do not open

	Source           RepairSource // while there is damage
	DamagedDocuments int          // that wait for a good copy
	Repaired         time.Time    // when the node last repaired a file by itself
	RepairedFile     string

	FailedRevocations int // heard, and not carried out
}

// A RepairSource is the newest good copy of the database on the node's own disk.
type RepairSource struct {
	OwnCopy bool      // of what the backup peers hold; else a daily backup
	Until   time.Time // zero: there is none
}

// Clock is the node's clock beside those of the voters.
type Clock struct {
	Ahead   time.Duration
	Known   bool          // enough clocks were heard
	Moved   time.Duration // by the test setting
	Refuses bool          // so far off that the node leads only if no other voter does
}

// Machine is the computer and the process.
type Machine struct {
	Available, Memory uint64 // bytes; Memory 0: unknown
	Goroutines        int
	Starts            int  // within the last hour, this one included; runs that ended in order do not count
	NoNetwork         bool // no interface but the loopback has an address
	LoosePlain        bool // the disk alone opens the data, and the admin has not chosen that

	SheetFile string // where the recovery sheet still lies as a file; empty: nowhere that is known

	FormerFolders []string // paths of data folders that a restore has set aside where the node cannot delete them

	CertificateLeft       time.Duration // until that of the people's port ends; 0: it has none, or renews its own
	PublicCertificateLeft time.Duration // 0: the public port is closed, or uses that of the people's port
	AuthorityLeft         time.Duration // until the balai's own authority ends; 0: it has none
	CertificateTooLong    bool          // the node's own is for more days than Apple's devices accept
	CertificateEarly      bool          // the node's own is not valid yet
	UnusableCertificates  []string      // the settings whose files have changed, and no longer give a certificate with its key

	CertificateLife, PublicCertificateLife time.Duration // from beginning to end; 0: long

	Links           []Link         // that the node prints or sends
	AuthorityWide   string         // a name below which the newest authority can sign for any host
	AuthorityWaits  bool           // a new authority is prepared, and not in force
	Uncovered       string         // a name or address of the staff's port for which the newest authority cannot sign
	PublicUntrusted bool           // the public port shows a certificate that no visitor's browser trusts
	ACMEFailure     string         // why the last try gave no account or no certificate
	Passage         *ClosedPassage // nil: the public port needs no relay, or visitors come through
}

func (m Machine) hasCertificate() bool {
	return m.CertificateLeft != 0 || m.PublicCertificateLeft != 0 || m.AuthorityLeft != 0
}

// Address is where other balai dial this node.
type Address struct {
	At      string
	Lost    int    // balai that dialled it and did not find this node; 0: it is there, or nobody could say
	Refused string // address that the settings name and that does not lead here; it does not count

	Reached  bool               // in this run a balai has dialled it or, if Closed, has connected through a relay
	Closed   bool               // nobody can dial this node
	Relays   []domain.BalaiCode // that carry for it now
	Declined []domain.BalaiCode // that were asked to, and said no
	Carries  bool               // it can be dialled, and offers to carry
	Carried  []Carried

	Fixed     bool   // its admin has declared that At never changes
	PeersFile string // in which the admin can enter the address of another balai
}

// Peer is another active member as this node knows it.
type Peer struct {
	Code      domain.BalaiCode
	Voter     bool
	Leads     bool
	Ledger    time.Duration // since it was heard by the replicated log; negative: never
	Gossip    time.Duration // since it was heard by gossip; negative: never
	Missed    time.Duration // how long the leader, or a voter without one, has not heard it; 0: nobody misses it
	MissedBy  domain.BalaiCode
	Alive     bool // gossip, perhaps of others, considers it alive
	Odd       bool // its history differs from ours
	Abstains  bool // it answers and gives no vote, for example because it was restored
	Forgot    bool // it remembers more of us than we do
	RoundTrip time.Duration
	Clock     time.Duration // ahead of ours
	Event     uint64
	EventAt   time.Time // when it said so
	Match     uint64
	Degraded  bool
	Refuses   bool // it ends our connections because of our key
	Budget    Budget
	Deserted  bool // its machine answers, and no node runs there
	Address   string
	Version   string // of its program, when last asked; empty: unknown
	Phone     string // by the directory; empty: unknown

	NeedsUpgrade bool // its release is too old to be sent cases

	Straying  time.Duration      // how long it has not followed the ledger; known to the leader only
	Unreached time.Duration      // how long every dial from here has failed
	Attempts  []DialAttempt      // of the last dial, if it failed
	Said      *Statement         // nil: nothing
	Closed    bool               // nobody can dial it
	Relays    []domain.BalaiCode `json:"Carriers"`
	Carries   bool               // it can be dialled, and offers to carry

	Listed time.Duration // since this node learnt that it is a member; 0: since before this node started

	Incarnation uint32    // 0: not known
	Lost        time.Time // when it fell silent while this node listened, perhaps before a restart
	Returned    bool      // it has been heard again, or this node has listened, for only a short time
}

// Group is the node's part in the replicated ledger.
type Group struct {
	Reason participation.Reason // why the node may not answer, vote, lead or propose

	Halted     string // why the ledger is not followed any more
	Newer      bool   // a version above ours is in force
	Diverged   bool   // most voters tell another history
	Leader     domain.BalaiCode
	Term       uint64
	Voters     int
	Votes      bool   // this node
	Reachable  int    // voters that are neither silent nor astray, this node included if it votes
	Lag        uint64 // entries committed and not applied here
	Event      uint64
	Applied    time.Duration // since the ledger time of the last event; negative: none
	LeaseAge   time.Duration // since this balai's last command entered the ledger
	LeaseOver  bool          // that is too long ago, so transferred cases are frozen
	Newest     uint64        // last event that anybody says there is
	Restoring  bool
	Foreign    bool // the ledger is not the one these cases come from
	Keyless    bool // the ledger names another signing key of this balai, which is not here
	Unanswered bool // the last command for the leader got no answer

	NextVoters []membership.NextVoter

	// Barred are the other members that Raft counts among Voters, although they have left or were suspended or revoked.
	Barred []domain.BalaiCode

	ReplacesVoter bool // this instance is new, and the one before it still counts as a voter

	Ahead      domain.BalaiCode // the member whose events no candidate has, so that this node helps to elect nobody
	AheadEvent uint64           // the last event that this member has shown

	Repaired time.Time // when the node last rebuilt a damaged file of the ledger
}

// Work is what waits between this node and others.
type Work struct {
	Oldest    map[domain.BalaiCode]time.Duration // oldest command that waits, by whom it is for; "" for the federation
	Messages  map[domain.BalaiCode]time.Duration // oldest message of the courier, by whom it is for
	Undecided int                                // commands that a person must decide about
	Unread    time.Duration                      // how far behind the ledger the inbox is, as age of the first event not pulled; negative: level
	Fetching  time.Duration                      // oldest packet on its way; negative: none
	Overdue   int                                // offers to us, unanswered for two working days
	Stuck     map[string]int                     // handoffs of ours past the deadline of their stage, by stage
	SealKey   time.Duration                      // age of the sealing key; negative: none
	Approvals int                                // balai that asked to join and are not answered
	Holidays  int                                // year whose list of holidays should be entered now; 0: none

	Zone, ExpectedZone string // ExpectedZone is that of the balai's region, if Zone contradicts it

	Unsent    []UnsentAlert
	Alerts    []AlertWay
	Untraced  string // why the last traces did not arrive
	Suspended bool   // access waits for its review after a restore
	Reverted  bool   // the node has suspended it by itself

	AdminTokensThatScrape []string // ids of tokens that a monitoring system uses, and that can do more than read metrics
}

// An UnsentAlert is a mail or a call about urgent work that has not left.
type UnsentAlert struct {
	Setting string // that names the server
	Cause   string
}

// Backup is the state of the backups.
type Backup struct {
	Keyed  bool          // a recovery key is in use
	Age    time.Duration // of the newest; negative: there is none
	Proven time.Duration // since one was last restored for a test; negative: never
	Lived  time.Duration // how long this node has been there

	CasesLackOne bool // the node has cases, and has no recovery key or has never made a backup

	Expired time.Duration // age of a backup that is kept past its time because new ones fail; 0: none

	Failed, NoRoom bool // the last try failed; for lack of room
	Damaged        int  // documents that the last backup left out
	LostDocuments  int  // documents whose content is lost, and that nobody has brought again or given up

	LostOfPartners LostPartnerFiles

	Copy *SecondCopy // nil: no second folder is set

	BackupPeers []Keeping
	Keeping     *KeepingFacts // nil: the node takes no part in keeping
}

// A Keeping is how far another balai keeps a copy of this one.
type Keeping struct {
	Balai  domain.BalaiCode
	Behind time.Duration // age of the oldest write that it lacks; 0: it has all; negative: it has no whole copy yet
	Proven time.Duration // since it last proved to have the copy whole; negative: never
}

// Stranded is what an examination finds of a node that does not run.
type Stranded struct {
	Folder   string // what is wrong with the data folder
	Settings string // what is wrong with the settings
	Locked   bool   // another process holds the database
	Ports    string // addresses that another program holds
	Key      string // why the root key cannot be read

	Failure  string // why the last start failed, or the node ended by itself
	FailedAt time.Time
}

// Unable reports whether the node can store nothing now.
func (f Facts) Unable() bool {
	return f.Store != nil && f.Store.Stopped || f.Disk != nil && (f.Disk.Full || f.Disk.hangs())
}

func (d Disk) hangs() bool { return d.Hanging > 2*time.Second }

// Ready reports whether the node does all of its work now: its own cases, and
// its part in the federation. A fault counts at once, whereas a checkup
// reports only one that lasts.
func (f Facts) Ready() bool { return f.WhyUnready() == "" }

// WhyUnready says in English why the node is not Ready. It is empty if it is.
func (f Facts) WhyUnready() string {
	switch g := f.Group; {
	case f.Disk.Full || f.Disk.LacksInodes():
		return "the disk is full"
	case f.Store.Stopped || f.Store.Damaged > 0:
		return "the database is stopped or damaged"
	case !f.Left.IsZero():
		return ""
	case f.Clock.Refuses:
		return "the clock of this machine is wrong"
	case g == nil:
		return "this node is not connected to the federation"
	case g.Halted != "" || g.Newer:
		return "this node does not follow the ledger"
	case f.ledgersDiffer():
		return "the ledger here differs from that of another balai"
	case g.Leader == "":
		return "this node has not heard a leader yet; after a start or a new key that takes some seconds"
	case g.Restoring:
		return "this node is still catching up with the ledger"
	}
	return ""
}

// ledgersDiffer reports whether the ledger here differs from that of another balai. f.Group must not be nil.
func (f Facts) ledgersDiffer() bool {
	return f.Group.Diverged || f.Group.Foreign || slices.ContainsFunc(f.Peers, func(p Peer) bool { return p.Odd })
}

// LostPartnerFiles are the documents outside cases whose content is lost.
type LostPartnerFiles struct {
	ScansOf     []domain.BalaiCode // partners with a lost scan of an agreement
	Attachments int                // of referrals that wait for an answer
}
