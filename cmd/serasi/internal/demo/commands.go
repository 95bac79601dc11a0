// Package demo implements serasi demo, which runs five nodes with invented people on this machine.
//
// Its Cluster starts nodes as child processes. The benchmarks and the tests of the whole program use it too.
package demo

import "serasi/cmd/serasi/internal/cli"

// Commands builds and runs the commands of this package.
type Commands struct{ *cli.App }

// New returns the commands for one run of the program.
func New(app *cli.App) Commands { return Commands{App: app} }
