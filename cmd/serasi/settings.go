package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"serasi/node"
	"serasi/node/settings"
)

// The settings lie in the data folder, or where --config says. Older folders hold the same as JSON.
const (
	settingsFile    = "serasi.yaml"
	oldSettingsFile = "serasi.json"
)

// nodeSettings holds the settings in force, and the file that they came from.
type nodeSettings struct {
	settings.Reading
	config string // file named by --config or $SERASI_CONFIG; empty: the folder's own
}

// typedSetting accepts any text, so that settings.Read can report all faults together.
type typedSetting struct{ text, kind string }

func (t *typedSetting) String() string     { return t.text }
func (t *typedSetting) Set(s string) error { t.text = s; return nil }
func (t *typedSetting) Type() string       { return t.kind }

// settingsFlags adds a flag for each setting to a verb.
func (a *app) settingsFlags(f *pflag.FlagSet) {
	f.String("config", os.Getenv("SERASI_CONFIG"), a.t("berkas setelan (bawaan: serasi.yaml di folder data)", "file of settings (default: serasi.yaml in the data folder)"))
	for _, k := range settings.Keys() {
		v := &typedSetting{k.Default(), yesNo(k.Switch(), "bool", "string")}
		flag := f.VarPF(v, k.Name, "", a.t(k.ID, k.EN))
		if k.Switch() {
			flag.NoOptDefVal = "true"
		}
	}
}

// loadSettings returns the settings of the file, with the environment and the flags
// that were typed on top of them.
func (a *app) loadSettings(cmd *cobra.Command) (nodeSettings, error) {
	src := settings.Sources{Env: os.Environ(), Flags: map[string]string{}}
	c := nodeSettings{config: os.Getenv("SERASI_CONFIG")}
	if f := cmd.Flag("config"); f != nil {
		c.config = f.Value.String()
	}
	if c.config == "" && ofPackage(a.dir) {
		c.config = installedSettings
	}
	cmd.Flags().Visit(func(f *pflag.Flag) {
		if _, ours := f.Value.(*typedSetting); ours {
			src.Flags[f.Name] = f.Value.String()
		}
	})
	var err error
	if src.File, src.Text, err = a.settingsText(c.config); err != nil {
		return c, err
	}
	c.Reading, err = settings.Read(src)
	for name, path := range c.Find(src.File) {
		if words := fmt.Sprintf(a.t("%s: berkasnya ikut pindah dengan foldernya: %s", "%s: its file moved along with the folder: %s"), name, path); !slices.Contains(a.moved, words) {
			a.moved = append(a.moved, words)
			a.tell("%s", words)
		}
	}
	return c, err
}

// settingsText reads the file of settings; the folder's own need not be there.
func (a *app) settingsText(config string) (name string, text []byte, err error) {
	if config != "" {
		if text, err = os.ReadFile(config); err != nil {
			return config, nil, usage("--config", "%s", reason(err))
		}
		return config, text, nil
	}
	for _, name := range []string{settingsFile, oldSettingsFile} {
		text, err := os.ReadFile(a.file(name))
		switch {
		case err == nil:
			return a.file(name), text, nil
		case !errors.Is(err, os.ErrNotExist):
			return name, nil, err
		}
	}
	return a.file(settingsFile), nil, nil
}

// chooseKey gives a new node a root key if nobody chose one: a node to practise with
// has it in a file beside the folder; any other asks for a passphrase, because whoever
// takes the disk would have the file, too.
func (c *nodeSettings) chooseKey(a *app) error {
	switch {
	case strings.HasPrefix(c.Key, "file:") && !c.Rehearsal:
		return usage("--key", "%s", a.t("berkas hanya untuk latihan (--rehearsal): siapa mengambil disknya mengambil kuncinya juga. Pilih passphrase atau systemd:NAMA",
			"a file is for practising only (--rehearsal): whoever takes the disk takes the key, too. Choose passphrase or systemd:NAME"))
	case c.Key != "":
		return nil
	case c.config != "":
		return usage("--key", a.t("tidak tertulis di %s", "does not stand in %s"), c.config)
	case c.Rehearsal:
		dir, err := filepath.Abs(a.dir)
		c.Key = "file:" + dir + ".key"
		return err
	case c.PassphraseFile == "" && (a.noInput || a.typed == nil):
		return usage("--key", "%s", a.t("pilih --key systemd:NAMA, atau --key passphrase dengan --passphrase-file; untuk latihan --rehearsal",
			"choose --key systemd:NAME, or --key passphrase with --passphrase-file; to practise, --rehearsal"))
	}
	c.Key = "passphrase"
	return nil
}

// makeKey writes the root key if it lies in a file that is not there yet.
func (c *nodeSettings) makeKey(a *app) error {
	path, ok := strings.CutPrefix(c.Key, "file:")
	if !ok {
		return nil
	}
	if _, err := os.Lstat(path); err == nil {
		return nil
	}
	a.tell(a.t("Kunci akar ditulis ke %s: cukup untuk latihan.", "The root key goes to %s: good enough to practise."), path)
	if err := node.NewRootKey(path); err != nil {
		return usage("--key", "%s", reason(err))
	}
	a.created = append(a.created, path)
	return nil
}

// rootPassphrase asks for the passphrase of the root key, once for what the verb makes
// and then runs.
func (a *app) rootPassphrase(file string) (words []byte, err error) {
	const flag = "passphrase-file"
	if a.rootKey == nil {
		question := a.t("Sandi kunci akar", "Passphrase of the root key")
		if a.makes {
			a.tell("%s", a.t("Sandi kunci akar diminta setiap kali simpul dinyalakan. Bila terlupa, lembar pemulihan dapat menggantinya.", "The passphrase of the root key is asked for at each start. If it is forgotten, the recovery sheet can replace it."))
			a.rootKey, err = a.newSecret(file, flag, question)
		} else {
			a.rootKey, err = a.secret(file, flag, question)
		}
	}
	return slices.Clone(a.rootKey), err
}

// node turns c into what package node wants, and says which setting is wrong.
func (c nodeSettings) node(a *app) (node.Config, error) {
	cfg := node.Config{
		Dir:          a.dir,
		Key:          c.Key,
		Listen:       c.Listen,
		Advertise:    c.Advertise,
		Peers:        c.Peers,
		Clock:        c.Clock,
		DialProxy:    c.DialProxy,
		WebhookAllow: c.WebhookAllow,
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
		PeopleURL:    c.PeopleURL,
		PeopleProxy:  c.PeopleProxy,
		Version:      version,
		Made:         madeAt(),
		Traces:       c.Traces,
		Ask:          func() ([]byte, error) { return a.rootPassphrase(c.PassphraseFile) },
		Public: node.Public{
			Listen:      c.Public,
			URL:         c.PublicURL,
			Proxies:     c.PublicProxy,
			Certificate: c.PublicCertificate,
			CertKey:     c.PublicCertificateKey,
			ACME:        c.PublicACME,
			ACMETerms:   c.PublicACMETerms,
			ACMEMail:    c.PublicACMEMail,
			Carrier:     c.PublicCarrier,
			Resolver:    c.PublicResolver,
			Passes:      c.CarryPublic,
		},
		Alerts: node.Alerts{
			Relay:        c.MailRelay,
			From:         c.MailFrom,
			PasswordFile: c.MailPasswordFile,
			Gateway:      c.CallGateway,
			TokenFile:    c.CallTokenFile,
			SignIn:       c.SignInURL,
			Ready:        c.CallFormat,
			Format:       node.CallFormat{Fields: c.CallFields, Body: c.CallBody, Header: c.CallHeader, Success: c.CallSuccess},
		},

		TrustedAuthority: c.TrustedAuthority,
		Settings:         c.Portable(),
	}
	if c.Rehearsal {
		cfg.Tuning = node.Rehearsal()
	}
	cfg.Tuning.Budget.PerSecond, cfg.Tuning.Budget.Burst = float64(c.PerSecond), c.Burst
	cfg.Tuning.MinFree = c.MinFree
	var err error
	if cfg.Profile, err = node.ParseProfile(c.Profile); err != nil {
		return cfg, err
	}
	return cfg, c.Locate(cfg.Check())
}

// save writes the settings into the folder, which must be there. Where a file
// of settings was named, that one stays the only one. The passphrase's place is
// not kept: it was for this once.
func (c nodeSettings) save(dir string) error {
	if c.config != "" {
		return nil
	}
	s := c.Beside(dir)
	s.PassphraseFile = ""
	return writeFile(filepath.Join(dir, settingsFile), s.Text(), 0o600)
}

// writeFile writes a file whole or not at all.
func writeFile(path string, b []byte, mode os.FileMode) error {
	tmp := path + ".tmp"
	if err := os.WriteFile(tmp, b, mode); err != nil {
		return err
	}
	return os.Rename(tmp, path)
}

// warnOfSmallDisk tells whoever makes a node that it will soon write nothing.
func (a *app) warnOfSmallDisk(cfg node.Config) {
	if free, reserve, small := node.SmallDisk(cfg); small {
		a.tell("%s", a.paint(amber, fmt.Sprintf(
			a.t("Disk untuk %s hampir penuh: kosong %d MB, dan di bawah %d MB simpul tidak menulis apa-apa. Pakai disk lain (--dir), atau kecilkan batasnya (--min-free).",
				"The disk for %s is nearly full: %d MB are free, and below %d MB a node writes nothing. Use another disk (--dir), or a lower limit (--min-free)."),
			a.dir, free/1e6, reserve/1e6)))
	}
}
