package handoff

import (
	"context"
	"errors"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/packet/changes"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/steps/drafts"
	"serasi/node/referrals/handoff/internal/steps/families"
)

// tableHooks look after what people wrote in handoffs, which lies under the case or under the handoff,
// and after the packets.
func (svc *Service) tableHooks() []feature.TableHooks {
	search := feature.Each(record.HandoffsTable, func(_ domain.Tx, rec record.Record, r *feature.Row) error {
		r.Cases, r.Links, r.Key = []domain.CaseID{rec.Case}, []string{rec.Handle, r.ID}, r.ID
		if isNewOffer(rec) {
			r.Links = []string{r.ID}
		}
		return nil
	})
	return []feature.TableHooks{
		{Table: table.Correspondence, Search: search, Erase: svc.forget, Sweep: svc.forgetOld},
		{Table: table.Handoffs, Files: packetFiles},
	}
}

// isNewOffer reports whether rec is an open offer to this balai whose file has not come. It holds nothing of an old
// copy of the same person here, so it must outlive the erasure of that copy: the sender is waiting for an answer.
func isNewOffer(rec record.Record) bool {
	return rec.Box == referral.In && rec.Case == "" && !rec.HasEnded()
}

// forget removes the sealed copies of cases that are to be erased, whoever they were sealed to.
func (svc *Service) forget(ctx context.Context, erased feature.Who, rows []feature.Row) error {
	var due []record.Record
	for _, row := range rows {
		var r record.Record
		err := svc.records.Update(ctx, domain.HandoffID(row.ID), func(tx domain.Tx, now record.Record) error {
			r = now
			if now.WantsPacket() { // nobody has to look for the file of an erased person
				now.Trouble = ""
			}
			return record.MarkErased(tx, now)
		})
		if err != nil {
			return err
		}
		// Every file of an erased person is deleted, even if deleting another one has failed.
		downloadErr := svc.cfg.Files.DropPacket("in-" + row.ID)
		addendaErr := svc.cfg.Files.DropPacket(changes.AddendaFile(r.ID))
		packetErr := svc.dropPacket(ctx, r)
		err = errors.Join(downloadErr, addendaErr, packetErr)
		if err != nil {
			return err
		}
		if err := svc.fetches.StopAsking(ctx, r.Handle); err != nil {
			return err
		}
		due = append(due, r)
	}
	if err := svc.drafts.RemoveFromPrepared(ctx, erased.Cases); err != nil {
		return err
	}
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		if err := svc.redactCompanions(tx, erased, due); err != nil {
			return err
		}
		return families.EraseLinks(tx, erased.Cases, due)
	})
}

// A collective offer has one text for all its people, and each of their files keeps a copy:
// in the handoff, in its letters, and in later offers that began with that text. When one
// of them is erased, the others keep the text, which their care rests on, without the names
// and numbers of that person.

// erasedMark stands where a name stood. It is no longer than any name, so that no text
// outgrows the limit at which another balai would refuse the file.
const erasedMark = "[…]"

// identifying are the claims by which a text names a person.
var identifying = []domain.DetailKind{
	domain.DetailName, domain.DetailAlias, domain.DetailNIK, domain.DetailKK, domain.DetailPhone, domain.DetailBPJS,
}

// nameSet reports whether a word in lower case names somebody.
type nameSet func(word string) bool

// isLongEnough leaves out words such as "M." and "di", which name nobody.
func isLongEnough(word string) bool { return utf8.RuneCountInString(word) > 2 }

func betweenWords(r rune) bool {
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !unicode.IsMark(r)
}

// namesOf returns the words that name the people of those cases that are still here.
func namesOf(tx domain.Tx, cases ...domain.CaseID) (nameSet, error) {
	names := map[string]bool{}
	for _, id := range cases {
		c, err := domain.CaseOf(tx, id)
		if errors.Is(err, domain.NotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		p, err := domain.PersonOf(tx, c)
		if err != nil {
			return nil, err
		}
		for _, claim := range p.Claims {
			if !slices.Contains(identifying, claim.Kind) || claim.Value == domain.NotYet {
				continue
			}
			for w := range strings.FieldsFuncSeq(strings.ToLower(claim.Value), betweenWords) {
				names[w] = isLongEnough(w)
			}
		}
	}
	return func(word string) bool { return names[word] }, nil
}

// namesOfErased also knows the names of a person whose cases were erased before a repair of the database.
func namesOfErased(tx domain.Tx, person feature.Who) (nameSet, error) {
	if person.IsNameWord == nil {
		return namesOf(tx, person.Cases...)
	}
	return func(word string) bool { return isLongEnough(word) && person.IsNameWord(word) }, nil
}

func (names nameSet) without(others nameSet) nameSet {
	return func(word string) bool { return names(word) && !others(word) }
}

func withoutNames(tx domain.Tx, text string, cases ...domain.CaseID) (string, error) {
	names, err := namesOf(tx, cases...)
	if err != nil {
		return "", err
	}
	names.redact(&text)
	return text, nil
}

// redact replaces the names in texts, and reports whether it found any.
func (names nameSet) redact(texts ...*string) (found bool) {
	for _, text := range texts {
		var out strings.Builder
		rest := *text
		for w := range strings.FieldsFuncSeq(*text, betweenWords) {
			var gap string
			gap, rest, _ = strings.Cut(rest, w)
			if names(strings.ToLower(w)) {
				w, found = erasedMark, true
			}
			out.WriteString(gap + w)
		}
		*text = out.String() + rest
	}
	return found
}

// companions returns all handoffs of the people who were offered together with the erased.
func companions(tx domain.Tx, erased []record.Record) (list []record.Record, err error) {
	if !slices.ContainsFunc(erased, func(e record.Record) bool { return e.Group != "" }) {
		return nil, nil
	}
	together := func(r record.Record) bool {
		return r.Group != "" && slices.ContainsFunc(erased, func(e record.Record) bool { return e.Group == r.Group && e.From == r.From })
	}
	cases := map[domain.CaseID]bool{}
	err = record.Each(tx, func(r record.Record) (bool, error) {
		if together(r) && r.Case != "" {
			cases[r.Case] = true
		}
		return true, nil
	})
	if err != nil {
		return nil, err
	}
	return record.Where(tx, func(r record.Record) bool {
		return (together(r) || cases[r.Case]) && !slices.ContainsFunc(erased, func(e record.Record) bool { return e.ID == r.ID })
	})
}

// redactCompanions takes a person out of the handoffs and letters of those who
// were offered with them. A name that a companion has too, such as that of the family, stays.
func (svc *Service) redactCompanions(tx domain.Tx, person feature.Who, erased []record.Record) error {
	others, err := companions(tx, erased)
	if err != nil {
		return err
	}
	for _, r := range others {
		names, err := namesOfErased(tx, person)
		if err != nil {
			return err
		}
		if r.Case != "" {
			own, err := namesOf(tx, r.Case)
			if err != nil {
				return err
			}
			names = names.without(own)
		}
		if err := names.redactHandoff(tx, r); err != nil {
			return err
		}
		if err := names.redactPrepared(tx, r); err != nil {
			return err
		}
		if svc.cfg.Letters != nil {
			if err := svc.cfg.Letters().Redact(tx, r.ID, names.redact); err != nil {
				return err
			}
		}
	}
	return nil
}

func (names nameSet) redactOffer(o *referral.NewOffer) bool {
	if o == nil {
		return false
	}
	found := names.redact(&o.Reason, &o.Wanted, &o.Given, &o.Health, &o.Journey, &o.Contact, &o.BasisWhy)
	for id, health := range o.Healths {
		if names.redact(&health) {
			o.Healths[id], found = health, true
		}
	}
	return found
}

func (names nameSet) redactRemark(text *string, form map[string]string) bool {
	found := names.redact(text)
	for key, value := range form {
		if names.redact(&value) {
			form[key], found = value, true
		}
	}
	return found
}

func (names nameSet) redactHandoff(tx domain.Tx, r record.Record) error {
	if r.Held == "" { // it was forgotten after its term
		return nil
	}
	p, err := record.LoadCorrespondence(tx, r)
	if err != nil {
		return err
	}
	found := names.redactOffer(p.Terms)
	if s := p.Summary; s != nil {
		found = names.redact(&s.Reason, &s.Wanted, &s.Given, &s.Health, &s.Journey, &s.Contact) || found
	}
	for i := range p.Talk {
		found = names.redactRemark(&p.Talk[i].Text, p.Talk[i].Form) || found
	}
	for i := range p.Separations {
		found = names.redact(&p.Separations[i].Reason) || found
	}
	for i := range p.Notes {
		found = names.redact(&p.Notes[i].Text, &p.Notes[i].Escort) || found
	}
	if !found {
		return nil
	}
	return record.PutCorrespondence(tx, r, p)
}

// redactPrepared covers the offers and answers that somebody prepared for the person of r.
func (names nameSet) redactPrepared(tx domain.Tx, r record.Record) error {
	for _, owner := range []string{string(r.Case), r.Held} {
		if owner == "" {
			continue
		}
		list, err := referral.PreparedTable.Rows(tx, domain.CaseID(owner))
		if err != nil {
			return err
		}
		for _, p := range list {
			found := names.redactOffer(p.What.Offer)
			found = names.redactRemark(&p.What.Said.Text, p.What.Said.Form) || found
			found = names.redact(&p.What.Note, &p.What.Said.Separation) || found
			for i := range p.Talk {
				found = names.redact(&p.Talk[i].Text) || found
			}
			if !found {
				continue
			}
			p.Version++
			if err := drafts.PutPrepared(tx, owner, p); err != nil {
				return err
			}
		}
	}
	return nil
}
