package cli

import (
	"fmt"
	"strings"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
)

// NextVotersText says which members will become voters and when, a line for each time. It is empty if none will.
func (a *App) NextVotersText(next []membership.NextVoter) (text string) {
	for _, p := range membership.Promotions(next) {
		text += fmt.Sprintf(a.T("%s menjadi server inti pada %s, bila tetap tersambung.\n", "%s will vote from %s, if still connected.\n"),
			domain.JoinCodes(p.Balais), a.Time(p.At))
	}
	return text
}

// TellNextVoters writes NextVotersText as a note below a command's result.
func (a *App) TellNextVoters(next []client.NextVoter) {
	var all []membership.NextVoter
	for _, v := range next {
		all = append(all, membership.NextVoter{Balai: domain.BalaiCode(v.Balai), At: v.At})
	}
	for line := range strings.Lines(a.NextVotersText(all)) {
		a.Tell("%s", format.Plain(strings.TrimSpace(line)))
	}
}
