// Package federationcmd implements the commands that manage the federation: membership, keys, the ledger, and the
// decisions, circulars and releases that federation officers sign.
package federationcmd

import "serasi/cmd/serasi/internal/cli"

// Commands builds and runs the commands of this package.
type Commands struct{ *cli.App }

// New returns the commands for one run of the program.
func New(app *cli.App) Commands { return Commands{App: app} }
