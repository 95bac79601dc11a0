package publicrequest

import "serasi/node/platform/feature"

// Answers say what follows here from each fact.
func (s *Service) Answers() feature.Answers {
	return feature.Answers{
		Death:           feature.Follows(s.answerDeath),
		Handover:        feature.Nothing[feature.Handover]("a code shows the case as it is"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("a code shows the case as it is"),
		Joined:          feature.Nothing[feature.Joined]("a request belongs to one case"),
		ClosedAccount:   feature.Nothing[feature.ClosedAccount]("a request waits for roles"),
		ChangedCalendar: feature.Follows(s.cancelOnClosedDays),
		Retracted:       feature.Nothing[feature.Retracted]("a request keeps the asker's own words, and a code shows the case as it is"),
	}
}
