package notes

import (
	"fmt"
	"slices"
	"strings"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

// comparedFields are the fields of the handover record that the receiver compares with a list of the sender.
// A note is Indonesian, as the record is.
var comparedFields = []struct{ key, name string }{{"belongings", "Barang bawaan dan uang"}, {"documents", "Dokumen asli"}}

// differencesIn is empty if a handover record agrees with the sender's lists.
func differencesIn(form map[string]string) string {
	var lines []string
	for _, field := range comparedFields {
		listed := strings.TrimSpace(form[referral.ListedField(field.key)])
		if listed != "" {
			lines = append(lines, fmt.Sprintf("%s berbeda. Daftar pengirim: %s\nDiterima: %s", field.name, listed, form[field.key]))
		}
	}
	return strings.Join(lines, "\n")
}

// TellDifferences writes the note that gives both heads the task to reconcile, if a handover record differs from the
// sender's lists. It never refuses the handover. A note that may not leave is kept here as undelivered, so that staff phone.
func (svc *Service) TellDifferences(tx domain.Tx, id domain.HandoffID, form map[string]string) error {
	text := differencesIn(form)
	if text == "" {
		return nil
	}
	rec, err := record.Need(tx, id)
	if err != nil {
		return err
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	note := referral.HandoffNote{By: svc.cfg.Balai, At: svc.cfg.Records.Now()}
	note.Kind, note.Text = referral.NoteDiffers, text
	isRepeated := slices.ContainsFunc(p.Notes, func(n referral.HandoffNote) bool { return n.By == note.By && n.Text == text })
	if isRepeated {
		return nil
	}
	if _, refused := svc.releaseNote(tx, rec, note.Kind); disclosure.ObstacleIn(refused) != 0 {
		note.Delivery = string(peerqueue.Stopped)
		rec.UndeliveredSince = note.At
		_, err = svc.storeNote(tx, rec, move{HandoffNote: note}, svc.cfg.NewID())
	} else {
		err = svc.SendNote(tx, rec, note)
	}
	if record.IsRefusal(err) { // the record itself has both lists
		return nil
	}
	return err
}
