package domain

import "slices"

// A Milestone is something that must be in a case before it leaves a stage
// (Permensos 7/2021, from akses to terminasi). Which ones a case has reached is
// for the use cases to find out.
type Milestone string

// The milestones.
const (
	RapidAssessed Milestone = "rapid assessment" // form F2, or a note of that kind
	ToBeServed    Milestone = "decision"         // "dilayani", or nothing that says otherwise
	Agreed        Milestone = "agreement"        // a consent to processing that holds
	Assessed      Milestone = "assessment"       // form F3, signed by the social worker
	FourDomains   Milestone = "four domains"     // bio, psiko, sosial, spiritual
	TeamHeard     Milestone = "team"             // another profession signed, or wrote a note
	Conferred     Milestone = "conference"       // pembahasan kasus
	Planned       Milestone = "plan"             // goals with services, base, who and when
	PlanApproved  Milestone = "plan approved"    // by the person and by the supervisor
	Served        Milestone = "service"          // a service event or a progress note
)

// A Need is a milestone that is asked for, in words and with the page where it
// is reached.
type Need struct {
	Of     Milestone `json:"of"`
	Words  string    `json:"words"`
	Page   string    `json:"page"`             // key of the page, under the case: asesmen, persetujuan, ...
	Reason bool      `json:"reason,omitempty"` // a recorded reason stands in for it
}

// agreement is asked for on the way into the stages that rest on one, from
// wherever a case comes.
var agreement = Need{Agreed, "the agreement is missing: record the consent, or say why there can be none", "persetujuan", true}

// needs is what must be there before a stage is left for the next one. A way
// back, and the way to the end, asks for nothing: people come back, leave, die.
var needs = map[Stage][]Need{
	Access: {
		{RapidAssessed, "the rapid assessment is missing", "formulir/F2", true},
		{ToBeServed, "the decision so far is not to serve here", "formulir/F2", true},
	},
	Agreement: {agreement},
	Assessment: {
		{Assessed, "the comprehensive assessment is not signed by the social worker", "asesmen", false},
		{FourDomains, "four domains of the assessment must be filled in", "asesmen", false},
		{TeamHeard, "no other profession has been heard", "asesmen", true},
		{Conferred, "the case conference is missing", "konferensi", true},
	},
	Planning: {
		{Planned, "the plan has no goals yet", "rencana", false},
		{PlanApproved, "the plan is not approved", "rencana", false},
	},
	Implementation: {
		{Served, "no service has been given yet", "layanan", true},
	},
}

// Missing returns what c lacks on its way to a stage. A reason, where it may
// stand in, is for the caller to weigh: see Need.Reason.
func Missing(c Case, to Stage, reached func(Milestone) bool) []Need {
	var out []Need
	if to == Termination {
		return nil
	}
	if to.NeedsAgreement() && !c.Stage.NeedsAgreement() && !reached(Agreed) {
		out = append(out, agreement)
	}
	for s := c.Stage; s < to; s++ {
		for _, n := range needs[s] {
			if !reached(n.Of) && !slices.Contains(out, n) {
				out = append(out, n)
			}
		}
	}
	return out
}

// Lacks are the needs that a refusal carries.
type Lacks []Need
