package backupcmd

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/backup/recoverysheet"
)

// RecoveryKey returns the recovery key from a file, which holds a key or a sheet. Without a file it asks.
func (a Commands) RecoveryKey(path string) (string, error) {
	if a.Recovery != "" {
		return a.Recovery, nil
	}
	if path != "" {
		return a.readRecoveryKey("--recovery", path)
	}
	if !a.NoInput {
		a.Tell("%s", a.T("Ketik lembar pemulihan dari brankas, atau nama berkas kuncinya. Ketikan tidak ditampilkan.",
			"Type the recovery sheet from the safe, or the name of a key file. What you type is not shown."))
	}
	first, err := a.askSheetLine(1)
	if err != nil {
		return "", err
	}
	if _, err := os.Stat(first); err == nil {
		return a.readRecoveryKey("--recovery", first)
	}
	return a.askRestOfSheet(first)
}

func (a Commands) readRecoveryKey(flag, path string) (string, error) {
	content, err := files.ReadText(path)
	if err != nil {
		return "", exit.Usagef(flag, "%s", a.Reason(err))
	}
	text := string(content)
	identity, err := recoverysheet.Parse(text)
	switch {
	case errors.Is(err, recoverysheet.ErrNoKey):
		return text, nil // a key file of age; whoever uses it says if it is none
	case err != nil:
		return "", exit.Usagef(flag, "%s", a.sheetFault(err))
	}
	return identity, nil
}

// askSheet has the recovery key typed from paper. It takes no file.
func (a Commands) askSheet() (string, error) {
	a.Tell("%s", a.T("Ketik keempat baris dari kertasnya. Ketikan tidak ditampilkan.",
		"Type the four lines from the paper. What you type is not shown."))
	first, err := a.askSheetLine(1)
	if err != nil {
		return "", err
	}
	return a.askRestOfSheet(first)
}

func (a Commands) askSheetLine(number int) (string, error) {
	question := fmt.Sprintf(a.T("Baris %d lembar pemulihan", "Line %d of the recovery sheet"), number)
	line, err := a.AskSecret("recovery", question)
	if err != nil && !errors.Is(err, context.Canceled) && a.Cmd.Flag("recovery") == nil {
		return "", exit.Usagef(question, "%s", a.T("harus diketik", "has to be typed"))
	}
	return strings.TrimSpace(string(line)), err
}

// askRestOfSheet asks for each line until its check character fits. A key that an earlier release made
// may be typed whole as the first line.
func (a Commands) askRestOfSheet(first string) (identity string, err error) {
	lines := [recoverysheet.LineCount]string{first}
	for i := range lines {
		for {
			if whole := strings.ToUpper(strings.ReplaceAll(lines[i], " ", "")); isSecretKey(whole) {
				return whole, nil
			}
			fault := recoverysheet.CheckLine(i+1, lines[i])
			if fault == nil {
				break
			}
			if lines[i] != "" {
				a.Tell("%s", a.Paint(terminal.Amber, a.sheetFault(fault)))
			}
			if lines[i], err = a.askSheetLine(i + 1); err != nil {
				return "", err
			}
		}
	}
	identity, err = recoverysheet.Identity(lines)
	if err != nil || !isSecretKey(identity) {
		return "", exit.New(a.sheetFault(err))
	}
	return identity, nil
}

func isSecretKey(text string) bool {
	recipient, err := recoverykey.RecipientOf(text)
	return err == nil && recipient != strings.TrimSpace(text)
}

func (a Commands) sheetFault(err error) string {
	if wrong, ok := errors.AsType[recoverysheet.LineError](err); ok {
		return fmt.Sprintf(a.T("baris %d lembar pemulihan salah ketik", "line %d of the recovery sheet is mistyped"), wrong.Line)
	}
	if errors.Is(err, recoverysheet.ErrFormat) {
		return a.T("lembar ini dicetak rilis yang lebih baru; pasang rilis itu", "a later release printed this sheet; install that release")
	}
	return a.T("baris-baris ini bukan dari satu lembar, atau ada yang salah ketik; ulangi perintahnya",
		"these lines are not from one sheet, or one is mistyped; repeat the command")
}
