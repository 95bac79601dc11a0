// Package bench implements serasi bench, the benchmarks of single components and of clusters of real processes.
package bench

import "serasi/cmd/serasi/internal/cli"

// Commands builds and runs the commands of this package.
type Commands struct {
	*cli.App
	program string // the file that the nodes of a new fleet run, if not this program
}

// New returns the commands for one run of the program.
func New(app *cli.App) Commands { return Commands{App: app} }
