// Package intakecmd implements the commands for the ways in which people reach a balai: the front desk, requests
// at the public port, and outreach trips.
package intakecmd

import "serasi/cmd/serasi/internal/cli"

// Commands builds and runs the commands of this package.
type Commands struct{ *cli.App }

// New returns the commands for one run of the program.
func New(app *cli.App) Commands { return Commands{App: app} }
