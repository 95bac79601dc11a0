// Package installer implements serasi upgrade, which verifies, stages, tries and installs a signed release.
//
// The command stages the new program. The Supervisor inside serasi run starts it, and falls back to the installed
// program if it fails.
package installer

import "serasi/cmd/serasi/internal/cli"

// Commands builds and runs the commands of this package.
type Commands struct{ *cli.App }

// New returns the commands for one run of the program.
func New(app *cli.App) Commands { return Commands{App: app} }
