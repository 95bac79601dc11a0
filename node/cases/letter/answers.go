package letter

import "serasi/node/platform/feature"

// Answers say what follows here from each fact.
func (svc *Service) Answers() feature.Answers {
	return feature.Answers{
		Death:           feature.Nothing[feature.Death]("a signed letter is a record, and the office may still have to write about the dead"),
		Handover:        feature.Nothing[feature.Handover]("signed letters travel with the file"),
		ClosedCase:      feature.Nothing[feature.ClosedCase]("letters are also written after the end"),
		Joined:          feature.Nothing[feature.Joined]("a letter belongs to one case"),
		ClosedAccount:   feature.Nothing[feature.ClosedAccount]("waits passes a step on to whoever else may take it"),
		ChangedCalendar: feature.Nothing[feature.ChangedCalendar]("a letter has no appointment"),
		Retracted:       feature.Follows(svc.answerRetracted),
	}
}
