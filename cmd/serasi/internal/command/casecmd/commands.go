// Package casecmd implements the commands for working on a case: its record, family, team, proposals and family
// tracing, and the task list.
package casecmd

import "serasi/cmd/serasi/internal/cli"

// Commands builds and runs the commands of this package.
type Commands struct{ *cli.App }

// New returns the commands for one run of the program.
func New(app *cli.App) Commands { return Commands{App: app} }
