package cli

import (
	"time"

	"github.com/spf13/cobra"
)

// WaitFlag adds --wait to a command that may have to wait for other people.
func (a *App) WaitFlag(cmd *cobra.Command) {
	cmd.Flags().Duration("wait", 0, a.T("paling lama menunggu orang dan balai lain, mis. 10m; tanpa ini, --no-input tidak menunggu orang",
		"longest wait for other people and balai, such as 10m; without it, --no-input waits for no person"))
}

// TimeoutFlag is WaitFlag for a command whose --wait is a switch.
func (a *App) TimeoutFlag(cmd *cobra.Command) {
	cmd.Flags().Duration("timeout", 0, a.T("bersama --wait: paling lama menunggu, mis. 10m", "with --wait: longest wait, such as 10m"))
}

// WaitLeft returns how much remains of the time that the command line allows. All waits of a command share that time,
// which runs from the first of them.
func (a *App) WaitLeft() (left time.Duration, isGiven bool) {
	for _, name := range []string{"wait", "timeout"} {
		limit, err := a.Cmd.Flags().GetDuration(name)
		if err != nil {
			continue
		}
		if !a.Cmd.Flags().Changed(name) {
			continue
		}
		if a.waitEnds.IsZero() {
			a.waitEnds = time.Now().Add(limit)
		}
		return max(0, time.Until(a.waitEnds)), true
	}
	return 0, false
}

// WaitForPeople returns how long the command may now wait for a person. usual applies if the command line names no time.
// With --no-input, a command that was not told to wait gets no time at all.
func (a *App) WaitForPeople(usual time.Duration) time.Duration {
	if left, isGiven := a.WaitLeft(); isGiven {
		return left
	}
	if a.NoInput && !a.Cmd.Flags().Changed("wait") {
		return 0
	}
	return usual
}

// WaitArgs passes the rest of --wait on to a step.
func (a *App) WaitArgs() []string {
	if left, isGiven := a.WaitLeft(); isGiven {
		return []string{"--wait=" + left.String()}
	}
	return nil
}
