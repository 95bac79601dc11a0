// Package healthcmd implements the commands that report the health of a node and of the cluster: status, doctor,
// watch and the support bundle.
package healthcmd

import "serasi/cmd/serasi/internal/cli"

// Commands builds and runs the commands of this package.
type Commands struct{ *cli.App }

// New returns the commands for one run of the program.
func New(app *cli.App) Commands { return Commands{App: app} }
