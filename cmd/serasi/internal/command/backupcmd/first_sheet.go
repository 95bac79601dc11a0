package backupcmd

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/backup"
	"serasi/node/server/backup/recoverysheet"
	"serasi/node/server/datadir"
)

// A FirstSheet is the recovery sheet of a node that is about to be made. It is handed over before the node exists,
// so that an interruption never leaves backups for a key that nobody has.
type FirstSheet struct {
	recipient string
	path      string // absolute; empty if the sheet was shown and typed back
}

// HandOverFirstSheet makes a recovery key. It shows the sheet to a person at a terminal. If path is given, as it must be
// by a script, it writes that file, which is removed if the command fails.
func (a Commands) HandOverFirstSheet(balai, path string) (FirstSheet, error) {
	recipient, identity, err := recoverykey.New()
	if err != nil {
		return FirstSheet{}, err
	}
	isWatched := a.Interactive() && a.StderrIsTerminal
	if isWatched && path == "" {
		page := recoverysheet.Page{Balai: balai, Printed: time.Now(), Fingerprint: backup.KeyFingerprint(recipient), Identity: identity}
		return FirstSheet{recipient: recipient}, a.haveSheetCopied(page)
	}
	if path, err = a.firstSheetPath(path); err != nil {
		return FirstSheet{}, err
	}
	if _, err := a.writeSheet(balai, identity, path); err != nil {
		return FirstSheet{}, err
	}
	a.CreatedFiles = append(a.CreatedFiles, path)
	return FirstSheet{recipient: recipient, path: path}, nil
}

// NeedSheetFile refuses a script that names no file for the sheet, because no default is safe. On the disk, even a deleted
// sheet opens that disk. In /dev/shm it can be swapped out, and systemd or a container's end removes it unasked.
func (a Commands) NeedSheetFile(given string) error {
	if given != "" {
		return nil
	}
	return exit.Usagef("--sheet", "%s", a.T(
		"wajib bagi skrip: sebutkan berkas untuk lembar pemulihan di luar disk server ini, misalnya di flashdisk",
		"is needed in a script: name a file for the recovery sheet off this server's disks, such as on a USB stick"))
}

// firstSheetPath refuses the output and the data folder, because logs and copies of that folder would keep the sheet.
func (a Commands) firstSheetPath(given string) (string, error) {
	if err := a.NeedSheetFile(given); err != nil {
		return "", err
	}
	dir, err := filepath.Abs(a.Dir)
	if err != nil {
		return "", err
	}
	path, err := filepath.Abs(given)
	if err != nil {
		return "", err
	}
	if given == "-" || liesIn(path, dir) {
		return "", exit.Usagef("--sheet", "%s", a.T("harus berkas di luar folder data", "must be a file outside the data folder"))
	}
	return path, nil
}

// liesIn reports whether path is dir or below it, also by way of a symbolic link. Both are absolute.
func liesIn(path, dir string) bool {
	resolve := func(p string) string {
		resolved, _ := filepath.EvalSymlinks(p) // it may not exist yet
		return cmp.Or(resolved, p)
	}
	resolved := filepath.Join(resolve(filepath.Dir(path)), filepath.Base(path))
	relative, err := filepath.Rel(resolve(dir), resolved)
	return err == nil && filepath.IsLocal(relative)
}

// haveSheetCopied returns once the person has typed every line back, with the sheet off the screen.
func (a Commands) haveSheetCopied(page recoverysheet.Page) error {
	text, err := page.Text()
	if err != nil {
		return err
	}
	for {
		if err := a.showUntilCopied(text); err != nil {
			return err
		}
		fault, err := a.compareWithPaper(page.Identity)
		if err != nil {
			return err
		}
		if fault == nil {
			return nil
		}
		question := a.sheetFault(fault) + a.T(". Tekan Enter untuk melihat lembarnya lagi", ". Press Enter to see the sheet again")
		if _, err := a.Ask("sheet", question); err != nil {
			return err
		}
	}
}

// The alternate screen of a terminal has no scrollback. A console that lacks one is cleared all the same.
const (
	enterAlternateScreen = "\x1b[?1049h\x1b[H\x1b[2J"
	leaveAlternateScreen = "\x1b[H\x1b[2J\x1b[?1049l"
)

func (a Commands) showUntilCopied(sheet string) error {
	fmt.Fprint(a.Stderr, enterAlternateScreen+sheet)
	defer fmt.Fprint(a.Stderr, leaveAlternateScreen)
	_, err := a.Ask("sheet", a.T("Lembar ini tidak disimpan di mana pun. Salin ke kertas, lalu tekan Enter",
		"This sheet is stored nowhere. Copy it to paper, then press Enter"))
	return err
}

// compareWithPaper asks for the four lines. It stops at the first that is wrong, and returns that as fault.
func (a Commands) compareWithPaper(identity string) (fault, err error) {
	a.Tell("%s", a.T("Ketik keempat baris dari kertasnya. Ketikan tidak ditampilkan.",
		"Type the four lines from the paper. What you type is not shown."))
	lines, err := recoverysheet.Lines(identity)
	if err != nil {
		return nil, err
	}
	for i := range lines {
		if lines[i], err = a.askSheetLine(i + 1); err != nil {
			return nil, err
		}
		if typed, _ := recoverysheet.Identity(lines); typed != identity { // the other lines are right
			return recoverysheet.LineError{Line: i + 1}, nil
		}
	}
	return nil, nil
}

// StartFirstBackups puts the key of a sheet in force at the node that was just made. The node backs up from its first start.
func (a Commands) StartFirstBackups(ctx context.Context, cfg datadir.Config, sheet FirstSheet) error {
	if err := backup.SetFirstKey(ctx, cfg, sheet.recipient, sheet.path == ""); err != nil {
		return err
	}
	if sheet.path == "" {
		a.Tell("%s", a.Paint(terminal.Green, a.T("Lembar ini membuka cadangan dan disk balai ini. Simpan di brankas.",
			"This sheet opens the backups and the disk of this balai. Put it in the safe.")))
		return nil
	}
	a.Tell(a.T("Lembar pemulihan: %s. Lembar ini membuka semua kasus. Cetak untuk brankas, lalu hapus berkasnya.",
		"Recovery sheet: %s. It opens every case. Print it for the safe, then delete the file."), sheet.path)
	a.Tell(a.T("Bila berkas itu hilang sebelum dicetak, segera buat lembar baru: %s",
		"If the file is lost before it is printed, make a new sheet at once: %s"), a.CommandLine("recovery", "replace"))
	return datadir.NoteSheetFile(cfg.Dir, sheet.path)
}

// scriptSheet returns the sheet of a node's first key for a script. A repeat finds the same file, and so the same key.
func (a Commands) scriptSheet(balai, given string) (SheetFile, error) {
	path, err := a.firstSheetPath(given)
	if err != nil {
		return SheetFile{}, err
	}
	return a.newSheet(balai, path)
}

// SetFirstKeyOffline gives a stopped node its first recovery key, for a setup in which no IT admin can sign in yet.
func (a Commands) SetFirstKeyOffline(ctx context.Context, cfg datadir.Config, balai, path string) error {
	sheet, err := a.scriptSheet(balai, path)
	if err != nil {
		return err
	}
	return a.StartFirstBackups(ctx, cfg, FirstSheet{recipient: sheet.recipient, path: sheet.Path})
}

// AskForFirstKey sets the first recovery key of a running node for a script, and waits for nobody. If the head has to
// confirm that key, it returns its public half.
func (a Commands) AskForFirstKey(ctx context.Context, c *client.Client, balai, path string) (unconfirmed string, isNew bool, err error) {
	sheet, err := a.scriptSheet(balai, path)
	if err != nil {
		return "", false, err
	}
	asked, err := c.ListSeconds(ctx)
	if err != nil {
		return "", false, err
	}
	isAsked := slices.ContainsFunc(asked.Items, func(s client.Second) bool {
		return s.About == backup.KeyFingerprint(sheet.recipient) && s.Confirmed.IsZero() && s.Refused.IsZero()
	})
	if err := a.haveSheetPrinted(sheet); err != nil {
		return "", false, err
	}
	waits, err := a.startBackups(ctx, c, sheet.recipient)
	return format.Either(waits, sheet.recipient, ""), !isAsked, err
}
