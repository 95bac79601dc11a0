package backupcmd

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) BackupPeerCommand() *cobra.Command {
	list := &cobra.Command{
		Use: "list", Args: cobra.NoArgs,
		Short: a.T("Siapa menyimpan salinan balai ini dan sampai kapan; salinan siapa disimpan di sini", "List this balai's backup peers, and the balai that it backs up"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := a.UserClient()
			if err != nil {
				return err
			}
			return a.showBackupPeers(c.ListKeepers(cmd.Context()))
		},
	}
	giveUp := a.SignedInCommand("give-up", a.T("Sesudah pemulihan dari berkas lama: abaikan cadangan yang lebih baru di balai lain", "After a restore from an old file: give up the newer work that the backup peers have"),
		func(ctx context.Context, c *client.Client, _ []string) error { return c.GiveUpNewerCopy(ctx) })
	return a.Group("keeper", a.T("Balai lain yang menyimpan salinan terenkripsi balai ini",
		"Backup peers: the balai that hold an encrypted copy of this one"), list, a.backupPeerChoose(), giveUp)
}

func (a Commands) backupPeerChoose() *cobra.Command {
	var limit, budget int
	var byNode bool
	cmd := &cobra.Command{
		Use: "choose [BALAI [BALAI]]", Args: cobra.MaximumNArgs(2),
		Short: a.T("Pilih server cadangan; yang tidak disebut tetap seperti semula",
			"Choose the backup peers; options that you leave out stay unchanged"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := a.UserClient()
			if err != nil {
				return err
			}
			was, err := c.ListKeepers(cmd.Context())
			if err != nil {
				return err
			}
			in := client.KeeperChoice{Chosen: was.Chosen, LimitGB: cmp.Or(limit, was.LimitGB), BudgetMB: was.BudgetMB}
			if cmd.Flags().Changed("budget-mb") {
				in.BudgetMB = budget
			}
			if len(args) > 0 || byNode {
				in.Chosen = strings.Fields(strings.ToUpper(strings.Join(args, " ")))
			}
			return a.showBackupPeers(c.ChooseKeepers(cmd.Context(), in))
		},
	}
	cmd.Flags().BoolVar(&byNode, "any", false, a.T("biar server yang memilih", "let the node choose"))
	cmd.Flags().IntVar(&limit, "limit-gb", 0,
		a.T("ruang untuk tiap balai yang disimpan di sini", "storage for each balai that this node backs up"))
	cmd.Flags().IntVar(&budget, "budget-mb", 0,
		a.T("dokumen yang dikirim ke tiap server cadangan dalam sehari; 0: tanpa batas",
			"documents that go to each backup peer in a day; 0: no limit"))
	return cmd
}

func (a Commands) showBackupPeers(k client.Keepers, err error) error {
	if err != nil {
		return err
	}
	ever := func(t time.Time) string { return format.Either(t.IsZero(), "-", a.Time(t)) }
	troubles := map[string]string{
		"silent": a.T("tidak menjawab", "does not answer"), "full": a.T("penuh", "is full"),
		"fails": a.T("verifikasi gagal", "failed the proof"), "newer": a.T("lebih baru dari server ini", "has more than this node"),
	}
	var rows [][]string
	for _, peer := range k.Keepers {
		note := troubles[peer.Trouble]
		if peer.Documents > 0 {
			lacking := fmt.Sprintf(a.T("belum lengkap: %d dokumen menunggu sejak %s", "not complete: %d documents wait since %s"),
				peer.Documents, ever(peer.DocumentsSince))
			note = strings.TrimPrefix(note+"; "+lacking, "; ")
		}
		rows = append(rows, []string{peer.Balai, a.Term(a.T("menyimpan cadangan kita", "keeps us")), ever(peer.Until), ever(peer.Proven), note})
	}
	for _, kept := range k.Kept {
		rows = append(rows, []string{kept.Balai, a.T("disimpan di sini", "is kept here"), ever(kept.Until), "", fmt.Sprintf("%.1f MB", float64(kept.Bytes)/1e6)})
	}
	columns := a.Columns("BALAI|PERAN|SAMPAI|TERBUKTI|CATATAN", "BALAI|"+a.RoleColumn()+"|UNTIL|PROVEN|NOTE")
	if err := a.Show(k, columns, rows); err != nil {
		return err
	}
	for _, h := range k.HandedOut {
		a.Tell(a.T("%s: %s menyerahkan salinan %s, sesudah persetujuan admin pusat.",
			"%s: %s handed out the copy of %s, after the officers approved."), a.Time(h.At), h.By, h.Balai)
	}
	if k.SameIsland {
		a.Tell("%s", a.T("Tidak ada server cadangan di pulau lain. Satu bencana dapat menghilangkan server ini beserta salinannya.",
			"No backup peer is on another island. One disaster could take this server together with its copies."))
	}
	if !k.Keyed {
		a.Tell("%s", a.T("Tanpa kunci pemulihan tidak ada yang dicadangkan.", "Without a recovery key nothing is backed up."))
		a.SuggestNext("backup", "FILE", "--recipient-file", "recovery.key.pub")
	}
	return nil
}
