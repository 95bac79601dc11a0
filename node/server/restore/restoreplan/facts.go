// Package restoreplan decides how a balai comes back: Choose turns what was found, and what the admin has said, into
// the next step. It does no I/O. serasi restore repeats it until staff can work; doctor, setup and the older commands ask it too.
package restoreplan

import (
	"slices"
	"time"

	"serasi/node/cluster/health"
	"serasi/replication/participation"
)

// Facts are all that is known so far. The zero value is an empty folder about which nothing was asked.
type Facts struct {
	Folder        Folder
	HasRequest    bool // an interrupted restore has asked the officers, and its keys are in the folder
	AsksAtStart   bool // the root key is a passphrase
	PeersHaveMore bool // by their answer to AskPeers
	StoredVoters  int  // by the ledger of a node that does not run

	Backup     *Backup     // nil: none was named
	Invitation *Invitation // nil: none was named
	Node       *Node       // nil: it does not run

	HasOfficerKeys bool // their public keys were named
	HasAnswers     bool // of officers, beside the request for a recovery

	Said         map[Question]bool // a missing key was not asked; for a file, false means that there is none
	Done, Failed map[Action]bool
	Watched      time.Duration // since the last step
}

// Folder is the state of the data folder.
type Folder int

// The states of a folder.
const (
	Empty  Folder = iota // or a restore into it was interrupted
	Locked               // its root key is lost
	Damaged
	Intact
)

// A Backup is a file, and what the members that it knows have answered.
type Backup struct {
	Members     int  // the others
	FindsLedger bool // one of them answers, and has the ledger
	MayBeOld    bool // a backup peer has later work, or is silent
	KeysRefused bool
}

// An Invitation comes from another balai.
type Invitation struct {
	IsToNewFederation bool // not to that of the backup or the node
}

// Node is what a running node says of itself.
type Node struct {
	Members      int // the others
	HasLedger    bool
	FindsLedger  bool // at another member
	IsSoleVoter  bool
	HasLeader    bool
	IsLevel      bool // it follows a leader, and has compared its cases with the ledger
	NoMajority   bool
	ElectsNobody bool // although most voters answer, and none of them abstains
	IsOutdated   bool // a member has events that no candidate has, so this voter helps to elect nobody

	AwaitsOfficers, AwaitsReview bool
	SuspendedItself              bool // so the review does not show that an earlier run has dealt with the revert
	AwaitsPeers                  bool // one has not said yet whether it has more

	KeysRefused, LacksWork bool // LacksWork: a backup peer has more

	// Each of these is the participation.Reason of the same name.
	Replaced, Superseded, Diverged, Reverted, Damaged, DamagedAgain bool
}

// NodeOf reads the checkup of a running node.
func NodeOf(c health.Checkup) *Node {
	n := &Node{
		Members:        len(c.Balais),
		FindsLedger:    slices.ContainsFunc(c.Balais, func(b health.Contact) bool { return b.Event > 0 && b.Lamp != health.CutOff }),
		NoMajority:     c.NoMajority != "",
		AwaitsOfficers: c.Has("node.waiting"),
		AwaitsReview:   c.Has("access.suspended"),
		AwaitsPeers:    c.AwaitsBackupPeers,
		Replaced:       c.Shows(participation.Replaced),
		Superseded:     c.Shows(participation.Superseded),
		Diverged:       c.Shows(participation.Diverged),
		Reverted:       c.Shows(participation.Reverted),
		KeysRefused:    c.Has("member.out"),
		LacksWork:      c.Has("keeper.newer"),
		Damaged:        c.Shows(participation.Damaged),
		DamagedAgain:   c.Shows(participation.DamagedAgain),

		SuspendedItself: c.SuspendedItself,
	}
	if g := c.Group; g != nil {
		n.HasLedger = g.Event > 0
		n.HasLeader = g.Leader != ""
		n.IsOutdated = g.Ahead != ""
		n.IsSoleVoter = g.Votes && g.Voters == 1
		mostAnswer := g.Voters > 1 && 2*g.Reachable > g.Voters
		takesPart := !c.Has("ledger.halted") && !c.Has("node.returning") && !c.Has("ledger.copied")
		n.ElectsNobody = !n.HasLeader && mostAnswer && takesPart
		isHeld := c.Has("node.restoring") || c.Has("ledger.halted") || g.StaleKey
		n.IsLevel = n.HasLedger && n.HasLeader && !isHeld
	}
	return n
}
