// Package care defines the records of care for a person: plans, services, stays, tasks, terminations, and the
// calendar for their deadlines. It uses no I/O and no clock. The use cases are in node/cases/caseload.
package care
