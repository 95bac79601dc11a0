// Package continuity checks that nobody drops out of care unless a person decided it. Whole nodes at three balai
// play thirteen months, with staff who are late, leave tasks undone, make slips and build on each other's slips.
//
// The rule: a person, bed, order, dose, allergy, danger or barred contact leaves the pages of those who care for her
// only because somebody at that balai decided so. If anything else removes it, the nurse and the lead are told that
// day. Only those who may still see her are told who she is.
//
// The test keeps its own record of where each person sleeps, and of what staff decided. Each morning it compares
// the pages with those of the day before (check_test.go). transfers_test.go, slips_test.go and grants_test.go have
// what staff do. After each step of a transfer, agreement_test.go compares its page at both balai.
// A breach prints the person's history.
//
//	go test ./node/tests/continuity -run TestNobodyDropsOutOfCare                          three months
//	go test ./node/tests/continuity -run TestNobodyDropsOutOfCare -years 1 -first-seed 7   thirteen
//
// Nobody dies or is erased in these years, and no node is restored. The stories in node/tests/tasks have those.
package continuity
