package referral

import (
	"time"

	"serasi/node/domain"
)

// An AgeEstimate is what an offer says of an estimated age that spans two age bands. The words travel and are stored.
type AgeEstimate string

// The estimates.
const (
	AgeOfChild   AgeEstimate = "child" // both bands are below 18
	AgeUncertain AgeEstimate = "uncertain"
)

// AgeEstimateOf is empty if the person has an age band, or if nothing is known of their age.
func AgeEstimateOf(p domain.Person, at time.Time) AgeEstimate {
	const adultAge = 18
	born, known := p.Born()
	if !known || p.AgeBand(at) != "" {
		return ""
	}
	if _, oldest := born.Age(at); oldest < adultAge {
		return AgeOfChild
	}
	return AgeUncertain
}
