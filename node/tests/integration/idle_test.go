package integration_test

import (
	"os"
	"strconv"
	"syscall"
	"testing"
	"time"

	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// TestTheCostOfIdleHours is a measurement: run one of its two parts alone, with IDLE_HOURS and -v.
func TestTheCostOfIdleHours(t *testing.T) {
	hours, err := strconv.Atoi(os.Getenv("IDLE_HOURS"))
	if err != nil {
		t.Skip("IDLE_HOURS measures what five idle nodes cost")
	}
	for name, tune := range map[string]func(*datadir.Config){"shipped": func(*datadir.Config) {}, "slow": nodetest.WithSlowTimers} {
		t.Run(name, func(t *testing.T) {
			virtual.Test(t, func(t *testing.T) {
				c, _ := startTunedWithMail(t, tune, "TMG", "KPG", "PLU", "MND", "SRK")
				virtual.Sleep(30 * time.Minute)
				before := processorTime(t)
				virtual.Sleep(time.Duration(hours) * time.Hour)
				t.Logf("a simulated day of five idle nodes takes %.0f s of processor", (processorTime(t)-before).Seconds()*24/float64(hours))
				c.Check()
			})
		})
	}
}

func processorTime(t *testing.T) time.Duration {
	var used syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &used); err != nil {
		t.Fatal(err)
	}
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}
