package health

import (
	"fmt"
	"slices"
)

// reminders look for what somebody should do within weeks. Nothing is wrong yet, so
// no lamp, exit code or alarm speaks of them.
var reminders = []check{
	releaseWaits,
	releaseAtNight,
	releaseFailed,
	releaseLapsed,
	diskForecast,
	quotaForecast,
	sheetExpires,
	testMessageExpires,
	tokenExpires,
	hoursUndeclared,
	fewerVoters,
	moreVoters,
	{
		code:     "ledger.switch",
		severity: Mild,
		known:    func(f Facts) bool { return peered(f) && f.Data != nil && f.Backup != nil },
		impact:   "Until then the federation officers cannot void what a stolen key has signed.",
		step:     "Ask the federation officers to put the newest ledger version in force. Earlier releases cannot join after that.",
		command:  "switch VERSION",
		find: func(f Facts, _ *History) []observation {
			const voidsKeys = 4
			alike := !slices.ContainsFunc(f.Peers, func(p Peer) bool { return p.Version != f.Version })
			due := alike && f.Data.Ledger < voidsKeys && f.Backup.Lived > 7*oneDay // in its first week, setup comes first
			return observationIf(due, "All members could use a newer ledger version",
				fmt.Sprintf("version %d is in force, and all know version %d", f.Data.Ledger, f.Data.Knows))
		},
	},
	{
		code:     "calendar.missing",
		severity: Mild,
		known:    working,
		impact:   "Until then SERASI estimates the dates. An estimate can be wrong by a day, and some joint leave is missing.",
		step:     holidaysStep,
		page:     "/kalender",
		find: func(f Facts, _ *History) []observation {
			year := f.Work.Holidays
			return observationIf(year != 0, fmt.Sprintf("The holidays of %d are not entered yet", year),
				fmt.Sprintf("the calendar of this balai has no list for %d", year))
		},
	},
	{
		code:     "carriers.few",
		severity: Mild,
		known:    addressed,
		impact:   "While no relay is running, the balai behind NAT cannot hand cases over.",
		step:     "Forward the port at the router of one more balai, or add a small rented server as a member without cases (the setting no-cases).",
		find:     fewRelays,
	},
	{
		code:     "certificate.names",
		severity: Mild,
		known:    func(f Facts) bool { return f.Machine != nil },
		impact:   "Browsers warn at that address, and visits without network do not work there.",
		step:     newAuthorityStep,
		page:     "/sertifikat",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Machine.Uncovered != "", fmt.Sprintf("The authority of the balai cannot sign for %s", f.Machine.Uncovered),
				"it is limited to the names that the node had when it was made")
		},
	},
	{
		code:     "certificate.wide",
		severity: Mild,
		known:    func(f Facts) bool { return f.Machine != nil },
		impact:   "Whoever steals its key can pose as those hosts to the devices of staff.",
		step:     newAuthorityStep,
		page:     "/sertifikat",
		find: func(f Facts, _ *History) []observation {
			title := fmt.Sprintf("The authority of the balai can sign for every host below %s", f.Machine.AuthorityWide)
			return observationIf(f.Machine.AuthorityWide != "", title, "an earlier release made it for two names, one below the other")
		},
	},
	{
		code:     "certificate.waiting",
		severity: Mild,
		known:    func(f Facts) bool { return f.Machine != nil },
		impact:   "Until then the old certificate stays in force, and a phone that has installed only the new authority still warns.",
		step:     changeOverStep,
		page:     "/sertifikat",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Machine.AuthorityWaits, "A new authority of the balai waits for the change-over",
				"browsers and programs may trust only the old certificate")
		},
	},
	{
		code:     "certificate.unfit",
		severity: Mild,
		known:    func(f Facts) bool { return f.Machine != nil },
		impact:   "Some browsers do not open the pages, even if they were told to trust it.",
		step:     changeOverStep,
		find: func(f Facts, _ *History) []observation {
			if f.Machine.CertificateEarly {
				return observationIf(true, "The node's own certificate is not valid yet, or the clock is wrong", "it begins in the future")
			}
			return observationIf(f.Machine.CertificateTooLong, "iPhones and Macs refuse the node's own certificate", "it is for more than 825 days")
		},
	},
}

// remind returns what is due.
func (h *History) remind(f Facts) (due []Finding) {
	for i := range reminders {
		k := &reminders[i]
		if !k.known(f) || f.isMootAfterLeaving(k.code) {
			continue
		}
		for _, found := range k.find(f, h) {
			x := fault{observation: found, check: k, since: f.Now}
			due = append(due, x.finding(f, nil))
		}
	}
	return due
}
