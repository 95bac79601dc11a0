package healthcmd

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/cluster/health"
)

func (a Commands) StatusCommand() *cobra.Command {
	var ready bool
	cmd := &cobra.Command{
		Use: "status", Args: cobra.NoArgs,
		Short: a.T("Status server: 0 baik, 3 gangguan, 4 tak terjangkau, 6 tanpa mayoritas", "Show the node's status; exits with 0 healthy, 3 unhealthy, 4 unreachable, 6 no majority"),
		Long: a.T(
			"Status server dalam angka. Yang masih dapat menunggu ditulis, tetapi tidak dihitung sebagai gangguan; langkahnya ada di serasi doctor.\n\nKode keluar: 0 baik, 3 belum siap atau ada gangguan, 4 tak terjangkau, 6 tanpa mayoritas.",
			"Shows the node's figures. A warning does not make it unhealthy; serasi doctor says what to do.\n\nExit codes: 0 healthy, 3 not ready or a critical fault, 4 unreachable, 6 no majority."),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if ready {
				return a.AsGuest(a.ready)(cmd, nil)
			}
			a.TellsOfMajority()
			s, summarized, err := askAboutNode(cmd.Context(), a, (*client.Client).NodeStatus)
			if summarized || err != nil {
				return err
			}
			if err := a.showStatus(s); err != nil {
				return err
			}
			if !s.Left.IsZero() {
				a.Tell("%s", a.leftWords(s.Left))
			}
			faults := s.Degraded
			if s.WhyUnready != "" && health.Lamp(s.Lamp) == health.Healthy { // no finding names it yet
				faults = append(faults, s.WhyUnready)
			}
			return a.verdict(s.Ready, s.Lamp, s.Raft.Voters > 0 && !s.Raft.Quorum, faults, s.OpenItems)
		},
	}
	cmd.Flags().BoolVar(&ready, "ready", false, a.T("hanya tanyakan apakah server dapat melayani orang: 0 ya, 3 belum, 4 tak terjangkau; untuk penjaga kontainer", "only ask whether the node can serve people: 0 yes, 3 not yet, 4 unreachable; for what watches a container"))
	return cmd
}

// ready is for whoever restarts or bypasses a node that does not serve. Nothing else
// matters to it: a node that is cut off serves its own people.
func (a Commands) ready(ctx context.Context, c *client.Client, _ []string) error {
	h, err := c.Healthz(ctx)
	if err != nil {
		return err
	}
	if !h.Ready {
		return &exit.Error{
			Code:    exit.Unhealthy,
			Message: a.T("server belum dapat melayani orang", "the node cannot serve people yet"),
			Details: h.Flags,
		}
	}
	return nil
}

// askAboutNode asks a node about itself. If the node does not know the caller, it shows
// the public summary instead, and reports that as summarized.
func askAboutNode[T any](
	ctx context.Context, a Commands, ask func(*client.Client, context.Context) (T, error),
) (answer T, summarized bool, err error) {
	c, noToken := a.StatusClient()
	if c == nil {
		return answer, false, noToken
	}
	if noToken == nil {
		answer, err = ask(c, ctx)
	}
	if noToken != nil || client.IsStatus(err, http.StatusUnauthorized) { // expired, perhaps by a wrong clock
		return answer, true, a.health(ctx, c)
	}
	return answer, false, err
}

// health is what a node tells without asking who wants to know.
func (a Commands) health(ctx context.Context, c *client.Client) error {
	c.Token = "" // an expired token would be refused even here
	h, err := c.Healthz(ctx)
	if err != nil {
		return err
	}
	if err := a.Facts(h, a.T("Siap", "Ready"), fmt.Sprint(h.Ready)); err != nil {
		return err
	}
	a.Tell("%s", a.T("Belum masuk: hanya ringkasan. Lengkapnya: ", "Not signed in: a summary only. For all of it: ")+a.CommandLine("sign-in"))
	return a.verdict(h.Ready, h.Lamp, false, h.Flags, h.OpenItems)
}

func (a Commands) showStatus(s client.Status) error {
	var cases []string
	for _, state := range slices.Sorted(maps.Keys(s.Cases)) {
		if s.Cases[state] > 0 {
			cases = append(cases, fmt.Sprintf("%s %d", a.Translate(state), s.Cases[state]))
		}
	}
	if a.ForPeople() {
		return a.Facts(s, a.statusForPeople(s, strings.Join(cases, ", "))...)
	}
	facts := []string{
		"Balai", s.Balai, a.T("Versi", "Version"), s.Version, a.T("Federasi", "Federation"), s.Federation,
		a.T("Melayani orang", "Serves people"), fmt.Sprint(s.Indexed),
		a.T("Rujukan antarbalai", "Handoffs"), a.handoffState(s, a.T("berjalan", "pass"), a.T("menunggu", "wait")),
		a.T("Server ini", "This server"), a.part(s.Raft.Role),
		a.T("Server inti terjangkau", "Voters reachable"), fmt.Sprintf("%d / %d", s.Raft.Reachable, s.Raft.Voters),
		a.T("Jalan masuk", "Way in"), s.Reached,
		a.T("Sinkronisasi", "Ledger"), fmt.Sprintf("%d  %.16s", s.Ledger.Index, s.Ledger.Hash),
		a.T("Masih harus disusul", "Still to catch up"), format.IfPositive(s.Raft.Lag),
		a.T("Kotak keluar", "Outbox"), format.Number(s.Outbox.Pending), a.T("Kasus", "Cases"), strings.Join(cases, ", "),
		a.T("Ruang disk", "Disk free"), fmt.Sprintf("%.1f GB / %.1f GB", float64(s.Disk.Free)/1e9, float64(s.Disk.Total)/1e9),
		a.T("Selisih jam", "Clock offset"), format.Either(s.Clock.Trusted, fmt.Sprintf("%+.1f s", s.Clock.Offset), ""),
		a.T("Berjalan sejak", "Running since"), a.Time(s.Started),
	}
	if !a.StderrIsTerminal { // scripts read these rows
		facts = append(facts, a.T("Peran", "Role"), a.Translate(s.Raft.Role), a.T("Pemimpin", "Leader"), s.Raft.Leader,
			a.T("Tertinggal", "Lag"), format.IfPositive(s.Raft.Lag))
	}
	return a.Facts(s, facts...)
}

func (a Commands) handoffState(s client.Status, pass, wait string) string {
	if !s.Left.IsZero() {
		return a.T("tidak ada lagi", "have ended")
	}
	return format.Either(s.Raft.Leader != "", pass, wait)
}

// part says what a role of Raft means for the balai.
func (a Commands) part(role string) string {
	switch role {
	case "waiting":
		return a.T("belum menjadi anggota", "is no member yet")
	case "learner":
		return a.T("anggota; boleh mati tanpa menghentikan balai lain", "is a member; others go on while it is off")
	case "leader", "follower", "candidate":
		return a.T("server inti; mayoritas server inti harus menyala", "is a voter; most voters must be on")
	}
	return a.T("berhenti mengikuti catatan antarbalai", "has stopped following the ledger")
}

// verdict turns a status into the exit code. It prints warnings but exits with 0 for them;
// otherwise whoever watches the code would learn to ignore it.
func (a Commands) verdict(ready bool, lamp string, alone bool, faults []string, openItems int) error {
	switch {
	case alone:
		return &exit.Error{
			Code: exit.NoQuorum,
			Message: a.T("mayoritas server inti tidak terjangkau; kerja lokal tetap jalan",
				"no majority of the voters can be reached; local work goes on"),
			Details: faults,
			Hint:    a.NoMajority(),
		}
	case !ready || health.Lamp(lamp) != health.Healthy:
		return &exit.Error{
			Code:    exit.Unhealthy,
			Message: a.T("ada yang tidak beres", "something is not as it should be"),
			Details: faults,
			Hint:    a.T("Sebab dan langkahnya: ", "The cause and what to do: ") + a.CommandLine("doctor"),
		}
	case len(faults) > 0:
		a.Tell("%s", a.Paint(terminal.Green, a.T("Server bekerja. Yang perlu dilihat:", "The node works. To look at:")))
		for _, f := range faults {
			a.Tell("  %s", format.Plain(f))
		}
		a.SuggestNext("doctor")
	case openItems > 0:
		a.Tell("%s", a.Paint(terminal.Amber, a.T("Server berjalan, tetapi balai belum siap.", "The node runs, but the balai is not ready.")))
		a.SuggestNext("doctor")
	default:
		a.Tell("%s", a.Paint(terminal.Green, a.T("Semua baik.", "All is well.")))
	}
	return nil
}
