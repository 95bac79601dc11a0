package systemd

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/rootkey"
)

// passphraseUnit asks for the passphrase at boot. The node's unit waits for it.
const passphraseUnit = "serasi-passphrase.service"

// loginWord ends the question at the console, so that an admin who has no other terminal can log in. It is too short for a
// passphrase. An empty line would not do, because people press Enter to wake the screen.
const loginWord = "login"

// errForgotten means that the person at the terminal does not know the passphrase of the root key.
var errForgotten = errors.New("the passphrase of the root key was not entered")

// isWaiting reports whether the node cannot start before somebody enters the passphrase. It also works without root.
func isWaiting(store rootkey.Store) bool {
	if os.Geteuid() == 0 {
		return store.AwaitsPassphrase()
	}
	return store.AsksPassphrase && isAsking()
}

// IsAskingAtConsole reports whether the package's node waits at the question for its passphrase. It needs no root.
func IsAskingAtConsole(a *cli.App) bool { return buildinfo.IsPackageDir(a.Dir) && isAsking() }

func isAsking() bool {
	state, _ := exec.Command("systemctl", "is-active", passphraseUnit).Output() // its exit code is 0 only for "active"
	return strings.TrimSpace(string(state)) == "activating"
}

func awaitsPassphrase(a *cli.App) *exit.Error {
	return &exit.Error{
		Code: exit.Failed,
		Message: a.T("server menunggu sandi kunci induk sejak komputer dinyalakan",
			"the node waits for the passphrase of its root key since the machine was started"),
		Hint: a.T("Ketik sandi itu di layar server; tidak perlu login. Atau, sebagai root: ",
			"Type it at the server's console, which needs no login. Or, as root: ") + a.CommandLine("root-key", "enter") + "\n" +
			a.T("Bila terlupa, dengan lembar pemulihan: ", "If it is forgotten, with the recovery sheet: ") + a.CommandLine("restore"),
	}
}

// EnterPassphrase asks at this terminal for the passphrase of the package's node, if that node waits for it. The error
// wraps errForgotten if the person gives up.
func EnterPassphrase(a *cli.App) error {
	store := rootkey.OfPackage()
	if !buildinfo.IsPackageDir(a.Dir) || !store.AwaitsPassphrase() {
		return nil
	}
	file := passphraseFile(a)
	if file == "" && !a.Interactive() {
		return awaitsPassphrase(a)
	}
	if err := mountMemory(a); err != nil {
		return err
	}
	question := a.T("Sandi kunci induk (Enter: terlupa)", "Passphrase of the root key (Enter: it is forgotten)")
	wrong := a.T("sandi kunci induk salah", "the passphrase of the root key is wrong")
	for {
		passphrase, err := a.Secret(file, passphraseFlag, question)
		if err != nil {
			return err
		}
		if len(passphrase) == 0 {
			forgotten := awaitsPassphrase(a)
			forgotten.Cause = errForgotten
			return forgotten
		}
		err = store.Unlock(passphrase)
		switch {
		case err == nil:
			return endQuestion(a, store)
		case !errors.Is(err, rootkey.ErrPassphrase):
			return storeFailure(a, err)
		case file != "":
			return exit.New(wrong)
		}
		a.Tell("%s", a.Paint(terminal.Amber, wrong))
	}
}

// OfferPassphrase is EnterPassphrase for a command that goes on with the recovery sheet if the passphrase is forgotten.
// It names a locked chip, because waiting would spare the admin the sheet.
func OfferPassphrase(a *cli.App) error {
	tellLockout(a)
	if err := EnterPassphrase(a); !errors.Is(err, errForgotten) {
		return err
	}
	return nil
}

// endQuestion takes the question off the console once the key is there. The node's start, which has waited for it, then
// goes on. endQuestion waits for that start, so that the caller does not take the node for stopped and open its folder.
func endQuestion(a *cli.App, store rootkey.Store) error {
	if !store.AsksPassphrase || !isAsking() {
		return nil
	}
	if err := control(a, passphraseUnit, "stop"); err != nil {
		return err
	}
	_ = Control(a, "start") // the caller may be about to repair what keeps the node from starting
	return nil
}

// AskAtConsole asks through systemd's password agents until the root key is unlocked. Nobody has chosen a language at a
// boot, so it speaks both.
func AskAtConsole(ctx context.Context, a *cli.App) error {
	if err := mountMemory(a); err != nil {
		return err
	}
	// systemd stops its own agent for the console once users can log in, and then takes answers only from root.
	ctx, stopAgent := context.WithCancel(ctx)
	defer stopAgent()
	agent := exec.CommandContext(ctx, "systemd-tty-ask-password-agent", "--watch", "--console")
	agent.Cancel = func() error { return agent.Process.Signal(syscall.SIGTERM) }
	if err := agent.Start(); err != nil {
		return err
	}
	a.Tell("Untuk login, ketik: %[1]s / To log in instead, type: %[1]s", loginWord)
	question := "SERASI: sandi kunci induk / passphrase of the root key:"
	for {
		passphrase, err := exec.CommandContext(ctx, "systemd-ask-password", "--no-tty", "--timeout=0", "-n", question).Output()
		if ctx.Err() != nil { // root has unlocked the key elsewhere, or has stopped the node
			return nil
		}
		if err != nil {
			return fmt.Errorf("systemd-ask-password: %w", err)
		}
		if string(passphrase) == loginWord {
			return nil
		}
		err = rootkey.OfPackage().Unlock(passphrase)
		lockout, isLocked := errors.AsType[*rootkey.LockoutError](err)
		switch {
		case err == nil:
			a.Tell("%s", "Sandi benar, server dinyalakan. / The passphrase is right, and the node starts.")
			return nil
		case errors.Is(err, rootkey.ErrPassphrase):
			question = "SERASI: sandi salah, coba lagi / wrong passphrase, try again:"
		case isLocked && lockout.Wait > 0:
			question = fmt.Sprintf("SERASI: chip TPM terkunci; biarkan server menyala, coba lagi dalam %[1]d menit / "+
				"the TPM chip is locked; leave the server on, and try again in %[1]d minutes:", minutes(lockout.Wait))
		default:
			a.Tell("%s", err)
			question = "SERASI: hubungi admin IT / the key does not open, call the IT admin:"
		}
	}
}
