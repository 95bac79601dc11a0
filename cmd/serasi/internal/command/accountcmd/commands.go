// Package accountcmd implements the commands for accounts: signing in, tokens, users, second factors, approval by
// a second person, and the review of access after a restore.
package accountcmd

import "serasi/cmd/serasi/internal/cli"

// Commands builds and runs the commands of this package.
type Commands struct{ *cli.App }

// New returns the commands for one run of the program.
func New(app *cli.App) Commands { return Commands{App: app} }
