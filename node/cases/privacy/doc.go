// Package privacy implements the work of the data protection officer: data subject requests, restrictions, legal holds,
// erasure by two people, and the register of breaches.
//
// It works on this balai's own data. It raises an event for each restriction, correction request and erasure, and
// package datarights passes that on to other balai and partners. Package access decides who may do what.
// The tests of this package lie in access too, because they need its accounts, restores and audit trail.
package privacy
