// Package nodeconfig loads a node's configuration for a command from its file, the environment and flags, and
// writes changes back.
package nodeconfig

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/rootkey"
	"serasi/node/cluster/alert"
	"serasi/node/server/datadir"
	"serasi/node/server/settings"
)

// The settings lie in the data folder, or where --config says. Older folders hold the same as JSON.
const (
	FileName    = "serasi.yaml"
	OldFileName = "serasi.json"
)

// Settings holds the settings in force, and the file that they came from.
type Settings struct {
	settings.Reading
	ConfigFile string // file named by --config or $SERASI_CONFIG; empty: the folder's own
}

// FlagValue accepts any text, so that settings.Read can report all faults together.
type FlagValue struct{ text, kind string }

func (t *FlagValue) String() string     { return t.text }
func (t *FlagValue) Set(s string) error { t.text = s; return nil }
func (t *FlagValue) Type() string       { return t.kind }

// AddFlags adds a flag for each setting to a command, and keeps them out of its help, where they would bury its own flags.
func AddFlags(a *cli.App, f *pflag.FlagSet) {
	AddListedFlags(a, f)
	for _, k := range settings.Keys() {
		f.Lookup(k.Name).Hidden = true
	}
	f.Lookup("config").Usage += a.T("; tiap setelan di serasi run --help juga berlaku di sini",
		"; each setting in serasi run --help also works here")
}

// AddListedFlags adds a flag for each setting to a command whose help lists them.
func AddListedFlags(a *cli.App, f *pflag.FlagSet) {
	f.String("config", os.Getenv("SERASI_CONFIG"),
		a.T("berkas setelan (bawaan: serasi.yaml di folder data)", "file of settings (default: serasi.yaml in the data folder)"))
	for _, k := range settings.Keys() {
		v := &FlagValue{k.Default(), format.Either(k.Switch(), "bool", "string")}
		flag := f.VarPF(v, k.Name, "", a.T(k.ID, k.EN))
		if k.Switch() {
			flag.NoOptDefVal = "true"
		}
	}
}

// TypedFlags returns the settings that were typed as flags, as arguments for another command.
func TypedFlags(cmd *cobra.Command) (args []string) {
	cmd.Flags().Visit(func(f *pflag.Flag) {
		if _, isSetting := f.Value.(*FlagValue); isSetting || f.Name == "config" {
			args = append(args, "--"+f.Name+"="+f.Value.String())
		}
	})
	return args
}

// Load returns the settings of the file, with the environment and the flags
// that were typed on top of them.
func Load(a *cli.App, cmd *cobra.Command) (Settings, error) {
	src := settings.Sources{Env: os.Environ(), Flags: map[string]string{}}
	c := Settings{ConfigFile: os.Getenv("SERASI_CONFIG")}
	if f := cmd.Flag("config"); f != nil {
		c.ConfigFile = f.Value.String()
	}
	if c.ConfigFile == "" && buildinfo.IsPackageDir(a.Dir) {
		c.ConfigFile = buildinfo.PackageSettings
	}
	cmd.Flags().Visit(func(f *pflag.Flag) {
		if _, ours := f.Value.(*FlagValue); ours {
			src.Flags[f.Name] = f.Value.String()
		}
	})
	var err error
	if src.File, src.Text, err = ReadFile(a, c.ConfigFile); err != nil {
		return c, err
	}
	c.Reading, err = settings.Read(src)
	for name, path := range c.Find(src.File) {
		if words := fmt.Sprintf(a.T("%s: berkasnya ikut pindah dengan foldernya: %s", "%s: its file moved along with the folder: %s"), name, path); !slices.Contains(a.MoveNotices, words) {
			a.MoveNotices = append(a.MoveNotices, words)
			a.Tell("%s", words)
		}
	}
	return c, err
}

// ReadFile reads the file of settings; the folder's own need not be there.
func ReadFile(a *cli.App, config string) (name string, text []byte, err error) {
	if config != "" {
		if text, err = os.ReadFile(config); err != nil {
			return config, nil, exit.Usagef("--config", "%s", exit.Reason(err))
		}
		return config, text, nil
	}
	for _, name := range []string{FileName, OldFileName} {
		text, err := os.ReadFile(a.Path(name))
		switch {
		case err == nil:
			return a.Path(name), text, nil
		case !errors.Is(err, os.ErrNotExist):
			return name, nil, err
		}
	}
	return a.Path(FileName), nil, nil
}

// ChooseKey gives a new node a root key if nobody chose one: a node to practise with
// has it in a file beside the folder; any other asks for a passphrase, because whoever
// takes the disk would have the file, too.
func (c *Settings) ChooseKey(a *cli.App) error {
	switch {
	case strings.HasPrefix(c.Key, "file:") && !c.Rehearsal:
		return exit.Usagef("--key", "%s", a.T("berkas hanya untuk latihan (--rehearsal): siapa mengambil disknya mengambil kuncinya juga. Pilih passphrase atau systemd:NAMA",
			"a file is for practising only (--rehearsal): whoever takes the disk takes the key, too. Choose passphrase or systemd:NAME"))
	case c.Key != "":
		return nil
	case c.ConfigFile != "":
		return exit.Usagef("--key", a.T("tidak tertulis di %s", "does not stand in %s"), c.ConfigFile)
	case c.Rehearsal:
		dir, err := filepath.Abs(a.Dir)
		c.Key = "file:" + dir + ".key"
		return err
	case c.PassphraseFile == "" && (a.NoInput || a.Keyboard == nil):
		return exit.Usagef("--key", "%s", a.T("pilih --key systemd:NAMA, atau --key passphrase dengan --passphrase-file; untuk latihan --rehearsal",
			"choose --key systemd:NAME, or --key passphrase with --passphrase-file; to practise, --rehearsal"))
	}
	c.Key = "passphrase"
	return nil
}

// MakeKey writes the root key if it lies in a file that is not there yet.
func (c *Settings) MakeKey(a *cli.App) error {
	path, ok := strings.CutPrefix(c.Key, "file:")
	if !ok {
		return nil
	}
	if _, err := os.Lstat(path); err == nil {
		return nil
	}
	a.Tell(a.T("Kunci induk ditulis ke %s: cukup untuk latihan.", "The root key goes to %s: good enough to practise."), path)
	if err := datadir.NewRootKey(path); err != nil {
		return exit.Usagef("--key", "%s", exit.Reason(err))
	}
	a.CreatedFiles = append(a.CreatedFiles, path)
	return nil
}

// RootPassphrase asks for the passphrase of the root key, once for what the verb makes
// and then runs.
func RootPassphrase(a *cli.App, file string) (words []byte, err error) {
	const flag = "passphrase-file"
	if a.RootKey == nil {
		question := a.T("Sandi kunci induk", "Passphrase of the root key")
		if a.CreatesRootKey {
			a.Tell("%s", a.T("Sandi kunci induk diminta setiap kali server dinyalakan. Bila terlupa, lembar pemulihan dapat menggantinya.", "The passphrase of the root key is asked for at each start. If it is forgotten, the recovery sheet can replace it."))
			a.RootKey, err = a.NewSecret(file, flag, question)
		} else {
			a.RootKey, err = a.UndecodedSecret(file, flag, question)
		}
	}
	return slices.Clone(a.RootKey), err
}

// NodeConfig turns c into what package server wants, and says which setting is wrong.
func (c Settings) NodeConfig(a *cli.App) (datadir.Config, error) {
	cfg := datadir.Config{
		Dir:          a.Dir,
		Key:          c.Key,
		Listen:       c.Listen,
		Advertise:    c.Advertise,
		FixedAddress: c.FixedAddress,
		Peers:        c.Peers,
		Clock:        c.Clock,
		DialProxy:    c.DialProxy,
		WebhookAllow: c.WebhookAllow,
		BackupCopy:   c.BackupCopy,
		RefuseDials:  c.RefuseDials,
		NoCarry:      !c.Carry,
		CarryPerDay:  c.CarryPerDay,
		NoCases:      c.NoCases,
		People:       c.People,
		Certificate:  c.Certificate,
		CertKey:      c.CertificateKey,
		InsecureHTTP: c.InsecureHTTP,
		HSTS:         c.HSTS,
		PasswordDays: c.PasswordDays,
		UnitName:     c.UnitName,
		PeopleURL:    c.PeopleURL,
		PeopleProxy:  c.PeopleProxy,
		Version:      buildinfo.Version,
		Made:         buildinfo.MadeAt(),
		Traces:       c.Traces,
		Ask:          func() ([]byte, error) { return RootPassphrase(a, c.PassphraseFile) },
		Public: datadir.Public{
			Listen:      c.Public,
			URL:         c.PublicURL,
			Proxies:     c.PublicProxy,
			Certificate: c.PublicCertificate,
			CertKey:     c.PublicCertificateKey,
			ACME:        c.PublicACME,
			ACMETerms:   c.PublicACMETerms,
			ACMEMail:    c.PublicACMEMail,
			Relay:       c.PublicRelay,
			Resolver:    c.PublicResolver,
			Passes:      c.CarryPublic,
		},
		Alerts: alert.Settings{
			Relay:        c.MailRelay,
			From:         c.MailFrom,
			PasswordFile: c.MailPasswordFile,
			Gateway:      c.CallGateway,
			TokenFile:    c.CallTokenFile,
			SignIn:       c.SignInURL,
			Ready:        c.CallFormat,
			Format:       alert.Format{Fields: c.CallFields, Body: c.CallBody, Header: c.CallHeader, Success: c.CallSuccess},
		},

		TrustedAuthority: c.TrustedAuthority,
		Settings:         c.Portable(),
	}
	if c.Key == "systemd:"+rootkey.PackageName && buildinfo.IsPackageDir(a.Dir) {
		cfg.KeyUnprotected = func() bool { return rootkey.OfPackage().Noted() == rootkey.Unchosen }
	}
	if c.Rehearsal {
		cfg.Tuning = datadir.Rehearsal()
		if c.Profile != "lan" { // quick gossip would cost gigabytes a day between sites
			cfg.Tuning.GossipInterval = 0
		}
	}
	cfg.Tuning.Budget.PerSecond, cfg.Tuning.Budget.Burst = float64(c.PerSecond), c.Burst
	cfg.Tuning.MinFree = c.MinFree
	var err error
	if cfg.Profile, err = datadir.ParseProfile(c.Profile); err != nil {
		return cfg, err
	}
	if a.Machine.Configure != nil {
		a.Machine.Configure(&cfg)
	}
	return cfg, c.Locate(cfg.Check())
}

// Save writes the settings into the folder, which must be there. Where a file
// of settings was named, that one stays the only one. The passphrase's place is
// not kept: it was for this once.
func (c Settings) Save(dir string) error {
	if c.ConfigFile != "" {
		return nil
	}
	s := c.Beside(dir)
	s.PassphraseFile = ""
	return files.Write(filepath.Join(dir, FileName), s.Text(), 0o600)
}

// WarnOfSmallDisk tells whoever makes a node that it will soon write nothing.
func WarnOfSmallDisk(a *cli.App, cfg datadir.Config) {
	if free, reserve, small := datadir.SmallDisk(cfg); small {
		a.Tell("%s", a.Paint(terminal.Amber, fmt.Sprintf(
			a.T("Disk untuk %s hampir penuh: kosong %d MB, dan di bawah %d MB server tidak menulis apa-apa. Pakai disk lain (--dir), atau kecilkan batasnya (--min-free).",
				"The disk for %s is nearly full: %d MB are free, and below %d MB a node writes nothing. Use another disk (--dir), or a lower limit (--min-free)."),
			a.Dir, free/1e6, reserve/1e6)))
	}
}
