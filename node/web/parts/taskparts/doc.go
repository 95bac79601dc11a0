// Package taskparts says in words what a task is, when it is due and who is waited for.
package taskparts
