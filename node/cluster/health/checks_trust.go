package health

import (
	"cmp"
	"fmt"
	"time"

	"serasi/node/domain"
)

// An AlertWay is mail or calls, and whether messages leave that way.
type AlertWay struct {
	Setting   string    `json:"setting" enum:"mail-relay,call-gateway"`
	Delivered time.Time `json:"delivered,omitzero" doc:"When the server last took a message"`
	Failing   bool      `json:"failing,omitempty" doc:"A message has not left"`
}

// A ClosedPassage is why no visitor comes through the relay of the public port.
type ClosedPassage struct {
	Relay   domain.BalaiCode
	Unsafe  bool   // no CAA record binds the name, and the head has not accepted the risk
	Refused bool   // by the relay
	Record  string // the CAA record that is needed; empty without an ACME account
}

// trustChecks are about servers and browsers that the node does not control.
var trustChecks = []check{
	{
		code:     "certificate.unusable",
		severity: Mild,
		after:    time.Minute, // a renewal writes one file after the other
		known:    func(f Facts) bool { return f.Machine != nil },
		impact:   "The node still shows the previous certificate. It loses that at its next start, which then fails.",
		step:     "Put the certificate and its own key into the files that the settings name. The node reads them by itself.",
		command:  "config check",
		find: func(f Facts, _ *History) (out []observation) {
			for _, setting := range f.Machine.UnusableCertificates {
				out = append(out, observation{
					title:    fmt.Sprintf("The files of the setting %s cannot be used", setting),
					evidence: "the certificate does not fit its key, or a file cannot be read",
				})
			}
			return out
		},
	},
	{
		code:     "public.unpassed",
		severity: Mild,
		after:    2 * time.Minute,
		causes:   []string{"network.down"},
		known:    func(f Facts) bool { return f.Machine != nil },
		impact:   "Families and partners do not reach the public pages.",
		step:     "Phone that balai: its node must run, and list this balai and its name in carry-public.",
		command:  "public show",
		find:     func(f Facts, _ *History) []observation { return f.Machine.Passage.observations() },
	},
	{
		code:     "acme.failed",
		severity: Mild,
		causes:   []string{"network.down"},
		known:    func(f Facts) bool { return f.Machine != nil },
		impact:   "The public port keeps the certificate that it has until that ends. The node tries again by itself.",
		step:     "Check that port 443 at the name in public-url leads to the public port. The log has the answer of the certificate authority.",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Machine.ACMEFailure != "", "ACME gave no certificate for the public port", f.Machine.ACMEFailure)
		},
	},
	{
		code:     "public.untrusted",
		severity: Mild,
		after:    5 * time.Minute, // a first certificate by ACME is there by then
		causes:   []string{"public.unpassed", "acme.failed"},
		known:    func(f Facts) bool { return f.Machine != nil },
		impact:   "Families and partners meet a warning that fills the page, and many turn back.",
		step:     publicCertificateStep,
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Machine.PublicUntrusted, "Browsers do not trust the public port",
				"its certificate is signed by this node or by itself")
		},
	},
	{
		code:     "traces.unsent",
		severity: Mild,
		after:    time.Minute,
		causes:   []string{"network.down"},
		known:    working,
		impact:   "Staff notice nothing. The collector lacks the steps of handoffs.",
		step:     "Check the setting traces and its collector. For an office's own authority, set trusted-authority.",
		command:  "config check",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Work.Untraced != "", "Traces do not arrive at the collector", f.Work.Untraced)
		},
	},
}

const (
	changeOverStep   = "Have staff install the authority from the page /sertifikat, then run serasi certificate switch."
	newAuthorityStep = "Run serasi certificate new, have staff install the new authority from the page /sertifikat, then run serasi certificate switch."
)

// endingCertificate finds the certificate that ends first, among those that are late. Tools renew with a
// third of the life left, so a fifth is late however short that life is. Grave is only the last part:
// it needs somebody today, and a week of alarms would be overlooked by then.
func endingCertificate(m Machine) (found []observation) {
	const day = 24 * time.Hour
	first := 30 * day
	look := func(left, life time.Duration, ending observation) {
		if life = cmp.Or(life, 365*day); left != 0 && left < min(first, life/5) {
			first, ending.evidence = left, fmt.Sprintf("in %s", span(max(left, 0)))
			found = graveIf(left < min(2*day, life/20), []observation{ending})
		}
	}
	staff := observation{title: "The certificate of the pages ends soon"}
	if m.AuthorityWaits {
		staff.step = changeOverStep
	}
	look(m.CertificateLeft, m.CertificateLife, staff)
	look(m.PublicCertificateLeft, m.PublicCertificateLife, observation{title: "The certificate of the public port ends soon"})
	look(m.AuthorityLeft, 0, observation{title: "The authority of the balai ends soon", step: newAuthorityStep})
	return found
}

func (p *ClosedPassage) observations() []observation {
	if p == nil {
		return nil
	}
	found := observation{
		title: fmt.Sprintf("No visitor comes to the public port through %s", p.Relay), evidence: "it does not answer, or runs an earlier release",
	}
	switch {
	case p.Refused:
		found.evidence = "it does not pass visitors on to this balai"
	case p.Unsafe && p.Record != "":
		found.evidence = "nothing keeps it from getting a certificate for the public name"
		found.step = fmt.Sprintf("Make this the only CAA record of the name, which must be no alias: %s", p.Record)
	case p.Unsafe:
		found.evidence = "nothing keeps it from getting a certificate for the public name"
		found.step = "Set public-acme and publish the CAA record that the node then names. Or the head accepts the risk, on the page of the public port."
	}
	return []observation{found}
}
