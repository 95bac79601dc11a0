package upgrade

import (
	"encoding/json"
	"fmt"
	"os"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/durable"
)

// Night is what a Service needs to plan unattended upgrades. With the zero value it plans none.
type Night struct {
	Choice func() (NightChoice, bool) // false: the IT admin installs releases
	Pace   Pace
	Now    func() time.Time          // in the balai's zone
	Voters func() []domain.BalaiCode // in order
	// CanSpare reports whether a leader answers, and a majority of the voters stays on without this node. It may call Progress.
	CanSpare func() bool
}

const (
	datesFile   = "dates.json"
	datesFormat = 1
)

// releaseDates let the waits of an unattended upgrade outlast a restart. If the file is lost, they begin again.
type releaseDates struct {
	Format       int       `json:"v"`
	Manifest     string    `json:"manifest,omitempty"` // the checksum of the newer release that is here whole
	Arrived      time.Time `json:"arrived,omitzero"`
	Running      string    `json:"running"`
	RunningSince time.Time `json:"runningSince"`
}

func (s shelf) loadDates() releaseDates {
	var d releaseDates
	text, _ := os.ReadFile(s.path(datesFile))
	if json.Unmarshal(text, &d) != nil || d.Format != datesFormat {
		return releaseDates{}
	}
	return d
}

// waitingRelease returns the zero entry unless a newer signed release is here whole. The caller holds mu.
func (s *Service) waitingRelease() entry {
	current, _ := s.list.current()
	b, built := current.For(Platform)
	isWhole := built && s.shelf.has(b) == b.Bytes
	if !isWhole || !current.Made.After(s.cfg.Made) {
		return entry{}
	}
	return current
}

// noteDates records when the waiting release came, and when this program began to run. The caller holds mu.
func (s *Service) noteDates() error {
	if s.cfg.Night.Now == nil || len(s.list) == 0 {
		return nil
	}
	next, now := s.dates, s.cfg.Night.Now().UTC()
	next.Format = datesFormat
	if next.Running != s.cfg.Version || next.RunningSince.After(now) {
		next.Running, next.RunningSince = s.cfg.Version, now
	}
	switch waiting := s.waitingRelease(); {
	case waiting.Text == "":
		next.Manifest, next.Arrived = "", time.Time{}
	case next.Manifest != Checksum([]byte(waiting.Text)) || next.Arrived.After(now):
		next.Manifest, next.Arrived = Checksum([]byte(waiting.Text)), now
	}
	if next == s.dates {
		return nil
	}
	text, err := json.Marshal(next)
	if err != nil {
		return err
	}
	if err := durable.WriteFile(s.shelf.path(datesFile), text, 0o600); err != nil {
		return fmt.Errorf("note when a release has come: %w", err)
	}
	s.dates = next
	return nil
}

// hasRunForADay is what lets the other balai follow this one. The caller holds mu.
func (s *Service) hasRunForADay() bool {
	if s.dates.Running != s.cfg.Version || s.cfg.Night.Now == nil {
		return false
	}
	return domain.Since(s.cfg.Night.Now(), s.dates.RunningSince) >= s.cfg.Night.Pace.Day
}

func (s *Service) nightChoice() (NightChoice, bool) {
	if s.cfg.Night.Choice == nil {
		return NightChoice{}, false
	}
	return s.cfg.Night.Choice()
}

// nightFacts reports false if this balai has not chosen to install at night. stocks must hold this node's own. The caller holds mu.
func (s *Service) nightFacts(stocks map[domain.BalaiCode]stock) (nightFacts, bool) {
	choice, isOn := s.nightChoice()
	if !isOn {
		return nightFacts{}, false
	}
	night := s.cfg.Night
	f := nightFacts{
		self: s.cfg.Self, now: night.Now(), pace: night.Pace, choice: choice, council: s.council.Fingerprint(),
		stocks: stocks, voters: night.Voters(),
	}
	// A release whose arrival is not on the disk yet has no date, from which its notice could count.
	if waiting := s.waitingRelease(); waiting.Text != "" && s.dates.Manifest == Checksum([]byte(waiting.Text)) {
		f.release, f.arrived = waiting.Manifest, s.dates.Arrived
	}
	return f, true
}

// nightPlan returns nil if this balai has not chosen to install at night. The caller holds mu.
func (s *Service) nightPlan(stocks map[domain.BalaiCode]stock) *NightPlan {
	f, isOn := s.nightFacts(stocks)
	if !isOn {
		return nil
	}
	plan := &NightPlan{Hour: f.choice.Hour, State: f.state(), Version: f.release.Version}
	if plan.Version != "" {
		plan.NotBefore = f.arrived.Add(f.pace.Notice).Truncate(time.Second)
	}
	return plan
}

// checkLedgerCanSpare holds a due plan back. The caller must not hold mu.
func (s *Service) checkLedgerCanSpare(plan *NightPlan) {
	isDue := plan != nil && plan.State == health.NightDue
	if isDue && !s.cfg.Night.CanSpare() {
		plan.State = health.NightAwaitsMajority
	}
}
