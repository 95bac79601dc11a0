// Package rowcache keeps values that are derived from rows current, without a list of the tables that they depend on.
//
// A [Tracker] notes which rows a computation reads. A [Follower] holds those notes for many values, each under a [Key],
// and says which values are stale. The feature holds the values, in whatever form suits it:
//
//	follower := rowcache.Follower{Owners: table.Cases}
//
//	stale, all := follower.Stale(tx, now)
//	if all {
//		stale = ... // drop all values, and list the keys anew
//	}
//	tracker := rowcache.Track(tx)
//	for _, key := range stale {
//		err := follower.Derive(tracker, key, func() error { return readCase(tracker, key.Owner) })
//		...
//	}
//
// The feature catches up inside the view of whoever asks, so an answer is never older than that view. These rules hold:
//
//   - Pass a transaction without the access check (domain.UnguardedTx), and check access when a value is shown.
//   - A computation reads only through the Tracker. What is read through it outside Derive counts for all later values.
//     So read there what several values share, and never keep what was read inside one Derive for the next.
//   - A value that depends on the time calls [Expires]. For any other input, call [Follower.Outdate] or [Follower.Reset].
//   - Stale names a key once. If deriving fails, call Outdate to try that key again, or Reset.
//   - Get follows one row, and WithPrefix and Each of package stored follow a prefix. A scan follows all that it passed.
//   - At a start, call [Follower.Begin], and name the follower in a memindex.Source. The checkpoint restores the notes.
//
// A single result needs no Follower: see [Basis]. [Extracts] and [Rows] keep the rows of one table of the node.
package rowcache
