package nodecmd

import (
	"cmp"
	"errors"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/command/accountcmd"
	"serasi/cmd/serasi/internal/command/backupcmd"
	"serasi/cmd/serasi/internal/command/federationcmd"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/cluster/officer"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/server/restore"
)

// initFlags holds the flags of init.
type initFlags struct {
	code, zone  string
	officers    []string
	officerOut  string
	officerPass string
	k, seats    int
	firstKey    bool // only give the node its first recovery key; a step of serasi setup
	origin
}

// origin is what a node begins with: the cases and the recovery key of a backup, or a new recovery key.
type origin struct {
	from, recovery string
	sheet          string // the file for the sheet of a new key
	inPlace        bool   // the node is restored already; a step of serasi restore
}

func (o *origin) flags(a Commands, f *pflag.FlagSet) {
	f.StringVar(&o.from, "from", "", a.T("cadangan balai yang federasinya sudah tidak ada: server mulai dengan kasusnya",
		"backup of a balai whose federation is gone: the node begins with its cases"))
	f.StringVar(&o.recovery, "recovery", "", a.T("berkas kunci pemulihan, bersama --from", "file of the recovery key, with --from"))
	f.StringVar(&o.sheet, "sheet", "", a.T("tulis lembar pemulihan ke berkas ini (bawaan: tampil di terminal; skrip wajib menyebutnya)",
		"write the recovery sheet to this file (default: shown at a terminal; a script must name one)"))
	f.BoolVar(&o.inPlace, "in-place", false, "")
	f.Lookup("in-place").Hidden = true
}

func (a Commands) InitCommand() *cobra.Command {
	var in initFlags
	cmd := &cobra.Command{
		Use:   "init",
		Short: a.T("Buat server pertama sebuah federasi", "Make the first node of a federation"),
		Args:  cobra.NoArgs,
		RunE:  func(cmd *cobra.Command, _ []string) error { return a.init(cmd, in) },
	}
	f := cmd.Flags()
	nodeconfig.AddFlags(a.App, f)
	f.StringVar(&in.code, "code", "", a.T("kode balai, mis. SRK", "code of the balai, such as SRK"))
	f.StringVar(&in.zone, "zone", "", "WIB, WITA, WIT")
	f.StringArrayVar(&in.officers, "officer", nil,
		a.T("berkas kunci publik admin pusat; boleh diulang", "file of an officer's public key; may be repeated"))
	f.StringVar(&in.officerOut, "officer-out", "",
		a.T("tempat kunci admin pusat baru bila --officer tidak diberi", "where a new officer key goes without --officer"))
	f.StringVar(&in.officerPass, "officer-passphrase-file", "",
		a.T("berkas sandi kunci admin pusat baru; - untuk stdin", "file of the new officer key's passphrase; - for stdin"))
	f.IntVar(&in.k, "k", 0,
		a.T("berapa admin pusat harus menyetujui (0: mayoritas)", "how many federation officers must approve (0: a majority)"))
	in.flags(a, f)
	f.BoolVar(&in.firstKey, "first-key", false, "")
	f.Lookup("first-key").Hidden = true
	a.dryFlag(cmd)
	a.runFlag(cmd)
	f.IntVar(&in.seats, "seats", 5, a.T("jumlah server inti yang dituju: 1, 3, 5, 7", "voters to grow to: 1, 3, 5, 7"))
	return cmd
}

func (a Commands) init(cmd *cobra.Command, in initFlags) error {
	if err := in.check(a, cmd); err != nil {
		return err
	}
	if in.firstKey {
		return a.setFirstKey(cmd, in)
	}
	founding := member.Founding{K: in.k, Seats: in.seats, InPlace: in.inPlace}
	fromBackup := restore.Request{Founding: &founding}
	found := func(cfg datadir.Config) (member.SetupResult, error) {
		if err := a.foundingOfficers(&founding, in); err != nil {
			return member.SetupResult{}, err
		}
		founding.K = cmp.Or(founding.K, len(founding.Officers)/2+1)
		create := func() (member.SetupResult, error) {
			if founding.FromBackup {
				return restoreIntoNewFederation(cmd.Context(), cfg, fromBackup)
			}
			return member.Init(cmd.Context(), cfg, founding)
		}
		if founding.InPlace {
			return create()
		}
		if err := errors.Join(cfg.Check(), founding.Check()); err != nil { // before anybody copies a sheet
			return member.SetupResult{}, err
		}
		return a.withBackups(cmd.Context(), cfg, in.origin, founding.Code, create)
	}
	if in.inPlace {
		return a.changeNode(cmd, found)
	}
	if in.from != "" {
		backup, recovery, err := backupcmd.New(a.App).OpenBackup("--from", in.from, in.recovery)
		if err != nil {
			return err
		}
		defer func() { _ = backup.Close() }()
		founding.FromBackup = true
		fromBackup.File, fromBackup.RecoveryKey = backup, recovery
	} else if err := a.askCodeAndZone(&in); err != nil {
		return err
	}
	founding.Code, founding.Zone = in.code, in.zone
	if err := nodeconfig.CheckEmptyFolder(a.App); err != nil {
		return err
	}
	made, err := a.makeNew(cmd, found)
	if err != nil {
		return err
	}
	return a.madeAndRun(cmd, made)
}

// changeNode is makeNode for the node that the folder holds.
func (a Commands) changeNode(cmd *cobra.Command, do func(datadir.Config) (member.SetupResult, error)) error {
	cfg, err := nodeconfig.Stored(a.App, cmd)
	if err != nil {
		return err
	}
	made, err := do(cfg)
	if err != nil {
		return err
	}
	if made.Fingerprint != "" {
		a.tellFiled()
	}
	return a.showMade(made)
}

// madeAndRun shows what was made, and runs it if that was asked for.
func (a Commands) madeAndRun(cmd *cobra.Command, made member.SetupResult) error {
	if !a.RunAfterwards || a.DryRun || buildinfo.IsPackageDir(a.Dir) {
		return a.showMade(made)
	}
	made.FirstCode = "" // a link follows
	if err := a.showMade(made); err != nil {
		return err
	}
	return a.Serve(cmd.Context(), cmd)
}

// askCodeAndZone asks which balai it is.
func (a Commands) askCodeAndZone(in *initFlags) error {
	if err := a.Need(&in.code, "code", a.T("Kode balai (mis. SRK)", "Code of the balai (such as SRK)")); err != nil {
		return err
	}
	return a.Need(&in.zone, "zone", a.T("Zona waktu (WIB, WITA, WIT)", "Time zone (WIB, WITA, WIT)"))
}

// makeNew is makeNode for a new node: default ports on which something else
// listens are replaced by free ones, which go into its settings. Ports that the operator
// chose stay, and run reports if they are taken.
func (a Commands) makeNew(cmd *cobra.Command, do func(datadir.Config) (member.SetupResult, error)) (member.SetupResult, error) {
	a.AnyPorts = true
	return a.makeNode(cmd, do)
}

func (a Commands) avoidBusyPorts(c *nodeconfig.Settings) {
	if !a.AnyPorts || c.ConfigFile != "" {
		return
	}
	for _, port := range []struct {
		name, id, en string
		at           *string
	}{{"listen", "untuk balai lain", "for other balai", &c.Listen}, {"people", "untuk petugas", "for people", &c.People}} {
		if free := freeFrom(*port.at); c.From(port.name) == "" && free != *port.at {
			a.Tell(a.T("%s sudah dipakai di komputer ini; server ini memakai %s %s.", "%s is taken on this machine; this node uses %s %s."),
				*port.at, free, a.T(port.id, port.en))
			*port.at = free
		}
	}
}

// freeFrom returns an address at which nobody listens: this one, or the next port that
// is free.
func freeFrom(addr string) string {
	host, port, err := net.SplitHostPort(addr)
	first, notNumber := strconv.Atoi(port)
	if err != nil || notNumber != nil {
		return addr
	}
	for p := first; p < first+100; p++ {
		at := net.JoinHostPort(host, strconv.Itoa(p))
		ln, err := net.Listen("tcp", at)
		if err == nil {
			err = ln.Close()
		}
		if !errors.Is(err, syscall.EADDRINUSE) {
			return at
		}
	}
	return addr
}

// makeNode prepares the folder, which is empty or not there, lets do fill it, and
// keeps the settings. It removes what it made if do fails.
func (a Commands) makeNode(cmd *cobra.Command, do func(datadir.Config) (member.SetupResult, error)) (made member.SetupResult, err error) {
	if a.DryRun {
		return a.rehearse(cmd, do)
	}
	c, err := nodeconfig.Load(a.App, cmd)
	if err != nil {
		return made, err
	}
	if _, err := os.Stat(a.Dir); err != nil {
		a.CreatedFiles = append(a.CreatedFiles, a.Dir)
	}
	defer func() {
		if err != nil {
			left, _ := nodeconfig.Contents(a.App) // the folder itself may have been there
			for _, e := range left {
				if e.Name() == datadir.RestoreFolder { // the next restore goes on with it
					a.CreatedFiles = slices.DeleteFunc(a.CreatedFiles, func(path string) bool { return path == a.Dir })
					continue
				}
				a.CreatedFiles = append(a.CreatedFiles, a.Path(e.Name()))
			}
			a.removeCreated()
		}
	}()
	a.CreatesRootKey = true
	if err := c.ChooseKey(a.App); err != nil {
		return made, err
	}
	a.avoidBusyPorts(&c)
	cfg, err := c.NodeConfig(a.App)
	if err != nil {
		return made, err
	}
	nodeconfig.WarnOfSmallDisk(a.App, cfg)
	if err := c.MakeKey(a.App); err != nil {
		return made, err
	}
	if made, err = do(cfg); err != nil {
		return made, err
	}
	if err := c.Save(a.Dir); err != nil {
		return made, err
	}
	a.noteMadeBy(cmd, made)
	return made, nil
}

// dryFlag is --dry-run for a verb that makes a node.
func (a Commands) dryFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&a.DryRun, "dry-run", false, a.T("buat di folder sementara, perlihatkan, lalu buang", "make it in a scratch folder, show it, and throw it away"))
}

// rehearse makes the node in a scratch folder and throws it away: what would go
// wrong goes wrong there.
func (a Commands) rehearse(cmd *cobra.Command, do func(datadir.Config) (member.SetupResult, error)) (made member.SetupResult, err error) {
	c, err := nodeconfig.Load(a.App, cmd)
	if err != nil {
		return made, err
	}
	scratch, err := os.MkdirTemp("", "serasi-dry-run-")
	if err != nil {
		return made, err
	}
	defer func(dir string) {
		a.Dir = dir
		err = errors.Join(err, os.RemoveAll(scratch))
	}(a.Dir)
	a.Dir, c.Key = filepath.Join(scratch, "data"), "file:"+filepath.Join(scratch, "root.key")
	cfg, err := c.NodeConfig(a.App)
	if err == nil {
		err = datadir.NewRootKey(filepath.Join(scratch, "root.key"))
	}
	if err == nil {
		made, err = do(cfg)
	}
	made.FirstCode = "" // it opens nothing
	return made, err
}

// removeCreated removes what a verb made before it failed.
func (a Commands) removeCreated() {
	for _, path := range a.CreatedFiles {
		if err := os.RemoveAll(path); err != nil {
			a.Tell("%s", exit.Reason(err))
		}
	}
}

func (a Commands) showMade(made member.SetupResult) error {
	if a.DryRun {
		made.Review = [2]string{} // they would open nothing
	}
	if a.IsStep {
		made.FirstCode, made.Review = "", [2]string{} // setup gives links when their turn has come
	}
	v := struct {
		Code        string `json:"code"`
		Federation  string `json:"federation"`
		Fingerprint string `json:"fingerprint,omitempty"`
		FirstCode   string `json:"firstCode,omitempty"`
		Address     string `json:"address,omitempty"`
		Way         string `json:"way,omitempty"`

		Review [2]string `json:"review,omitzero"`
	}(made)
	reached := map[string]string{
		"direct":  a.T("langsung: balai lain sudah mencoba alamat ini", "directly: another balai has tried this address"),
		"carried": a.T("lewat balai lain, karena dari luar tidak ada jalan masuk; tidak ada yang perlu disetel", "through other balai, because there is no way in from outside; nothing has to be set up"),
	}[made.Way]
	if made.Way == "" && made.Fingerprint != "" && !a.DryRun {
		reached = a.T("belum diketahui; serasi doctor menyebutkannya setelah balai ini diterima", "not known yet; serasi doctor says it once this balai is admitted")
	}
	if made.Way == "carried" {
		made.Address = "" // nobody can dial it
	}
	err := a.Facts(v,
		a.T("Balai", "Balai"), made.Code,
		a.T("Federasi", "Federation"), made.Federation,
		a.T("Kode verifikasi (bacakan lewat telepon)", "Fingerprint (read it out on the phone)"), made.Fingerprint,
		a.T("Alamat bagi balai lain", "Address for other balai"), made.Address,
		a.T("Dihubungi", "Reached"), reached,
		a.T("Kode akun pertama", "Code of the first account"), made.FirstCode,
		a.T("Tautan orang pertama", "Link of the first person"), made.Review[0],
		a.T("Tautan orang kedua", "Link of the second person"), made.Review[1],
	)
	if made.Review[0] != "" {
		accountcmd.New(a.App).TellOfReview()
	}
	if a.DryRun {
		a.TellUnchanged()
		a.SuggestNext(a.Cmd.Name())
		return err
	}
	if !a.RunAfterwards {
		a.SuggestNext("run")
	}
	return err
}

// check refuses --recovery without a backup, and flags whose values the backup already holds.
func (o origin) check(a Commands, cmd *cobra.Command) error {
	if o.from == "" && o.recovery != "" {
		return exit.Usagef("--recovery", "%s", a.T("hanya bersama --from", "only with --from"))
	}
	for _, name := range []string{"code", "zone", "sheet"} {
		if o.from != "" && cmd.Flags().Changed(name) {
			return exit.Usagef("--"+name, "%s", a.T("sudah tertulis di cadangan", "the backup says it"))
		}
	}
	return nil
}

// foundingOfficers reads the officers' public keys, or makes the first key.
func (a Commands) foundingOfficers(f *member.Founding, in initFlags) error {
	if a.DryRun {
		in.officerOut = "" // in the scratch folder
	}
	for _, path := range in.officers {
		b, err := files.ReadText(path)
		if err != nil {
			return exit.Usagef("--officer", "%s", a.Reason(err))
		}
		key, err := officer.ParsePublic(string(b))
		if err != nil {
			return exit.Usagef("--officer", "%s: %v", path, err)
		}
		f.Officers = append(f.Officers, key)
		f.OfficerNames = append(f.OfficerNames, federationcmd.SignedNameIn(string(b), key)...)
	}
	if len(in.officers) > 0 {
		return nil
	}
	path := cmp.Or(in.officerOut, a.Dir+".officer")
	key, err := federationcmd.New(a.App).NewOfficer(path, "officer-out", in.officerPass, "officer-passphrase-file")
	if err != nil {
		return err
	}
	a.Tell(a.T("Kunci admin pusat: %s. Simpan di luar komputer ini.", "Officer key: %s. Keep it away from this computer."), path)
	f.Officers = [][]byte{key.Public()}
	return nil
}
