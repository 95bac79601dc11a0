package systemd

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/cmd/serasi/internal/host/rootkey"
)

const (
	protectionFlag = "key-protection"
	passphraseFlag = "passphrase-file"

	shortestPassphrase = 12
)

// AddProtectionFlag adds the flag that answers how a new root key is protected.
func AddProtectionFlag(a *cli.App, cmd *cobra.Command) {
	cmd.Flags().String(protectionFlag, "",
		a.T("pelindung kunci induk: chip, passphrase, atau disk", "protection of the root key: chip, passphrase or disk"))
}

func namedProtection(a *cli.App) rootkey.Protection {
	name, _ := a.Cmd.Flags().GetString(protectionFlag) // a command without the flag names none
	return rootkey.Protection(name)
}

// ProtectionFlags returns what was typed about the protection, as arguments for a step that may make a root key.
func ProtectionFlags(a *cli.App) []string {
	if named := namedProtection(a); named != "" {
		return []string{"--" + protectionFlag + "=" + string(named)}
	}
	return nil
}

// RefuseProtectionFlag is for a root key that systemd does not keep. Ignoring the flag would let the admin believe in it.
func RefuseProtectionFlag(a *cli.App) error {
	if namedProtection(a) == "" {
		return nil
	}
	return exit.Usagef("--"+protectionFlag, "%s",
		a.T("hanya untuk kunci induk yang disimpan systemd", "is only for a root key that systemd keeps"))
}

// choose returns the protection that the admin named, or else keep, or else asks. Disk is never a default.
func choose(a *cli.App, store rootkey.Store, named, keep rootkey.Protection) (choice rootkey.Choice, err error) {
	settings, err := nodeconfig.Load(a, a.Cmd)
	if err != nil {
		return choice, err
	}
	offered := offeredFor(store)
	switch {
	case named != "":
		choice.Protection, err = named, checkOffered(a, offered, named)
	case passphraseFile(a) != "" && slices.Contains(offered, rootkey.Passphrase):
		choice.Protection = rootkey.Passphrase
	case keep != "":
		choice.Protection = keep
	case a.Interactive():
		choice.Protection, err = askProtection(a, offered)
	case offered[0] == rootkey.Chip:
		choice.Protection = rootkey.Chip
	case settings.Rehearsal: // a node for practice may even have its key in a plain file
		choice.Protection = rootkey.Unchosen
	default:
		err = choiceNeeded(a, offered)
	}
	if err != nil {
		return choice, err
	}
	if choice.Protection == rootkey.Chip && store.UnsealsAtBoot {
		return choice, mountMemory(a)
	}
	if choice.Protection != rootkey.Passphrase {
		return choice, nil
	}
	if choice.Passphrase, err = newPassphrase(a); err != nil {
		return choice, err
	}
	return choice, mountMemory(a)
}

// offeredFor lists what this machine can give a key, the default first.
func offeredFor(store rootkey.Store) (offered []rootkey.Protection) {
	if store.HasChip() {
		offered = append(offered, rootkey.Chip)
	}
	if store.AsksPassphrase {
		offered = append(offered, rootkey.Passphrase)
	}
	return append(offered, rootkey.Disk)
}

func checkOffered(a *cli.App, offered []rootkey.Protection, p rootkey.Protection) error {
	var words string
	switch {
	case slices.Contains(offered, p):
		return nil
	case p == rootkey.Chip:
		if lockout := rootkey.ChipLockout(); lockout != nil {
			return chipIsLocked(a, lockout)
		}
		words = a.T("chip TPM 2.0 tidak ditemukan; mungkin dimatikan di BIOS", "no TPM 2.0 chip was found; it may be switched off in the BIOS")
	case p == rootkey.Passphrase:
		words = a.T("tanpa paket Debian, pakai --key passphrase", "without the Debian package, use --key passphrase")
	default:
		words = a.T("harus chip, passphrase, atau disk", "must be chip, passphrase or disk")
	}
	return &exit.Error{Code: exit.Usage, Message: string(p) + ": " + words, Hint: a.SudoLine()}
}

func choiceNeeded(a *cli.App, offered []rootkey.Protection) error {
	withPassphrase := "--key passphrase"
	if slices.Contains(offered, rootkey.Passphrase) {
		withPassphrase = "--" + protectionFlag + " passphrase"
	}
	onDisk := "--" + protectionFlag + " disk"
	if a.Cmd.Flag(protectionFlag) == nil { // root-key protect takes the name as its argument
		withPassphrase, onDisk = "passphrase", "disk"
	}
	choices := a.T("Tambahkan %s dengan --passphrase-file, atau %s.", "Add %s with --passphrase-file, or %s.")
	return &exit.Error{
		Code: exit.Usage,
		Message: a.T("komputer ini tidak punya chip TPM, jadi pelindung kunci induk harus dipilih",
			"this machine has no TPM chip, so the protection of the root key must be chosen"),
		Details: slices.Concat(Costs(a, rootkey.Passphrase), Costs(a, rootkey.Disk)),
		Hint:    cmp.Or(a.SudoLine(), fmt.Sprintf(choices, withPassphrase, onDisk)),
	}
}

func askProtection(a *cli.App, offered []rootkey.Protection) (rootkey.Protection, error) {
	if os.Geteuid() != 0 { // only root could have found the chip
		return "", storeFailure(a, os.ErrPermission)
	}
	a.Tell("\n%s", a.Paint(terminal.Bold,
		a.T("Kunci induk membuka semua data di server ini.", "The root key opens all data on this server.")))
	if offered[0] != rootkey.Chip {
		a.Tell("%s", a.T("Chip TPM 2.0 tidak ditemukan. Bila ada, aktifkan di BIOS agar server dapat menyala sendiri dengan aman.",
			"No TPM 2.0 chip was found. If there is one, enable it in the BIOS, and the node can start unattended."))
	}
	for _, p := range offered {
		a.Tell("%s", strings.Join(Costs(a, p), "\n"))
	}
	question, usual := a.T("Pelindung kunci induk", "Protection of the root key"), ""
	if offered[0] != rootkey.Disk {
		usual = string(offered[0])
		question += " [" + usual + "]"
	}
	for {
		line, err := a.Ask(protectionFlag, question)
		if err != nil {
			return "", err
		}
		answer := rootkey.Protection(cmp.Or(strings.ToLower(strings.TrimSpace(line)), usual))
		if err = checkOffered(a, offered, answer); err == nil {
			return answer, nil
		}
		a.Tell("%s", a.Paint(terminal.Amber, err.Error()))
	}
}

// Costs returns lines that name a protection, and say what it means after a power cut, with server hours, and after a theft.
func Costs(a *cli.App, p rootkey.Protection) []string {
	name := a.T("disk: kunci disimpan di disk, tanpa pelindung", "disk: the key stays on the disk, unprotected")
	powerCut := a.T("server menyala sendiri.", "the node starts by itself.")
	hours := a.T("tidak ada yang perlu diketik pada pagi hari.", "nobody types anything in the morning.")
	theft := a.T("siapa pun yang memegang disknya dapat membaca semua kasus.", "whoever has the disks can read all cases.")
	switch p {
	case rootkey.Chip:
		name = a.T("chip: kunci terikat pada chip TPM komputer ini", "chip: the key is bound to this machine's TPM chip")
		theft = a.T("disknya saja tidak dapat dibuka, tetapi server yang dicuri utuh dapat.",
			"the disks alone do not open, but the whole server does.")
	case rootkey.Passphrase:
		name = a.T("passphrase: sandi diminta sekali tiap komputer dinyalakan", "passphrase: asked once each time the machine starts")
		powerCut = a.T("petugas tidak dapat bekerja sampai sandi diketik di layar server, juga pada malam hari.",
			"staff cannot work until somebody types it at the server, also at night.")
		hours = a.T("sandi diketik setiap pagi.", "somebody types it every morning.")
		theft = a.T("disk maupun server utuh tidak dapat dibuka setelah listriknya putus.",
			"neither the disks nor the whole server open once it has lost power.")
	default:
	}
	return []string{
		name,
		"  " + a.T("Sesudah listrik padam: ", "After a power cut: ") + powerCut,
		"  " + a.T("Dengan jam aktif server: ", "With server hours: ") + hours,
		"  " + a.T("Bila dicuri: ", "After a theft: ") + theft,
	}
}

func passphraseFile(a *cli.App) string {
	settings, _ := nodeconfig.Load(a, a.Cmd) // the command reports wrong settings
	if flag := a.Cmd.Flag(passphraseFlag); flag != nil && flag.Changed {
		return flag.Value.String()
	}
	return settings.PassphraseFile
}

// newPassphrase lets a person try again after a mistake, which would otherwise end a whole setup.
func newPassphrase(a *cli.App) ([]byte, error) {
	file := passphraseFile(a)
	isTyped := file == "" && a.Interactive()
	if isTyped {
		a.Tell("%s", a.T("Pilih empat kata acak atau lebih. Beri tahu kepala balai, dan jangan tulis di dekat server. "+
			"Bila terlupa, lembar pemulihan dapat menggantinya.",
			"Choose four or more random words. Tell the head, and do not write them down near the server. "+
				"If they are forgotten, the recovery sheet can replace them."))
	}
	for {
		passphrase, err := a.NewSecret(file, passphraseFlag, a.T("Sandi baru kunci induk", "New passphrase of the root key"))
		if err == nil {
			err = checkPassphrase(a, passphrase)
		}
		if err == nil {
			return passphrase, nil
		}
		if !isTyped || a.Explain(err).Code != exit.Usage {
			return nil, err
		}
		a.Tell("%s", a.Paint(terminal.Amber, a.Explain(err).Error()))
	}
}

func checkPassphrase(a *cli.App, passphrase []byte) error {
	if len(passphrase) < shortestPassphrase {
		return exit.Usagef("--"+passphraseFlag, a.T("paling sedikit %d karakter", "needs at least %d characters"), shortestPassphrase)
	}
	if slices.ContainsFunc(passphrase, func(b byte) bool { return b < ' ' || b > '~' }) {
		return exit.Usagef("--"+passphraseFlag, "%s", a.T("hanya karakter ASCII, karena yang lain mungkin tidak dapat diketik di layar server",
			"may have only ASCII characters, because the server's keyboard may lack others"))
	}
	return nil
}
