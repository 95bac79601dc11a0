package upgrade

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// A server is one of 41 in a simulation of nights. Its timer asks every five minutes, and an upgrade takes ten.
type server struct {
	code     domain.BalaiCode
	zone     *time.Location
	hour     int
	arrived  time.Time
	began    time.Time // its upgrade
	hasHours bool      // it is on only from 07:00 to 17:00
	notice   stock     // as it last told the others
}

const upgradeTakes = 10 * time.Minute

func (s *server) isOn(now time.Time) bool {
	hour := now.In(s.zone).Hour()
	return !s.hasHours || hour >= 7 && hour < 17
}

func drawServers(seed uint64, signed time.Time) (all []*server) {
	random := rand.New(rand.NewPCG(seed, 145))
	for i := range 41 {
		s := &server{code: domain.BalaiCode(fmt.Sprintf("B%02d", i)), zone: time.FixedZone("", (7+random.IntN(3))*3600), hour: 1}
		s.arrived = signed.Add(time.Duration(random.IntN(12*60)) * time.Minute)
		s.notice = stock{Runs: "old", Nightly: true}
		if random.IntN(3) == 0 {
			s.hasHours, s.hour = true, 7+random.IntN(7)
		}
		all = append(all, s)
	}
	return all
}

// playNights returns the servers in the order in which they began. outcome is what a server tells after its upgrade.
func playNights(seed uint64, outcome func(s *server, now time.Time)) (voters []domain.BalaiCode, order []*server) {
	signed := time.Date(2027, 2, 1, 3, 0, 0, 0, time.UTC).Add(time.Duration(seed) * 7 * time.Hour)
	all := drawServers(seed, signed)
	for _, s := range all[:5] {
		voters = append(voters, s.code)
	}
	for now := signed; now.Before(signed.AddDate(0, 0, 8)); now = now.Add(5 * time.Minute) {
		stocks := map[domain.BalaiCode]stock{}
		for _, s := range all {
			stocks[s.code] = s.notice
		}
		for _, s := range slices.DeleteFunc(slices.Clone(all), func(s *server) bool { return !s.isOn(now) }) {
			if s.began.IsZero() && s.asks(now, voters, stocks) {
				s.began, order = now, append(order, s)
			}
			if !s.began.IsZero() && now.Sub(s.began) >= upgradeTakes {
				outcome(s, now)
			}
		}
	}
	return voters, order
}

func (s *server) asks(now time.Time, voters []domain.BalaiCode, stocks map[domain.BalaiCode]stock) bool {
	f := nightFacts{
		self: s.code, now: now.In(s.zone), pace: RealPace, choice: NightChoice{Hour: s.hour},
		release: Manifest{Version: "new", Series: Series}, arrived: s.arrived, stocks: stocks, voters: voters,
	}
	s.notice.GoesFirst = ""
	if f.claimsFirst() {
		s.notice.GoesFirst = "new"
	}
	return f.state() == health.NightDue
}

func TestFortyOneBalaiUpgradeInOrderWithoutACoordinator(t *testing.T) {
	for seed := range uint64(8) {
		voters, order := playNights(seed, func(s *server, now time.Time) {
			s.notice = stock{Runs: "new", Nightly: true, Proven: now.Sub(s.began) >= upgradeTakes+RealPace.Day}
		})
		if len(order) != 41 {
			t.Fatalf("seed %d: %d balai have upgraded in eight days", seed, len(order))
		}
		if lead := order[1].began.Sub(order[0].began); lead < RealPace.Day {
			t.Errorf("seed %d: the second follows the first after %v", seed, lead)
		}
		var lastVoter time.Time
		for _, s := range order {
			if s.began.Sub(s.arrived) < RealPace.Notice {
				t.Errorf("seed %d: %s begins %v after the release came", seed, s.code, s.began.Sub(s.arrived))
			}
			if hour := s.began.In(s.zone).Hour(); hour < s.hour || hour >= s.hour+3 {
				t.Errorf("seed %d: %s has chosen hour %d, and begins in hour %d", seed, s.code, s.hour, hour)
			}
			if !slices.Contains(voters, s.code) {
				continue
			}
			if s.began.Sub(lastVoter) <= upgradeTakes {
				t.Errorf("seed %d: the voter %s begins while another is upgrading", seed, s.code)
			}
			lastVoter = s.began
		}
	}
}

func TestABrokenReleaseStopsAfterOneBalai(t *testing.T) {
	for name, outcome := range map[string]func(*server, time.Time){
		"it rolls back":                 func(s *server, _ time.Time) { s.notice = stock{Runs: "old", Nightly: true, Failed: "new"} },
		"it is never heard again":       func(*server, time.Time) {},
		"it comes up, and then is gone": func(s *server, _ time.Time) { s.notice = stock{Runs: "new", Nightly: true} },
	} {
		for seed := range uint64(3) {
			if _, order := playNights(seed, outcome); len(order) != 1 {
				t.Errorf("%s, seed %d: %d balai have tried it", name, seed, len(order))
			}
		}
	}
}
