package privacycmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/domain/revocation"
)

func (a Commands) ErasureCommand() *cobra.Command {
	return a.Group("erasure", a.T("Hapus data seseorang untuk selamanya; dua orang memutuskan", "Erase a person for good; two people decide"),
		a.erasureAsk(), a.erasureList(), a.erasureSpare(), a.erasureConfirm(), a.erasureDrop())
}

func (a Commands) erasureAsk() *cobra.Command {
	var in client.NewErasure
	cmd := &cobra.Command{
		Use: "ask CASE", Args: cobra.ExactArgs(1),
		Short: a.T("Orang pertama: minta penghapusan orang dari kasus ini, dengan semua kasusnya di sini", "First person: ask to erase the person of a case, with all their cases here"),
		Long: a.T("Belum ada yang dihapus. Perintah ini menunjukkan kasus mana saja yang akan hilang; orang kedua mengonfirmasinya dengan akunnya sendiri.",
			"Nothing is erased yet. This shows which cases would be gone; a second person confirms it with their own account."),
		PreRunE: func(*cobra.Command, []string) error {
			if err := a.Need(&in.Reason, "reason", a.T("Alasan", "Reason")); err != nil {
				return err
			}
			return a.Need(&in.Letter, "letter", a.T("Nomor surat atau berita acara", "Number of the letter or minutes"))
		},
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			e, err := c.AskErasure(ctx, id, in)
			if err != nil {
				return err
			}
			err = a.showErasure(e)
			a.Tell("%s", a.T("Belum ada yang dihapus. Orang kedua, dengan akunnya sendiri, menjalankan:", "Nothing is erased yet. A second person, with their own account, runs:"))
			a.SuggestNext("erasure", "confirm", e.ID)
			return err
		}),
	}
	f := cmd.Flags()
	f.StringVar(&in.Reason, "reason", "", strings.Join(revocation.ErasureReasons, ", "))
	f.StringVar(&in.Letter, "letter", "", a.T("nomor surat atau berita acara yang memutuskannya", "number of the letter or minutes that decide it"))
	return cmd
}

func (a Commands) erasureList() *cobra.Command {
	return &cobra.Command{
		Use:   "list",
		Short: a.T("Semua penghapusan, yang terbaru dahulu", "All erasures, newest first"),
		Args:  cobra.NoArgs,
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			all, err := c.ListErasures(ctx)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, e := range all.Items {
				rows = append(rows, []string{e.ID, strings.Join(e.Numbers, ", "), e.Reason, e.Letter, a.Time(e.Asked), a.erasureState(e)})
			}
			columns := a.Columns("ID|KASUS|ALASAN|SURAT|DIMINTA|STATUS", "ID|CASES|REASON|LETTER|ASKED|STATE")
			return a.Show(all, columns, rows)
		}),
	}
}

func (a Commands) erasureConfirm() *cobra.Command {
	var dry bool
	cmd := &cobra.Command{
		Use: "confirm ERASURE", Args: cobra.ExactArgs(1),
		Short:   a.T("Orang kedua: hapus sekarang; tidak dapat dibatalkan", "Second person: erase now; this cannot be undone"),
		PreRunE: a.checkErasureRef,
		RunE: cli.OnRecord(a.App, a.findErasure, func(ctx context.Context, c *client.Client, e client.Erasure) error {
			isOpen := e.Confirmed.IsZero() && e.Dropped.IsZero()
			isDecided := !isOpen && e.Returned.IsZero()
			if dry || isDecided {
				if err := a.showErasure(e); err != nil {
					return err
				}
				if !dry {
					return exit.New(a.T("penghapusan ini tidak menunggu lagi", "this erasure does not wait any more"))
				}
				a.TellUnchanged()
				return nil
			}
			a.tellWhatGoes(e)
			a.tellTraces(e)
			word := cmp.Or(append(slices.Clone(e.Numbers), e.ID)...)
			if err := a.Confirm(word, a.T("Ini tidak dapat dibatalkan.", "This cannot be undone.")); err != nil {
				return err
			}
			e, err := c.ConfirmErasure(ctx, e.ID)
			if err != nil {
				return err
			}
			err = a.showErasure(e)
			a.SuggestNext("erasure", "list")
			return err
		}),
	}
	a.DryRunFlag(cmd, &dry)
	return cmd
}

func (a Commands) tellWhatGoes(e client.Erasure) {
	cases := format.Plain(strings.Join(e.Numbers, ", "))
	if !e.Returned.IsZero() {
		a.Tell(a.T("%s sudah dihapus. Catatan ini kembali sesudah perbaikan basis data:",
			"%s is erased already. The repair of the database has brought these records back:"), cases)
		return
	}
	a.Tell(a.T("Yang akan hilang untuk selamanya: %s, dengan semua catatan, dokumen, dan surat.",
		"Gone for good will be: %s, with all notes, documents and letters."), cases)
}

func (a Commands) erasureSpare() *cobra.Command {
	var in client.SparedTraces
	cmd := &cobra.Command{
		Use:     "spare ERASURE",
		Short:   a.T("Sebutkan jejak yang tentang orang lain, agar tetap disimpan", "Name the traces that are about somebody else, so that they stay"),
		Args:    cobra.ExactArgs(1),
		PreRunE: a.checkErasureRef,
		RunE: cli.OnRecord(a.App, a.findErasure, func(ctx context.Context, c *client.Client, e client.Erasure) (err error) {
			if e, err = c.SpareTraces(ctx, e.ID, in); err != nil {
				return err
			}
			return a.showErasure(e)
		}),
	}
	cmd.Flags().StringSliceVar(&in.Traces, "trace", []string{}, a.T("id jejak; boleh diulang", "id of a trace; may be repeated"))
	return cmd
}

// tellTraces says what only bears the name of the person, and what becomes of it.
func (a Commands) tellTraces(e client.Erasure) {
	for _, t := range e.Traces {
		fate := a.T("mungkin orang lain; ikut dihapus", "may be a namesake; is erased too")
		if t.Waits {
			fate = a.T("masih menunggu jawaban; tetap disimpan", "still waits for an answer; stays")
		} else if t.Spared {
			fate = a.T("orang lain; tetap disimpan", "somebody else; stays")
		}
		a.Tell("%s  %s %s, %s: %s", t.ID, a.T(t.What.ID, t.What.EN), format.Plain(t.Number), t.Day, fate)
	}
}

func (a Commands) erasureDrop() *cobra.Command {
	return &cobra.Command{
		Use:     "drop ERASURE",
		Short:   a.T("Tarik kembali permintaan yang belum dikonfirmasi", "Take back a request that nobody confirmed"),
		Args:    cobra.ExactArgs(1),
		PreRunE: a.checkErasureRef,
		RunE: cli.OnRecord(a.App, a.findErasure, func(ctx context.Context, c *client.Client, e client.Erasure) error {
			if err := c.DropErasure(ctx, e.ID); err != nil {
				return err
			}
			a.Tell("%s", a.T("Ditarik kembali; tidak ada yang dihapus.", "Taken back; nothing was erased."))
			return nil
		}),
	}
}

func (a Commands) checkErasureRef(_ *cobra.Command, args []string) error {
	return a.CheckIDPrefix("ERASURE", args[0])
}

// findErasure finds an erasure by its id or the first digits of it.
func (a Commands) findErasure(ctx context.Context, c *client.Client, ref string) (none client.Erasure, _ error) {
	all, err := c.ListErasures(ctx)
	if err != nil {
		return none, err
	}
	found := slices.DeleteFunc(all.Items, func(e client.Erasure) bool { return !strings.HasPrefix(e.ID, ref) })
	if len(found) != 1 {
		return none, &exit.Error{
			Code:    exit.Failed,
			Message: fmt.Sprintf(a.T("%d penghapusan berawalan %s", "%d erasures begin with %s"), len(found), ref),
			Hint:    a.T("Lihat: ", "See: ") + a.CommandLine("erasure", "list"),
		}
	}
	return found[0], nil
}

func (a Commands) showErasure(e client.Erasure) error {
	defer a.tellTraces(e)
	return a.Facts(e, "Id", e.ID, a.T("Kasus", "Cases"), strings.Join(e.Numbers, ", "), a.T("Alasan", "Reason"), e.Reason, a.T("Surat", "Letter"), e.Letter,
		a.T("Diminta", "Asked"), a.Time(e.Asked), a.T("Status", "State"), a.erasureState(e),
		a.T("Hilang dari semua cadangan", "Gone from all backups"), a.Time(e.Gone),
		a.T("Mungkin masih ada di folder data lama", "May still be in a former data folder"), strings.Join(e.FormerFolders, ", "))
}

func (a Commands) erasureState(e client.Erasure) string {
	switch {
	case !e.Returned.IsZero():
		return a.T("terhapus; catatan yang kembali menunggu konfirmasi", "erased; records that came back wait to be confirmed")
	case e.AwaitsRepair:
		return a.T("terhapus; dicari lagi sesudah basis data diperbaiki", "erased; searched again after the database is repaired")
	case !e.Done.IsZero():
		return a.T("terhapus", "erased")
	case !e.Dropped.IsZero():
		return a.T("ditarik kembali", "taken back")
	case !e.Confirmed.IsZero():
		return a.T("sedang dihapus", "being erased")
	}
	return a.T("menunggu orang kedua", "waits for the second person")
}
