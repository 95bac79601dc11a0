// Package journeys checks that only a recorded move changes where a person is, in every order of a transfer's events.
//
// An order is a sequence of the four moves, the paperwork, a death and the handover (orders_test.go). Each order has its own
// resident with a bed and a daily medicine. Whole nodes play all orders side by side, each event on its own day. The test keeps its own
// record of the moves (model_test.go), and compares it with both balai after every event (check_test.go):
//
//   - She is on the roll call and the round of the balai that last recorded her there.
//   - No round, chart or list of medicines names her next dose while she is away (pages_test.go).
//   - Only a recorded return or arrival ends a stay in hospital or a leave, whatever happens to her bed (absences_test.go).
//   - She is present at two balai only while both show the disagreement, and the destination has a task.
//   - Somebody who is on the road is a named person's task, also months later.
//   - The transfer's page, the tasks, the inbox and the case's notice agree on whose turn it is.
//   - The inbox and the sent referrals tell of a death while it stands, and of none that was taken back.
//
// All orders are played again while the two balai reach only the ledger, so that their messages to each other are held back.
// Some also get a second journey, a new offer, a restore of either balai, or a decision of the federation's officers. Every
// run ends with late events of the ledger: read receipts, and the forgetting of ended transfers.
//
// history_test.go takes one resident round three balai over several days, and compares her history with the steps that were played.
//
//	go test ./node/tests/journeys -run TestOnlyARecordedMoveChangesWhereAPersonIs             the short orders
//	go test ./node/tests/journeys -run TestOnlyARecordedMoveChangesWhereAPersonIs -length 6   as make prove-journeys
//	go test ./node/tests/journeys -run TestOnlyARecordedMoveChangesWhereAPersonIs -order 'departs cancel agree'
package journeys
