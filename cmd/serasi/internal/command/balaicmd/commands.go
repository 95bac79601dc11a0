// Package balaicmd implements the commands for a balai's administration: letters, assistive devices, courses, site
// checks, its own programmes and laws, and the switches for training and offline visits.
package balaicmd

import "serasi/cmd/serasi/internal/cli"

// Commands builds and runs the commands of this package.
type Commands struct{ *cli.App }

// New returns the commands for one run of the program.
func New(app *cli.App) Commands { return Commands{App: app} }
