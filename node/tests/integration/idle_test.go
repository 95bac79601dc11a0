package integration_test

import (
	"os"
	"strconv"
	"syscall"
	"testing"
	"time"

	"serasi/node/nodetest/virtual"
)

// TestTheCostOfIdleHours is a measurement: run it alone, with IDLE_HOURS and -v, and with -cpuprofile to see the causes.
func TestTheCostOfIdleHours(t *testing.T) {
	hours, err := strconv.Atoi(os.Getenv("IDLE_HOURS"))
	if err != nil {
		t.Skip("IDLE_HOURS measures what five idle nodes cost")
	}
	virtual.Test(t, func(t *testing.T) {
		c, _ := startWithMail(t, "TMG", "KPG", "PLU", "MND", "SRK")
		virtual.Sleep(30 * time.Minute)
		before := processorTime(t)
		virtual.Sleep(time.Duration(hours) * time.Hour)
		t.Logf("a simulated day of five idle nodes takes %.0f s of processor", (processorTime(t)-before).Seconds()*24/float64(hours))
		c.Check()
	})
}

func processorTime(t *testing.T) time.Duration {
	var used syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &used); err != nil {
		t.Fatal(err)
	}
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}
