// Package tasklist builds each user's task list from the stored cases, handoffs and letters.
//
// The first half decides: each function named of… takes a thing that can wait as it is stored, and
// says who is waited for, by when, how urgent it is, and which page helps. This package does that for
// the case file, referrals, letters, data protection and accounts. Each other feature does it in a [todo.Provider].
//
// The second half is the [Index]: what waits in the whole balai, in memory. It notes which rows each entry
// has read, and reads an entry again when somebody asks after one of them was written. So it reads
// all cases only once. What it shows somebody has passed the authorizer for that person in that moment.
// [Index.Day] is the first page of somebody, and [Index.Worklist] the list of open cases.
//
// The feature has no clock, no disk and no goroutine of its own.
package tasklist
