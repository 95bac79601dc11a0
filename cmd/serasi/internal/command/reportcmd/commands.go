// Package reportcmd implements the commands for the monthly reports of one balai and of the whole country.
package reportcmd

import "serasi/cmd/serasi/internal/cli"

// Commands builds and runs the commands of this package.
type Commands struct{ *cli.App }

// New returns the commands for one run of the program.
func New(app *cli.App) Commands { return Commands{App: app} }
