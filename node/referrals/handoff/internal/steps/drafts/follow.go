package drafts

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/danger"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/checks/obstacles"
)

// A prepared referral follows its cases until it is signed. Each change makes a new version, and signing
// names a version, so the signer signs exactly what was shown.

var errCaseChanged = domain.Conflict.Because("the case has changed since you read this; read it again before you sign")

// currentSource returns the source of p as its cases are now. The text of a group is shared by all its
// people, so nothing of one person's case is copied into it. Only their own health text follows their case.
func (svc *Service) currentSource(tx domain.Tx, p referral.Draft) (referral.DraftSource, error) {
	source := *cmp.Or(p.Source, &referral.DraftSource{Saved: p.Version})
	source.Text, source.Groups, source.Emptied = referral.CaseText{}, nil, nil
	people := []byte(p.ID)
	for _, id := range p.What.About() {
		c, err := domain.CaseOf(tx, id)
		if err != nil {
			return source, err
		}
		person, err1 := domain.PersonOf(tx, c)
		risks, err2 := caseload.DangersOf(tx, c, svc.cfg.Balai)
		if len(p.What.About()) == 1 {
			source.Text, err = caseload.ReferralText(tx, c, svc.cfg.Now())
			source.Groups = c.Confidentiality
		}
		if err := cmp.Or(err, err1, err2); err != nil {
			return source, err
		}
		people = fmt.Appendln(people, person.Name(), person.Value(domain.DetailSex), person.Value(domain.DetailBorn),
			person.Value(domain.DetailRegion), danger.KindsOf(risks.Travelling()))
	}
	source.People = fmt.Sprintf("%.4x", sha256.Sum256(people)) // too short to identify anybody
	var err error
	source.Healths, err = svc.currentHealths(tx, p.What)
	return source, err
}

// followed returns p as it reads now, with a new version if that differs. retracted are the phrases of an
// entry that has just been marked as entered in error.
func (svc *Service) followed(tx domain.Tx, p referral.Draft, retracted ...string) (referral.Draft, error) {
	if !p.Open() || len(p.What.About()) == 0 {
		return p, nil
	}
	now, err := svc.currentSource(tx, p)
	if err != nil {
		return p, err
	}
	before := *cmp.Or(p.Source, &now)
	doubtful, err := doubtfulFields(tx, p, now.Text)
	if err != nil {
		return p, err
	}
	text := p.What.Text()
	var outdated []string
	for _, name := range referral.CaseTextFields {
		field, current := text.Field(name), *now.Text.Field(name)
		if *field == "" && !fillsEmpty(p.What, before, name) {
			continue
		}
		var conflict bool
		*field, conflict = mergeField(before, name, *before.Text.Field(name), *field, current)
		if *field == "" && current == "" {
			now.Emptied = append(now.Emptied, name)
		}
		if conflict || slices.Contains(doubtful, name) || copyrules.QuotesRetracted(*field, current, retracted) {
			outdated = append(outdated, name)
		}
	}
	healths, outdatedHealths := followedHealths(p, before, now, retracted)
	outdated = append(outdated, outdatedHealths...)
	readsDifferently := text != p.What.Text() || !maps.Equal(healths, healthsOf(p.What)) || before.People != now.People
	if readsDifferently || !slices.Equal(outdated, p.Outdated) {
		p.Version++
		p.Updated = svc.cfg.Records.Now()
	}
	if len(outdated) > 0 && p.State == referral.PreparedWaiting {
		p.State, p.Changed = referral.PreparedReturned, svc.cfg.Records.Now()
	}
	p.What, p.Source, p.Outdated = withHealths(p.What.WithText(text), healths), &now, outdated
	return p, nil
}

// mergeField is copyrules.MergeField. If a writer had put their own words in place of the chart's, these may say in another
// way what the chart said then. So they must be compared after a change, although the chart's sentences stand beside them.
func mergeField(source referral.DraftSource, name, base, text, current string) (merged string, conflict bool) {
	merged, conflict = copyrules.MergeField(name, base, text, current)
	isReplacement := slices.Contains(source.Completed, name) && copyrules.HasOwnWords(text, base)
	return merged, conflict || isReplacement && base != current
}

// fillsEmpty reports whether an empty field takes what the case says later. A partner gets health data only if the writer adds it.
func fillsEmpty(what referral.NewDraft, source referral.DraftSource, field string) bool {
	isOptIn := field == "health" && what.Outside != nil
	return source.FillsEmpty && !isOptIn || slices.Contains(source.Emptied, field)
}

// doubtfulFields returns the fields that a person still has to compare with the case. An earlier release did
// not record what it prefilled, so its text is in doubt if it differs from a case that is known to have changed.
func doubtfulFields(tx domain.Tx, p referral.Draft, current referral.CaseText) ([]string, error) {
	if p.Source != nil {
		return p.Outdated, nil
	}
	retracted, err := copyrules.RetractedSince(tx, p.Case, p.Created)
	text := p.What.Text()
	return slices.DeleteFunc(slices.Clone(referral.CaseTextFields), func(name string) bool {
		written := *text.Field(name)
		return written == *current.Field(name) || len(retracted) == 0 && !caseload.HasPrefilledHealth(written)
	}), err
}

// followAndStore is followed for a transaction that writes.
func (svc *Service) followAndStore(tx domain.Tx, p referral.Draft, retracted ...string) (referral.Draft, error) {
	now, err := svc.followed(tx, p, retracted...)
	if err != nil || now.Version == p.Version && reflect.DeepEqual(now.Source, p.Source) {
		return now, err
	}
	return now, PutPrepared(tx, string(now.Case), now)
}

// followUnstored is followed for a disk that has no room for the new version. It keeps the number of the stored one, which
// cannot be signed any more, because the next number may later be given to another text.
func (svc *Service) followUnstored(tx domain.Tx, p referral.Draft, retracted ...string) (referral.Draft, error) {
	now, err := svc.followed(tx, p, retracted...)
	now.Version = p.Version
	return now, err
}

// readFollowed returns a preparation after follow has brought it up to date.
func (svc *Service) readFollowed(
	ctx context.Context, by domain.Actor, id string, follow func(domain.Tx, referral.Draft, ...string) (referral.Draft, error),
) (p referral.Draft, err error) {
	err = svc.cfg.WriteVia(ctx, by, domain.ReadCase, "prepared handoff", func(r *domain.GuardedTx) error {
		if p, err = svc.OpenPrepared(r, by, id); err != nil {
			return err
		}
		if p, err = follow(r, p); err != nil {
			return err
		}
		p, err = svc.showPrepared(r, by, p)
		return err
	})
	return p, err
}

// withContent returns the next version of p, in which a person has written in.
func (svc *Service) withContent(tx domain.Tx, p referral.Draft, in referral.NewDraft) (referral.Draft, error) {
	earlier, prefill := p.Source, in.Prefill
	isSamePeople := slices.Equal(p.What.About(), in.About())
	in.Prefill = nil
	p.What, p.Version, p.Changed, p.State = in, p.Version+1, svc.cfg.Records.Now(), referral.PreparedDraft
	p.Source, p.Outdated, p.Blocked, p.Updated = nil, nil, false, time.Time{}
	if in.Ask {
		p.State = referral.PreparedWaiting
	}
	if len(in.About()) == 0 {
		return p, nil
	}
	source, err := svc.currentSource(tx, p)
	switch {
	case err != nil:
		return p, err
	case prefill != nil && len(in.About()) == 1:
		source.Text, source.FillsEmpty = *prefill, true
	case earlier != nil && isSamePeople:
		source.Text, source.FillsEmpty = earlier.Text, earlier.FillsEmpty
	}
	p.Source = &source
	if p, err = svc.followed(tx, p); err != nil {
		return p, err
	}
	return svc.completed(tx, p)
}

// completed adds to a prepared offer the allergies and medicines that its writer has left out, so that the head reads
// what will be sent. It comes after followed, which first replaces those sentences that are out of date.
func (svc *Service) completed(tx domain.Tx, p referral.Draft) (referral.Draft, error) {
	if p.What.Offer == nil || len(p.Outdated) > 0 {
		return p, nil
	}
	offer, err := WithCharts(tx, *p.What.Offer, svc.cfg.Now())
	if err != nil {
		return p, err
	}
	written := p.What
	p.What.Offer = &offer
	p.Source.Completed = changedHealthFields(written, p.What)
	p.Source.Healths, err = svc.currentHealths(tx, p.What)
	return p, err
}

// CheckCurrent refuses to sign p unless it says what its cases say now.
func (svc *Service) CheckCurrent(tx domain.Tx, p referral.Draft) error {
	now, err := svc.followed(tx, p)
	if err == nil && now.Version != p.Version {
		return errCaseChanged
	}
	return cmp.Or(err, obstacles.CheckReviewed(p))
}

// FollowRetraction takes a retracted entry out of the prepared referrals at once. One that quotes it in the
// writer's own words goes back to the writer.
func (svc *Service) FollowRetraction(tx domain.Tx, fact feature.Retracted) error {
	open, err := openReferrals(tx)
	for _, p := range open {
		if !slices.Contains(p.What.About(), fact.Case.ID) {
			continue
		}
		_, failed := svc.followAndStore(tx, p, fact.Phrases...)
		if !errors.Is(failed, domain.NotFound) { // somebody of its group is being erased
			err = cmp.Or(err, failed)
		}
	}
	return err
}

// openReferrals returns the prepared offers and letters to partners that are not decided yet.
func openReferrals(tx domain.Tx) ([]referral.Draft, error) {
	list, err := allOpen(tx)
	return slices.DeleteFunc(list, func(p referral.Draft) bool { return len(p.What.About()) == 0 }), err
}

// allOpen returns all that is prepared and not decided yet.
func allOpen(tx domain.Tx) (list []referral.Draft, _ error) {
	ids, err := openPreparedIDs(tx)
	for _, id := range ids {
		switch p, err := loadPrepared(tx, id); {
		case errors.Is(err, domain.NotFound): // erased
		case err != nil:
			return nil, err
		default:
			list = append(list, p)
		}
	}
	return list, err
}
