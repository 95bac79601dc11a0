package bench

import (
	"time"

	"serasi/node/server/bench/simyear"
	"serasi/node/server/bench/simyear/truth"
)

// The simulated year, for the commands, which cannot import it.
type (
	Year            = simyear.Year
	YearSize        = simyear.Size
	YearClerk       = simyear.Clerk
	YearEnvironment = simyear.Environment
	YearOffice      = simyear.Office
	YearAccount     = simyear.Account
	YearPeriod      = truth.Period
)

// GenerateYear decides what happens at balai of some sizes.
func GenerateYear(seed uint64, period YearPeriod, sizes ...YearSize) *Year {
	return simyear.Generate(seed, period, sizes...)
}

// NewYearClerk returns who enters a year through REST.
func NewYearClerk(year *Year, env YearEnvironment) *YearClerk { return simyear.NewClerk(year, env) }

// YearDay is the simulated day of a time.
func YearDay(t time.Time) truth.Day { return truth.DayOf(t) }
