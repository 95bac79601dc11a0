package healthcmd

import (
	"fmt"
	"strings"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/cluster/health"
)

// dialsText says what the last dial of each balai met. Neighbours with the same next step share it.
func (a Commands) dialsText(x health.Finding) string {
	var b strings.Builder
	for i, d := range x.Dials {
		met := strings.TrimSpace(string(d.Balai)+" "+d.Address) + ": " + d.Words
		if d.Phone != "" {
			met += fmt.Sprintf(a.T(" (telepon %s)", " (phone %s)"), d.Phone)
		}
		fmt.Fprintf(&b, "  %s %s\n", a.T("Dicoba:", "Tried:"), format.Plain(met))
		isLastOfStep := i == len(x.Dials)-1 || x.Dials[i+1].Step != d.Step
		if isLastOfStep && d.Step != x.Step {
			fmt.Fprintf(&b, "    %s\n", format.Plain(d.Step))
		}
	}
	return b.String()
}
