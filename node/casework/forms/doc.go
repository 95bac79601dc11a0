// Package forms holds what a form asks, what was answered and how answers are
// scored, and what a case lacks for its next stage. The forms of the regulation
// are in builtin/. It is ground floor: no I/O, no clock. The use cases are in
// node/caseload.
package forms
