package partnerintake

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/input/photo"
)

// An escalation is what a message adds to the urgency and confidentiality of a referral.
type escalation struct {
	urgency domain.Urgency
	groups  []domain.ConfidentialityGroup
}

func (e escalation) any() bool { return e.urgency != "" || len(e.groups) > 0 }

func (m Message) escalationOf(t ReferralText) (e escalation) {
	if m.Urgency.Rank() < t.urgency().Rank() {
		e.urgency = m.Urgency
	}
	for _, g := range m.Groups {
		if !slices.Contains(t.Confidentiality, g) && !slices.Contains(e.groups, g) {
			e.groups = append(e.groups, g)
		}
	}
	return e
}

// update applies a later message in one transaction.
func (s *PartnerService) update(ctx context.Context, a Agent, id ID, m Message) (out InboundReferral, err error) {
	if err := s.KnowsNews(); err != nil {
		return out, err
	}
	docs, err := s.storeNewDocuments(ctx, a, id, m)
	if err != nil {
		return out, err
	}
	what := ofMessage
	if m.Cancel {
		what = "withdrawal of a referral"
	}
	err = s.change(ctx, a, id, what, func(tx domain.Tx, rec *record) error {
		files, err := s.decide(rec, m)
		if files {
			err = s.fileMessage(tx, a, rec, m, docs)
		}
		if err != nil {
			return err
		}
		if m.Cancel {
			rec.withdraw(s.now())
		}
		out = rec.shownToPartner()
		return nil
	})
	if err == nil && len(docs) > 0 {
		s.fileDocuments(ctx, id)
	}
	return out, err
}

// storeNewDocuments stores nothing of a message that will be refused.
func (s *PartnerService) storeNewDocuments(ctx context.Context, a Agent, id ID, m Message) ([]ReferralDocument, error) {
	if len(m.Later.Documents) == 0 {
		return nil, nil
	}
	var list []NewDocument
	err := s.read(ctx, a, MayDraft, ofReferral, func(tx *domain.GuardedTx) error {
		rec, err := s.open(tx, a, id)
		if err != nil {
			return err
		}
		if files, err := s.decide(rec, m); !files || rec.Shredded {
			return err
		}
		list = m.Later.Documents
		kept := s.withoutResent(rec, func(old ReferralDocument) bool { return slices.ContainsFunc(list, old.hasContentOf) })
		if len(m.Subject) > 0 { // such a message may restate the whole referral
			list = slices.DeleteFunc(slices.Clone(list), func(n NewDocument) bool { return n.isAmong(kept) })
		}
		return domain.JoinFieldErrors(checkDocuments(list, kept)...)
	})
	if err != nil {
		return nil, err
	}
	return s.storeDocuments(ctx, id, list)
}

func (d ReferralDocument) hasContentOf(n NewDocument) bool { return n.isAmong([]ReferralDocument{d}) }

func (n NewDocument) isAmong(documents []ReferralDocument) bool {
	asSent := fmt.Sprintf("%x", sha256.Sum256(n.Content)) // earlier releases stored a photo with its position
	asStored := fmt.Sprintf("%x", sha256.Sum256(photo.WithoutPosition(n.Content)))
	return slices.ContainsFunc(documents, func(d ReferralDocument) bool { return d.Digest == asSent || d.Digest == asStored })
}

func (s *PartnerService) fileMessage(tx domain.Tx, a Agent, rec *record, m Message, docs []ReferralDocument) error {
	text := m.Later.Text
	if rec.hasText(m) {
		text = ""
	}
	rec.Later = append(rec.Later, m.print())
	rec.Labels = rec.Labels.with(m.Later.Labels)
	if len(m.Groups) > 0 && !rec.Discreet {
		rec.Discreet, rec.ByAge = true, rec.State == Sent
	}
	subject, _ := m.Subject.withoutRecordOf(rec.ID)
	if rec.Shredded { // nothing more is collected about somebody who was erased
		if e := rec.Erased; e != nil {
			e.Digests = e.Digests.Merged(e.digest(subject))
		}
		return nil
	}
	rec.file.Subject = rec.file.Person().Merged(subject)
	isResent := func(old ReferralDocument) bool {
		return slices.ContainsFunc(docs, func(sent ReferralDocument) bool { return sent.Digest == old.Digest })
	}
	rec.file.Documents = append(s.withoutResent(rec, isResent), docs...)
	if m.First != nil && rec.State == Sent {
		rec.file.dropPast(m.Past)
		rec.file.fillPerson(m.First.ReferralText)
	}
	raised := m.escalationOf(rec.file.ReferralText)
	reported := rec.file.Safety.NewIn(m.Later.Safety)
	switch {
	case text != "", !reported.IsEmpty():
	case len(docs) > 0:
		text = "Dokumen menyusul."
	case raised.any():
		text = "Pengirim menaikkan tingkat kemendesakan atau kerahasiaan rujukan ini."
	default:
		return nil
	}
	s.escalate(rec, m, raised)
	return s.hearMessage(tx, rec, PartnerMessage{By: cmp.Or(m.Later.By, a.Name), Text: text}, raised, reported)
}

// hasText reports whether a message restates what staff can read already: a retry under a new number does, and so
// does the sender's copy of a referral that it cannot read back.
func (rec *record) hasText(m Message) bool {
	if m.First != nil {
		return m.First.Need == rec.file.Need && (rec.State == Sent || m.First.Number == rec.Number) && rec.file.hasPerson(m.First.ReferralText)
	}
	if rec.partnerHears() {
		return false
	}
	said := strings.Split(rec.file.Need, "\n")
	for _, old := range rec.file.Messages {
		said = append(said, strings.Split(old.Text, "\n")...)
	}
	return !slices.ContainsFunc(strings.Split(m.Later.Text, "\n"), func(line string) bool { return !slices.Contains(said, line) })
}

func (t ReferralText) hasPerson(other ReferralText) bool {
	return slices.EqualFunc(t.claims(), other.claims(), func(a, b domain.IdentityDetail) bool { return a.Value == b.Value })
}

// dropPast empties what the sender has since called past, such as the name of somebody who was not yet identified.
func (t *ReferralText) dropPast(past []string) {
	for _, field := range []*string{&t.Name, &t.NIK, &t.Address, &t.Phone} {
		if slices.Contains(past, *field) {
			*field = ""
		}
	}
}

// fillPerson takes what the first message did not say of the person.
func (t *ReferralText) fillPerson(from ReferralText) {
	t.Name = cmp.Or(t.Name, from.Name)
	t.Born = cmp.Or(t.Born, from.Born)
	t.Sex = cmp.Or(t.Sex, from.Sex)
	t.NIK = cmp.Or(t.NIK, from.NIK)
	t.Address = cmp.Or(t.Address, from.Address)
	t.Phone = cmp.Or(t.Phone, from.Phone)
}

// escalate raises a referral, and brings forward the time by which staff must answer it or read the message.
func (s *PartnerService) escalate(rec *record, m Message, raised escalation) {
	rec.file.Confidentiality = append(rec.file.Confidentiality, raised.groups...)
	rec.file.Urgency = cmp.Or(raised.urgency, rec.file.Urgency)
	stillWaits := rec.State == Declined && m.Urgency == domain.Within24h // the sender has not heard of the refusal
	if m.Cancel || raised.urgency == "" && !stillWaits {
		return
	}
	due, deadline := s.now().Add(m.Urgency.Term()), &rec.ReadBy
	if rec.State == Sent {
		deadline = &rec.Due
	}
	if deadline.IsZero() || due.Before(*deadline) {
		*deadline = due
	}
}
