package membership

import "time"

// SetBack is the act by which officers set the ledger's time back to the voters' clocks.
const SetBack = "set-back"

// LedgerTime is the ledger's time beside the clocks.
type LedgerTime struct {
	Ledger       time.Time `json:"ledger,omitzero" doc:"Of the last event"`
	Clock        time.Time `json:"clock" doc:"Of this node"`
	Voters       time.Time `json:"voters" doc:"Median of the voters' clocks; this node's while fewer than three are known"`
	AheadSeconds int64     `json:"aheadSeconds" doc:"How far the ledger's time has leapt ahead of the voters' clocks; 0: it has not"`
	CanSetBack   bool      `json:"canSetBack" doc:"A version of the ledger is in force in which officers can set its time back"`
	LeapSeconds  int64     `json:"leapSeconds" doc:"How far the clock of the only voter lies beyond what it saw pass, until a person confirms it; 0: nobody is asked"`
}
