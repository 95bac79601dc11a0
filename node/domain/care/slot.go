package care

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// How a dose stands for which nothing is written. One that a backdated order or stop has removed is DoseCancelled.
const (
	DoseLater  = "later"
	DoseDue    = "due"
	DoseLate   = "late"
	DoseMissed = "missed" // the medicine was stopped since, or the dose is from before the upgrade
	DoseAway   = "away"   // the person is not at this balai then
	DoseBefore = "before" // its time was over when the order began
)

// DoseLeeway is how long before and after its time a dose is on time, unless it is time-critical.
const DoseLeeway = time.Hour

// A DoseHold is a reason why a dose is not offered.
type DoseHold string

// The reasons.
const (
	HoldAllergy      DoseHold = "allergy"
	HoldStop         DoseHold = "stop"         // another line of the substance was stopped
	HoldUnreconciled DoseHold = "unreconciled" // nobody has confirmed the line since a transfer, or a change elsewhere
	HoldDuplicate    DoseHold = "duplicate"
	HoldReturn       DoseHold = "return" // nobody has asked what was given during an absence
	HoldAway         DoseHold = "away"
	HoldEnded        DoseHold = "ended"
	HoldGap          DoseHold = "gap"
	HoldMaximum      DoseHold = "maximum"
	HoldEarly        DoseHold = "early"
	HoldLate         DoseHold = "late"
	HoldAnswered     DoseHold = "answered"
	HoldUnscheduled  DoseHold = "unscheduled"
)

// IsDangerous reports whether giving a dose against h can harm the person. Only these holds are shown as warnings.
func (h DoseHold) IsDangerous() bool {
	return slices.Contains([]DoseHold{HoldGap, HoldMaximum, HoldStop, HoldEnded, HoldDuplicate, HoldAllergy}, h)
}

// NeedsConfirming is false for a hold that only repeats what the user has asked for.
func (h DoseHold) NeedsConfirming() bool {
	return h != HoldLate && h != HoldUnscheduled && h != HoldAnswered
}

// A ChartRow is one medicine on one day.
type ChartRow struct {
	Medicine Medicine `json:"medicine" doc:"The order that holds now, or else the last of that day"`
	Slots    []Slot   `json:"slots,omitempty" doc:"By time"`
}

// A Slot is one due dose, or an entry that answers none.
type Slot struct {
	Time    string        `json:"time"`
	At      time.Time     `json:"at"`
	State   string        `json:"state" doc:"taken, refused, withheld, unknown or cancelled; else later, due, late, missed, away, before (the order began), or slip (it is due no more)"`
	Version uint64        `json:"version" doc:"What a correction names"`
	Written []WrittenDose `json:"written,omitempty" doc:"The last counts; the others are oldest first"`

	Medicine ID         `json:"medicine,omitempty" doc:"Its line"`
	Day      domain.Day `json:"day,omitempty"`
	Extra    bool       `json:"extra,omitempty"`
	Name     string     `json:"name,omitempty"`
	Dose     string     `json:"dose,omitempty" doc:"The amount that was given, or else that is ordered"`
	Giver    string     `json:"giver,omitempty"`

	Rare           bool `json:"rare,omitempty" doc:"It is due less often than daily, and stays open until it is taken or cancelled"`
	VariableAmount bool `json:"variableAmount,omitempty"`
	Open           bool `json:"open,omitempty" doc:"It waits for an answer"`
	Offered        bool `json:"offered,omitempty" doc:"Nothing in the chart speaks against giving it now. Go by this, not by the state: a late dose can be offered too"`

	Holds     []DoseHold `json:"holds,omitempty" doc:"Why it is not offered: allergy, stop, unreconciled, duplicate, return, away, ended, gap, maximum, early, late, answered, unscheduled"`
	NotBefore time.Time  `json:"notBefore,omitzero" doc:"When gap and maximum allow it"`
	Flags     []DoseHold `json:"flags,omitempty" doc:"Why a dose that was taken would not have been offered"`
	Last      LastDose   `json:"last,omitzero" doc:"Only for a dose that is open or asked about"`

	CancelledBy domain.UserID `json:"cancelledBy,omitempty" doc:"Whose backdated order or stop has removed it"`
	CancelledAt time.Time     `json:"cancelledAt,omitzero" doc:"When that order or stop was written"`
}

// A LastDose is the latest of a substance, on any line of the person.
type LastDose struct {
	Given     *WrittenDose `json:"given,omitempty" doc:"By its true time; absent if none is recorded"`
	Own       *WrittenDose `json:"own,omitempty" doc:"The line's own latest dose, if that is another one"`
	Uncertain time.Time    `json:"uncertain,omitzero" doc:"The latest dose since then that is unknown or has no answer"`
}

// A WrittenDose is a Dose with its author.
type WrittenDose struct {
	Dose
	By    domain.UserID    `json:"by,omitempty"`
	Balai domain.BalaiCode `json:"balai"`
}

// Settled returns what counts of s, if that is not a slip.
func (s Slot) Settled() (last WrittenDose, ok bool) {
	if len(s.Written) > 0 {
		last = s.Written[len(s.Written)-1]
	}
	return last, last.Outcome != "" && last.Outcome != DoseSlip
}

// An OpenDose is a time at which medicines have to be given.
type OpenDose struct {
	At        time.Time `json:"at"`
	Medicines int       `json:"medicines"`
}
