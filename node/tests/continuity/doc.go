// Package continuity checks that nobody drops out of care, or stays in it wrongly, without a person's decision or a warning.
// Whole nodes at three balai play thirteen months. Staff are late, cancel at any step, leave tasks undone, make slips
// and build on each other's slips.
//
// The rules:
//
//   - A person, bed, order, dose, allergy, danger or barred contact leaves the pages of those who care for her only
//     because somebody at that balai decided so. If anything else removes it, the nurse and the lead are told that day.
//   - A restore loses only what was entered since the last copy, and the nurse and the lead are warned.
//   - Somebody who has died or was erased is on no round or roll call, and in no task for care. Each balai whose case
//     is still open has a task to end it.
//   - Only one balai offers her dose, and counts her as present. If an outage prevents that, somebody is asked to phone.
//   - A stay in hospital or a leave lasts until her return is recorded. No page names her next dose while she is away.
//   - The inbox and the sent referrals tell of a death while it stands, and of none that was taken back.
//   - Only those who may still see her are told who she is.
//
// The test keeps its own record of where each person sleeps, and of what staff decided. Each morning it compares
// the pages with those of the day before (check_test.go). transfers_test.go, absences_test.go, slips_test.go and
// grants_test.go have what staff do. After each step of a transfer, agreement_test.go compares its page at both balai.
// A breach prints the person's history.
//
// faults_test.go draws a fault for a person, at home or at any step of a transfer:
//
//	deaths_test.go     a death, or one that is recorded by mistake and undone
//	erasures_test.go   a request for erasure, which every balai with a copy carries out
//	outages_test.go    one balai or two are off or cut off, for six hours to three days; or a balai is cut off,
//	                   loses its disk, and is restored from its backup peers
//
// There is one outage at a time. During it, staff give care and record departures, arrivals and deaths. Offers, answers,
// handovers and erasures wait for its end. No node is restored from a file, or reverted to a snapshot.
//
//	go test ./node/tests/continuity -run TestNobodyDropsOutOfCare                          the two samples
//	go test ./node/tests/continuity -run TestNobodyDropsOutOfCare -years 1 -first-seed 7   thirteen months
//
// One sample plays three months without faults. The other plays until it has met each fault in the list ofFaults.
// stories_test.go plays by hand what the samples do not meet.
package continuity
