package partnerintake

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
)

// cardFormat marks a program's referral whose messages were compared with its person. Release fab82646 wrote
// no format, and compared only NIKs.
const cardFormat = 1

// A ReviewReason says what that release may have done wrong. The words are stored.
type ReviewReason string

// The reasons.
const (
	ReviewMixed     ReviewReason = "mixed"     // it has a message that is not shown to be about its person
	ReviewSplit     ReviewReason = "split"     // a late diagnosis became this referral, and the first was not hidden
	ReviewCancelled ReviewReason = "cancelled" // a cancellation became this referral
)

// That release kept the person of a FHIR message only as lines of its text.
var (
	recordLine    = regexp.MustCompile(`(?m)^(?:Di sistem pengirim: Patient/|Nomor IHS: )(\S+)$`)
	personLine    = regexp.MustCompile(`(?m)^Orangnya: .*?\b(\d{16})\b`)
	cancelledLine = regexp.MustCompile(`(?m)^Keadaan di pengirim: (cancelled|revoked|entered-in-error)$`)
)

const joinedPrefix = "Rujukan diterbitkan dengan nomor "

func subjectInNotes(text string) (s Subject) {
	for _, found := range recordLine.FindAllStringSubmatch(text, -1) {
		s = s.With(ByRecord, "Patient/"+found[1])
	}
	if found := personLine.FindStringSubmatch(text); found != nil {
		s = s.With(ByNIK, found[1])
	}
	return s
}

// MarkForReview migrates the cards without a format. It runs at each start, because a restore may bring them back.
func (svc *StaffService) MarkForReview(tx domain.Tx) error {
	cards, err := allCards(tx)
	if err != nil {
		return err
	}
	var old []*record
	open := map[SubjectKey][]*record{} // that were not sent as confidential
	for _, k := range cards {
		if k.Format != 0 || k.Print == "" || k.Shredded {
			continue
		}
		rec := &record{Card: k}
		rec.file, err = partnerReferralsTable.Row(tx, string(k.ID), string(k.ID))
		if err != nil {
			return err
		}
		old = append(old, rec)
		for _, key := range rec.file.Person().Merged(Subject{recordOf(k.ID)}) {
			if key.identifies() && !rec.file.isDiscreet() && len(k.Labels) > 0 {
				open[key] = append(open[key], rec)
			}
		}
	}
	for _, rec := range old {
		rec.Format = cardFormat
		rec.Review, rec.Twin = rec.reviewReason(open)
		if err := putCard(tx, rec.Card); err != nil {
			return err
		}
	}
	return nil
}

func (rec *record) reviewReason(open map[SubjectKey][]*record) (_ ReviewReason, twin string) {
	person := rec.file.Person().Merged(Subject{recordOf(rec.ID)})
	if slices.ContainsFunc(rec.file.Messages, func(m PartnerMessage) bool {
		return m.Print != "" && strings.HasPrefix(m.Text, joinedPrefix) && person.match(subjectInNotes(m.Text)) != samePerson
	}) {
		return ReviewMixed, ""
	}
	for _, key := range person {
		for _, other := range open[key] {
			if rec.Discreet && other.Partner == rec.Partner {
				return ReviewSplit, other.Number
			}
		}
	}
	if cancelledLine.MatchString(rec.file.Need) {
		return ReviewCancelled, ""
	}
	return "", ""
}

const ofReview = "review of a referral"

func (svc *StaffService) endReview(ctx context.Context, by domain.Actor, id ID) (InboundReferral, error) {
	return svc.change(ctx, by, id, ofReview, func(tx *domain.GuardedTx, rec *record) error {
		rec.Review, rec.Twin = "", ""
		return tx.May(domain.KeepPrivacy, nil)
	})
}
