// Package journey says where the person of a transfer is, since when, and who has to do what next.
//
// A transfer takes a person from one balai (a care centre), the sender, to another, the destination. Each balai has its
// own server, and they can be out of touch for days. Pages, tasks, the inbox, the roll call, the bed board and the
// medicine chart all ask this package, so that they cannot contradict each other.
//
// # The rule
//
// Only a move that staff have recorded changes where the person is. There are four. The sender records that the person
// departs, and that they are back. The destination records that they arrive, and that they leave again. Each balai's
// newest move holds. The moves of two balai are never compared by time, because their clocks differ:
//
//	                      the destination's newest move
//	the sender's          none           arrives     leaves again
//	newest move
//	none                  NotDeparted    Arrived     LeftAgain
//	departs               OnTheWay       Arrived     LeftAgain
//	is back               Back           Disputed    Back
//
// The sender counts the person as present at NotDeparted, Back and Disputed. The destination does so at Arrived and
// Disputed. At Disputed both balai therefore give doses, and both are warned.
//
// A request to cancel, the agreement to it, a missed deadline (a lapse) and a decision of the federation's officers are
// paperwork. Paperwork ends a transfer or moves the responsibility for the case, and it never changes the place. A person
// whose transfer ends on the road stays away at the sender, and one who has arrived stays in the destination's care. The
// handover is the only step that is both: by signing it, the destination says that the person is there.
//
// # What is where
//
//	place.go    the table above
//	next.go     the steps that are due, and whose turn it is
//	person.go   which of a case's transfers says where its person is, and their absences
//
// The package only reads. Package handoff records the moves, and exchanges them between the two balai.
// TestOnlyARecordedMoveChangesWhereAPersonIs in node/tests/journeys checks the rule on whole nodes.
package journey
