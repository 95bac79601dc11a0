// Package care holds the records of what is planned and done for a person: plans,
// services, stays, tasks, endings, and the calendar that their deadlines follow.
// It is ground floor: no I/O, no clock. The use cases are in node/caseload.
package care
