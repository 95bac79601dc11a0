package fieldwork

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"slices"
	"time"

	"serasi/node/cases/phoneseal"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
)

// A SealedEntry is an entry as a phone sends it.
type SealedEntry struct {
	Writer domain.UserID `json:"writer" doc:"The account that wrote it. If another one sends it, it waits for a decision"`
	Sealed string        `json:"sealed" doc:"In base64, as the guide for programmers of devices describes"`
	Clock  time.Time     `json:"clock" doc:"What the phone's clock shows now"`
}

// A FieldReceipt lets a phone delete an entry.
type FieldReceipt struct {
	Entry string `json:"entry" doc:"The id inside the seal"`
	Filed bool   `json:"filed" doc:"Otherwise it waits for a decision, or its person was erased"`
}

// clockSlack allows for a phone whose time was set by hand in another of the country's three zones.
const clockSlack = 3 * time.Hour

var errNotSealed = domain.JoinFieldErrors(domain.FieldError{Field: "sealed", Words: "was not sealed for this balai and this account"})

// Receive takes an entry once, however often it is sent, and also after the head has ended field work.
// After any error the phone must keep the entry.
func (s *Service) Receive(ctx context.Context, by domain.Actor, in SealedEntry) (FieldReceipt, error) {
	a := &attempt{Service: s, by: by, isNew: true}
	err := s.cfg.ReadVia(ctx, by, domain.AddToCase, ofEntry, func(r *domain.GuardedTx) error {
		if err := mayEver(r, by); err != nil {
			return err
		}
		return a.unseal(r, in)
	})
	if err == nil {
		err = a.run(ctx)
	}
	if errors.Is(err, errSettled) {
		err = nil
	}
	return stored.ZeroOnError(FieldReceipt{Entry: a.entry.ID, Filed: a.filed}, err)
}

// unseal opens an entry and makes its card.
func (a *attempt) unseal(tx *domain.GuardedTx, in SealedEntry) error {
	rule, err := readRule(tx)
	if err != nil {
		return err
	}
	sealed, err1 := base64.StdEncoding.DecodeString(in.Sealed)
	plain, err2 := phoneseal.Open(rule.Private, SealPurpose, string(in.Writer), sealed)
	if err1 != nil || err2 != nil || !domain.IsID(string(in.Writer)) {
		return errNotSealed
	}
	e, err := ParseEntry(plain)
	if err != nil {
		return err
	}
	pack, err1 := readPack(tx, e.Pack)
	writer, err2 := accountOf(tx, in.Writer)
	a.entry, a.writer = e, writer
	a.card = Card{
		ID: receiptID(in.Writer, e.ID), Kind: e.Kind, Writer: in.Writer, Case: e.Case, Parent: receiptID(in.Writer, e.Parent),
		Received: a.cfg.Now(), Taken: e.Parent != "" || pack.User == in.Writer && slices.Contains(pack.Cases, e.Case),
	}
	if err := cmp.Or(err1, err2, a.checkUnsettled(tx)); err != nil {
		return err
	}
	a.doubtOrigin(pack)
	a.setTime(pack, in.Clock)
	_, err = a.locate(tx)
	if err != nil {
		return err
	}
	return a.classify(tx)
}

func (a *attempt) doubtOrigin(pack packRow) {
	if !pack.Lost.IsZero() {
		a.card.Doubts = append(a.card.Doubts, PhoneLost)
	}
	if a.writer.ID == "" || a.writer.Disabled {
		a.card.Doubts = append(a.card.Doubts, WriterLeft)
	} else if a.writer.ID != a.by.User {
		a.card.Doubts = append(a.card.Doubts, OtherSender)
	}
}

// setTime dates the entry. If the phone's clock is wrong, the date is only a proposal.
func (a *attempt) setTime(pack packRow, phoneNow time.Time) {
	now, e := a.card.Received, a.entry
	possible := func(t time.Time) bool { return t.After(pack.At.Add(-clockSlack)) && t.Before(now.Add(clockSlack)) }
	skew := phoneNow.Sub(now) //nolint:forbidigo // the difference of two clocks has a sign
	a.card.At = e.At
	if skew.Abs() > clockSlack || !possible(e.Written) || e.At.After(now.Add(clockSlack)) {
		a.card.Doubts = append(a.card.Doubts, WrongClock)
		if corrected := e.At.Add(-skew); possible(corrected) {
			a.card.At = corrected
		}
	}
	if a.card.At.After(now) {
		a.card.At = now
	}
}

// classify notes whether the entry signals danger, and which grants its content needs. It does not rely on the phone for either.
func (a *attempt) classify(r *domain.GuardedTx) error {
	e := a.entry
	a.card.Danger = e.fears() != "" || e.Kind == KindIncident || danger.Suspected(e.Values.One("text"), e.Values.One("need"))
	if e.Kind == KindPerson {
		a.card.Groups = e.intake(a.card.At).Case().Groups()
	}
	if e.Kind != KindForm {
		return nil
	}
	definition, err := formOf(r, a.card.Case, e.Form)
	if err != nil {
		return err
	}
	form, err := forms.Classify(r, definition)
	rules := form.DangerRules()
	for _, section := range form.Sections {
		values := section.Clean(e.Answers[section.Key])
		a.card.Danger = a.card.Danger || len(form.Dangers(section.Key, rules[section.Key], values)) > 0
		if len(values) > 0 {
			a.card.addGroups(form.SectionProtection(section, forms.SavedSection{}).Groups...)
		}
		a.card.addGroups(forms.GroupsOfAnswers([]forms.SavedSection{{Section: section.Key, Version: 1, Values: values}})...)
	}
	return err
}

// formOf returns an empty form if it is not known, or if it came with a case that the reader may not open.
func formOf(r *domain.GuardedTx, id domain.CaseID, ref forms.Ref) (forms.Form, error) {
	if form, found := forms.BuiltInByRef(ref); found {
		return form, nil
	}
	form, err := forms.FormsTable.Row(r, domain.NodeOwner, ref)
	if err != nil || form.Code != "" || id == "" {
		return form, err
	}
	if _, open, err := r.Listed(domain.AddToCase, id); !open {
		return form, err
	}
	return forms.FormsThereTable.Row(r, id, ref)
}

func (c *Card) addGroups(groups ...domain.ConfidentialityGroup) {
	c.Groups = joinGroups(c.Groups, groups)
}

// locate finds the case of the entry. gone means that its person was erased, or that their registration was discarded.
func (a *attempt) locate(tx domain.Tx) (gone bool, err error) {
	card := &a.card
	if card.Case == "" && card.Parent != "" {
		var receipt receiptRow
		arrived, err1 := fieldReceiptsTable.Get(tx, domain.NodeOwner, card.Parent, &receipt)
		parent, err2 := readCard(tx, card.Parent)
		card.Case = receipt.Case
		a.parentWaits = parent.Kind == KindPerson
		if err := errors.Join(err1, err2); err != nil || card.Case == "" {
			return arrived && parent.ID == "", err
		}
	}
	if card.Case == "" {
		return false, nil
	}
	_, err = domain.UnopenedCase(tx, card.Case)
	if !errors.Is(err, domain.NotFound) {
		return false, err
	}
	// A case that was on the phone has existed here. Any other may be newer than the backup that this node came back from.
	erasures, err := privacy.ErasuresTable.Where(tx, func(e privacy.Erasure) bool { return slices.Contains(e.Cases, card.Case) })
	gone = card.Taken || len(erasures) > 0
	if !gone {
		card.Case = ""
	}
	return gone, err
}
