package letter

import "serasi/node/domain"

// redactedWords explains in the history of a letter why its text has gaps.
const redactedWords = "The name of another person, who was erased, is left out of this copy. " +
	"If the letter was signed, this copy no longer matches its seal; the original stays valid."

// Redact takes an erased person out of the letters of somebody else's handoff. redact
// changes the texts it is given and reports whether it did.
//
// This is the one change that a signed letter allows: the right to erasure weighs more than
// a copy that matches its seal. The register stays as it is, so the paper is still genuine.
func (svc *Service) Redact(tx domain.Tx, id domain.HandoffID, redact func(texts ...*string) bool) error {
	cards, err := LetterCardsTable.Rows(tx, domain.NodeOwner)
	if err != nil {
		return err
	}
	for _, card := range cards {
		if card.Handoff != id {
			continue
		}
		f, err := kept(tx, card.ID)
		if err != nil {
			return err
		}
		if f == nil || !redact(typedTexts(&f.l)...) {
			continue
		}
		svc.addStep(f, domain.Actor{Name: "SERASI"}, Write, redactedWords)
		if err := f.save(); err != nil {
			return err
		}
	}
	return nil
}

// typedTexts are the places of l where people write about people.
func typedTexts(l *Letter) []*string {
	texts := []*string{&l.Subject, &l.Enclosures, &l.RevokedWhy, &l.Delivered}
	for i := range l.Parts {
		part := &l.Parts[i]
		texts = append(texts, &part.Text)
		for j := range part.Rows {
			texts = append(texts, &part.Rows[j].Value)
		}
	}
	for i := range l.Steps {
		texts = append(texts, &l.Steps[i].Words)
	}
	return texts
}
