package server

import (
	"context"
	"io"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/store"
	"serasi/node/server/backup"
	"serasi/node/server/backup/peerbackup"
	"serasi/node/server/backup/repair"
	"serasi/node/server/bench"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/server/monitor"
	"serasi/replication"
	"serasi/replication/ledger"
)

// The commands on a stopped node. Packages member, backup and monitor carry them out.

// Init makes the data folder of the first node of a new federation: its keys,
// the charter, the first lines of the ledger. The error is Conflict if the
// folder holds a node already.
func Init(ctx context.Context, cfg Config, f Founding) (Made, error) { return member.Init(ctx, cfg, f) }

// Join makes the data folder of a node that was invited, and asks to be
// admitted. Run then waits for the officers; local work is possible meanwhile.
// Asking again with the same invitation goes on where it stopped.
func Join(ctx context.Context, cfg Config, zone, invitation string) (Made, error) {
	return member.Join(ctx, cfg, zone, invitation)
}

// ReadInvitation says for which balai an invitation is, and until when. It asks
// nobody.
func ReadInvitation(text string) (Invitation, error) {
	inv, err := member.ParseInvitation(text)
	return Invitation{Code: domain.BalaiCode(inv.Code), Text: text, Expires: inv.Expires,
		Federation: ledger.Hash(inv.Federation).String()}, err
}

// MachineAddress returns the address at which other machines most likely reach this one.
func MachineAddress() string { return member.MachineAddress() }

// Fingerprint is what a newcomer and an officer compare on the telephone: ten
// groups of four hex digits over all keys and the address of the newcomer.
func Fingerprint(f ledger.Founding) string { return member.Fingerprint(f) }

// Restore builds a node in an empty folder from a backup, with the recovery
// identity that opens it. The node comes back as a new incarnation: it runs
// under a new raft id and a new sealing key, is no voter, and edits nothing that
// the ledger knows until it has asked the ledger what became of its cases.
// Everything it had is kept; what was written after the backup is not in it.
//
// The federation takes a node back by its signing key. If the officers have
// revoked that, or another took its place after the backup, the node needs an
// invitation, draws new keys and asks to be admitted again; else invitation is
// empty.
func Restore(ctx context.Context, cfg Config, backup io.Reader, recovery, invitation string) (Made, error) {
	return member.Restore(ctx, cfg, backup, recovery, invitation)
}

// RestoreNewest builds a node in an empty folder from the newest state that there is. With an invitation
// it waits until the officers have admitted new keys, and fetches from the balai that keep its copy; a file
// is then needed only if they have none. Without one it is Restore, but asks the keepers for the erasures,
// withdrawals and ended access since the file. What it has fetched outlives a failure, in FetchedFolder.
func RestoreNewest(ctx context.Context, cfg Config, r Restoring) (Restored, error) {
	return peerbackup.Restore(ctx, cfg, r)
}

// FetchedFolder is a name in the data folder: see RestoreNewest.
const FetchedFolder = peerbackup.FetchedFolder

// Move builds a node from a backup as Restore does, for another federation that
// invited the balai, because that of the backup is gone. Without a backup it moves a node that is restored already.
func Move(ctx context.Context, cfg Config, backup io.Reader, recovery, invitation string) (Made, error) {
	return member.Move(ctx, cfg, backup, recovery, invitation)
}

// Backups lists the backups that the node in dir keeps, the newest first.
func Backups(dir string) ([]KeptBackup, error) { return backup.List(dir) }

// TestBackup restores a backup into a scratch folder beside it, opens every row and file of it, and
// throws it away. The error is Invalid if the file does not restore with that recovery key.
func TestBackup(ctx context.Context, cfg Config, path, recovery string) (KeptBackup, error) {
	return backup.Try(ctx, cfg, path, recovery)
}

// NewRecoveryKey draws the key that opens backups: the recipient they are made
// for, and the identity that belongs on paper in the safe.
func NewRecoveryKey() (recipient, identity string, err error) { return store.RecoveryKey() }

// RecoveryRecipient returns the recipient of a recovery key, whichever half is given.
func RecoveryRecipient(key string) (string, error) { return store.RecipientOf(key) }

// AnswerChallenge decrypts the challenge by which a node checks that somebody holds its recovery key.
func AnswerChallenge(recovery string, challenge []byte) ([]byte, error) {
	return store.Unseal(recovery, challenge)
}

// ReplaceRootKey opens the folder of a stopped node with the recovery key, and puts it under the root key
// that cfg names. The former root key is not needed. If it is cut short, call it again.
func ReplaceRootKey(ctx context.Context, cfg Config, recovery string) error {
	return datadir.ReplaceRootKey(ctx, cfg, recovery)
}

// SavedSettings returns the settings with which the stopped node last ran, or nil if it saved none.
func SavedSettings(cfg Config) (map[string]string, error) {
	return datadir.Use(cfg, (*datadir.Folder).SavedSettings)
}

// KeyFingerprint tells recovery keys apart for people: it is made of the public half.
func KeyFingerprint(recipient string) string { return backup.KeyFingerprint(recipient) }

// Diagnose examines the folder and the machine of a node that does not answer, and starts nothing.
// wrong says why the settings were refused, if they were.
func Diagnose(cfg Config, wrong string) Checkup { return monitor.Diagnose(cfg, wrong) }

// PlanReturn looks at the node in cfg.Dir, which must not run, and changes
// nothing. A node that was never admitted can only return by an invitation.
func PlanReturn(cfg Config, invitation string) (Return, error) {
	return datadir.Use(cfg, func(f *datadir.Folder) (Return, error) { return member.PlanReturn(f, invitation) })
}

// Rejoin gives a node whose raft files are lost, rolled back or damaged, or
// that the federation was recovered without, a new incarnation. All its cases,
// its outbox and its keys stay. What it knows of the last days of the old group
// it tells the federation again when it runs, and then compares its cases with
// the ledger, before it edits any that the ledger knows.
//
// An invitation gives it new keys as well, see Restore.
func Rejoin(ctx context.Context, cfg Config, invitation string) (Made, error) {
	return datadir.Use(cfg, func(f *datadir.Folder) (Made, error) { return member.Rejoin(ctx, f, invitation) })
}

// RejoinUnattended is Rejoin for a program that answers ErrRejoin without an operator. If the balai was
// restored on another machine meanwhile, this node does not take its place, and turns read-only.
func RejoinUnattended(ctx context.Context, cfg Config) (Made, error) {
	return datadir.Use(cfg, func(f *datadir.Folder) (Made, error) { return member.RejoinUnattended(ctx, f) })
}

// PlanRecovery looks at the ledger in cfg.Dir, whose node must not run, and asks
// the other members whether they are there. It changes nothing. The error is
// Conflict if the federation needs no recovery, or not at this node.
func PlanRecovery(ctx context.Context, cfg Config) (Recovery, error) {
	return member.Recover(ctx, cfg, nil)
}

// Recover begins a new group of voters with this node alone, once k officers
// have signed the motion of PlanRecovery. Every other node, also one that was
// only cut off, returns as a new incarnation: see Rejoin. The errors are those
// of PlanRecovery, and Forbidden if too few officers signed.
func Recover(ctx context.Context, cfg Config, signatures []Signature) (Recovery, error) {
	return member.Recover(ctx, cfg, signatures)
}

// VerifyLedger replays the ledger in a data folder, whether its node runs or
// not, and returns how far it goes. The error says what is not true about it. Damage is Conflict, and the node repairs it.
func VerifyLedger(dir string) (Head, error) {
	head, _, err := VerifyLedgerAt(dir, 0)
	return head, err
}

// VerifyLedgerAt is VerifyLedger that returns the hash at an event as well, or nothing
// if the ledger does not go so far.
func VerifyLedgerAt(dir string, event uint64) (head Head, hash string, err error) {
	h, e, err := replication.VerifyAt(dir, event)
	if err != nil {
		return Head{}, "", member.ExplainVerify(dir, err)
	}
	if e.N > 0 {
		hash = e.Hash.String()
	}
	return Head{Index: h.Events, Hash: h.Head.String(), Federation: h.Federation.String()}, hash, nil
}

// FillInvented puts n invented cases into the store of a stopped node, for
// measurements. Never use it on a folder that holds real people.
func FillInvented(ctx context.Context, cfg Config, n int) error {
	return bench.FillInvented(ctx, cfg, n)
}

// RestoreUnfinished reports whether a restore into the data folder dir has begun and must be repeated.
// No node starts from such a folder.
func RestoreUnfinished(dir string) bool { return datadir.RestoreUnfinished(dir) }

// EndRestore ends a RestoreNewest that succeeded with Restoring.LeaveUnfinished.
func EndRestore(dir string) error { return datadir.EndRestore(dir) }

// StandInState says who has dialled a machine that waits for the other balai: see Restoring.StandingIn.
type StandInState = member.StandInState

// NeedsRepair reports whether the database in the data folder dir has lost rows, or is too damaged to open.
func NeedsRepair(dir string) bool { return datadir.NeedsRepair(dir) }

// Repaired says how a Repair went.
type Repaired = repair.Repaired

// Repair repairs the database of a stopped node in place, from a backup or, with nil, from the newest source on its disk.
func Repair(ctx context.Context, cfg Config, recovery string, backup io.Reader) (Repaired, error) {
	return repair.Run(ctx, cfg, recovery, backup)
}

// Inspected is what a backup holds, and what the members that it knows answer.
type Inspected = repair.Inspected

// InspectBackup is TestBackup that also asks the members. It changes nothing, here or there.
func InspectBackup(ctx context.Context, cfg Config, path, recovery string) (Inspected, error) {
	return repair.Inspect(ctx, cfg, path, recovery)
}

// RepairFillsGaps reports whether a Repair in dir keeps the undamaged rows. Otherwise the whole database goes back.
func RepairFillsGaps(dir string) bool { return datadir.RepairFillsGaps(dir) }

// RepairSource is how far the newest source for a Repair in dir reaches, or zero if there is none.
func RepairSource(dir string) time.Time { return repair.NewestSource(dir).Until }

// AskIfBehind reports whether a backup peer has work that a stopped node lacks. The node remembers a yes.
func AskIfBehind(ctx context.Context, cfg Config) (bool, error) {
	return datadir.Use(cfg, func(f *datadir.Folder) (bool, error) { return peerbackup.AskIfBehind(ctx, f) })
}

// FormerFolder is where to move the data folder dir, so that RestoreNewest lists the work that only it has.
func FormerFolder(dir string, now time.Time) string { return datadir.FormerName(dir, now) }
