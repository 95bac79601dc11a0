// Package handoffcmd implements the commands that move a case to another balai: finding a place, the handoff, the
// outbox and the proof of custody.
package handoffcmd

import "serasi/cmd/serasi/internal/cli"

// Commands builds and runs the commands of this package.
type Commands struct{ *cli.App }

// New returns the commands for one run of the program.
func New(app *cli.App) Commands { return Commands{App: app} }
