package ledger

// Version is the highest version of commands that this binary knows.
var Version = known(before)

// Initial is the version with which a new federation begins: the highest that every
// release knows, so that a balai can join with any of them.
const Initial uint16 = 2

// before is set by the linker alone, with -X serasi/replication/ledger.before=yes:
// such a binary knows only the initial version. It stands for an earlier
// program, so that the two can be tried together.
var before string

func known(before string) uint16 {
	if before != "" {
		return 2
	}
	return 5
}
