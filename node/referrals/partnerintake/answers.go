package partnerintake

import "serasi/node/platform/feature"

// Answers say what follows here from each fact.
func (r *Register) Answers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("a partner hears through ProgressFor, which reads the case as it is"),
		Handover:        feature.Nothing[feature.Handover]("a partner hears through ProgressFor, which reads the case as it is"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("a partner hears through ProgressFor, which reads the case as it is"),
		Joined:          feature.Nothing[feature.Joined]("a referral belongs to one case"),
		ClosedAccount:   feature.Follows(r.followClosedAccount),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("a partner books nothing"),
		Retracted:       feature.Nothing[feature.Retracted]("a referral keeps the partner's own words"),
	}
}
