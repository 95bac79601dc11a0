package federationcmd

import (
	"fmt"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/cluster/health"
)

// tellOfNights says which balai install releases unattended, and what this one waits for.
func (a Commands) tellOfNights(all client.ProgramReleases) {
	if len(all.Nightly) > 0 {
		a.Tell(a.T("Memasang sendiri: %s", "Install by themselves: %s"), format.List(all.Nightly))
	}
	if all.Night != nil {
		a.Tell(a.T("Server ini memasang sendiri mulai pukul %02d.00. %s", "This node installs by itself from %02d:00. %s"),
			all.Night.Hour, a.nightWords(*all.Night))
	}
}

func (a Commands) nightWords(plan client.NightPlan) string {
	version := format.Plain(plan.Version)
	words := map[health.NightState]string{
		health.NightNotice: a.T("%s ditunggu sampai ", "%s waits until ") + a.Time(plan.NotBefore) +
			a.T(", kalau-kalau ditarik.", " for a withdrawal."),
		health.NightAwaitsFirst: a.T("%s menunggu sampai satu balai sudah sehari menjalankannya.",
			"%s waits until one balai has run it for a day."),
		health.NightAwaitsTurn: a.T("%s menunggu giliran server ini.", "%s waits for this node's turn."),
		health.NightAwaitsMajority: a.T("%s menunggu sampai ada pemimpin, dan mayoritas tanpa server ini.",
			"%s waits until there is a leader, and a majority without this node."),
		health.NightDue: a.T("%s dipasang sekarang.", "%s is due now."),
		health.NightFailed: a.T("%s tidak dipasang, karena gagal di sebuah balai.",
			"%s is not installed, because it has failed at a balai."),
		health.NightNewOfficers: a.T("%s tidak dipasang, karena admin pusat telah berganti: serasi upgrade",
			"%s is not installed, because the federation officers have changed: serasi upgrade"),
		health.NightByHand: a.T("%s tidak dipasang, karena mengubah format data atau memerlukan langkah manual: serasi upgrade",
			"%s is not installed, because it changes a stored format or needs a step by hand: serasi upgrade"),
	}[health.NightState(plan.State)]
	if words == "" {
		return a.T("Belum ada rilis baru yang sampai.", "No newer release has arrived.")
	}
	return fmt.Sprintf(words, version)
}
