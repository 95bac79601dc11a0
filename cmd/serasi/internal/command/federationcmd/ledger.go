package federationcmd

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/server/member"
)

func (a Commands) LedgerCommand() *cobra.Command {
	return a.Group("ledger", a.T("Catatan antarbalai", "The shared ledger"), a.ledgerLog(), a.ledgerHead(), a.ledgerVerify())
}

func (a Commands) ledgerLog() *cobra.Command {
	var q client.LedgerEventsQuery
	cmd := &cobra.Command{
		Use: "log", Short: a.T("Peristiwa, terlama dulu", "Events, oldest first"), Args: cobra.NoArgs,
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			e, err := c.LedgerEvents(ctx, q)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, x := range e.Items {
				way := format.Either(x.From != "", x.From+" > "+x.To, "")
				rows = append(rows, []string{
					format.Number(x.Index), a.Time(x.Time), x.Actor, a.actWords(x.Act), format.Prefix(x.Subject, 8), way, a.Translate(x.Stage),
					format.IfPositive(x.Epoch), format.Prefix(x.Hash, 12),
				})
			}
			columns := a.Columns(
				"NO|WAKTU|OLEH|LANGKAH|PERIHAL|DARI > KE|TAHAP|EPOCH|HASH",
				"NO|TIME|BY|ACT|SUBJECT|FROM > TO|STAGE|EPOCH|HASH")
			err = a.Show(e, columns, rows)
			a.Legend(
				a.T("PERIHAL: sebuah balai, atau id rujukan. EPOCH: naik satu tiap kali kasus berpindah balai.",
					"SUBJECT: a balai, or the id of a handoff. EPOCH: rises by one whenever the case moves to another balai."),
				a.T("HASH: mencakup semua peristiwa sampai baris itu, dan sama di setiap balai.",
					"HASH: covers all events up to that one, and is the same at every balai."))
			if e.Next > 0 {
				a.Tell(a.T("Masih ada: tambahkan --from %d", "There is more: add --from %d"), e.Next)
			}
			return err
		}),
	}
	q.From = cmd.Flags().Uint64("from", 1, a.T("nomor pertama", "first number"))
	q.Limit = cmd.Flags().Int("limit", 50, "1-100")
	return cmd
}

// actWords explains the acts whose code is no everyday word.
func (a Commands) actWords(act string) string {
	said, found := map[string]string{
		"genesis":  a.T("dirikan federasi", "start federation"),
		"request":  a.T("minta bergabung", "ask to join"),
		"activate": a.T("jadikan anggota", "admit member"),
		"seat":     a.T("pilih server inti", "choose voters"),
		"rotate":   a.T("ganti kunci", "replace key"),
		"anchor":   a.T("catat hash audit", "record audit hash"),
	}[act]
	return format.Either(found && a.ForPeople(), said, act)
}

func (a Commands) ledgerHead() *cobra.Command {
	return &cobra.Command{
		Use:   "head",
		Short: a.T("Sampai mana server ini tersinkron", "Show the newest ledger event that this node has"),
		Args:  cobra.NoArgs,
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			return a.showHead(c.LedgerHead(ctx))
		}),
	}
}

func (a Commands) showHead(h client.Head, err error) error {
	if err != nil {
		return err
	}
	return a.Facts(h, a.T("Peristiwa", "Event"), format.Number(h.Index), "Hash", h.Hash, a.T("Waktu", "Time"), a.Time(h.Time),
		a.T("Federasi", "Federation"), h.Federation)
}

func (a Commands) ledgerVerify() *cobra.Command {
	var told string
	cmd := &cobra.Command{
		Use: "verify", Args: cobra.NoArgs,
		Short: a.T("Putar ulang seluruh catatan antarbalai dan periksa setiap tanda tangan", "Replay the whole ledger and check every signature"),
		Long: a.T("Memutar ulang seluruh catatan antarbalai di folder data dan memeriksa setiap tanda tangan. Dengan --checkpoint juga dibandingkan dengan balai lain:\nminta nomor peristiwa dan hash dari serasi ledger head di sana.",
			"Replays the whole ledger in the data folder and checks every signature. --checkpoint compares it with another balai, too: ask for the\nevent and the hash that serasi ledger head says there."),
		RunE: func(cmd *cobra.Command, _ []string) error {
			event, hash, err := checkpoint(told)
			if err != nil {
				return err
			}
			h, here, err := member.VerifyLedger(a.Dir, event)
			if err := a.showHead(client.Head(h), err); err != nil {
				return err
			}
			switch {
			case told != "" && here == "":
				return exit.Errorf(a.T("catatan antarbalai di sini baru sampai peristiwa %d; bandingkan lagi setelah menyusul", "the ledger here goes up to event %d only; compare again when it has caught up"), h.Index)
			case !strings.HasPrefix(here, hash):
				return &exit.Error{
					Code:    exit.Failed,
					Message: fmt.Sprintf(a.T("di peristiwa %d hash di sini %.12s, di balai lain %.12s: sejarahnya berbeda", "at event %d the hash is %.12s here and %.12s at the other balai: their histories differ"), event, here, hash),
					Hint:    a.T("Tanyakan balai ketiga, dan beri tahu admin pusat.", "Ask a third balai, and tell the officers of the federation."),
				}
			case h.Index == 0:
				a.Tell("%s", a.T("Catatan antarbalai masih kosong.", "The ledger is still empty."))
				return nil
			}
			whole := a.T("Utuh: setiap perintah dan hash cocok, juga setiap baris.", "Whole: every command and hash fits, and every stored row.")
			if a.ForPeople() {
				whole = fmt.Sprintf(a.T("Catatan antarbalai utuh: semua tanda tangan dan hash sampai peristiwa %d benar.",
					"The ledger is intact: all signatures and hashes up to event %d are correct."), h.Index)
			}
			a.Tell("%s", a.Paint(terminal.Green, whole))
			return nil
		},
	}
	cmd.Flags().StringVar(&told, "checkpoint", "", a.T("PERISTIWA:HASH dari balai lain", "EVENT:HASH of another balai"))
	return cmd
}

// checkpoint reads what another balai says of its ledger: an event, and at least the
// first twelve digits of the hash there.
func checkpoint(told string) (event uint64, hash string, err error) {
	if told == "" {
		return 0, "", nil
	}
	n, hash, _ := strings.Cut(strings.ToLower(strings.TrimSpace(told)), ":")
	hash = strings.TrimSpace(hash)
	event, err = strconv.ParseUint(strings.TrimSpace(n), 10, 64)
	if err != nil || event == 0 || len(hash) < 12 || strings.Trim(hash, "0123456789abcdef") != "" {
		return 0, "", exit.Usagef("--checkpoint", "%q: 178:bac94fecfda6", told)
	}
	return event, hash, nil
}
