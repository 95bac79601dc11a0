package nodecmd

import (
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/command/accountcmd"
	"serasi/cmd/serasi/internal/command/backupcmd"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/server/restore/repair"
)

// repair repairs the damaged database in the data folder. backup may be nil.
func (a Commands) repair(cmd *cobra.Command, recoveryFile string, backup io.Reader) error {
	cfg, err := nodeconfig.Stored(a.App, cmd)
	if err != nil {
		return err
	}
	recovery, err := backupcmd.New(a.App).RecoveryKey(recoveryFile)
	if err != nil {
		return err
	}
	a.Tell("%s", a.T("Memperbaiki basis data. Bila terputus, ulangi perintah yang sama.",
		"Repairing the database. If this is cut short, repeat the same command."))
	got, err := repair.Run(cmd.Context(), cfg, recovery, backup)
	if err != nil {
		return err
	}
	if a.IsStep {
		got.Review = nil // the links come when their turn has come
	}
	links := append(got.Review, "", "")
	err = a.Facts(got,
		"Balai", got.Code,
		a.T("Sumber", "Source"), format.Either(got.OwnCopy, a.T("salinan milik server ini", "the node's own copy"), got.Backup),
		a.T("Tautan orang pertama", "Link of the first person"), links[0],
		a.T("Tautan orang kedua", "Link of the second person"), links[1],
	)
	a.tellRepaired(got)
	if len(got.Review) > 0 {
		accountcmd.New(a.App).TellOfReview()
	}
	a.SuggestNext("run")
	return err
}

func (a Commands) tellRepaired(got repair.Repaired) {
	warn := func(format string, args ...any) { a.Tell("%s", a.Paint(terminal.Amber, fmt.Sprintf(format, args...))) }
	switch {
	case got.Whole:
		a.Tell("%s", a.Paint(terminal.Green, fmt.Sprintf(a.T("%d catatan sudah kembali. Tidak ada yang hilang.",
			"%d records are back. Nothing is lost."), got.Rows)))
	case got.Replaced:
		warn(a.T("Pekerjaan sampai %s sudah kembali. Tanyakan kepada staf apa yang mereka tulis sesudah itu.",
			"The work until %s is back. Ask the staff what they wrote after that."), a.Time(got.Until))
	default:
		warn(a.T("Catatan yang rusak kembali seperti pada %s; tulisan sesudah itu di bagian yang rusak hilang. Semua yang lain tetap.",
			"The damaged records are back as they were at %s, and later work in those places is lost. All else is unchanged."),
			a.Time(got.Until))
	}
	if got.Unchecked > 0 {
		warn(a.T("Kasus yang dirahasiakan sampai diperiksa penanggung jawabnya di /server-lama: %d.",
			"Cases that are confidential until their lead has checked them under /server-lama: %d."), got.Unchecked)
	}
	if got.MissingCases > 0 {
		warn(a.T("Paling banyak %d kasus tidak ada di cadangan itu, dan hilang.",
			"At most %d cases are not in that backup, and are lost."), got.MissingCases)
	}
	if !got.Newer.IsZero() {
		warn(a.T("Server cadangan punya data sampai %s. serasi restore dapat mengambilnya.",
			"The backup peers have work until %s. serasi restore can fetch it."), a.Time(got.Newer))
	}
	a.Tell("%s", a.T("Periksa disknya dengan smartctl, dan ganti bila ini terjadi lagi.",
		"Check the disk with smartctl, and replace it if this happens again."))
}
