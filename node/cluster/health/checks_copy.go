package health

import (
	"fmt"
	"time"
)

// SecondCopy is the state of the backups' copy in a second folder.
type SecondCopy struct {
	Folder  string        // where the copy belongs
	Trouble CopyTrouble   // of the last update; empty: none
	Age     time.Duration // of its newest backup

	DiskUnknown bool // it may be on the disk of the data

	Verified time.Time // when all of it was last read and found intact; zero: not known
}

// A CopyState is what people see of the second copy.
type CopyState struct {
	Folder   string    `json:"folder"`
	Verified time.Time `json:"verified,omitzero" doc:"When all of it was last read back and found intact; absent if that is not known"`
}

// State returns what people see of c.
func (c SecondCopy) State() *CopyState { return &CopyState{Folder: c.Folder, Verified: c.Verified} }

// CopyTrouble says why the second copy was not updated.
type CopyTrouble string

// The troubles of a second copy.
const (
	CopyMissing    CopyTrouble = "missing"
	CopyUnprepared CopyTrouble = "unprepared" // an empty mount point, or another disk
	CopySameDisk   CopyTrouble = "same disk"
	CopyForeign    CopyTrouble = "foreign"
	CopyReadOnly   CopyTrouble = "read-only"
	CopyFull       CopyTrouble = "full"
	CopyTooLarge   CopyTrouble = "too large"
	CopyFailed     CopyTrouble = "failed"
)

// IsAbsence reports whether the right disk is not there, so that nothing was tried.
func (t CopyTrouble) IsAbsence() bool {
	return t == CopyMissing || t == CopyUnprepared || t == CopySameDisk || t == CopyForeign
}

// copyAgeMost gives the copy a day more than the backup itself.
const copyAgeMost = backupAgeMost + oneDay

const copyImpact = "If the server's disk is lost, the second copy lacks the latest work. It may also still hold erased people."

func hasSecondCopy(f Facts) bool { return f.Backup != nil && f.Backup.Copy != nil && backedUp(f) }

var copyChecks = []check{
	{
		code:     "backup.copy-missing",
		severity: Mild,
		known:    hasSecondCopy,
		impact:   copyImpact,
		step:     "Connect and mount the disk. On a new disk, create that folder empty, and let the node's user write to it.",
		find: func(f Facts, _ *History) []observation {
			c := f.Backup.Copy
			title, evidence := "The disk for the second copy is not the right one", ""
			switch c.Trouble {
			case CopyMissing:
				title, evidence = "The disk for the second copy is missing", fmt.Sprintf("the folder %s cannot be reached", c.Folder)
			case CopyUnprepared:
				title = "The disk for the second copy is not mounted, or is another one"
				evidence = fmt.Sprintf("the folder %s cannot be reached", c.Folder)
			case CopySameDisk:
				return []observation{{
					title:    "The second copy is not on a separate disk",
					evidence: fmt.Sprintf("the folder %s is in memory, on the system disk, or on the disk of the data", c.Folder),
					step:     "Set backup-copy to a folder on a USB disk or a network share. If it is one already, connect and mount that disk.",
				}}
			case CopyForeign:
				evidence = fmt.Sprintf("the folder %s holds files that this node did not write", c.Folder)
			default:
			}
			return observationIf(c.Trouble.IsAbsence(), title, evidence)
		},
	},
	{
		code:     "backup.copy-failed",
		severity: Mild,
		known:    hasSecondCopy,
		impact:   copyImpact,
		step:     "Fix the cause, or replace that disk. The node tries again by itself.",
		find: func(f Facts, _ *History) []observation {
			evidence, failed := map[CopyTrouble]string{
				CopyReadOnly: "the node may not write there: check the folder's owner, and ReadWritePaths of the service",
				CopyFull:     "the disk is full, or its quota is used up",
				CopyTooLarge: "a backup is too large for that file system; FAT32 ends at 4 GiB",
				CopyFailed:   "the log of the node has the cause",
			}[f.Backup.Copy.Trouble]
			return observationIf(failed, "The second copy of the backups failed", evidence)
		},
	},
	{
		code:     "backup.copy-unknown",
		severity: Mild,
		known:    hasSecondCopy,
		impact:   "If both are on one disk, they are lost together. The copy is still made.",
		step:     "Check with lsblk or zpool status that the disks differ, or use a network share.",
		find: func(f Facts, _ *History) []observation {
			evidence := fmt.Sprintf("the node cannot tell whether the folder %s shares a disk with the data", f.Backup.Copy.Folder)
			return observationIf(f.Backup.Copy.DiskUnknown, "The disk of the second copy is unknown", evidence)
		},
	},
	{
		code:     "backup.copy-old",
		severity: Mild,
		known:    hasSecondCopy,
		causes:   []string{"clock.off", "backup.old", "backup.copy-missing", "backup.copy-failed"},
		impact:   copyImpact,
		step:     "Check that the disk or the share answers.",
		find: func(f Facts, _ *History) []observation {
			age := f.Backup.Copy.Age
			return observationIf(age > copyAgeMost, "The second copy of the backups is old",
				fmt.Sprintf("it has had no new backup for %s", span(age)))
		},
	},
}
