// Package disk has what the state machine and Raft's storage both need against a faulty disk: atomic writes,
// checked reads of bbolt files, and a watchdog for calls that hang.
package disk
