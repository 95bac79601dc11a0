package health

import (
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
)

// A BackupPeerChoice is what the head decides about keeping.
type BackupPeerChoice struct {
	Chosen   []domain.BalaiCode `json:"chosen,omitempty" doc:"At most two balai; the node chooses the rest"`
	LimitGB  int                `json:"limitGB,omitempty" doc:"Space that this node gives each balai that it keeps; absent: 100"`
	BudgetMB int                `json:"budgetMB,omitempty" doc:"Documents that go to each keeper in a day; absent: no limit"`
}

// BackupPeerStatus says who keeps a sealed copy of this balai, and whose copies it keeps.
type BackupPeerStatus struct {
	BackupPeerChoice
	Keyed       bool               `json:"keyed" doc:"The node knows the recovery key; without it nothing is kept"`
	BackupPeers []BackupPeer       `json:"keepers,omitempty"`
	Candidates  []domain.BalaiCode `json:"candidates,omitempty" doc:"Members whose program can keep a copy"`
	Kept        []KeptCopy         `json:"kept,omitempty"`
	HandedOut   []HandedOut        `json:"handedOut,omitempty" doc:"In the whole federation, in the last seven days"`

	SameIsland bool `json:"sameIsland,omitempty" doc:"No backup peer is on another island, although a member there could be one"`
}

// What can be wrong with a backup peer.
const (
	KeeperSilent = "silent" // it does not answer
	KeeperFull   = "full"   // it has no more room
	KeeperFails  = "fails"  // it could not prove that it has the copy
	KeeperNewer  = "newer"  // it has work that this node lacks, and gets nothing until the head has decided
)

// A BackupPeer is another balai that keeps this one's copy.
type BackupPeer struct {
	Balai      domain.BalaiCode `json:"balai"`
	Until      time.Time        `json:"until,omitzero" doc:"A restore from there would reach this far; absent while it has no whole copy"`
	LacksSince time.Time        `json:"lacksSince,omitzero" doc:"Of the oldest batch that it lacks"`
	Proven     time.Time        `json:"proven,omitzero"`
	Documents  int              `json:"documents,omitempty" doc:"At most so many are on their way, or wait for the daily budget or for room"`
	Trouble    string           `json:"trouble,omitempty" doc:"silent, full, fails, or newer: it has work that this node lacks"`

	DocumentsSince time.Time `json:"documentsSince,omitzero" doc:"It has lacked documents without a break since then"`
}

// A KeptCopy is what this node keeps for another balai, and cannot read.
type KeptCopy struct {
	Balai  domain.BalaiCode `json:"balai"`
	Bytes  int64            `json:"bytes"`
	Until  time.Time        `json:"until,omitzero"`
	Ending bool             `json:"ending,omitempty" doc:"Others keep that balai now, and this copy ends within 35 days"`
}

// HandedOut says that a backup peer gave a balai its copy back.
type HandedOut struct {
	Balai domain.BalaiCode `json:"balai"`
	By    domain.BalaiCode `json:"by"`
	At    time.Time        `json:"at"`
}

// KeepingFacts is what the checks know of keeping.
type KeepingFacts struct {
	Keyed, Failed  bool
	Unasked        bool          // a backup peer has not yet said whether it has more than this node
	SameIsland     bool          // see BackupPeerStatus
	Every, Running time.Duration // between batches; since the node started
	BackupPeers    []BackupPeer
	Keeps          []domain.BalaiCode          // the balai that this node backs up
	Returned       map[domain.BalaiCode]uint64 // balai whose copy was handed out lately, with the event that allowed it
	QuotaLeft      map[domain.BalaiCode]uint64 // bytes, at the backup peers that state it
}

// backupPeerPatience is how many batches may wait before the node says so.
const backupPeerPatience = 15

func kept(f Facts) bool { return backedUp(f) && f.Backup.Keeping != nil && f.Backup.Keeping.Keyed }

func hasKeeping(f Facts) bool { return f.Backup != nil && f.Backup.Keeping != nil }

func (k KeepingFacts) settled() bool { return k.Running > backupPeerPatience*k.Every }

var keepingChecks = []check{
	failedRevocationCheck,
	{
		code:     "keeper.none",
		severity: Mild,
		known:    kept,
		causes:   []string{"disk.full", "store.stopped", "store.damaged"},
		impact:   "If the disk is lost, only a backup that somebody has copied elsewhere brings the cases back.",
		step:     copyElsewhereStep,
		command:  "keeper list",
		page:     "/titipan",
		find: func(f Facts, _ *History) []observation {
			k := f.Backup.Keeping
			if k.Failed {
				return observationIf(true, "No other balai keeps a copy of this one", "the copy could not be made; the log of the node has the cause")
			}
			if len(f.Peers) == 0 && f.Backup.Copy != nil { // a balai that is alone can do no more, and the copy has its own checks
				return nil
			}
			return observationIf(k.settled() &&
				len(k.BackupPeers) == 0, "No other balai keeps a copy of this one", "no other member runs a program that can")
		},
	},
	{
		code:     "keeper.island",
		severity: Mild,
		after:    10 * time.Minute,
		known:    kept,
		impact:   "One earthquake or flood could take this server together with its copies.",
		step:     "Ask the head to choose a backup peer on another island, or to let the node choose.",
		command:  "keeper list",
		page:     "/titipan",
		find: func(f Facts, _ *History) []observation {
			k := f.Backup.Keeping
			return observationIf(k.SameIsland && k.settled(), "No backup peer is on another island", "a member on another island could be one")
		},
	},
	{
		code:     "keeper.behind",
		severity: Mild,
		known:    kept,
		causes:   []string{"keeper.newer"},
		impact:   "If the disk is lost now, that balai cannot give back the latest work.",
		step:     askKeeperStep,
		command:  "keeper list",
		page:     "/titipan",
		find: func(f Facts, _ *History) (all []observation) {
			k := f.Backup.Keeping
			for _, peer := range k.BackupPeers {
				if evidence := k.behind(peer, f.Now); evidence != "" && !f.copyMayWait(peer) {
					all = append(all, observation{title: fmt.Sprintf("The copy at %s is behind", peer.Balai), evidence: evidence})
				}
			}
			return all
		},
	},
	{
		code:     "keeper.documents",
		severity: Mild,
		known:    kept,
		impact:   "If the disk is lost now, that balai cannot give those documents back.",
		step:     budgetStep,
		command:  "keeper list",
		page:     "/titipan",
		find: func(f Facts, _ *History) (all []observation) {
			k := f.Backup.Keeping
			for _, peer := range k.BackupPeers {
				if k.lacksDocuments(peer, f.Now) && k.behind(peer, f.Now) == "" && !f.copyMayWait(peer) {
					title := fmt.Sprintf("The copy at %s lacks documents", peer.Balai)
					all = append(all, observation{title: title, evidence: lackingWords(peer)})
				}
			}
			return all
		},
	},
	{
		code:     "keeper.fails",
		severity: Mild,
		known:    kept,
		impact:   "That balai may not be able to give the copy back.",
		step:     failingKeeperStep,
		command:  "keeper list",
		page:     "/titipan",
		find: func(f Facts, _ *History) (all []observation) {
			for _, peer := range f.Backup.Keeping.BackupPeers {
				all = append(
					all, observationIf(peer.Trouble == KeeperFails, fmt.Sprintf("%s could not prove that it has the copy", peer.Balai),
						"what it read is not what it was given")...,
				)
			}
			return all
		},
	},
	{
		code:     "keeper.newer",
		severity: Grave,
		known:    hasKeeping, // also on a disk from before the first backup
		impact:   "This node was restored to an older state and lacks the later work. That backup peer gets no new work.",
		step:     newerKeeperStep,
		command:  "restore",
		page:     "/titipan",
		find: func(f Facts, _ *History) []observation {
			backupPeers := f.Backup.Keeping.BackupPeers
			i := slices.IndexFunc(backupPeers, func(k BackupPeer) bool { return k.Trouble == KeeperNewer })
			if i < 0 {
				return nil
			}
			return observationIf(true, "A backup peer has work that this node lacks",
				fmt.Sprintf("%s has it until %s", backupPeers[i].Balai, backupPeers[i].Until.Format(time.RFC3339)))
		},
	},
}

// overdue reports whether a gap is older than copying takes. Its beginning is stored, so a restart hides none.
func (k KeepingFacts) overdue(since, now time.Time) bool {
	return !since.IsZero() && domain.Since(now, since) > backupPeerPatience*k.Every
}

// behind says why the rows at a backup peer are behind, or returns "".
func (k KeepingFacts) behind(peer BackupPeer, now time.Time) string {
	overdue := k.overdue(peer.LacksSince, now)
	switch {
	case peer.Trouble == KeeperNewer:
	case peer.Trouble == KeeperFull:
		return "it has no more room"
	case peer.Until.IsZero() && (overdue || peer.LacksSince.IsZero() && k.settled()):
		return "it has no whole copy yet"
	case overdue:
		return fmt.Sprintf("it lacks the work of %s", span(domain.Since(now, peer.LacksSince)))
	}
	return ""
}

func (k KeepingFacts) lacksDocuments(peer BackupPeer, now time.Time) bool {
	return peer.Documents > 0 && k.overdue(peer.DocumentsSince, now)
}

func lackingWords(peer BackupPeer) string {
	return fmt.Sprintf("it lacks documents (at most %d)", peer.Documents)
}

// documentsWaitFor reports whether a backup peer lacks any document.
func (b *Backup) documentsWaitFor(peer domain.BalaiCode) bool {
	return b.Keeping != nil && slices.ContainsFunc(b.Keeping.BackupPeers, func(k BackupPeer) bool {
		return k.Balai == peer && k.Documents > 0
	})
}
