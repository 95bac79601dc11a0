package ledger

// Version is the highest version of commands that this binary knows.
var Version = known(before)

// Initial is the version with which a new federation begins. It is below Version, so that nodes of release 1.1 can join.
const Initial uint16 = 5

// EndingsVersion is the first version in which a balai can leave although the ledger names it for cases, and in which
// the officers can end a service referral whose sender is no member any more.
const EndingsVersion uint16 = 6

// Common is the highest version that every release knows. Up to release 0.6, a federation began with it.
const Common uint16 = 2

// before is set by the linker alone, with -X serasi/replication/ledger.before=yes:
// such a binary knows only the common version. It stands for an earlier
// program, so that the two can be tried together.
var before string

func known(before string) uint16 {
	if before != "" {
		return Common
	}
	return 6
}
