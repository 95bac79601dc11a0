// Package feature defines the contract between the node and a feature package: the dependencies that a feature gets
// in Base, and the Hooks that it returns. The declaration of a table says what has to be done for its rows, and
// TableHooks how its feature does it. Erasure, retention and the sweep of files follow from the two, so no feature is
// named in them. Each feature also handles the domain events in facts.go.
package feature

import (
	"context"

	"serasi/node/domain/data/table"
	"serasi/node/domain/todo"
)

// A Feature is a service with use cases and tables of its own.
type Feature interface {
	// Hooks may be called several times, also before the node is complete, so it must have no side effect.
	Hooks() Hooks
}

// Hooks are all that the node calls in a feature by itself. Only Events is required.
type Hooks struct {
	// Events handle the domain events. The node does not start if a handler is missing.
	Events EventHandlers

	// Tables erase and expire the feature's rows. The node does not start if they differ from what the tables declare.
	Tables []TableHooks

	// Shares list the balai and partners that got personal data from the feature, so that data subject requests reach them.
	Shares []Share

	// Tasks say what waits for whom because of the feature's rows.
	Tasks todo.Provider

	// OnWrite is called for each row of any table that was written or removed, once the change is durable.
	// The writer waits for it, so it must be quick and must not use the store.
	OnWrite func(t table.Name, owner, id string)

	// Run does the feature's background work until ctx ends. A machine that was replaced does not run it.
	Run func(ctx context.Context)
}
