package health

import (
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
)

// A test message and a check of the recovery sheet count for proofLife. The reminder comes proofNotice before.
const (
	proofLife   = 365 * oneDay
	proofNotice = 30 * oneDay
)

const (
	typeKeyStep        = "Type the key from the printed sheet, then put the sheet in the safe."
	confirmMessageStep = "Look for the message, and confirm that it arrived."
	notReadyThen       = "After that the balai is not ready until this is done."
)

func hasExpired(proven, now time.Time) bool {
	return !proven.IsZero() && domain.Since(now, proven) >= proofLife
}

func expiresSoon(proven, now time.Time, title string) []observation {
	soon := hasExpired(proven, now.Add(proofNotice)) && !hasExpired(proven, now)
	return observationIf(soon, title, fmt.Sprintf("in %s", span(proofLife-domain.Since(now, proven))))
}

var sheetExpires = check{
	code:     "recovery-key.due",
	severity: Mild,
	known:    func(f Facts) bool { return backedUp(f) && f.Setup.KeyTypedBack != nil },
	impact:   notReadyThen,
	step:     typeKeyStep,
	command:  "recovery check",
	find: func(f Facts, _ *History) []observation {
		return expiresSoon(*f.Setup.KeyTypedBack, f.Now, "The yearly check of the recovery sheet is due soon")
	},
}

var testMessageExpires = check{
	code:     "test-message.due",
	severity: Mild,
	known:    func(f Facts) bool { return f.Setup.Alerting != nil },
	impact:   notReadyThen,
	step:     confirmMessageStep,
	page:     "/akun/kabar",
	find: func(f Facts, _ *History) []observation {
		return expiresSoon(f.Setup.Alerting.ConfirmedAt, f.Now, "The yearly test message must be confirmed soon")
	},
}

var tokenExpires = check{
	code:     "token.due",
	severity: Mild,
	known:    func(f Facts) bool { return !f.Setup.TokenEnds.IsZero() },
	impact:   "The program that uses it, such as Prometheus, is refused from then on.",
	step:     "Have its owner make a new token for that program, and revoke the old one.",
	page:     "/akun",
	find: func(f Facts, _ *History) []observation {
		left := domain.Left(f.Now, f.Setup.TokenEnds)
		return observationIf(left < 14*oneDay, "A token that is in use expires soon", fmt.Sprintf("in %s", span(left)))
	},
}

var hoursUndeclared = check{
	code:     "hours.undeclared",
	severity: Mild,
	known:    func(f Facts) bool { return !f.Plan.IsPartTime() },
	impact:   "The IT admins who watch this balai get an alert each time.",
	step:     "Declare the hours in which this server is on.",
	page:     "/pantau/jam",
	find: func(f Facts, _ *History) []observation {
		return observationIf(f.LongShutdowns >= 2, "This server is often switched off",
			fmt.Sprintf("%d times in the last week", f.LongShutdowns))
	},
}

func judgeHead(f Facts, _ *Evidence) ReadinessItem {
	switch has := f.Setup.HasHead; {
	case has == nil:
		return unreadable()
	case !*has && !f.Setup.HadHead && f.Backup != nil && f.Backup.Lived < 7*oneDay: // setup ends before the head opens their link
		return notApplicable("a new balai has a week to set up its head's account")
	case !*has && f.Setup.HeadAwaited:
		next := step{text: "The head's account exists. Have its owner set it up with the link, or give them a new link.", page: "/pengguna"}
		return todo("no head of the balai can sign in", next)
	case !*has:
		next := step{text: "Make an account for the head, and have them set it up with its link.", page: "/pengguna"}
		return todo("no head of the balai can sign in", next)
	}
	return proven("a head of the balai can sign in")
}

// noteLinks remembers which links have led to an address of this machine. Behind NAT or in a container none ever does.
func (e *Evidence) noteLinks(links []Link) {
	var hosts []string
	for _, l := range links {
		if l.Place == LinkHere || slices.Contains(e.LocalLinks, l.Host) {
			hosts = append(hosts, l.Host)
		}
	}
	e.LocalLinks = slices.Compact(hosts)
}

// deadLink returns the host of a link to an address that this machine has lost, or "".
func (e *Evidence) deadLink(links []Link) string {
	direct := slices.ContainsFunc(links, func(l Link) bool { return l.Place == LinkHere })
	dead, _ := domain.First(links, func(l Link) bool {
		return l.Place == LinkElsewhere && (slices.Contains(e.LocalLinks, l.Host) || direct && IsPrivateAddress("["+l.Host+"]:0"))
	})
	return dead.Host
}
