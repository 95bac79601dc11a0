// Package forms defines assessment forms, their answers and scoring, and what a case needs for its next stage.
// The forms of the regulation are in builtin/. It uses no I/O and no clock. The use cases are in node/cases/caseload.
package forms
