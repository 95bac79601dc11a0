package installer

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/command/federationcmd"
	"serasi/cmd/serasi/internal/host/systemd"
	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/cluster/upgrade"
)

// The node decides when an unattended upgrade is due. A timer asks it as root, which then checks the release as it
// does for a person. The choice lies on the stage, so the node's account cannot turn it on.

const (
	nightFile   = "night.json"
	nightFormat = 1
)

// A storedChoice is the content of nightFile.
type storedChoice struct {
	Format int    `json:"v"`
	Dir    string `json:"dir"` // the data folder: several nodes may run from one program
	Hour   int    `json:"hour"`
}

// NightChoice returns what root has chosen for the node in dir, and false if that node's admin installs releases.
func NightChoice(dir string) (upgrade.NightChoice, bool) {
	s, err := findStage()
	if err != nil {
		return upgrade.NightChoice{}, false
	}
	if !s.ours() {
		return upgrade.NightChoice{}, false
	}
	var stored storedChoice
	if err := readSmall(s.file(nightFile), &stored); err != nil {
		return upgrade.NightChoice{}, false
	}
	if stored.Format != nightFormat || !isSameFolder(stored.Dir, dir) {
		return upgrade.NightChoice{}, false
	}
	choice := upgrade.NightChoice{Hour: stored.Hour}
	_ = readSmall(s.file(knownOfficers), &choice.Officers) // without it the officers count as changed
	return choice, true
}

func isSameFolder(a, b string) bool {
	first, err := os.Stat(a)
	if err != nil {
		return false
	}
	second, err := os.Stat(b)
	return err == nil && os.SameFile(first, second)
}

// parseHour takes 1, 01:00 and 01.00.
func parseHour(typed string) (int, bool) {
	digits := strings.TrimSuffix(strings.TrimSuffix(typed, ":00"), ".00")
	hour, err := strconv.ParseUint(digits, 10, 8)
	return int(hour), err == nil && hour < 24
}

// chooseNight turns unattended upgrades on or off.
func (a Commands) chooseNight(ctx context.Context, s staging, u upgrading) error {
	hour, isHour := parseHour(u.atNight)
	if !isHour && u.atNight != "off" {
		return exit.Usagef("--at-night", "%s", a.T("tulis jam penuh dari 0 sampai 23, atau off", "give a whole hour from 0 to 23, or off"))
	}
	if s.inImage() {
		return exit.New(a.T("di dalam kontainer program tidak diganti: ganti citranya",
			"in a container the program is not replaced: replace the image"))
	}
	lock, err := s.lock()
	if err != nil {
		return a.stageRefused(err)
	}
	defer func() { _ = lock.Close() }()
	if !isHour {
		return a.turnNightOff(s)
	}
	return a.turnNightOn(ctx, s, hour, u.officers)
}

func (a Commands) turnNightOn(ctx context.Context, s staging, hour int, heard string) error {
	all, err := a.listReleases(ctx)
	if err != nil {
		return err
	}
	officers := federationcmd.CouncilOf(all)
	price := fmt.Sprintf(a.T(
		"Server akan memasang sendiri rilis yang ditandatangani, mulai pukul %02d.00. Akibatnya: siapa pun yang memegang %d kunci "+
			"admin pusat dapat memasang program sebagai root di komputer ini, dan membaca semua kasus.",
		"The node will install signed releases by itself, from %02d:00. The price: whoever has %d of the federation officers' "+
			"keys can then install a program as root on this machine, and read all cases."), hour, officers.K)
	if err := a.Confirm(a.T("setuju", "agree"), price); err != nil {
		return err
	}
	if err := a.confirmOfficers(s, officers, heard); err != nil {
		return err
	}
	dir, err := filepath.Abs(a.Dir)
	if err != nil {
		return err
	}
	if s.packaged {
		if err := systemd.ControlUpgradeTimer(a.App, "enable", "--now"); err != nil {
			return err
		}
	}
	if err := writeSmall(s.file(nightFile), storedChoice{Format: nightFormat, Dir: dir, Hour: hour}); err != nil {
		return err
	}
	a.Tell(a.T("Rilis dipasang sendiri, dalam tiga jam sejak pukul %02d.00.",
		"Releases are installed by themselves, within three hours from %02d:00."), hour)
	if !s.packaged {
		a.Tell(a.T("Tanpa paket Debian, minta cron menjalankan ini tiap lima menit: %s --dir %s upgrade --if-due",
			"Without the Debian package, have cron run this every five minutes: %s --dir %s upgrade --if-due"), s.program, dir)
	}
	return nil
}

func (a Commands) turnNightOff(s staging) error {
	err := os.Remove(s.file(nightFile))
	if errors.Is(err, fs.ErrNotExist) {
		a.TellDone("%s", a.T("Rilis memang hanya dipasang oleh admin IT.", "Only the IT admin installs releases already."))
		return nil
	}
	if err != nil {
		return err
	}
	a.Tell("%s", a.T("Mulai sekarang rilis hanya dipasang oleh admin IT.", "From now on only the IT admin installs releases."))
	if !s.packaged {
		return nil
	}
	return systemd.ControlUpgradeTimer(a.App, "disable", "--now")
}

func (a Commands) listReleases(ctx context.Context) (client.ProgramReleases, error) {
	c, err := a.StatusClient()
	if err != nil {
		return client.ProgramReleases{}, err
	}
	return c.ListReleases(ctx)
}

// hasWorkTonight reports whether an upgrade is due, or was cut short. It says nothing otherwise, because a timer asks
// every five minutes.
func (a Commands) hasWorkTonight(ctx context.Context, s staging) (bool, error) {
	if _, isOn := NightChoice(a.Dir); !isOn {
		return false, nil
	}
	if t, asked := s.asked(); asked && outcomeOf(t).State != "" {
		return true, nil
	}
	all, err := a.listReleases(ctx)
	if exit.AsUnreachable(err) != nil { // the other balai report a node that is down
		return false, nil
	}
	return isDue(all), err
}

func isDue(all client.ProgramReleases) bool {
	return all.Night != nil && health.NightState(all.Night.State) == health.NightDue
}

// checkUnattended repeats the one rule that root can check without the node: the officers have signed the series.
func (a Commands) checkUnattended(o offer) error {
	if o.Series == upgrade.Series {
		return nil
	}
	return exit.Errorf(a.T("%s mengubah format data atau memerlukan langkah manual; tidak ada yang dipasang",
		"%s changes a stored format or needs a step by hand; nothing was installed"), o.Version)
}
