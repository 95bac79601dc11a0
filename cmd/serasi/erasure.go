package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node"
	"serasi/node/client"
)

func (a *app) erasureVerb() *cobra.Command {
	return a.group("erasure", a.t("Hapus data seseorang untuk selamanya; dua orang memutuskan", "Erase a person for good; two people decide"),
		a.erasureAsk(), a.erasureList(), a.erasureSpare(), a.erasureConfirm(), a.erasureDrop())
}

func (a *app) erasureAsk() *cobra.Command {
	var in client.NewErasure
	cmd := &cobra.Command{
		Use: "ask CASE", Args: cobra.ExactArgs(1),
		Short: a.t("Orang pertama: minta penghapusan orang dari kasus ini, dengan semua kasusnya di sini", "First person: ask to erase the person of a case, with all their cases here"),
		Long: a.t("Belum ada yang dihapus. Perintah ini menunjukkan kasus mana saja yang akan hilang; orang kedua mengonfirmasinya dengan akunnya sendiri.",
			"Nothing is erased yet. This shows which cases would be gone; a second person confirms it with their own account."),
		PreRunE: func(*cobra.Command, []string) error {
			if err := a.need(&in.Reason, "reason", a.t("Alasan", "Reason")); err != nil {
				return err
			}
			return a.need(&in.Letter, "letter", a.t("Nomor surat atau berita acara", "Number of the letter or minutes"))
		},
		RunE: a.onCase(func(ctx context.Context, c *client.Client, id string) error {
			e, err := c.AskErasure(ctx, id, in)
			if err != nil {
				return err
			}
			err = a.showErasure(e)
			a.tell("%s", a.t("Belum ada yang dihapus. Orang kedua, dengan akunnya sendiri, menjalankan:", "Nothing is erased yet. A second person, with their own account, runs:"))
			a.next("erasure", "confirm", e.ID)
			return err
		}),
	}
	f := cmd.Flags()
	f.StringVar(&in.Reason, "reason", "", strings.Join(node.ErasureReasons(), ", "))
	f.StringVar(&in.Letter, "letter", "", a.t("nomor surat atau berita acara yang memutuskannya", "number of the letter or minutes that decide it"))
	return cmd
}

func (a *app) erasureList() *cobra.Command {
	return &cobra.Command{
		Use:   "list",
		Short: a.t("Semua penghapusan, yang terbaru dahulu", "All erasures, newest first"),
		Args:  cobra.NoArgs,
		RunE: a.asUser(func(ctx context.Context, c *client.Client, _ []string) error {
			all, err := c.ListErasures(ctx)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, e := range all.Items {
				rows = append(rows, []string{e.ID, strings.Join(e.Numbers, ", "), e.Reason, e.Letter, when(e.Asked), a.erasureState(e)})
			}
			columns := a.columns("ID|KASUS|ALASAN|SURAT|DIMINTA|KEADAAN", "ID|CASES|REASON|LETTER|ASKED|STATE")
			return a.show(all, columns, rows)
		}),
	}
}

func (a *app) erasureConfirm() *cobra.Command {
	var dry bool
	cmd := &cobra.Command{
		Use: "confirm ERASURE", Args: cobra.ExactArgs(1),
		Short:   a.t("Orang kedua: hapus sekarang; tidak dapat dibatalkan", "Second person: erase now; this cannot be undone"),
		PreRunE: a.checkErasureRef,
		RunE: onRecord(a, a.findErasure, func(ctx context.Context, c *client.Client, e client.Erasure) error {
			if dry || !e.Confirmed.IsZero() || !e.Dropped.IsZero() {
				if err := a.showErasure(e); err != nil {
					return err
				}
				if !dry {
					return failed(a.t("penghapusan ini tidak menunggu lagi", "this erasure does not wait any more"))
				}
				a.tellUnchanged()
				return nil
			}
			cases := strings.Join(e.Numbers, ", ")
			a.tell(a.t("Yang akan hilang untuk selamanya: %s, dengan semua catatan, dokumen, dan surat.", "Gone for good will be: %s, with all notes, documents and letters."), plainText(cases))
			a.tellTraces(e)
			word := cmp.Or(append(slices.Clone(e.Numbers), e.ID)...)
			if err := a.confirm(word, a.t("Ini tidak dapat dibatalkan.", "This cannot be undone.")); err != nil {
				return err
			}
			e, err := c.ConfirmErasure(ctx, e.ID)
			if err != nil {
				return err
			}
			err = a.showErasure(e)
			a.next("erasure", "list")
			return err
		}),
	}
	a.dryRunFlag(cmd, &dry)
	return cmd
}

func (a *app) erasureSpare() *cobra.Command {
	var in client.SparedTraces
	cmd := &cobra.Command{
		Use:     "spare ERASURE",
		Short:   a.t("Sebutkan jejak yang tentang orang lain, agar tetap disimpan", "Name the traces that are about somebody else, so that they stay"),
		Args:    cobra.ExactArgs(1),
		PreRunE: a.checkErasureRef,
		RunE: onRecord(a, a.findErasure, func(ctx context.Context, c *client.Client, e client.Erasure) (err error) {
			if e, err = c.SpareTraces(ctx, e.ID, in); err != nil {
				return err
			}
			return a.showErasure(e)
		}),
	}
	cmd.Flags().StringSliceVar(&in.Traces, "trace", []string{}, a.t("id jejak; boleh diulang", "id of a trace; may be repeated"))
	return cmd
}

// tellTraces says what only bears the name of the person, and what becomes of it.
func (a *app) tellTraces(e client.Erasure) {
	for _, t := range e.Traces {
		fate := a.t("mungkin orang lain; ikut dihapus", "may be a namesake; is erased too")
		if t.Waits {
			fate = a.t("masih menunggu jawaban; tetap disimpan", "still waits for an answer; stays")
		} else if t.Spared {
			fate = a.t("orang lain; tetap disimpan", "somebody else; stays")
		}
		a.tell("%s  %s %s, %s: %s", t.ID, a.t(t.What.ID, t.What.EN), plainText(t.Number), t.Day, fate)
	}
}

func (a *app) erasureDrop() *cobra.Command {
	return &cobra.Command{
		Use:     "drop ERASURE",
		Short:   a.t("Tarik kembali permintaan yang belum dikonfirmasi", "Take back a request that nobody confirmed"),
		Args:    cobra.ExactArgs(1),
		PreRunE: a.checkErasureRef,
		RunE: onRecord(a, a.findErasure, func(ctx context.Context, c *client.Client, e client.Erasure) error {
			if err := c.DropErasure(ctx, e.ID); err != nil {
				return err
			}
			a.tell("%s", a.t("Ditarik kembali; tidak ada yang dihapus.", "Taken back; nothing was erased."))
			return nil
		}),
	}
}

func (a *app) checkErasureRef(_ *cobra.Command, args []string) error {
	return a.checkIDPrefix("ERASURE", args[0])
}

// findErasure finds an erasure by its id or the first digits of it.
func (a *app) findErasure(ctx context.Context, c *client.Client, ref string) (none client.Erasure, _ error) {
	all, err := c.ListErasures(ctx)
	if err != nil {
		return none, err
	}
	found := slices.DeleteFunc(all.Items, func(e client.Erasure) bool { return !strings.HasPrefix(e.ID, ref) })
	if len(found) != 1 {
		return none, &failure{
			code:  exitFailed,
			words: fmt.Sprintf(a.t("%d penghapusan berawalan %s", "%d erasures begin with %s"), len(found), ref),
			hint:  a.t("Lihat: ", "See: ") + a.command("erasure", "list"),
		}
	}
	return found[0], nil
}

func (a *app) showErasure(e client.Erasure) error {
	defer a.tellTraces(e)
	return a.facts(e, "Id", e.ID, a.t("Kasus", "Cases"), strings.Join(e.Numbers, ", "), a.t("Alasan", "Reason"), e.Reason, a.t("Surat", "Letter"), e.Letter,
		a.t("Diminta", "Asked"), when(e.Asked), a.t("Keadaan", "State"), a.erasureState(e), a.t("Hilang dari semua cadangan", "Gone from all backups"), when(e.Gone))
}

func (a *app) erasureState(e client.Erasure) string {
	switch {
	case !e.Done.IsZero():
		return a.t("terhapus", "erased")
	case !e.Dropped.IsZero():
		return a.t("ditarik kembali", "taken back")
	case !e.Confirmed.IsZero():
		return a.t("sedang dihapus", "being erased")
	}
	return a.t("menunggu orang kedua", "waits for the second person")
}
