package report

import "serasi/node/domain"

// featureCounts add figures from tables that other features keep. Each runs once for every month that is
// counted, so it should read only that month's rows. Its result may depend on the rows and the
// period alone, never on the clock: a count is kept until a table that it read is written.
var featureCounts = []func(p period, tx domain.Tx, t tallies) error{
	// The front desk.
	period.countEvents,

	// Requests from the public.

	// Work outside the balai.
	period.countTrips,
}
