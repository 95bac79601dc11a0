package systemd

import (
	"fmt"
	"os"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/rootkey"
)

// UnsealAtStart is the work of serasi-chip@NAME.service, which runs before each start of the node. It also seals a key anew
// that an upgrade had to leave as it was, for example because the chip was locked then.
func UnsealAtStart(a *cli.App, name string) error {
	store := KeyStore(a, name)
	store.UnsealsAtBoot = true // this is that unit
	if err := store.Unseal(); err != nil {
		a.Tell("%s", err)
		return keyDoesNotOpen(a)
	}
	return storeFailure(a, store.Reseal())
}

// UpgradeKey improves the key of the package's node. The package calls it once it is installed, which is after the trial.
func UpgradeKey(a *cli.App, hasSheet bool) error {
	store := rootkey.OfPackage()
	if !store.IsMissing() {
		_ = mountMemory(a) // a key that needs no ramfs is upgraded all the same, and for any other Upgrade names what is missing
	}
	return storeFailure(a, store.Upgrade(hasSheet))
}

// unseal puts a sealed key where a command's transient unit finds it. The node may not have been started since the boot.
func unseal(a *cli.App, store rootkey.Store) error {
	if !store.AwaitsUnsealing() {
		return nil
	}
	if err := mountMemory(a); err != nil {
		return err
	}
	return storeFailure(a, store.Unseal())
}

// minutes rounds up.
func minutes(d time.Duration) int { return int((d + time.Minute - 1) / time.Minute) }

func chipIsLocked(a *cli.App, lockout *rootkey.LockoutError) *exit.Error {
	var ways []string
	if lockout.Wait > 0 {
		wait := a.T("Biarkan komputer menyala: chip terbuka sendiri dalam paling lama %d menit. Jangan dimatikan, dan jangan hapus (clear) TPM.",
			"Leave the machine on: the chip unlocks by itself within %d minutes. Do not restart it, and do not clear the TPM.")
		ways = append(ways, fmt.Sprintf(wait, minutes(lockout.Wait)))
	}
	ways = append(ways,
		a.T("Untuk membukanya sekarang, dengan paket tpm2-tools: ", "To unlock it now, with the package tpm2-tools: ")+
			"tpm2_dictionarylockout --clear-lockout",
		a.T("Atau dengan lembar pemulihan: ", "Or with the recovery sheet: ")+a.CommandLine("restore"))
	return &exit.Error{
		Code: exit.Failed,
		Message: a.T("chip TPM terkunci karena terlalu sering listrik padam atau salah tebak; kunci induk dan data tidak hilang",
			"the TPM chip is locked after too many power cuts or wrong guesses; the root key and the data are not lost"),
		Hint:  strings.Join(ways, "\n"),
		Cause: lockout,
	}
}

func tellLockout(a *cli.App) {
	if !buildinfo.IsPackageDir(a.Dir) || os.Geteuid() != 0 {
		return
	}
	if lockout := rootkey.OfPackage().Lockout(); lockout != nil {
		locked := chipIsLocked(a, lockout)
		a.Tell("%s\n%s", a.Paint(terminal.Amber, locked.Message), locked.Hint)
	}
}
