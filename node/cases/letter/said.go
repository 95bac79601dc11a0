package letter

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
)

// A letter prints only what was said for that letter. A handoff remembers earlier answers, and a case
// has consents for other recipients, so this file picks those that belong to one letter.

// saidWith returns what the balai self said with the answer that the letter is about. A letter that is
// begun after its act has to find that in the handoff.
func (b draftRequest) saidWith(self domain.BalaiCode) referral.StepInput {
	if b.act != "" {
		return b.said
	}
	h := b.h
	if answering(h.Pending) != "" { // until the ledger has this answer, the handoff shows only earlier ones
		return referral.StepInput{}
	}
	said := referral.StepInput{Text: textOfAnswer(*h, self)}
	switch answerWords[h.Stage] {
	case answerWords["accept"]:
		said.Conditional = h.Conditional
	case answerWords["wait"]:
		said.Expected = h.Expected
	case answerWords["decline"]:
		said.Reason = h.Reason
	case answerWords["redirect"]:
		said.Reason, said.Redirect = h.Reason, h.Redirect
	}
	return said
}

// textOfAnswer is empty if the answer that holds had no text. Such an answer leaves no remark, so the
// newest remark may belong to an earlier one.
func textOfAnswer(h referral.Handoff, self domain.BalaiCode) string {
	for _, r := range slices.Backward(h.Talk) {
		if r.By != self || answering(r.Act) == "" {
			continue
		}
		if answerWords[r.Act] != answerWords[h.Stage] {
			return ""
		}
		return r.Text
	}
	return ""
}

// addressee is the other balai of the letter's handoff, or else whom the request names.
func (b draftRequest) addressee() Addressee {
	switch {
	case b.h == nil || b.reply != "":
		return b.to
	case b.h.Box == referral.In:
		return Addressee{Balai: b.h.From}
	}
	return Addressee{Balai: b.h.To}
}

// partner is the code of the partner that gets the letter, or "".
func (b draftRequest) partner() domain.BalaiCode {
	if b.reply != "" {
		return b.h.To
	}
	return b.toPartner
}

// recipient is whom a consent has to name to be printed. No consent names the recipient of a letter without an address.
func (svc *Service) recipient(to Addressee, partner domain.BalaiCode) disclosure.Recipient {
	const noCode = "-" // a consent that names a partner only in words has an empty code, which must not match
	switch {
	case to.Balai != "":
		return disclosure.Balai(to.Balai, domain.ByConsent)
	case partner != "":
		return disclosure.Partner(svc.cfg.Balai, partner, to.Name, domain.ByConsent)
	}
	return disclosure.Partner(svc.cfg.Balai, noCode, to.Name, domain.ByConsent)
}
