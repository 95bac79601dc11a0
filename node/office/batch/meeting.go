package batch

import (
	"context"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// The words of a meeting in each file, which is Indonesian.
const (
	meetingTopic    = "Tinjauan rencana"
	meetingDecision = "Rencana dilanjutkan tanpa perubahan."
)

// A ReviewMeeting found that the plans of many cases go on unchanged. It becomes a conference in each.
// It has no text, so nothing that was said about one person can reach the file of another.
type ReviewMeeting struct {
	Day   domain.Day      `json:"day"`
	Staff []domain.UserID `json:"staff" doc:"The colleagues who took part"`
}

func (m ReviewMeeting) check(tx domain.Tx, f *domain.Checker, today domain.Day) error {
	f.NeedDay("meeting.day", m.Day)
	checkNotFuture(f, "meeting.day", m.Day, today)
	switch n := len(m.Staff); {
	case n == 0:
		f.Addf("meeting.staff", "is missing")
	case n > care.MaxPeople:
		f.Addf("meeting.staff", "has %d entries; at most %d are possible", n, care.MaxPeople)
	default:
		return checkStaff(tx, f, "meeting.staff", m.Staff, false)
	}
	return nil
}

func (s step) review(ctx context.Context) error {
	conference := care.Conference{Day: s.in.Meeting.Day, Topic: meetingTopic, Decisions: meetingDecision}
	for _, id := range s.in.Meeting.Staff {
		colleague, err := s.cfg.Actor(id, s.by.Via)
		if errors.Is(err, domain.Unknown) {
			return domain.JoinFieldErrors(domain.FieldError{Field: "meeting.staff", Words: "has left: choose somebody who works here"})
		} else if err != nil {
			return err
		}
		conference.People = append(conference.People, care.Participant{Role: conferenceRole(colleague.Roles), Name: colleague.Name})
	}
	return s.care.Confer(ctx, s.by, s.Case, conference, nil)
}

func conferenceRole(roles []domain.Role) string {
	for _, role := range roles {
		if slices.Contains(care.ConferenceRoles, string(role)) {
			return string(role)
		}
	}
	return "lainnya"
}

func (s step) checkReview(tx domain.Tx, c domain.Case) error {
	if err := s.checkInCare(tx, c); err != nil {
		return err
	}
	if doubts := care.DayDoubts(c, s.in.Meeting.Day, s.cfg.Now()); len(doubts) > 0 {
		return domain.JoinFieldErrors(domain.FieldError{Field: doubts[0].Field, Words: doubts[0].Words})
	}
	conferences, err := care.RecordsOf(tx, care.ConferencesTable, c.ID)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(conferences, func(r care.Record[care.Conference]) bool { return r.Data.Day == s.in.Meeting.Day }) {
		return domain.Conflict.Because("the case already has a conference on that day")
	}
	return s.care.CheckSharedReview(tx, s.by, c)
}
